package sandstore.lab.command.network;

import java.util.List;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;

/** A link after a command's name, and the words that follow it. */
final class LinkArguments {
  @Parameters(paramLabel = "LINK", arity = "1..*", description = "A -> B, or A <-> B")
  private List<String> words = List.of();

  Links links(CommandContext context) {
    return Links.parse(context, words);
  }
}
