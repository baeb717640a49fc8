package sandstore.shell.line;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.LabSession;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;

/** Runs a command on its own thread. Ctrl-C interrupts it. */
final class RunningCommand {
  private static final Logger LOG = LoggerFactory.getLogger(RunningCommand.class);

  private final LabSession lab;
  private final Terminal terminal;

  /** Ctrl-C was pressed after a line was read and before it ran. */
  private final AtomicBoolean early = new AtomicBoolean();

  /** Ctrl-C was pressed since the line was typed. */
  private volatile boolean stopped;

  RunningCommand(LabSession lab, Terminal terminal) {
    this.lab = lab;
    this.terminal = terminal;
  }

  /** From now on Ctrl-C stops the next command. */
  void handleInterrupts() {
    onInterrupt(() -> early.set(true));
  }

  /** Returns the handler that Ctrl-C had before. */
  private SignalHandler onInterrupt(Runnable action) {
    return terminal.handle(
        Signal.INT,
        signal -> {
          stopped = true;
          action.run();
        });
  }

  /** Whether Ctrl-C was pressed since the line was typed. Then the other lines do not run. */
  boolean stopped() {
    return stopped;
  }

  /** A line is being typed: Ctrl-C now clears that line. */
  void clearInterrupts() {
    early.set(false);
    stopped = false;
  }

  /**
   * @param resumed runs when the lab goes on after Ctrl-Z, because the terminal may have changed
   */
  CommandResult run(String line, Consumer<Reply> replies, ConsentDialog dialog, Runnable resumed)
      throws InterruptedException {
    FutureTask<CommandResult> task = new FutureTask<>(() -> run(line, replies, dialog));
    Thread worker = new Thread(task, "command");
    SignalHandler before = onInterrupt(worker::interrupt);
    SignalHandler continueBefore =
        terminal.handle(
            Signal.CONT,
            signal -> {
              resumed.run();
              lab.onContinue();
            });
    try {
      worker.start();
      return task.get();
    } catch (ExecutionException | CancellationException e) {
      LOG.error("running {}", line, e);
      return new CommandResult(
          70, "internal error: " + e.getCause(), "details: lab.log in the home folder");
    } finally {
      terminal.handle(Signal.CONT, continueBefore);
      terminal.handle(Signal.INT, before);
    }
  }

  /** After an early Ctrl-C the command stops at its first wait. */
  private CommandResult run(String line, Consumer<Reply> replies, ConsentDialog dialog) {
    if (early.getAndSet(false)) {
      Thread.currentThread().interrupt();
    }
    return lab.run(line, replies, dialog);
  }

  /** Waits for a command that runs already. Ctrl-C interrupts it. */
  void await(Thread worker, Runnable announce) {
    SignalHandler before = onInterrupt(worker::interrupt);
    try {
      announce.run();
      Uninterruptibles.joinUninterruptibly(worker);
    } finally {
      terminal.handle(Signal.INT, before);
    }
  }
}
