package sandstore.lab.attach;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CurrentFolder;
import sandstore.lab.LabSession;
import sandstore.lab.StartedJobs;
import sandstore.lab.card.Card;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.Subscription;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Address;
import sandstore.proto.LabServiceGrpc;
import sandstore.proto.LabServiceGrpc.LabServiceStub;
import sandstore.proto.Typed;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;

/**
 * A session with the lab of another process. Closing it interrupts this session's running command,
 * and leaves that lab running.
 */
public final class AttachedLab implements LabSession {
  private static final long ADDRESS_TIMEOUT_NANOS = 10_000_000_000L;
  private static final long POLL_MILLIS = 50;

  private final String holder;
  private final Path workingFolder;
  private final boolean readOnly;
  private final CommandCatalog catalog = CommandCatalog.load();
  private final Channels channels;
  private final LabServiceStub lab;
  private final RemoteView remoteView = new RemoteView();

  /** Lines that have ended, but whose jobs may still reply. */
  private final Set<RemoteCommand> withJobs = ConcurrentHashMap.newKeySet();

  private volatile CurrentFolder currentFolder = CurrentFolder.ROOT;
  private volatile boolean showsCards;
  private volatile boolean hasPrompt;

  private AttachedLab(
      String holder, Path workingFolder, boolean readOnly, LabHome.AttachAddress address) {
    this.holder = holder;
    this.readOnly = readOnly;
    this.workingFolder = workingFolder;
    channels = openChannels(address);
    lab = LabServiceGrpc.newStub(channels.free(NodeId.LAB));
  }

  /** Returns channels that reach the server of a lab. */
  static Channels openChannels(LabHome.AttachAddress address) {
    Channels channels = new Channels(NodeId.CLIENT, address.token(), new LinkGate(), RpcTap.SILENT);
    var server =
        Address.newBuilder()
            .setNode(NodeId.LAB.name())
            .setHost("127.0.0.1")
            .setPort(address.port());
    channels.follow(AddressBook.of(List.of(server.build())));
    return channels;
  }

  /**
   * Joins the lab that holds a home; returns when its view is known.
   *
   * @param workingFolder absolute; local paths in commands are relative to it
   * @throws UsageException if no lab runs there, or it refuses the connection
   */
  public static AttachedLab connect(Path home, Path workingFolder) throws InterruptedException {
    return connect(home, workingFolder, false);
  }

  /**
   * Like {@link #connect(Path, Path)}.
   *
   * @param readOnly whether to refuse every command that could change anything
   */
  public static AttachedLab connect(Path home, Path workingFolder, boolean readOnly)
      throws InterruptedException {
    try {
      String holder = holder(home);
      var attached = new AttachedLab(holder, workingFolder, readOnly, awaitAddress(home, holder));
      attached.start(home);
      return attached;
    } catch (IOException e) {
      throw cannotJoin(home, String.valueOf(e.getMessage()));
    }
  }

  /**
   * The id of the process that holds a home. Changes nothing.
   *
   * @throws UsageException if there is none
   */
  public static String holder(Path home) throws IOException {
    String hint = "lab starts one; to join one elsewhere: lab attach --home DIR";
    return LabHome.holder(home)
        .orElseThrow(() -> new UsageException("no lab runs on " + home, hint));
  }

  static UsageException cannotJoin(Path home, String why) {
    return new UsageException("cannot join the lab on " + home + ": " + why);
  }

  /** A lab that has just started needs a moment to publish its port. */
  static LabHome.AttachAddress awaitAddress(Path home, String holder)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + ADDRESS_TIMEOUT_NANOS;
    Optional<LabHome.AttachAddress> address = LabHome.attachAddress(home);
    while (address.isEmpty() && System.nanoTime() < deadline) {
      Thread.sleep(POLL_MILLIS);
      address = LabHome.attachAddress(home);
    }
    if (address.isEmpty()) {
      throw new UsageException(
          "the lab on " + home + " (process " + holder + ") accepts no terminals yet",
          "try again when it shows its prompt, or its cluster starts; if it has an older version, start it again");
    }
    return address.get();
  }

  private void start(Path home) throws InterruptedException {
    remoteView.start(lab);
    if (!remoteView.awaitFirst()) {
      String why = remoteView.ended().orElse(RemoteView.NO_ANSWER);
      close();
      throw cannotJoin(home, why);
    }
  }

  @Override
  public ClusterView view() {
    return remoteView.view();
  }

  @Override
  public void showCards(boolean shown) {
    showsCards = shown;
  }

  @Override
  public void usePrompt() {
    hasPrompt = true;
  }

  @Override
  public Card card() {
    return remoteView.card();
  }

  @Override
  public Subscription addReplyListener(Consumer<Reply> listener) {
    return remoteView.addReplyListener(listener);
  }

  @Override
  public CommandResult run(String line, Consumer<Reply> replies) {
    return run(line, replies, ConsentDialog.Fixed.UNAVAILABLE);
  }

  @Override
  public CommandResult run(String line, Consumer<Reply> replies, ConsentDialog dialog) {
    try {
      var unused = CommandLineParser.parse(line); // a line that is too long may not fit a message
    } catch (UsageException e) {
      return new CommandResult(2, String.valueOf(e.getMessage()), e.hint());
    }
    Optional<String> over = endReason();
    if (over.isPresent()) {
      return new CommandResult(1, over.get(), "");
    }
    AtomicBoolean becameJob = new AtomicBoolean();
    Consumer<Reply> noticeJob =
        reply -> {
          if (StartedJobs.isAboutJob(reply)) {
            becameJob.set(true);
          }
        };
    RemoteCommand command =
        new RemoteCommand(replies.andThen(this::followCd).andThen(noticeJob), dialog);
    var typed = Typed.newBuilder().setLine(line).setWorkingFolder(workingFolder.toString());
    CurrentFolder current = currentFolder;
    typed
        .setRunPrograms(dialog == ConsentDialog.Fixed.AGREED)
        .setCanAsk(!(dialog instanceof ConsentDialog.Fixed))
        .setFolderCluster(current.cluster())
        .setStoreFolder(current.path())
        .setPreviousFolder(current.previous());
    command.start(
        lab::run,
        typed.setOnlyLooks(readOnly).setShowsCards(showsCards).setHasPrompt(hasPrompt).build());
    CommandResult result = command.await();
    if (becameJob.get()) {
      withJobs.add(command);
      command.forwardJobReplies();
    } else {
      command.finish();
    }
    return result;
  }

  private void followCd(Reply reply) {
    if (reply instanceof Reply.Result result) {
      result.as(CurrentFolder.class).ifPresent(folder -> currentFolder = folder);
    }
  }

  /** Has only the events since this terminal attached. */
  @Override
  public Optional<EventTimeline> timeline() {
    return remoteView.timeline();
  }

  @Override
  public Subscription listen(BiConsumer<LabEvent, ClusterView> listener) {
    return remoteView.viewListeners().add(listener);
  }

  @Override
  public List<String> commands() {
    return catalog.names();
  }

  @Override
  public Optional<CommandSpec> spec(String name) {
    return catalog.spec(name);
  }

  @Override
  public Optional<String> host() {
    return Optional.of("process " + holder);
  }

  @Override
  public Optional<String> endReason() {
    return remoteView.ended();
  }

  @Override
  public void close() {
    remoteView.close();
    withJobs.forEach(RemoteCommand::finish);
    channels.close();
  }
}
