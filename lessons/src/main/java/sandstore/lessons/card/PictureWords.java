// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import com.google.common.base.Splitter;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.lab.card.CardPicture.Part;

/** Finds the words by which the text of a built-in lesson points at its picture. Pure. */
public final class PictureWords {
  private static final Map<Part, Pattern> PARTS =
      Map.of(
          Part.MESSAGES,
          words("arrows|this arrow|diagram|lifelines?|(click|select) (a|the) message"),
          Part.LOGS,
          words("watch (the|its|when the) logs?|in the logs|dim rows|drawn solid|struck out"),
          Part.CHUNKS,
          words("squares?|the row of"));

  /** An instruction begins its sentence or its clause. */
  private static final Pattern INSTRUCTION =
      Pattern.compile(
          "(?i)(^|, |, and |\\b(then|now) )(watch|click|press|type|select|open|compare|find)\\b|`(why|events) |\\b(pictures?|chart|star|the bars?)\\b");

  private static final Splitter SENTENCES = Splitter.onPattern("(?<=[.!?])\\s+");

  private PictureWords() {}

  private static Pattern words(String alternatives) {
    return Pattern.compile("(?i)\\b(" + alternatives.replace(" ", "\\s+") + ")\\b");
  }

  /** The parts of the picture that the text asks the reader to look at. */
  public static Set<Part> partsIn(String markdown) {
    return PARTS.entrySet().stream()
        .filter(part -> part.getValue().matcher(markdown).find())
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The text without the sentences that need the picture or the cluster. */
  public static String withoutInstructions(String markdown) {
    return Splitter.on("\n\n")
        .splitToStream(markdown.replaceAll("(?s)<in-(terminal|page)>.*?</in-\\1>", ""))
        .map(paragraph -> paragraph.contains("```") ? paragraph : statements(paragraph))
        .filter(paragraph -> !paragraph.isBlank())
        .collect(Collectors.joining("\n\n"));
  }

  private static String statements(String paragraph) {
    return SENTENCES
        .splitToStream(paragraph)
        .filter(sentence -> partsIn(sentence).isEmpty() && !INSTRUCTION.matcher(sentence).find())
        .collect(Collectors.joining(" "));
  }
}
