package sandstore.lab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.UnknownOutcome;

/**
 * A lab in this process, as commands and lessons use it. They act by {@link #run}, and observe by
 * {@link #view} and {@link #listen}. Thread-safe.
 *
 * <p>{@link LocalLab} runs the commands, and commands can run further lines. They use this
 * interface, so they do not depend on the class that runs them.
 */
public interface Lab extends LabSession {
  /**
   * The user's own cluster, and that of a lesson. A lesson has a temporary home, so it cannot
   * change the user's cluster, which keeps running.
   *
   * <ul>
   *   <li>The workspace <i>in front</i> is the lesson's, or else the user's. Terminals show it, and
   *       their commands reach it.
   *   <li>A command gets a lab that is bound to the workspace in which it began. So a job, a
   *       workload or a nemesis stays with its cluster when another one comes to the front.
   * </ul>
   */
  interface Workspaces {
    /** Says that the user's workspace is in front again. */
    String BACK = "commands reach your own cluster again";

    /** The lab that is bound to the user's cluster. */
    Lab own();

    /** The lab that is bound to the workspace that is in front now. */
    Lab front();

    /** The lab that always uses the workspace in front. */
    Lab following();

    /** The bound lab of each workspace, the one in front first. */
    List<Lab> all();

    /** Whether the user has a cluster of her own, up or not. */
    boolean hasOwnCluster();

    /** Brings an empty workspace for a lesson to the front. It replaces that of another lesson. */
    Lab enterLesson() throws IOException;

    /**
     * Ends a lesson, deletes its cluster, and brings the user's workspace to the front.
     *
     * @param lesson what {@link #enterLesson} has returned
     * @return false if that lesson has ended already
     */
    boolean leave(Lab lesson);
  }

  LabSettings settings();

  /** The user's cluster, and that of a lesson. All other methods use one of them. */
  Workspaces workspaces();

  /** Starts, stops and resets the cluster. */
  ClusterLifecycle lifecycle();

  /** The commands that run in the background. */
  Jobs jobs();

  /** Holds the active lesson, if there is one. */
  ExtensionSlot extension();

  /** Holds the HTTP server while it runs. */
  AtomicReference<@Nullable LabServer> server();

  /** The server of this workspace, or else the user's. */
  default Optional<LabServer> anyServer() {
    return Optional.ofNullable(server().get())
        .or(() -> Optional.ofNullable(workspaces().own().server().get()));
  }

  /** Counts as use for the idle limit, until the returned action is run. */
  Runnable beginUse();

  /** The absolute path of the folder with all files of the lab. */
  default Path home() {
    return workspaces().own().lifecycle().home().root();
  }

  /** The cluster that is up. */
  default Optional<Cluster> cluster() {
    return lifecycle().cluster();
  }

  /** Like {@link #run(String, Consumer)}, with the folder and the rights of another source. */
  CommandResult runFrom(CommandSource source, String line);

  /**
   * Like {@link #run}, for background work: a command waits for a stopped clock, and does not
   * become a job.
   */
  CommandResult runToEnd(String line, Consumer<Reply> replies);

  /** Runs an untrusted line, such as a lesson's. It reaches no local file outside the folder. */
  default CommandResult runConfined(String line, Path folder, Consumer<Reply> replies) {
    return runFrom(new CommandSource(folder, CommandSource.Access.CONFINED, replies), line);
  }

  /**
   * Finds the first error of a line without running it: an unknown command, a missing argument, an
   * open quote. The state of the cluster does not matter.
   */
  default Optional<CommandResult> findError(String line) {
    return findError(line, CommandSource.Access.FULL);
  }

  /** The same, and also what a source with this access must not do. */
  Optional<CommandResult> findError(String line, CommandSource.Access access);

  /** The same for a line of a lesson. */
  default Optional<CommandResult> findErrorInLesson(String line) {
    return findError(line, CommandSource.Access.CONFINED);
  }

  /** The number of lines that all sources have submitted. */
  long lineCount();

  /** The time since the last line ended; zero while a line runs. */
  Duration idleTime();

  /** Sends a reply that belongs to no command to all listeners of {@link #addReplyListener}. */
  void broadcast(Reply reply);

  /** The width of the terminal in characters; 80 if it is unknown. */
  int columns();

  /**
   * Lets commands read standard input. Call it only if the lines come from elsewhere.
   *
   * @param stream must be interruptible; the lab does not close it
   */
  void setInput(InputStream stream);

  /** Sets the action that {@link #close} runs first, to disconnect attached terminals. */
  void beforeClose(Runnable action);

  /**
   * Runs a line to its end, and discards its replies.
   *
   * @throws DefiniteFailure if the line fails; its earlier commands have run
   * @throws UnknownOutcome if the failed command may have happened
   */
  default void runOrThrow(String line) {
    CommandResult result = runToEnd(line, reply -> {});
    if (result.status() != 0) {
      String message = line + ": " + result.message();
      throw result.status() == 3
          ? UnknownOutcome.stated(Failure.Code.INTERNAL, message, null)
          : new DefiniteFailure(Failure.Code.INTERNAL, message);
    }
  }
}
