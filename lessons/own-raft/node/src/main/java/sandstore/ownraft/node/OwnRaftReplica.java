// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static sandstore.wire.program.ProgramLauncher.UNCONFINED;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.journal.JournalContext;
import sandstore.node.journal.JournalEvents;
import sandstore.node.journal.LogItemFormat;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramProcess;
import sandstore.ownraft.contract.ProgramState;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.report.StepEvents;
import sandstore.proto.NodeState;
import sandstore.wire.NodeId;
import sandstore.wire.error.ErrorText;
import sandstore.wire.part.ProgramException;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.OwnRaftSettings;

/**
 * The program with its disk: it takes a step, saves the result, and reports it. One thread takes
 * the steps; any thread may read the state.
 */
final class OwnRaftReplica implements Closeable {
  /** What the program prints goes to the node's text log, which the command {@code logs} shows. */
  private static final Logger PROGRAM_LOG = LoggerFactory.getLogger("sandstore.program");

  private static final String ERROR_FILE = "program-error.txt";

  private final JournalContext context;
  private final boolean scripted;
  private final OwnRaftStorage storage;
  private final ProgramProcess program;
  private final StepEvents events;
  private volatile HostedNode node;

  /** Returns when the program has answered once, so that its start does not delay an election. */
  OwnRaftReplica(JournalContext context, OwnRaftSettings own) throws IOException {
    NodeSettings settings = context.settings();
    this.context = context;
    scripted = own.scripted();
    storage = new OwnRaftStorage(context.disk(), settings.folder().resolve(OwnRaftSettings.FOLDER));
    node =
        HostedNode.started(settings.node().name(), NodeId.names(settings.nodes()), storage.load());
    events = new StepEvents(entry -> LogItemFormat.summary(storage.item(0, entry)));
    program = new ProgramProcess(UNCONFINED, own.command(), own.folder());
    try {
      var unused = node.step(program, ProgramInput.TIMEOUT);
    } catch (ProgramException e) {
      throw new IOException(inOneLine(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the start was interrupted", e);
    }
  }

  HostedNode node() {
    return node;
  }

  OwnRaftStorage storage() {
    return storage;
  }

  /** The new state is durable on return. {@code forced} means that a command caused the timeout. */
  Transition step(ProgramInput input, boolean forced) throws IOException, InterruptedException {
    Transition step = node.step(program, input);
    program.standardError().forEach(line -> PROGRAM_LOG.info("{}", line));
    if (!scripted) { // a replay must reach its failure, and applies nothing
      requireApplicable(step);
    }
    storage.save(step);
    if (step.after().leads() && step.after().committed() > step.before().committed()) {
      context.breakpoints().committed(step.after().committed());
    }
    synchronized (this) {
      node = step.after();
      events.changes(step, forced).forEach(context.reporter()::report);
    }
    return step;
  }

  /** Saves the state at which a replay begins, and continues with what the disk then has. */
  void begin(ProgramState state) throws IOException {
    HostedNode started = HostedNode.started(node.name(), node.nodes(), state);
    storage.save(new Transition(node, ProgramInput.RESTART, started, List.of()));
    node = HostedNode.started(node.name(), node.nodes(), storage.load());
  }

  /** The namespace cannot undo an entry, or apply one whose bytes it lacks. */
  private void requireApplicable(Transition step) {
    List<ProgramEntry> log = step.after().log();
    String problem;
    if (step.keptEntries() < step.before().committed()) {
      problem = "removed entry " + (step.keptEntries() + 1) + ", which it had committed";
    } else if (step.after().committed() > log.size()) {
      problem = "committed entry " + step.after().committed() + ", which its log lacks";
    } else if (!Stream.concat(
            log.stream().skip(step.keptEntries()),
            step.messages().stream().flatMap(message -> message.entries().stream()))
        .allMatch(storage::knows)) {
      problem = "made an entry with an id that no proposal had";
    } else {
      return;
    }
    throw new ProgramException(
        "the program " + problem,
        List.of("its input: " + ContractWriter.request(step.before().request(step.input()))));
  }

  /** The state agrees with the events so far. */
  synchronized void describe(NodeState.Builder state) {
    StepEvents.describe(node, state);
  }

  /** Ends the process. The lab shows the first line of its standard error as the cause. */
  void halt(Exception cause) {
    LoggerFactory.getLogger(OwnRaftReplica.class).error("the journal stops", cause);
    if (cause instanceof IOException) {
      context.reporter().report(JournalEvents.diskFailed(OwnRaftSettings.FOLDER, cause));
    } else {
      System.err.println(
          cause instanceof ProgramException problem ? saveDetails(problem) : ErrorText.of(cause));
    }
    program.close();
    context.fatal().run();
  }

  private String saveDetails(ProgramException problem) {
    Path file = context.settings().folder().resolve(ERROR_FILE);
    try {
      context
          .disk()
          .writeAtomically(
              file,
              (problem.getMessage() + "\n" + String.join("\n", problem.details()) + "\n")
                  .getBytes(UTF_8));
      return problem.getMessage() + "; its input and its errors are in " + file;
    } catch (IOException e) {
      return inOneLine(problem);
    }
  }

  /**
   * After a failed first start, the lab removes the node's folder, so the details cannot be in a
   * file.
   */
  private static String inOneLine(ProgramException problem) {
    return problem.getMessage() + "; " + String.join(" ", problem.details()).replaceAll(" +", " ");
  }

  @Override
  public void close() throws IOException {
    program.close();
    storage.close();
  }
}
