package sandstore.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;
import sandstore.lab.text.TypographicCharacters;

/**
 * Normalizes a command that was copied from a page: removes the prompt, and restores the hyphens of
 * options. Pure.
 *
 * <p>Only known options change, because a file may be named {@code –x}.
 */
record CopiedCommand(CommandCatalog catalog) {
  private static final Set<String> PROMPTS = Set.of("$", "%", ">", ":", "\u276F");
  private static final Set<String> GLOBAL_OPTIONS = Set.of("--json", "--help", "-h");

  /** A prompt has at most so many words: {@code raft node1+node2 t3 (1 bad link) ! >}. */
  private static final int MAX_PROMPT_WORDS = 12;

  Statement normalize(Statement typed) {
    Statement bare = catalog.has(typed.name()) ? typed : withPlainName(withoutPrompt(typed));
    boolean ascii =
        bare.arguments().stream().allMatch(w -> w.text().chars().allMatch(c -> c < 128));
    return ascii ? bare : withOptions(bare);
  }

  private Statement withoutPrompt(Statement typed) {
    List<Word> words = typed.words();
    for (int i = 0; i < Math.min(MAX_PROMPT_WORDS, words.size() - 1); i++) {
      String word = words.get(i).typed();
      boolean ends = i == 0 ? PROMPTS.contains(word) : word.equals(">");
      if (ends && catalog.has(words.get(i + 1).text())) {
        return typed.with(words.subList(i + 1, words.size()));
      }
    }
    return typed;
  }

  private Statement withPlainName(Statement typed) {
    String plain = TypographicCharacters.plain(typed.name());
    List<Word> words = new ArrayList<>(typed.words());
    if (words.get(0).plain() && catalog.has(plain)) {
      words.set(0, replaced(words.get(0), plain));
    }
    return typed.with(words);
  }

  private Statement withOptions(Statement typed) {
    CommandSpec spec = catalog.spec(typed.name()).orElse(null);
    if (spec == null) {
      return typed;
    }
    List<Word> words = new ArrayList<>(typed.words());
    for (int i = 1; i < words.size(); i++) {
      String option = option(words.get(i));
      boolean value = takesValue(spec, words.get(i - 1).text());
      if (!value && hasOption(spec, option.replaceFirst("=.*", ""))) {
        words.set(i, replaced(words.get(i), option));
      }
    }
    return typed.with(words);
  }

  /** Restores the hyphens of all words that look like options, known or not. */
  static Statement withAllOptions(Statement typed) {
    List<Word> words = new ArrayList<>(typed.words());
    for (int i = 1; i < words.size(); i++) {
      words.set(i, replaced(words.get(i), option(words.get(i))));
    }
    return typed.with(words);
  }

  private static String option(Word word) {
    boolean valueOnly = word.typed().indexOf('=') > 0;
    return word.plain() || valueOnly ? TypographicCharacters.option(word.text()) : word.text();
  }

  /** The word after such an option is its value, even if it starts with a dash. */
  private static boolean takesValue(CommandSpec spec, String option) {
    OptionSpec found = spec.findOption(option);
    return found != null && found.arity().min() > 0;
  }

  private static boolean hasOption(CommandSpec spec, String option) {
    return GLOBAL_OPTIONS.contains(option)
        || spec.findOption(option) != null
        || spec.subcommands().values().stream()
            .anyMatch(c -> hasOption(c.getCommandSpec(), option));
  }

  private static Word replaced(Word word, String by) {
    if (by.equals(word.text())) {
      return word;
    }
    int value = by.indexOf('=') + 1;
    String typed =
        value == 0 ? by : by.substring(0, value) + CommandLineParser.quoted(by.substring(value));
    return new Word(by, typed);
  }
}
