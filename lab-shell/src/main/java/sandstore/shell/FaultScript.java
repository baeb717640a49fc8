// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.text.TextFile;
import sandstore.wire.transport.DaemonThreads;

/**
 * The script of {@code lab run}. Its lines before the first {@code wait} prepare the cluster. The
 * others run beside the program.
 */
final class FaultScript {
  private static final int MAX_BYTES = 1 << 20;

  private final Lab lab;
  private final String name;
  private final Consumer<String> report;
  private final Queue<Statement> left = new ConcurrentLinkedQueue<>();
  private final Thread player = new DaemonThreads("fault-script").newThread(this::playRest);
  private volatile boolean stopped;

  /**
   * Reads the file, and checks all its lines.
   *
   * @throws StartException if a line is wrong; nothing has run
   */
  FaultScript(Lab lab, @Nullable Path file, Consumer<String> report)
      throws IOException, StartException {
    this.lab = lab;
    this.name = file == null ? "" : String.valueOf(file.getFileName());
    this.report = report;
    left.addAll(
        file == null ? List.of() : CommandLineParser.parse(TextFile.read(file, MAX_BYTES).text()));
    for (Statement statement : left) {
      require(place(statement), lab.findError(statement.source()).orElse(CommandResult.OK));
    }
  }

  /**
   * Starts the cluster: by the script's first line if that is {@code up}, or else three Raft nodes.
   */
  void startCluster() throws StartException {
    String up =
        !left.isEmpty() && left.element().name().equals("up") ? left.remove().source() : "up raft";
    require(up, lab.run(up, reply -> {}));
  }

  void prepare() throws StartException {
    while (!left.isEmpty() && !left.element().name().equals("wait")) {
      Statement statement = left.remove();
      require(place(statement), lab.run(statement.source(), this::print));
    }
  }

  void startRest() {
    player.start();
  }

  private void playRest() {
    for (; !left.isEmpty() && !stopped; left.remove()) {
      CommandResult result = lab.run(left.element().source(), this::print);
      if (result.status() != 0) {
        if (!stopped) {
          report.accept(place(left.element()) + ": " + result.message());
        }
        return;
      }
    }
  }

  /** Stops the script, and reports it if some faults were not played. */
  void stop() {
    stopped = true;
    player.interrupt();
    Uninterruptibles.joinUninterruptibly(player);
    if (!left.isEmpty()) {
      report.accept("the script was not played from " + place(left.element()) + " on");
    }
  }

  private void print(Reply reply) {
    if (reply instanceof Reply.Result result) {
      result.text().forEach(report);
    } else if (reply instanceof Reply.Note note) {
      report.accept(note.text());
    }
  }

  private String place(Statement statement) {
    return name + ":" + statement.line();
  }

  private static void require(String place, CommandResult result) throws StartException {
    if (result.status() != 0) {
      throw new StartException(
          place + ": " + Style.strip(result.message()) + "; the command was not started");
    }
  }
}
