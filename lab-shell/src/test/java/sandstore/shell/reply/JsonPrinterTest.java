package sandstore.shell.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.ReceivedFields;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

class JsonPrinterTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final JsonPrinter printer =
      new JsonPrinter(
          new PrintStream(out, false, StandardCharsets.UTF_8),
          new PrintStream(err, false, StandardCharsets.UTF_8));

  @Test
  void aResultIsALineOfItsFields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("leader", "node2");
    fields.put("term", 3L);
    fields.put("nodes", List.of(Map.of("id", "node2"), Map.of("id", "nöde")));
    printer.accept(
        new Reply.Result("status", new ReceivedFields(fields), List.of("for people"), false));
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            "{\"v\":1,\"kind\":\"status\",\"leader\":\"node2\",\"term\":3,"
                + "\"nodes\":[{\"id\":\"node2\"},{\"id\":\"nöde\"}]}\n");
  }

  @Test
  void notesAndProgressGoToStandardError() {
    printer.accept(new Reply.Note(Style.DIM.of("asking \"node1\"")));
    printer.accept(new Reply.Progress("put /a", 1, 2, "bytes", "node1"));
    assertThat(err.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            {"v":1,"kind":"note","text":"asking \\"node1\\""}
            {"v":1,"kind":"progress","task":"put /a","done":1,"total":2,"unit":"bytes","detail":"node1"}
            """);
    assertThat(out.size()).isZero();
  }

  @Test
  void aFailureIsALineToo() {
    printer.ended(CommandResult.OK);
    printer.ended(new CommandResult(3, "may have happened", "stat /a"));
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            {"v":1,"kind":"failure","status":3,"outcome":"unknown","message":"may have happened","hint":"stat /a"}
            """);
  }
}
