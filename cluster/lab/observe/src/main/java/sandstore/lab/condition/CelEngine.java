package sandstore.lab.condition;

import com.google.common.collect.ImmutableList;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.bundle.CelFactory;
import dev.cel.checker.CelStandardDeclarations;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOptions;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructTypeReference;
import dev.cel.parser.CelStandardMacro;
import java.util.LinkedHashMap;
import java.util.Map;
import sandstore.lab.syntax.LineLimits;

/**
 * Sets up CEL with the names of {@link ConditionNames}. Structs are typed at compile time, so the
 * compiler finds a mistyped field. At run time they are plain maps.
 */
final class CelEngine {
  /** The maximum length of a condition, in code points. */
  static final int MAX_LENGTH = 4_000;

  private static final int MAX_ITERATIONS = 20_000;

  /** Created for the first condition, so a session without conditions does not wait for it. */
  static final Cel CEL = make();

  private CelEngine() {}

  /** The limits of an expression whose macros may make so many steps. */
  static CelOptions options(int maxIterations) {
    return CelOptions.current()
        .maxExpressionCodePointSize(MAX_LENGTH)
        .maxParseRecursionDepth(LineLimits.MAX_NESTING + 1) // CEL also counts the whole expression
        .comprehensionMaxIterations(maxIterations)
        .build();
  }

  private static Cel make() {
    CelOptions options = options(MAX_ITERATIONS);
    CelBuilder builder =
        CelFactory.standardCelBuilder()
            .setOptions(options)
            .setStandardEnvironmentEnabled(false) // which would bring its own comparisons
            .setStandardDeclarations(CelStandardDeclarations.newBuilder().build())
            .setStandardFunctions(ConditionEquality.others())
            .addFunctionBindings(ConditionEquality.bindings(options))
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .setTypeProvider(structs());
    ConditionNames.VARIABLES.forEach(v -> builder.addVar(v.name(), type(v.type())));
    builder.addVar(ConditionNames.START.name(), type(ConditionNames.START.type()));
    for (ConditionNames.Name f : ConditionNames.FUNCTIONS) {
      CelType argument = f.name().equals("node") ? SimpleType.STRING : SimpleType.INT;
      builder.addFunctionDeclarations(
          CelFunctionDecl.newFunctionDeclaration(
              f.name(),
              CelOverloadDecl.newGlobalOverload(overload(f.name()), type(f.type()), argument)));
    }
    return builder.build();
  }

  /** The id under which a function is bound at each evaluation. */
  static String overload(String function) {
    return function + "_of";
  }

  /** Parses a type such as {@code list(string)}. */
  private static CelType type(String written) {
    if (written.startsWith("list(")) {
      return ListType.create(type(inner(written)));
    }
    if (written.startsWith("map(")) {
      return MapType.create(SimpleType.STRING, type(inner(written)));
    }
    return switch (written) {
      case "int" -> SimpleType.INT;
      case "bool" -> SimpleType.BOOL;
      case "string" -> SimpleType.STRING;
      default -> StructTypeReference.create(written);
    };
  }

  private static String inner(String written) {
    return written.substring(written.indexOf('(') + 1, written.length() - 1);
  }

  private static StructTypes structs() {
    ImmutableList.Builder<CelType> all = ImmutableList.builder();
    for (var struct : ConditionNames.STRUCTS.entrySet()) {
      Map<String, CelType> fields = new LinkedHashMap<>();
      struct.getValue().forEach(f -> fields.put(f.name(), type(f.type())));
      all.add(StructTypes.struct(struct.getKey(), fields));
    }
    return new StructTypes(all.build());
  }
}
