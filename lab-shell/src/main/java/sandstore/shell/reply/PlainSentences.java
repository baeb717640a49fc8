package sandstore.shell.reply;

import java.util.List;
import java.util.Map;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/**
 * Results without drawings, for screen readers. The field {@value #FIELD} of a result describes its
 * picture. Pure.
 */
public final class PlainSentences {
  public static final String FIELD = "sentences";

  /** Words and ASCII characters for the symbols in lessons and lists, by regular expression. */
  private static final Map<String, String> WORDS =
      Map.of("[→▸]", ">", "[∙·]", "-", "✔", "done", "[✘✖]", "no", "●", "*", "○", "o");

  private PlainSentences() {}

  static List<String> of(Reply.Result result) {
    if (result.fields().get(FIELD) instanceof List<?> described) {
      return described.stream().map(String::valueOf).toList();
    }
    boolean drawn = result.kind().startsWith("lesson") || result.kind().startsWith("scene");
    return drawn
        ? result.text().stream().map(PlainSentences::withoutDrawings).toList()
        : result.text();
  }

  /** A line without boxes, and with words for symbols. */
  static String withoutDrawings(String line) {
    String text = Style.strip(line);
    String words = text.replaceFirst("^[\\s\u2500-\u257f]*[\u2500-\u257f] ?", "");
    words = words.replaceAll("[\u2500-\u257f]+", " ");
    for (Map.Entry<String, String> word : WORDS.entrySet()) {
      words = words.replaceAll(word.getKey(), word.getValue());
    }
    return words.stripTrailing();
  }
}
