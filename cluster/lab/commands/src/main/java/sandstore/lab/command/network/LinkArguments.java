package sandstore.lab.command.network;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.state.NodeSelector;
import sandstore.lab.text.TypographicCharacters;

/** A link after a command's name, and the words that follow it. */
final class LinkArguments {
  @Parameters(
      paramLabel = "LINK",
      arity = "1..*",
      description = "A -> B for one direction; A <-> B, or A B, for both")
  private List<String> words = List.of();

  Links links(CommandContext context) {
    return Links.parse(context, withArrow());
  }

  /** The words after the link. It needs no cluster, so it tests only the form of the names. */
  List<String> rest() {
    List<String> all = TypographicCharacters.arrows(withArrow());
    int end = Links.arrowIn(all) + 2;
    all.subList(0, end).stream()
        .filter(word -> !Links.hasArrow(List.of(word)))
        .forEach(NodeSelector::requireNames);
    return all.subList(end, all.size());
  }

  private List<String> withArrow() {
    List<String> plain =
        words.stream().filter(word -> !word.matches("the|link|between|and")).toList();
    if (Links.hasArrow(TypographicCharacters.arrows(words))
        || plain.size() < 2
        || !plain.get(1).matches("[a-zA-Z][\\w,]*")) {
      return words;
    }
    List<String> both = new ArrayList<>(plain);
    both.add(1, "<->");
    return both;
  }
}
