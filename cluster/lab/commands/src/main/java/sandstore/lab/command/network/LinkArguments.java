package sandstore.lab.command.network;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.text.TypographicCharacters;

/** A link after a command's name, and the words that follow it. */
final class LinkArguments {
  @Parameters(
      paramLabel = "LINK",
      arity = "1..*",
      description = "A -> B for one direction; A <-> B, or A B, for both")
  private List<String> words = List.of();

  Links links(CommandContext context) {
    List<String> plain =
        words.stream().filter(word -> !word.matches("the|link|between|and")).toList();
    if (Links.hasArrow(TypographicCharacters.arrows(words))
        || plain.size() < 2
        || !plain.get(1).matches("[a-zA-Z][\\w,]*")) {
      return Links.parse(context, words);
    }
    List<String> both = new ArrayList<>(plain);
    both.add(1, "<->");
    return Links.parse(context, both);
  }
}
