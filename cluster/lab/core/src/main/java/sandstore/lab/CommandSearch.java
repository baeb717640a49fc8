// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.lab.syntax.UsageException;

/**
 * Finds the commands and terms that an unknown line may mean. It ranks them by the words of their
 * help: a rare word counts more than a common one, and a word in a name more than one in a long
 * text.
 */
public final class CommandSearch {
  /** In a command's footer, this line lists other words for the command. */
  public static final String OTHER_WORDS = "Related words: ";

  private static final int MAX_SUGGESTIONS = 3;
  private static final int MAX_LINE = 200;
  private static final int MAX_SHOWN = 60;
  private static final double NAME = 8;
  private static final double RELATED = 6;
  private static final double TERM = 5;
  private static final double SUMMARY = 3;
  private static final double DETAIL = 1;
  private static final Set<String> FILLERS =
      Set.of(
          "a", "an", "the", "of", "to", "is", "are", "my", "me", "i", "it", "in", "on", "for",
          "and", "do", "please", "all", "current");
  private static final Pattern ENDING = Pattern.compile("(?<=...)(ies|ied|ing|es|ed|e|y|(?<!s)s)$");
  private static final Splitter WORDS = Splitter.onPattern("[^a-z0-9]+").omitEmptyStrings();

  /** The line to suggest, and the weight of each word stem of its help. */
  private record Page(
      String line, boolean isCommand, boolean destructive, Map<String, Double> weights) {
    void add(String text, double weight) {
      stems(text).forEach(stem -> weights.merge(stem, weight, Math::max));
    }
  }

  private final List<Page> pages = new ArrayList<>();

  /** Reads the help of these commands, and all terms. */
  public CommandSearch(Collection<Class<?>> commands) {
    commands.forEach(this::addCommand);
    for (HelpTopics provider :
        ServiceLoader.load(HelpTopics.class, HelpTopics.class.getClassLoader())) {
      for (HelpTopics.Topic topic : provider.topics()) {
        Page page = new Page("help " + topic.names().get(0), false, false, new HashMap<>());
        topic.names().forEach(name -> page.add(name, name.contains(" ") ? SUMMARY : TERM));
        page.add(topic.text(), DETAIL);
        pages.add(page);
      }
    }
  }

  private void addCommand(Class<?> type) {
    Command command = type.getAnnotation(Command.class);
    Rights rights = type.getAnnotation(Rights.class);
    Page page =
        new Page(command.name(), true, rights != null && rights.destructive(), new HashMap<>());
    page.add(command.name(), NAME);
    page.add(String.join(" ", command.description()), SUMMARY);
    for (String line : command.footer()) {
      if (line.startsWith(OTHER_WORDS)) {
        page.add(line.substring(OTHER_WORDS.length()), RELATED);
      } else if (!page.destructive()) {
        page.add(line, DETAIL);
      }
    }
    pages.add(page);
  }

  /** The error for a line whose first word is no command. */
  public UsageException noSuchCommand(String name, String line) {
    List<String> found = suggestions(name, line);
    return new UsageException(
        "there is no command " + shortened(name),
        found.isEmpty() ? "help all lists the commands" : UsageMessage.didYouMean(found));
  }

  /**
   * The other commands that a refused line may mean, if it is a phrase that begins with the name of
   * a command by chance, as "drop packets" does.
   *
   * @param word the first argument. It counts only if the help of {@code command} does not have it.
   */
  public List<String> otherMeanings(String command, String word) {
    List<String> typed = word.matches("[a-z]{3,20}") ? stems(word) : List.of();
    List<Page> matches =
        pages.stream()
            .filter(page -> typed.stream().anyMatch(page.weights()::containsKey))
            .toList();
    if (matches.stream().anyMatch(page -> page.line().equals(command))) {
      return List.of();
    }
    return matches.stream()
        .filter(page ->
            !page.destructive() && page.weights().getOrDefault(typed.get(0), 0.0) >= RELATED)
        .limit(MAX_SUGGESTIONS)
        .map(Page::line)
        .toList();
  }

  /** A typed word as a message can show it. */
  public static String shortened(String word) {
    return Style.sanitize(Ascii.truncate(word, MAX_SHOWN, ".."));
  }

  /** Up to three lines, best first. The spelling counts only if no help has the first word. */
  public List<String> suggestions(String name, String line) {
    if (name.length() > MAX_LINE) {
      return List.of();
    }
    if (stems(name).stream().allMatch(stem -> rarity(stem) == 0)) {
      List<String> harmless =
          pages.stream()
              .filter(page -> page.isCommand() && !page.destructive())
              .map(Page::line)
              .toList();
      List<String> similar = SpellingSuggestion.to(name, harmless);
      if (!similar.isEmpty()) {
        return similar;
      }
    }
    // Paths, options and the names of nodes say little about the command.
    List<String> typed =
        stems(Ascii.truncate(line, MAX_LINE, "").replaceAll(" (\\S*[/.\\d]|-)\\S*", ""));
    IdentityHashMap<Page, Double> scores = new IdentityHashMap<>();
    for (int i = 0; i < typed.size(); i++) {
      double importance = rarity(typed.get(i)) * (i == 0 ? 1.5 : 1);
      for (Page page : pages) {
        double weight = page.weights().getOrDefault(typed.get(i), 0.0);
        // A later word alone counts only if it names the page.
        if (i == 0 || weight >= TERM || scores.getOrDefault(page, 0.0) > 0) {
          scores.merge(page, importance * weight, Double::sum);
        }
      }
    }
    double best = scores.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
    return pages.stream()
        .filter(page -> scores.getOrDefault(page, 0.0) > best / 2)
        .sorted(Comparator.comparingDouble((Page page) -> -scores.getOrDefault(page, 0.0)))
        .limit(MAX_SUGGESTIONS)
        .map(Page::line)
        .toList();
  }

  /** The inverse document frequency of a stem; 0 if no help has it. */
  private double rarity(String stem) {
    long count = pages.stream().filter(page -> page.weights().containsKey(stem)).count();
    return count == 0 ? 0 : Math.log(1 + (double) pages.size() / count);
  }

  /** Removes common endings, so that "writes", "writing" and "write" match. */
  private static List<String> stems(String text) {
    return WORDS
        .splitToStream(text.toLowerCase(Locale.ROOT))
        .filter(word -> !FILLERS.contains(word))
        .map(word -> ENDING.matcher(word).replaceFirst(""))
        .toList();
  }
}
