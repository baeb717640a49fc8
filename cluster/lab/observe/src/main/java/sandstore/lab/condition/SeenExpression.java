package sandstore.lab.condition;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructTypeReference;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;

/**
 * {@code seen('EntriesTruncated', event.node == 'node1')}: whether an event of that kind satisfied
 * the inner condition. Each event is tested once, when it arrives.
 *
 * <p>{@code event} has the fields of its kind in {@code events.proto}, written {@code likeThis}.
 * {@code event.node} is the node that reported it, unless the kind has its own field {@code node}.
 */
record SeenExpression(FieldDescriptor kind, CelRuntime.Program program) {

  private static final int MAX_ITERATIONS = 1_000;
  private static final String STRUCT = "Event";
  private static final Pattern UNDECLARED = Pattern.compile("undeclared reference to '(\\w+)'");

  /** Compiles the inner condition, which begins at position {@code at} of the whole condition. */
  static SeenExpression compile(String kindName, String condition, int at)
      throws ConditionException {
    List<FieldDescriptor> kinds = Event.getDescriptor().getOneofs().get(0).getFields();
    List<String> names = kinds.stream().map(f -> f.getMessageType().getName()).toList();
    if (!names.contains(kindName)) {
      throw new ConditionException(
          "no event is called " + kindName, at, SpellingSuggestion.hint(kindName, "events", names));
    }
    FieldDescriptor kind = kinds.get(names.indexOf(kindName));
    try {
      Cel cel = cel(kind.getMessageType());
      var tree = cel.compile(condition).getAst();
      if (!tree.getResultType().equals(SimpleType.BOOL)) {
        throw new ConditionException("a condition on an event is true or false", at, fields(kind));
      }
      return new SeenExpression(kind, cel.createProgram(tree));
    } catch (CelValidationException e) {
      ConditionErrorText.checkNesting(e.getErrors());
      String why = e.getErrors().get(0).getMessage().lines().findFirst().orElse("not a condition");
      Matcher undeclared = UNDECLARED.matcher(why);
      if (undeclared.lookingAt()
          && Pattern.compile("\\b" + undeclared.group(1) + "\\b(?! *\\()")
              .matcher(condition)
              .find()) {
        throw new ConditionException(
            undeclared.group(1)
                + " cannot be used inside seen(..) or last(..), which know only event",
            at,
            "test the cluster's state beside the call, with &&; "
                + nearField(why, kind)
                + fields(kind));
      }
      throw new ConditionException(why, at, nearField(why, kind) + fields(kind));
    } catch (CelEvaluationException e) {
      throw new ConditionException("not a condition: " + e.getMessage(), at, fields(kind));
    }
  }

  /** Names the field that is nearest to the word that an error quotes; empty if none is near. */
  private static String nearField(String error, FieldDescriptor kind) {
    var fields = kind.getMessageType().getFields().stream().map(FieldDescriptor::getJsonName);
    String quoted = error.replaceFirst("^[^']*'([^']*)'.*", "$1");
    return SpellingSuggestion.to(quoted, Stream.concat(fields, Stream.of("node")).toList()).stream()
        .findFirst()
        .map(near -> "did you mean " + near + "? ")
        .orElse("");
  }

  private static String fields(FieldDescriptor kind) {
    var names = kind.getMessageType().getFields().stream().map(FieldDescriptor::getJsonName);
    return "event has "
        + Stream.concat(Stream.of("node"), names).distinct().collect(Collectors.joining(", "));
  }

  private static Cel cel(Descriptor message) {
    Map<String, CelType> fields = new LinkedHashMap<>();
    message.getFields().forEach(f -> fields.put(f.getJsonName(), type(f)));
    fields.put("node", SimpleType.STRING);
    return CelFactory.standardCelBuilder()
        .setOptions(CelEngine.options(MAX_ITERATIONS))
        .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
        .setTypeProvider(new StructTypes(ImmutableList.of(StructTypes.struct(STRUCT, fields))))
        .addVar("event", StructTypeReference.create(STRUCT))
        .build();
  }

  boolean matches(Event event) {
    if (event.getKindCase() != KindCase.forNumber(kind.getNumber())) {
      return false;
    }
    Map<String, Object> values = fields((Message) event.getField(kind));
    values.putIfAbsent("node", event.getNode());
    try {
      return program.eval(Map.of("event", values)).equals(true);
    } catch (CelEvaluationException e) {
      return false; // for example, an index is out of range for this event
    }
  }

  private static Map<String, Object> fields(Message message) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (FieldDescriptor f : message.getDescriptorForType().getFields()) {
      values.put(f.getJsonName(), value(message.getField(f)));
    }
    return values;
  }

  private static Object value(Object raw) {
    if (raw instanceof List<?> list) {
      return list.stream().map(SeenExpression::value).toList();
    }
    if (raw instanceof Message message) {
      return fields(message);
    }
    if (raw instanceof EnumValueDescriptor named) {
      return named.getName().toLowerCase(Locale.ROOT);
    }
    return raw instanceof Integer number ? (Object) number.longValue() : raw;
  }

  private static CelType type(FieldDescriptor field) {
    CelType one =
        switch (field.getJavaType()) {
          case INT, LONG -> SimpleType.INT;
          case BOOLEAN -> SimpleType.BOOL;
          case STRING, ENUM -> SimpleType.STRING;
          default -> SimpleType.DYN;
        };
    return field.isRepeated() ? ListType.create(one) : one;
  }
}
