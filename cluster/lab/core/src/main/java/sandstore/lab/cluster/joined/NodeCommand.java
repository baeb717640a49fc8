// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import sandstore.lab.process.ExitCause;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.error.ErrorText;
import sandstore.wire.events.EventLogFile;
import sandstore.wire.standalone.ClusterFile;

/**
 * Runs {@code lab node FOLDER VERB} on the host of a node, through ssh, Compose or kubectl. The
 * platform decides who may do that. Arguments are plain words, because ssh joins them into one
 * shell line; other values travel on standard input.
 *
 * @param folder in which the command runs: that of the cluster file
 */
record NodeCommand(ClusterFile.Entry node, Path folder) {
  private static final Duration TIMEOUT = Duration.ofSeconds(45);
  private static final int REFUSED = 2;
  private static final Pattern STATE =
      Pattern.compile("(?md)^state=(\\w+) pid=(\\d+) status=(\\d+) held=(\\w+) ?(.*)\n");

  /**
   * What the host says about the node's process.
   *
   * @param state {@code running}, {@code paused} or {@code exited}
   * @param held whether a lab keeps it from starting
   * @param message its last error; may be empty
   * @param events what an exited process has logged, if the verb asked for that
   */
  record ProcessState(
      String state, long pid, int status, boolean held, String message, EventLogFile events) {
    /** Why the process ended. */
    String cause() {
      if (held) {
        return "ended by another lab, or by hand";
      }
      String how = pid == 0 ? "it does not run" : ExitCause.describe(status);
      return message.isEmpty() ? how : how + ": " + message;
    }
  }

  boolean exists() {
    return !node.command().isEmpty();
  }

  /** Throws a usage error if the cluster file has no command for the node. */
  void require() {
    if (!exists()) {
      throw new UsageException(
          "the lab cannot reach the process and the disk of "
              + node.id()
              + ": the cluster file has no "
              + node.id()
              + ".command",
          "faults of links, such as isolate "
              + node.id()
              + ", need none; a line that has changed since the join needs down, and join again");
    }
  }

  /** Runs a verb that answers with the state of the process. */
  ProcessState state(byte[] input, String... words) throws InterruptedException {
    return parse(run(input, words), words[0]);
  }

  /** Like {@link #state}, without input. It uses the standby if that works, and closes it. */
  ProcessState state(StandbyCommand standby, String... words) throws InterruptedException {
    try (standby) {
      Optional<CommandProcess> running = standby.send(words);
      if (running.isPresent()) {
        return parse(await(running.get(), new byte[0], words[0]), words[0]);
      }
    }
    return state(new byte[0], words);
  }

  private ProcessState parse(byte[] output, String verb) {
    Matcher line = STATE.matcher(new String(output, StandardCharsets.ISO_8859_1));
    if (!line.find()) {
      throw UnknownOutcome.stated(
          Failure.Code.INTERNAL,
          node.id() + ".command does not answer like lab node; " + verb + " may have happened",
          null);
    }
    String message =
        new String(line.group(5).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    return new ProcessState(
        line.group(1),
        Long.parseLong(line.group(2)),
        Integer.parseInt(line.group(3)),
        line.group(4).equals("yes"),
        Style.sanitize(message),
        events(output, line.end()));
  }

  private EventLogFile events(byte[] output, int from) {
    if (from == output.length) {
      return EventLogFile.EMPTY;
    }
    try (InputStream ring =
        new GZIPInputStream(new ByteArrayInputStream(output, from, output.length - from))) {
      return new EventLogFile(ByteBuffer.wrap(ring.readAllBytes()));
    } catch (IOException e) {
      LoggerFactory.getLogger(NodeCommand.class)
          .warn("failed to read the last events of {}", node.id(), e);
      return EventLogFile.EMPTY;
    }
  }

  /** Runs a verb, and returns the lines that it prints. */
  List<String> lines(List<String> input, String... words) throws InterruptedException {
    byte[] output = run(String.join("\n", input).getBytes(StandardCharsets.UTF_8), words);
    return new String(output, StandardCharsets.UTF_8).lines().toList();
  }

  CommandProcess start(String... words) throws IOException {
    return new CommandProcess(node.command() + " " + String.join(" ", words), folder);
  }

  private byte[] run(byte[] input, String... words) throws InterruptedException {
    require();
    try (CommandProcess process = start(words)) {
      return await(process, input, words[0]);
    } catch (IOException e) {
      throw new DefiniteFailure(
          Failure.Code.INTERNAL, node.id() + ".command cannot run: " + ErrorText.of(e), e);
    }
  }

  /** Returns the output of a command that succeeds. */
  private byte[] await(CommandProcess process, byte[] input, String verb)
      throws InterruptedException {

    OptionalInt status = process.finish(input, TIMEOUT);
    if (status.isEmpty()) {
      String problem = "its host did not answer in " + TIMEOUT.toSeconds() + " s";
      throw unknown(Failure.Code.TIMEOUT, verb, problem, null);
    }
    try {
      if (status.getAsInt() == 0) {
        return process.output();
      }
      throw failure(status.getAsInt(), process.errors(), verb);
    } catch (IOException e) {
      throw unknown(Failure.Code.INTERNAL, verb, ErrorText.of(e), e);
    }
  }

  private RuntimeException failure(int status, String errors, String verb) {
    List<String> lines =
        errors.lines().filter(line -> !line.isBlank()).map(Style::sanitize).toList();
    Optional<String> refusal = lines.stream().filter(line -> line.startsWith("lab: ")).findFirst();
    if (status == REFUSED && refusal.isPresent()) {
      return new UsageException(node.id() + ": " + refusal.get().substring("lab: ".length()));
    }
    String problem =
        lines.isEmpty() ? "its command ended with status " + status : lines.get(lines.size() - 1);
    return unknown(Failure.Code.UNREACHABLE, verb, problem, null);
  }

  private UnknownOutcome unknown(
      Failure.Code code, String verb, String problem, @Nullable Throwable cause) {
    String message = verb + " may have happened on " + node.id() + ": " + problem;
    return UnknownOutcome.stated(code, message, new HostCommandException(problem, cause));
  }
}
