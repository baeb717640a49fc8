package sandstore.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPosition;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;

/**
 * Extends the prompt, as a lesson does: it shows a position, interprets words that are not
 * commands, and can refuse commands. A lab has at most one.
 */
public interface SessionExtension extends AutoCloseable {
  /** The place of its card. It is cheaper than the whole {@link #card}. */
  CardPosition where();

  /** Rewrites a line whose first word is not a command; empty if it has no meaning here. */
  Optional<String> rewrite(String typed);

  /** The card that the reader is at. Any thread may call it at any time. */
  default Card card() {
    return Card.NONE;
  }

  /** An image that its cards name, as a {@code data:} address. Any thread may call it. */
  default Optional<String> image(String name) {
    return Optional.empty();
  }

  /** The questions that a class can answer now, or has just answered; oldest first. */
  default List<ClassPoll> polls() {
    return List.of();
  }

  /**
   * The extension's own file for a name without folders; empty if the name means a file of the
   * user.
   *
   * @param userHasIt whether the working folder has a file of that name
   */
  default Optional<Path> file(String name, boolean userHasIt) {
    return Optional.empty();
  }

  /**
   * If the statement is one that the extension can suggest, returns the folder that holds its local
   * files. The statement then has the rights of a lesson, also if the user typed it.
   */
  default Optional<Path> folderOfSuggestion(Statement statement) {
    return Optional.empty();
  }

  /** Where {@code sample} writes a file of this name, if the extension removes it when it ends. */
  default Optional<Path> sampleFile(String name) {
    return Optional.empty();
  }

  /**
   * Why the command must not run now; empty if it may. The lab calls it just before each command.
   */
  Optional<UsageException> veto(CommandSpec command);

  /** Like {@link #veto}, with the arguments, for a command that the user has typed. */
  default Optional<UsageException> vetoLine(CommandSpec command, Statement statement) {
    return Optional.empty();
  }

  /**
   * If the line answers an open question in free words, such as the whole text of a choice, returns
   * the command that gives this answer.
   */
  default Optional<String> answerIn(String line) {
    return Optional.empty();
  }

  /**
   * Whether the lab must now end the lesson, and bring the user's workspace to the front. It asks
   * before and after each command of the user, and when the picture closes.
   *
   * @param next the command that is about to run, if there is one
   * @param showsCards whether the user's interface draws cards
   */
  default boolean isOver(Optional<CommandSpec> next, boolean showsCards) {
    return false;
  }

  /**
   * Called just before the lab stops an idle cluster.
   *
   * @return how the user goes on; empty if {@code up} does that
   */
  default Optional<String> beforeIdleShutdown() {
    return Optional.empty();
  }

  /** Called when the lab ends or removes the extension. */
  @Override
  void close();
}
