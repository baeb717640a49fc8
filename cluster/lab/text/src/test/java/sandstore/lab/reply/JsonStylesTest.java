// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import sandstore.wire.NodeId;

/** {@code --json}, REST and MCP all take the fields of a result from {@link JsonLines}. */
final class JsonStylesTest {
  private static final String STYLED = Style.WARN.of("x");

  record Inner(String text) {}

  @ResultKind("sample")
  record Sample(String text, List<String> lines, Map<String, Object> values, List<Inner> rows) {}

  @ResultKind("content")
  record Content(@Verbatim String text) {}

  @Test
  void noStringOfAResultHasAStyle() {
    Sample sample =
        new Sample(
            STYLED, List.of(STYLED), Map.of("a", List.of(STYLED)), List.of(new Inner(STYLED)));

    assertThat(JsonLines.line(new Reply.Result(sample)))
        .isEqualTo(
            "{'v':1,'kind':'sample','text':'x','lines':['x'],'values':{'a':['x']},'rows':[{'text':'x'}]}"
                .replace('\'', '"'));
  }

  enum Colour {
    DARK_RED;

    @Override
    public String toString() {
      return "a name for people";
    }
  }

  @ResultKind("kinds")
  record Kinds(
      int zebra,
      Colour colour,
      @Nullable String absent,
      Path path,
      NodeId node,
      double ratio,
      String text,
      boolean alive) {
    public boolean isDerived() {
      return true;
    }
  }

  @Test
  void eachKindOfFieldKeepsItsFormAndItsPlace() {
    Kinds kinds =
        new Kinds(1, Colour.DARK_RED, null, Path.of("a/b"), NodeId.of(2), 1e-5, "</é😀", true);

    assertThat(JsonLines.line(new Reply.Result(kinds)))
        .isEqualTo(
            "{'v':1,'kind':'kinds','zebra':1,'colour':'dark_red','path':'a/b','node':'node2','ratio':1.0E-5,'text':'</é😀','alive':true}"
                .replace('\'', '"'));
  }

  record Stored(String name, long added, Colour colour) {}

  @Test
  void aFileOfAnotherVersionMayLackAFieldOrHaveOneMore() throws IOException {
    assertThat(
            JsonLines.MAPPER.readValue(
                "{\"name\":\"a\",\"colour\":\"dark_red\",\"later\":1}", Stored.class))
        .isEqualTo(new Stored("a", 0, Colour.DARK_RED));
  }

  @Test
  void theDataOfAUserKeepsItsEscapes() {
    Reply.Result result = new Reply.Result(new Content(STYLED));

    assertThat(result.fields().get("text")).isEqualTo(STYLED);
    assertThat(JsonLines.line(result)).containsIgnoringCase("\\u001b[0m");
  }
}
