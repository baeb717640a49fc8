package sandstore.shell.line;

import java.util.List;
import java.util.Optional;
import sandstore.lab.reply.Style;

/** The first lines of a session. */
final class Welcome {
  private Welcome() {}

  /**
   * For a new user.
   *
   * @param stored the cluster whose data is in the home, in words; empty if there is none
   */
  static List<String> lines(Optional<String> stored) {
    return List.of(
        "Sandstore Lab: a real distributed file store to drive, break and understand.",
        stored
            .map(cluster -> line("up", "starts the cluster whose data is here: " + cluster))
            .orElse(line("up raft", "starts three nodes that agree by Raft")),
        line("help", "lists the commands; Tab completes them"),
        line("Ctrl-D", "exits, and stops the cluster"));
  }

  private static String line(String typed, String effect) {
    return "  " + Style.STRONG.of(typed) + " ".repeat(10 - typed.length()) + effect;
  }

  /** For a user who attaches to another lab. */
  static String attached(String host) {
    return Style.DIM.of(
        "attached to the lab of " + host + "; Ctrl-D leaves it, and its cluster stays up");
  }

  /** For a user who has joined a cluster. */
  static String joined() {
    return Style.DIM.of("help lists the commands; Ctrl-D leaves, and the cluster stays up");
  }
}
