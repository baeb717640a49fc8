package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.ChangingFiles;
import sandstore.lab.CommandCatalog;

/**
 * The page {@code json.md} agrees with the kinds and field names in the sources. {@link
 * EveryCommandTest} compares it with real results, which also shows types and nesting.
 */
class JsonPageTest {
  /** A result, or a call of a class that builds the results of several commands. */
  private static final Pattern KIND =
      Pattern.compile(
          "(?:context\\.result\\((?:[^;\"]*?ScreenResult\\.[^;]*?\\),)?"
              + "|Reply\\.Result\\(|uploaded\\(|delivery\\.reply\\(|line\\(err,"
              + "|(?:FaultReply|NodeTargets\\.(?:each|revive|reply)|targets\\.run|Names\\.reply|report)"
              + "\\(\\s*context,)\\s*\"([\\w-]+)\"");

  private static final Pattern BUILDS_FIELDS =
      Pattern.compile(
          "context\\.result\\(|Reply\\.Result\\(|Map<String, Object>+ \\w*[fF]ields\\(");

  /** Their fields are those of conditions, of MCP and of the web page. */
  private static final Set<String> OTHER_FORMATS =
      Set.of(
          "SeenExpression.java",
          "ClusterData.java",
          "LessonScreen.java",
          "LessonSection.java",
          "LogSection.java",
          "WaitingSection.java");

  private static final JsonPage PAGE = new JsonPage();
  private static final Map<Path, String> SOURCES = new LinkedHashMap<>();

  @BeforeAll
  static void readSources() throws IOException {
    for (String root : List.of("../cluster/lab", "../lessons/src", "src", "benchmarks/src")) {
      try (Stream<Path> files = ChangingFiles.walk(Path.of(root)).filter(JsonPageTest::isSource)) {
        for (Path file : files.toList()) {
          SOURCES.put(file.toRealPath(), Files.readString(file));
        }
      }
    }
  }

  private static boolean isSource(Path file) {
    return file.toString().replace('\\', '/').matches(".*src/main/java/.*\\.java");
  }

  @Test
  void namesEachCommand() {
    assertThat(CommandCatalog.load().names())
        .allSatisfy(command -> assertThat(PAGE.text()).contains("`" + command + "`"));
  }

  @Test
  void hasASectionForEachKindInTheSources() {
    Set<String> kinds = new TreeSet<>();
    SOURCES.values().forEach(source -> kinds.addAll(kinds(source)));

    // The names of these are computed, or constants.
    kinds.addAll(Set.of("put-files", "get-files", "expect", "wait", "watch", "course"));
    assertThat(PAGE.kinds()).containsExactlyInAnyOrderElementsOf(kinds);
  }

  @Test
  void listsEachFieldInTheSources() throws IOException {
    List<Path> files = new ArrayList<>(SOURCES.keySet());
    files.removeIf(file -> !BUILDS_FIELDS.matcher(SOURCES.get(file)).find());
    files.removeIf(file -> OTHER_FORMATS.contains(file.getFileName().toString()));
    List<String> missing = new ArrayList<>();
    int found = 0;
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var sources = manager.getJavaFileObjectsFromPaths(files);
      var task = (JavacTask) compiler.getTask(null, manager, null, null, null, sources);
      for (CompilationUnitTree unit : task.parse()) {
        Path file = manager.asPath(unit.getSourceFile());
        Set<String> kinds = kinds(Files.readString(file));
        // Status also builds fields for other commands, as the classes without a kind do.
        boolean shared = kinds.isEmpty() || kinds.contains("status");
        Set<String> listed = PAGE.fieldNames(shared ? PAGE.kinds() : kinds);
        for (String key : mapKeys(unit)) {
          found++;
          if (!listed.contains(key)) {
            missing.add(file.getFileName() + ": " + key);
          }
        }
      }
    }
    assertThat(missing).as("fields that json.md lacks").isEmpty();
    assertThat(found).isGreaterThan(400);
  }

  @Test
  void listsNoFieldThatTheSourcesLack() {
    Pattern literal = Pattern.compile("\"(\\w+)\"");
    Set<String> names = new TreeSet<>(PAGE.fieldNames(PAGE.kinds()));
    for (String source : SOURCES.values()) {
      literal.matcher(source).results().forEach(name -> names.remove(name.group(1)));
    }
    assertThat(names).isEmpty();
  }

  @Test
  void listsTheReleasedFieldsWithTheirTypes() throws IOException {
    List<String> released =
        Files.readAllLines(Path.of("src/test/resources/released/json-fields.txt"));

    assertThat(PAGE.undocumented(JsonFields.listed(released))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1037146e", "83c5c4fb"})
  void listsEachFieldOfTheReleasedPage(String release) {
    var released = new JsonPage(Path.of("src/test/resources/released", release, "json.md.txt"));
    assertThat(released.fields()).hasSizeGreaterThan(400);
    assertThat(PAGE.undocumented(released.fields())).isEmpty();
  }

  @Test
  void aNewKindANewFieldAndAnotherTypeAreNoticed() {
    Set<String> wrong =
        Set.of("new v number", "put new str", "put length str", "ls new[] ?", "mv path str");

    assertThat(PAGE.undocumented(wrong)).containsExactlyInAnyOrderElementsOf(wrong);
  }

  private static Set<String> kinds(String source) {
    return KIND.matcher(source).results().map(kind -> kind.group(1)).collect(Collectors.toSet());
  }

  /** The literal keys of {@code Map.of} and {@code fields.put}. */
  private static Set<String> mapKeys(CompilationUnitTree unit) {
    Set<String> keys = new HashSet<>();
    new TreeScanner<Void, Void>() {
      @Override
      public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        if (call.getMethodSelect().toString().matches("\\w*Map\\.of|(fields|result)\\.put")) {
          List<? extends ExpressionTree> arguments = call.getArguments();
          for (int i = 0; i < arguments.size(); i += 2) {
            if (arguments.get(i) instanceof LiteralTree key) {
              keys.add(String.valueOf(key.getValue()));
            }
          }
        }
        return super.visitMethodInvocation(call, null);
      }
    }.scan(unit, null);
    return keys;
  }
}
