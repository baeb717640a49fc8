package sandstore.lab;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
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
 * @param showsCards whether the interface draws cards, so that a lesson waits at each one
 */
public record CommandSource(
    Path workingFolder,
    Access access,
    Optional<InputStream> input,
    boolean json,
    Consumer<Reply> replies,
    AtomicReference<CurrentFolder> currentFolder,
    boolean waitsForClock,
    boolean showsCards) {

  /** What the commands of a source may do. */
  public enum Access {
    FULL,
    /** They may use no local file outside the working folder. */
    CONFINED,
    /** They may change nothing. */
    READ_ONLY,
    /** Like {@link #CONFINED}, with the limits of {@link RemoteLimits}. */
    REMOTE,
    /** Like {@link #REMOTE}, and they may play a lesson. */
    PAGE,
    /** Like {@link #REMOTE}, and they may write nothing, not even a local file. */
    REMOTE_READ_ONLY;

    boolean isRemote() {
      return this == REMOTE || this == PAGE || this == REMOTE_READ_ONLY;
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
        access == Access.PAGE);
  }

  /** A source without standard input. */
  public CommandSource(Path workingFolder, Access access, Consumer<Reply> replies) {
    this(workingFolder, access, Optional.empty(), false, replies);
  }

  CommandSource withJson(boolean asJson) {
    return new CommandSource(
        workingFolder, access, input, asJson, replies, currentFolder, waitsForClock, showsCards);
  }

  CommandSource withReplies(Consumer<Reply> others) {
    return new CommandSource(
        workingFolder, access, input, json, others, currentFolder, waitsForClock, showsCards);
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
        showsCards);
  }

  /** A copy whose commands never become jobs by themselves. */
  public CommandSource waitingForClock() {
    return new CommandSource(
        workingFolder, access, input, json, replies, currentFolder, true, showsCards);
  }

  /** A copy for an interface that draws cards, or for one that does not. */
  public CommandSource showingCards(boolean shown) {
    return new CommandSource(
        workingFolder, access, input, json, replies, currentFolder, waitsForClock, shown);
  }

  CurrentFolder folder() {
    return Objects.requireNonNull(currentFolder.get());
  }
}
