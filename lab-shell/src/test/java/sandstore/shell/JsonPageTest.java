package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.CommandCatalog;

/**
 * The generated page {@code json.md} keeps each released field. {@link EveryCommandTest} compares
 * it with real results, which also shows types and nesting.
 */
class JsonPageTest {

  private static final JsonPage PAGE = new JsonPage();

  /** The released pages described several kinds in one section, and so implied these fields. */
  private static final Set<String> NEVER_WRITTEN =
      Set.of(
          "expect job number",
          "init seconds number",
          "init unheard[] str",
          "join seconds number",
          "join unheard[] str",
          "status held[].event number",
          "view held[].event number");

  @Test
  void namesEachCommand() {
    assertThat(CommandCatalog.load().names())
        .allSatisfy(command -> assertThat(PAGE.text()).containsPattern("\\b" + command + "\\b"));
  }

  @Test
  void listsTheReleasedFieldsWithTheirTypes() throws IOException {
    List<String> released =
        Files.readAllLines(Path.of("src/test/resources/released/json-fields.txt"));

    assertThat(PAGE.undocumented(JsonFields.listed(released))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1037146e", "83c5c4fb", "d3c3d761", "936bdf68"})
  void listsEachFieldOfTheReleasedPage(String release) {
    var released = new JsonPage(Path.of("src/test/resources/released", release, "json.md.txt"));
    assertThat(released.fields()).hasSizeGreaterThan(400);
    assertThat(PAGE.undocumented(released.fields())).isSubsetOf(NEVER_WRITTEN);
  }

  @Test
  void aNewKindANewFieldAndAnotherTypeAreNoticed() {
    Set<String> wrong =
        Set.of("new v number", "put new str", "put length str", "ls new[] ?", "mv path str");

    assertThat(PAGE.undocumented(wrong)).containsExactlyInAnyOrderElementsOf(wrong);
  }
}
