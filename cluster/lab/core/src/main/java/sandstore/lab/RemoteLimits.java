package sandstore.lab;

import picocli.CommandLine;
import sandstore.lab.syntax.UsageException;

/** What a line that came over the network must not do. */
public final class RemoteLimits {

  private RemoteLimits() {}

  /** Whether the key with write access can run this command. */
  public static boolean allows(CommandLine.Model.CommandSpec command) {
    return CommandCatalog.rights(command).remote() == Rights.Remote.ACTING_KEY
        || onlyReads(command);
  }

  /** Whether a read-only key can run this command. */
  public static boolean onlyReads(CommandLine.Model.CommandSpec command) {
    return CommandCatalog.rights(command).remote() == Rights.Remote.ANY_KEY;
  }

  /** Throws {@link UsageException} if a source with this access must not run the parsed command. */
  static void check(CommandLine parsed, CommandSource.Access access) {
    String name = parsed.getCommandName();
    boolean binds = parsed.getParseResult().hasMatchedOption("--bind");
    boolean plays =
        access == CommandSource.Access.PAGE
            && CommandCatalog.rights(parsed.getCommandSpec()).remote() == Rights.Remote.ACTING_PAGE;
    if (!(plays || allows(parsed.getCommandSpec())) || binds) {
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
        "this key is read-only, and cannot " + action,
        "serve api prints the key with write access");
  }
}
