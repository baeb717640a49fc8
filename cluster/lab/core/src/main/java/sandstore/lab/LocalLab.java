package sandstore.lab;

import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPosition;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.Subscription;
import sandstore.lab.event.ViewListeners;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.view.ClusterView;

/**
 * Runs the lines of all terminals and lessons. It locks its home from construction until {@link
 * #close}. A new lab follows the workspace in front; its {@link Workspaces} have the labs that are
 * bound to one cluster. Thread-safe.
 */
public final class LocalLab implements Lab {
  private static final int DEFAULT_COLUMNS = 80;

  /** What does not depend on the workspace. */
  private static final class Common {
    final LabSettings settings;
    final CommandCatalog catalog = CommandCatalog.load();
    final IdleTimer idleTimer = new IdleTimer(System::nanoTime);
    final AtomicLong lineCount = new AtomicLong();
    final List<Consumer<Reply>> replyListeners = new CopyOnWriteArrayList<>();
    final AtomicReference<CurrentFolder> currentFolder = new AtomicReference<>(CurrentFolder.ROOT);
    volatile boolean showsCards;
    volatile boolean hasPrompt;
    volatile IntSupplier columns = () -> DEFAULT_COLUMNS;
    volatile Runnable beforeClose = () -> {};
    volatile Optional<InputStream> input = Optional.empty();

    Common(LabSettings settings) {
      this.settings = settings;
    }
  }

  private final Common common;
  private final Supplier<WorkspaceSwitch> workspaces;
  private final Optional<Workspace> bound;
  private final LineRunner runner;

  /**
   * Locks the home. Starts no nodes.
   *
   * @throws sandstore.lab.syntax.UsageException if another lab uses the home, or the home is
   *     unusable
   */
  public LocalLab(LabSettings settings) {
    common = new Common(settings);
    bound = Optional.empty();
    runner = new LineRunner(this, common.catalog);
    WorkspaceSwitch both =
        new WorkspaceSwitch(settings, this, workspace -> new LocalLab(this, workspace));
    workspaces = () -> both;
  }

  private LocalLab(LocalLab following, Workspace workspace) {
    common = following.common;
    workspaces = () -> following.workspaces.get();
    bound = Optional.of(workspace);
    runner = new LineRunner(this, common.catalog);
  }

  @Override
  public Workspaces workspaces() {
    return workspaces.get();
  }

  private Workspace workspace() {
    return bound.orElseGet(workspaces.get()::frontWorkspace);
  }

  @Override
  public LabSettings settings() {
    return common.settings;
  }

  @Override
  public ClusterLifecycle lifecycle() {
    return workspace().lifecycle;
  }

  @Override
  public Jobs jobs() {
    return workspace().jobs;
  }

  @Override
  public ExtensionSlot extension() {
    return workspace().extension;
  }

  @Override
  public AtomicReference<@Nullable LabServer> server() {
    return bound.orElseGet(workspaces.get()::ownWorkspace).server;
  }

  @Override
  public Runnable beginUse() {
    common.idleTimer.commandStarted();
    return common.idleTimer::commandEnded;
  }

  @Override
  public ClusterView view() {
    return cluster().map(Cluster::view).orElse(ClusterView.EMPTY);
  }

  @Override
  public CommandResult run(String line, Consumer<Reply> replies) {
    return runFrom(ownSource(replies), line);
  }

  @Override
  public CommandResult run(String line, Consumer<Reply> replies, ConsentDialog dialog) {
    return runFrom(ownSource(replies).asking(dialog), line);
  }

  @Override
  public CommandResult runToEnd(String line, Consumer<Reply> replies) {
    return runFrom(ownSource(replies).waitingForClock(), line);
  }

  private CommandSource ownSource(Consumer<Reply> replies) {
    return new CommandSource(
        common.settings.workingFolder(),
        Access.FULL,
        common.input,
        false,
        replies,
        common.currentFolder,
        false,
        CommandSource.Surface.of(common.hasPrompt, common.showsCards),
        ConsentDialog.Fixed.UNAVAILABLE);
  }

  @Override
  public CommandResult runFrom(CommandSource source, String line) {
    common.idleTimer.commandStarted();
    common.lineCount.incrementAndGet();
    try {
      return runner.run(line, source);
    } finally {
      common.idleTimer.commandEnded();
    }
  }

  @Override
  public long lineCount() {
    return common.lineCount.get();
  }

  @Override
  public Duration idleTime() {
    return common.idleTimer.idleTime();
  }

  @Override
  public Optional<CommandResult> findError(String line, Access access) {
    return runner.findError(line, access);
  }

  @Override
  public CardPosition where() {
    return extension().front().map(SessionExtension::where).orElse(CardPosition.NONE);
  }

  @Override
  public Card card() {
    return extension().front().map(SessionExtension::card).orElse(Card.NONE);
  }

  @Override
  public void showCards(boolean shown) {
    common.showsCards = shown;
    if (!shown) {
      runner.leaveLessonIfOver(Optional.empty(), ownSource(this::broadcast));
    }
  }

  @Override
  public void usePrompt() {
    common.hasPrompt = true;
  }

  @Override
  public Subscription addReplyListener(Consumer<Reply> listener) {
    common.replyListeners.add(listener);
    return () -> common.replyListeners.remove(listener);
  }

  @Override
  public void broadcast(Reply reply) {
    common.replyListeners.forEach(h -> h.accept(reply));
  }

  @Override
  public void columns(IntSupplier width) {
    common.columns = width;
  }

  @Override
  public int columns() {
    return common.columns.getAsInt();
  }

  @Override
  public void setInput(InputStream stream) {
    common.input = Optional.of(stream);
  }

  @Override
  public Subscription listen(BiConsumer<LabEvent, ClusterView> listener) {
    cluster().ifPresent(Cluster::keepLive);
    return listeners().add(listener);
  }

  @Override
  public Subscription listenDeferrable(BiConsumer<LabEvent, ClusterView> listener) {
    return listeners().addDeferrable(listener);
  }

  @Override
  public Optional<EventTimeline> timeline() {
    cluster().ifPresent(Cluster::keepLive);
    return cluster().map(Cluster::events);
  }

  @Override
  public void followContents() {
    cluster().ifPresent(cluster -> cluster.survey().start());
  }

  @Override
  public List<String> commands() {
    return common.catalog.names();
  }

  @Override
  public Optional<CommandSpec> spec(String name) {
    return common.catalog.spec(name);
  }

  /** The shell's {@code fg} sends SIGCONT to the nodes too, so paused nodes need SIGSTOP again. */
  @Override
  public void onContinue() {
    for (Lab lab : workspaces().all()) {
      lab.cluster().ifPresent(cluster -> cluster.processes().restorePauses());
    }
  }

  @Override
  public void beforeClose(Runnable action) {
    common.beforeClose = action;
  }

  /** Interrupts a start that is in progress, stops the clusters, and unlocks the home. */
  @Override
  public void close() {
    common.beforeClose.run();
    workspaces.get().close();
  }

  private ViewListeners listeners() {
    return bound.map(workspace -> workspace.listeners).orElse(workspaces.get().frontListeners);
  }
}
