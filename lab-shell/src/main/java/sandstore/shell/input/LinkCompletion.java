package sandstore.shell.input;

import java.util.List;
import sandstore.lab.view.ClusterView;

/** Completes links: {@code A -> B}. */
final class LinkCompletion {
  private static final List<CompletionOffer> ARROWS =
      List.of(CompletionOffer.of("->", "one way"), CompletionOffer.of("<->", "both ways"));

  private LinkCompletion() {}

  static List<CompletionOffer> next(ClusterView view, TypedWords words) {
    return next(view, words, words.before().subList(1, words.before().size()));
  }

  /**
   * @param typed the words of the link before the present word
   */
  static List<CompletionOffer> next(ClusterView view, TypedWords words, List<String> typed) {
    boolean arrow = typed.stream().anyMatch(w -> w.endsWith("->"));
    boolean fromIsThere = !typed.isEmpty() && !typed.get(typed.size() - 1).endsWith(",");
    if (!arrow && fromIsThere) {
      return ARROWS;
    }
    boolean toIsThere = arrow && !typed.get(typed.size() - 1).endsWith("->");
    return toIsThere ? List.of() : NodeCompletion.nextEnd(view, words);
  }
}
