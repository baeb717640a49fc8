package sandstore.shell.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.ReceivedFields;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

class PlainPrinterTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final AtomicLong millis = new AtomicLong();
  private final PlainPrinter printer =
      new PlainPrinter(stream(out), stream(err), false, false, () -> millis.get() * 1_000_000);

  private static PrintStream stream(ByteArrayOutputStream to) {
    return new PrintStream(to, false, StandardCharsets.UTF_8);
  }

  private void put(long atMillis, long megabytes) {
    millis.set(atMillis);
    printer.accept(new Reply.Progress("put /big", megabytes << 20, 300 << 20, "bytes", "node1"));
  }

  @Test
  void progressIsOneSentenceAQuarter() {
    for (int i = 0; i <= 30; i++) {
      put(i * 100, i * 10);
    }
    assertThat(err.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            50 % of put /big, 150 MiB, 100 MiB/s
            76 % of put /big, 230 MiB, 100 MiB/s
            100 % of put /big, 300 MiB, 100 MiB/s
            """);
    assertThat(out.size()).isZero();
  }

  @Test
  void aTaskOfLessThanASecondPrintsNothing() {
    put(0, 0);
    put(300, 150);
    put(600, 300);
    assertThat(err.size()).isZero();
  }

  @Test
  void aRestartedTaskIsReportedAgain() {
    put(0, 0);
    put(2000, 300);
    put(3000, 0);
    put(5000, 300);
    assertThat(err.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            100 % of put /big, 300 MiB, 150 MiB/s
            100 % of put /big, 300 MiB, 150 MiB/s
            """);
  }

  @Test
  void otherUnitsAreCounted() {
    printer.accept(new Reply.Progress("up", 0, 5, "nodes", ""));
    millis.set(1500);
    printer.accept(new Reply.Progress("up", 3, 5, "nodes", ""));
    assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("60 % of up, 3 of 5 nodes\n");
  }

  @Test
  void resultsAreAloneOnStandardOutputAndWithoutEscapes() {
    printer.accept(new Reply.Note("asking node1"));
    printer.accept(
        new Reply.Result(
            "status",
            new ReceivedFields(Map.of("term", 3)),
            List.of(Style.NODE.of("node1") + " leads"),
            false));
    assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("node1 leads\n");
    assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("asking node1\n");
  }

  @Test
  void aLineThatAskedForJsonGetsIt() {
    printer.accept(
        new Reply.Result("status", new ReceivedFields(Map.of("term", 3)), List.of("term 3"), true));
    assertThat(out.toString(StandardCharsets.UTF_8))
        .isEqualTo("{\"v\":1,\"kind\":\"status\",\"term\":3}\n");
  }

  @Test
  void aFailureSaysItsKindAndWhatToDo() {
    printer.ended(CommandResult.OK);
    printer.ended(new CommandResult(1, "there is no /nope", ""));
    printer.ended(new CommandResult(2, "no command kil", "did you mean kill?"));
    printer.ended(new CommandResult(3, "put /a may have happened", "stat /a shows it"));
    assertThat(err.toString(StandardCharsets.UTF_8))
        .isEqualTo(
            """
            failed: there is no /nope
            refused: no command kil
              did you mean kill?
            unknown: put /a may have happened
              stat /a shows it
            """);
  }
}
