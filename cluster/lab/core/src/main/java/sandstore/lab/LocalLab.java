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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPosition;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.Subscription;
import sandstore.lab.event.ViewListeners;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.view.ClusterView;

/**
 * Runs the lines of all terminals and lessons. It locks its home from construction until {@link
 * #close}. Thread-safe.
 */
public final class LocalLab implements Lab {
  private static final int DEFAULT_COLUMNS = 80;

  private final LabSettings settings;
  private final ClusterLifecycle lifecycle;
  private final CommandCatalog catalog = CommandCatalog.load();
  private final Jobs jobs = new Jobs();
  private final LineRunner runner = new LineRunner(this, catalog);
  private final ViewListeners viewListeners = new ViewListeners();
  private final IdleTimer idleTimer = new IdleTimer(System::nanoTime);
  private final AtomicLong lineCount = new AtomicLong();
  private final ExtensionSlot extension = new ExtensionSlot();
  private final List<Consumer<Reply>> replyListeners = new CopyOnWriteArrayList<>();
  private final AtomicReference<@Nullable LabServer> server = new AtomicReference<>();
  private final AtomicReference<CurrentFolder> currentFolder =
      new AtomicReference<>(CurrentFolder.ROOT);
  private volatile boolean showsCards;
  private volatile boolean hasPrompt;
  private volatile IntSupplier columns = () -> DEFAULT_COLUMNS;
  private volatile Runnable beforeClose = () -> {};
  private volatile Optional<InputStream> input = Optional.empty();

  /**
   * Locks the home. Starts no nodes.
   *
   * @throws sandstore.lab.syntax.UsageException if another lab uses the home, or the home is
   *     unusable
   */
  public LocalLab(LabSettings settings) {
    this.settings = settings;
    this.lifecycle = new ClusterLifecycle(settings, viewListeners, jobs);
  }

  @Override
  public LabSettings settings() {
    return settings;
  }

  @Override
  public ClusterLifecycle lifecycle() {
    return lifecycle;
  }

  @Override
  public Jobs jobs() {
    return jobs;
  }

  @Override
  public ExtensionSlot extension() {
    return extension;
  }

  @Override
  public AtomicReference<@Nullable LabServer> server() {
    return server;
  }

  @Override
  public Runnable beginUse() {
    idleTimer.commandStarted();
    return idleTimer::commandEnded;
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
  public CommandResult runToEnd(String line, Consumer<Reply> replies) {
    return runFrom(ownSource(replies).waitingForClock(), line);
  }

  private CommandSource ownSource(Consumer<Reply> replies) {
    return new CommandSource(
        settings.workingFolder(),
        Access.FULL,
        input,
        false,
        replies,
        currentFolder,
        false,
        CommandSource.Surface.of(hasPrompt, showsCards));
  }

  @Override
  public CommandResult runFrom(CommandSource source, String line) {
    idleTimer.commandStarted();
    lineCount.incrementAndGet();
    try {
      return runner.run(line, source);
    } finally {
      idleTimer.commandEnded();
    }
  }

  @Override
  public long lineCount() {
    return lineCount.get();
  }

  @Override
  public Duration idleTime() {
    return idleTimer.idleTime();
  }

  @Override
  public Optional<CommandResult> findError(String line) {
    return runner.findError(line);
  }

  @Override
  public CardPosition where() {
    return extension.front().map(SessionExtension::where).orElse(CardPosition.NONE);
  }

  @Override
  public Card card() {
    return extension.front().map(SessionExtension::card).orElse(Card.NONE);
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
  public Subscription addReplyListener(Consumer<Reply> listener) {
    replyListeners.add(listener);
    return () -> replyListeners.remove(listener);
  }

  @Override
  public void broadcast(Reply reply) {
    replyListeners.forEach(h -> h.accept(reply));
  }

  @Override
  public void columns(IntSupplier width) {
    columns = width;
  }

  @Override
  public int columns() {
    return columns.getAsInt();
  }

  @Override
  public void setInput(InputStream stream) {
    input = Optional.of(stream);
  }

  @Override
  public Subscription listen(BiConsumer<LabEvent, ClusterView> listener) {
    cluster().ifPresent(Cluster::keepLive);
    return viewListeners.add(listener);
  }

  @Override
  public Subscription listenDeferrable(BiConsumer<LabEvent, ClusterView> listener) {
    return viewListeners.addDeferrable(listener);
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
    return catalog.names();
  }

  @Override
  public Optional<CommandSpec> spec(String name) {
    return catalog.spec(name);
  }

  /** The shell's {@code fg} sends SIGCONT to the nodes too, so paused nodes need SIGSTOP again. */
  @Override
  public void onContinue() {
    cluster().ifPresent(cluster -> cluster.processes().restorePauses());
  }

  @Override
  public void beforeClose(Runnable action) {
    beforeClose = action;
  }

  /** Interrupts a start that is in progress, stops the cluster, and unlocks the home. */
  @Override
  public void close() {
    beforeClose.run();
    LabServer running = server.getAndSet(null);
    if (running != null) {
      running.close();
    }
    lifecycle.interruptStart();
    try {
      extension.uninstall();
    } finally {
      lifecycle.close();
    }
  }
}
