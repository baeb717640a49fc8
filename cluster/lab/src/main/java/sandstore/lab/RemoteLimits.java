package sandstore.lab;

import java.util.Set;
import picocli.CommandLine;
import sandstore.lab.syntax.UsageException;

/** What a line that came over the network must not do. */
public final class RemoteLimits {
  /** These print or make keys, or start other programs or labs. */
  private static final Set<String> LOCAL_ONLY =
      Set.of("serve", "certs", "soak", "compare", "figures");

  private static final Set<String> READ_STORE = Set.of("ls", "stat", "cat");
  private static final Set<String> WRITE_LOCAL_FILES = Set.of("record", "export");

  private RemoteLimits() {}

  /** Whether the key that may act can run this command. */
  public static boolean allows(CommandLine.Model.CommandSpec command) {
    // The commands of a lesson run its lines, with the rights of a lesson.
    return !LOCAL_ONLY.contains(command.name())
        && !command.usageMessage().headerHeading().equals("Lessons");
  }

  /** Whether a read-only key can run this command. */
  public static boolean onlyReads(CommandLine.Model.CommandSpec command) {
    return READ_STORE.contains(command.name())
        || (CommandCatalog.isReadOnly(command) && !WRITE_LOCAL_FILES.contains(command.name()));
  }

  /** Throws {@link UsageException} if a source with this access must not run the parsed command. */
  static void check(CommandLine parsed, CommandSource.Access access) {
    String name = parsed.getCommandName();
    boolean binds = parsed.getParseResult().hasMatchedOption("--bind");
    if (!allows(parsed.getCommandSpec()) || binds) {
      throw new UsageException(
          (binds ? "--bind" : name) + " is refused over the network",
          "type it at the lab's prompt");
    }
    if (parsed.getParseResult().hasMatchedOption("--follow")) {
      throw new UsageException("--follow would never answer", "GET /api/events streams the events");
    }

    if (access == CommandSource.Access.REMOTE_READ_ONLY && !onlyReads(parsed.getCommandSpec())) {
      throw readOnly("run " + name);
    }
  }

  static UsageException readOnly(String action) {
    return new UsageException(
        "this key is read-only, and cannot " + action, "serve api prints the key that may act");
  }
}
