package sandstore.lab.attach;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandSource;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.CurrentFolder;
import sandstore.lab.Lab;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.RunRequest;
import sandstore.proto.RunResponse;
import sandstore.proto.Typed;
import sandstore.wire.Channels;
import sandstore.wire.transport.DaemonThreads;

/**
 * Runs one line of an attached terminal on its own thread. Ctrl-C or a disconnect interrupts it.
 * Replies block while the terminal does not read.
 */
final class CommandCall implements StreamObserver<RunRequest> {
  private final Lab lab;
  private final ServerCallStreamObserver<RunResponse> terminal;
  private final boolean confined;
  private @Nullable Thread command;
  private Optional<Boolean> answer = Optional.empty();
  private boolean halfClosed;
  private boolean ended;
  private boolean closed;

  CommandCall(Lab lab, ServerCallStreamObserver<RunResponse> terminal, boolean confined) {
    this.lab = lab;
    this.terminal = terminal;
    this.confined = confined;
    terminal.setOnCancelHandler(this::onDisconnect);
    terminal.setOnReadyHandler(this::wake);
  }

  @Override
  public synchronized void onNext(RunRequest request) {
    switch (request.getWhatCase()) {
      case TYPED -> start(request.getTyped());
      case INTERRUPT -> interrupt();
      case AGREES -> {
        answer = Optional.of(request.getAgrees());
        notifyAll();
      }
      case WHAT_NOT_SET -> {} // of a later version
    }
  }

  private void start(Typed typed) {
    if (command != null) {
      refuse("one call is one line");
      return;
    }
    if (confined) {
      startThread(() ->
          new LocalConfinedSession(lab).run(typed.getLine(), typed.getOnlyLooks(), this::reply));
      return;
    }
    Path folder;
    try {
      folder = Path.of(typed.getWorkingFolder());
    } catch (InvalidPathException e) {
      refuse("working_folder is not a path");
      return;
    }
    if (!folder.isAbsolute()) {
      refuse("working_folder is not absolute");
      return;
    }
    Access access = typed.getOnlyLooks() ? Access.READ_ONLY : Access.FULL;
    var current =
        new CurrentFolder(
            typed.getFolderCluster(), typed.getStoreFolder(), typed.getPreviousFolder());
    startThread(() ->
        lab.runFrom(
            new CommandSource(folder, access, this::reply)
                .in(current)
                .on(CommandSource.Surface.of(typed.getHasPrompt(), typed.getShowsCards()))
                .asking(dialogOf(typed)),
            typed.getLine()));
  }

  private ConsentDialog dialogOf(Typed typed) {
    if (typed.getRunPrograms()) {
      return ConsentDialog.Fixed.AGREED;
    }
    return typed.getCanAsk() ? this::ask : ConsentDialog.Fixed.UNAVAILABLE;
  }

  /** A disconnect interrupts the wait. */
  private synchronized boolean ask(String question) throws InterruptedException {
    answer = Optional.empty();
    send(RunResponse.newBuilder().setQuestion(question).build());
    while (answer.isEmpty() && !closed) {
      wait();
    }
    return answer.orElse(false);
  }

  private void startThread(Supplier<CommandResult> line) {
    command = new DaemonThreads("attached-command").newThread(() -> run(line));
    command.start();
  }

  private void run(Supplier<CommandResult> line) {
    CommandResult result = line.get();
    synchronized (this) {
      ended = true;
      send(ReplyCodec.of(result));
      complete();
    }
  }

  private void reply(Reply reply) {
    RunResponse response = ReplyCodec.of(reply);
    if (response.getSerializedSize() > Channels.MAX_MESSAGE_BYTES) {
      throw new UsageException(
          "the answer is too long for an attached terminal",
          "ask for less, or in the lab's own terminal");
    }
    synchronized (this) {
      if (!(reply instanceof Reply.Progress)) {
        awaitReader();
        send(response);
      } else if (terminal.isReady()) { // the next one supersedes it
        send(response);
      }
    }
  }

  /** An interrupt ends the wait, and stays set for the command. */
  private void awaitReader() {
    try {
      while (!closed && !terminal.isReady()) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(RunResponse response) {
    if (!closed) {
      terminal.onNext(response);
    }
  }

  private void complete() {
    if (ended && halfClosed && !closed) {
      closed = true;
      terminal.onCompleted();
    }
  }

  private void refuse(String why) {
    interrupt();
    closed = true;
    notifyAll();
    terminal.onError(Status.INVALID_ARGUMENT.withDescription(why).asRuntimeException());
  }

  private void interrupt() {
    if (command != null && !ended) {
      command.interrupt();
    }
  }

  private synchronized void wake() {
    notifyAll();
  }

  private synchronized void onDisconnect() {
    closed = true;
    interrupt();
    notifyAll();
  }

  @Override
  public void onError(Throwable t) {
    onDisconnect();
  }

  @Override
  public synchronized void onCompleted() {
    halfClosed = true;
    complete();
  }
}
