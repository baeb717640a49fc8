package sandstore.lab;

import com.google.common.collect.ImmutableSet;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.reply.Reply;

/**
 * Where a line comes from: a terminal, a script or a lesson.
 *
 * @param workingFolder local paths are relative to it
 * @param input standard input; empty if the lines come from it, or it belongs to another process
 * @param json whether results are JSON even without {@code --json}
 * @param replies jobs call it from their threads, also after the line has ended
 * @param currentFolder relative paths of the store begin there; {@code cd} changes it
 * @param waitsForClock whether its commands wait as long as the clock is stopped, instead of
 *     becoming jobs
 * @param surface where the user types the lines
 * @param dialog asks before a file starts a program
 */
public record CommandSource(
    Path workingFolder,
    Access access,
    Optional<InputStream> input,
    boolean json,
    Consumer<Reply> replies,
    AtomicReference<CurrentFolder> currentFolder,
    boolean waitsForClock,
    Surface surface,
    ConsentDialog dialog) {
  /** Where the lines are typed. */
  public enum Surface {
    /** A script or a program. */
    NONE,
    /** A person's prompt, where a guess that only reads may run. */
    PROMPT,
    /** Like a prompt, but the interface also draws cards, so a lesson waits at each one. */
    CARDS;

    /** The surface of a session in this state. */
    public static Surface of(boolean hasPrompt, boolean showsCards) {
      return showsCards ? CARDS : hasPrompt ? PROMPT : NONE;
    }
  }

  /** What the commands of a source may do. All but the user need {@link Permissions}. */
  public enum Access {
    /** The user's prompt or script. */
    FULL(),
    /** The lines of a lesson. They may use no local file outside the working folder. */
    CONFINED(Allow.Caller.LESSON),
    /** Like {@link #CONFINED}, for a line of a lesson that the user has accepted or typed. */
    SUGGESTED(Allow.Caller.LESSON),
    /** The lines of an experiment, with the same limits as those of a lesson. */
    EXPERIMENT(Allow.Caller.LESSON),
    /** They may change nothing. */
    READ_ONLY(Allow.Caller.READ_ONLY),
    /** They came over the network, and may use no local file outside the working folder. */
    REMOTE(Allow.Caller.REMOTE),
    /** Like {@link #REMOTE}, and they may play a lesson. */
    PAGE(Allow.Caller.REMOTE, Allow.Caller.PAGE),
    /** Like {@link #REMOTE}, and they may write nothing, not even a local file. */
    REMOTE_READ_ONLY();

    private final ImmutableSet<Allow.Caller> callers;

    Access(Allow.Caller... callers) {
      this.callers = ImmutableSet.copyOf(callers);
    }

    boolean is(Allow.Caller caller) {
      return caller == Allow.Caller.ALL || callers.contains(caller);
    }

    /** Names a source that {@link #isLesson} in a refusal. */
    String noun() {
      return this == EXPERIMENT ? "an experiment" : "a lesson";
    }

    boolean isRemote() {
      return this == REMOTE || this == PAGE || this == REMOTE_READ_ONLY;
    }

    boolean isReadOnly() {
      return this == READ_ONLY || this == REMOTE_READ_ONLY;
    }

    boolean isLesson() {
      return is(Allow.Caller.LESSON);
    }
  }

  /** A source whose lines begin in the root folder of the store. */
  public CommandSource(
      Path workingFolder,
      Access access,
      Optional<InputStream> input,
      boolean json,
      Consumer<Reply> replies) {
    this(
        workingFolder,
        access,
        input,
        json,
        replies,
        new AtomicReference<>(CurrentFolder.ROOT),
        false,
        access == Access.PAGE ? Surface.CARDS : Surface.NONE,
        ConsentDialog.Fixed.UNAVAILABLE);
  }

  /** A source without standard input. */
  public CommandSource(Path workingFolder, Access access, Consumer<Reply> replies) {
    this(workingFolder, access, Optional.empty(), false, replies);
  }

  /** A copy for a line that a lesson has suggested, which works in the lesson's folder. */
  CommandSource suggestedIn(Path folder) {
    return new CommandSource(
        folder,
        Access.SUGGESTED,
        Optional.empty(),
        json,
        replies,
        currentFolder,
        waitsForClock,
        surface,
        dialog);
  }

  CommandSource withJson(boolean asJson) {
    return new CommandSource(
        workingFolder,
        access,
        input,
        asJson,
        replies,
        currentFolder,
        waitsForClock,
        surface,
        dialog);
  }

  CommandSource withReplies(Consumer<Reply> others) {
    return new CommandSource(
        workingFolder, access, input, json, others, currentFolder, waitsForClock, surface, dialog);
  }

  /**
   * A copy that begins in this folder. A later {@code cd} in one of the two leaves the other alone.
   */
  public CommandSource in(CurrentFolder folder) {
    return new CommandSource(
        workingFolder,
        access,
        input,
        json,
        replies,
        new AtomicReference<>(folder),
        waitsForClock,
        surface,
        dialog);
  }

  /** A copy whose commands never become jobs by themselves, and never read the keyboard. */
  public CommandSource waitingForClock() {
    return new CommandSource(
        workingFolder,
        access,
        input,
        json,
        replies,
        currentFolder,
        true,
        surface,
        dialog.inBackground());
  }

  /** A copy for another interface. */
  public CommandSource on(Surface other) {
    return new CommandSource(
        workingFolder, access, input, json, replies, currentFolder, waitsForClock, other, dialog);
  }

  /** A copy that gets the user's consent in another way. */
  public CommandSource asking(ConsentDialog other) {
    return new CommandSource(
        workingFolder, access, input, json, replies, currentFolder, waitsForClock, surface, other);
  }

  CurrentFolder folder() {
    return Objects.requireNonNull(currentFolder.get());
  }
}
