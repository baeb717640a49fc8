// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.ownraft.contract.ProgramMessage;

/**
 * One move of a run, such as {@code timeout node1} or {@code deliver RequestVote node1 node2 1}.
 *
 * @param node the node that gets the input
 * @param message null unless the move delivers or drops a message
 */
public record RaftMove(Kind kind, String node, @Nullable MessageName message) {
  private static final Pattern ON_NODE =
      Pattern.compile("(timeout|heartbeat|propose|restart|kill) (node[1-5])");
  private static final Pattern ON_MESSAGE =
      Pattern.compile("(deliver|drop) (\\w+) (node[1-5]) (node[1-5])(?: ([1-9][0-9]{0,5}))?");

  /** The kinds of move. A drop only tidies the screen of a puzzle, and does not count as a step. */
  public enum Kind {
    TIMEOUT,
    HEARTBEAT,
    PROPOSE,
    RESTART,
    KILL,
    DELIVER,
    DROP
  }

  /**
   * Names a message without its content, so that a saved run also fits a changed program.
   *
   * @param number counts the messages of this type on this link, from 1
   */
  public record MessageName(ProgramMessage.Type type, String from, String to, int number) {}

  /** A move that needs no message. */
  public static RaftMove on(Kind kind, String node) {
    return new RaftMove(kind, node, null);
  }

  /** The move that delivers this message. */
  public static RaftMove deliver(MessageName message) {
    return new RaftMove(Kind.DELIVER, message.to(), message);
  }

  /**
   * Reads the text of a move in any case; empty if it is none. A message without a number is the
   * first one.
   */
  public static Optional<RaftMove> parse(String text) {
    String words = text.replaceAll("(?U)\\s+", " ").strip().toLowerCase(Locale.ROOT);
    Matcher simple = ON_NODE.matcher(words);
    if (simple.matches()) {
      return Optional.of(on(kindOf(simple), simple.group(2)));
    }
    Matcher named = ON_MESSAGE.matcher(words);
    if (!named.matches()) {
      return Optional.empty();
    }
    int number = named.group(5) == null ? 1 : Integer.parseInt(named.group(5));
    return Stream.of(ProgramMessage.Type.values())
        .filter(type -> type.toString().equalsIgnoreCase(named.group(2)))
        .findFirst()
        .map(type ->
            new RaftMove(
                kindOf(named),
                named.group(4),
                new MessageName(type, named.group(3), named.group(4), number)));
  }

  private static Kind kindOf(Matcher move) {
    return Kind.valueOf(move.group(1).toUpperCase(Locale.ROOT));
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT)
        + " "
        + (message == null
            ? node
            : message.type() + " " + message.from() + " " + node + " " + message.number());
  }
}
