package sandstore.lab;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPosition;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.Subscription;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.view.ClusterView;

/**
 * What a user interface needs of a lab, in this process ({@link Lab}) or in another one on this
 * machine ({@link sandstore.lab.attach.AttachedLab}). Thread-safe.
 */
public interface LabSession extends AutoCloseable {
  /** The state that the events show so far. Its topology is empty when no cluster is up. */
  ClusterView view();

  /**
   * Runs one line ({@code a; b; c &}) up to the first command that fails. A command that waits for
   * the stopped clock becomes a job, and counts as a success. Errors are in the result. An
   * interrupt means Ctrl-C: the command stops soon, and the result gives its outcome.
   *
   * @param replies jobs call it from their threads, also after this method has returned
   */
  CommandResult run(String line, Consumer<Reply> replies);

  /** The same for a user who can be asked before a file starts a program. */
  default CommandResult run(String line, Consumer<Reply> replies, ConsentDialog dialog) {
    return run(line, replies);
  }

  /**
   * The retained events of the cluster up to now; empty when none is up. A live view calls this for
   * each frame.
   */
  Optional<EventTimeline> timeline();

  /**
   * Calls the listener with every event and the view after it, for this and all later clusters.
   * Each listener has its own thread. A listener that lags more than 10,000 events misses some, and
   * sees a gap in {@link LabEvent#order}. That number starts at 1 for each cluster.
   */
  Subscription listen(BiConsumer<LabEvent, ClusterView> listener);

  /** Like {@link #listen}, but the heartbeats of an idle cluster may arrive some seconds late. */
  default Subscription listenDeferrable(BiConsumer<LabEvent, ClusterView> listener) {
    return listen(listener);
  }

  /**
   * Makes the events include the files and chunks of the store. A live view calls this for each
   * frame.
   */
  default void followContents() {}

  /** Names of all commands, sorted. */
  List<String> commands();

  /** The signature of a command, by name or alias. */
  Optional<CommandSpec> spec(String name);

  /** The process that holds the lab and its cluster; empty if it is this one. */
  default Optional<String> host() {
    return Optional.empty();
  }

  /** The reason why the lab of another process is gone; empty while it runs. */
  default Optional<String> endReason() {
    return Optional.empty();
  }

  /** The position in the active lesson, for the prompt; empty without a lesson. */
  default String position() {
    return where().toString();
  }

  /** The same as a value. */
  default CardPosition where() {
    return card().where();
  }

  /** The card of the lesson, puzzle or quiz in front; {@link Card#NONE} if there is none. */
  default Card card() {
    return Card.NONE;
  }

  /**
   * Sets whether the later lines of {@link #run} come from an interface that draws cards. A lesson
   * then waits at each card.
   */
  default void showCards(boolean shown) {}

  /** Says that a person types the lines from now on, so a guess that only reads may run. */
  default void usePrompt() {}

  /**
   * Calls the listener, on any thread, with replies that belong to no command, until the handle is
   * closed.
   */
  Subscription addReplyListener(Consumer<Reply> listener);

  /** Sets the source of the terminal's width in characters, for commands that wrap text. */
  default void columns(IntSupplier width) {}

  /** Call it when this process continues after Ctrl-Z. Only the parent of the nodes must react. */
  default void onContinue() {}

  /** Ends the session. A lab in this process also stops its cluster. */
  @Override
  void close();
}
