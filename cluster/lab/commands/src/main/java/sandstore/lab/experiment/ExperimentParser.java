// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.text.English;

/** Reads the script of an experiment. It knows no commands; {@link ExperimentCheck} does. Pure. */
public final class ExperimentParser {
  private static final Pattern KEYWORD =
      Pattern.compile(
          "(?is)[\\s\\p{Z}\\p{Cf}]*(title|about|paper|vary|trials|block|measure)(?:[\\s\\p{Z}:]+(.*))?");
  private static final Pattern MEASURE = Pattern.compile("(?s)([^\\s:=]+) ?([:=]) ?(.+)");
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_]{0,29}");
  private static final Set<String> BUILT_IN = Set.of("trial", "seed");
  private static final int MAX_VALUE_LENGTH = 200;

  private final String name;
  private final List<Experiment.Variable> variables = new ArrayList<>();
  private final Map<String, String> published = new LinkedHashMap<>();
  private final List<String> about = new ArrayList<>();
  private final List<Experiment.Step> setup = new ArrayList<>();
  private final List<Experiment.Step> steps = new ArrayList<>();
  private final Set<String> columns = new HashSet<>();
  private String title = "";
  private String previous = "";
  private int trials;
  private int block;
  private int number;

  private ExperimentParser(String name) {
    this.name = name;
  }

  /**
   * Reads a script whose lines end with a line feed.
   *
   * @throws UsageException with the line of the first mistake
   */
  public static Experiment parse(String name, String text) {
    ExperimentParser parser = new ExperimentParser(name);
    for (String line : text.lines().toList()) {
      parser.number++;
      try {
        parser.read(line);
      } catch (UsageException e) {
        throw Experiment.mistake(name, parser.number, String.valueOf(e.getMessage()), e.hint());
      }
    }
    return parser.finish(text);
  }

  private void read(String line) {
    Matcher parts = KEYWORD.matcher(line);
    String keyword = parts.matches() ? Ascii.toLowerCase(parts.group(1)) : "";
    String rest = keyword.isEmpty() ? line : Strings.nullToEmpty(parts.group(2)).strip();
    switch (keyword) {
      case "title" -> title = Style.sanitize(rest);
      case "about" ->
          about.add(
              (previous.equals("about") ? about.remove(about.size() - 1) + " " : "")
                  + Style.sanitize(rest));
      case "paper" -> paper(rest);
      case "vary" -> vary(words(rest));
      case "trials" -> trials = count(keyword, words(rest), trials);
      case "block" -> block = count(keyword, words(rest), block);
      case "measure" -> measure(commands(rest));
      default ->
          Optional.of(commands(line))
              .filter(text -> !text.isEmpty())
              .ifPresent(text -> add(Experiment.Step.Kind.COMMANDS, "", text));
    }
    previous = keyword;
  }

  /** Without comments, and with plain blanks and quotes. */
  private static String commands(String line) {
    return CommandLineParser.parse(line).stream()
        .map(Statement::source)
        .collect(Collectors.joining("; "));
  }

  /** A comma or a semicolon may follow a word. */
  private static List<String> words(String line) {
    return CommandLineParser.parse(line).stream()
        .flatMap(statement -> statement.words().stream())
        .map(word ->
            word.typed().endsWith(",")
                ? word.text().substring(0, word.text().length() - 1)
                : word.text())
        .filter(word -> !word.isEmpty())
        .toList();
  }

  private static int count(String keyword, List<String> words, int before) {
    if (before != 0) {
      throw new UsageException("the script has a second line " + keyword, "remove one of them");
    }
    Integer count = Ints.tryParse(CharMatcher.is(':').trimTrailingFrom(String.join(" ", words)));
    if (count == null || count < 1 || count > Experiment.MAX_TRIALS) {
      throw new UsageException(
          keyword + " needs a number from 1 to " + Experiment.MAX_TRIALS, keyword + " 10");
    }
    return count;
  }

  private void vary(List<String> words) {
    List<String> values = words.stream().skip(1).dropWhile(word -> word.matches("[=:]")).toList();
    if (values.size() < 2) {
      throw new UsageException(
          "vary needs a name and at least two values, with blanks between them",
          "vary delay 0ms 10ms 50ms");
    }
    if (variables.size() == Experiment.MAX_VARIABLES || trials != 0 || !published.isEmpty()) {
      throw new UsageException("an experiment has one or two lines vary, before paper and trials");
    }
    if (Set.copyOf(values).size() < values.size()) {
      throw new UsageException(
          "a value is listed twice", "to compare equal variants, vary a name that no line uses");
    }
    if (values.stream()
        .anyMatch(
            value -> value.length() > MAX_VALUE_LENGTH || !Style.sanitize(value).equals(value))) {
      throw new UsageException(
          "a value has at most " + MAX_VALUE_LENGTH + " characters, and no control characters");
    }
    long variants = (long) Variant.all(variables).size() * values.size();
    if (variants > Experiment.MAX_VARIANTS) {
      throw new UsageException(
          "that makes " + variants + " variants; the limit is " + Experiment.MAX_VARIANTS,
          "use fewer values");
    }
    variables.add(
        new Experiment.Variable(declared(CharMatcher.anyOf("$:").trimFrom(words.get(0))), values));
  }

  /** Each variable and each measure is a column of the CSV file. */
  private String declared(String word) {
    if (!NAME.matcher(word).matches()) {
      throw new UsageException(
          word + " is not a name",
          "use up to 30 English letters, digits and _, and begin with a letter");
    }
    if (word.equals("i")
        || ResultCsv.isReserved(word)
        || !columns.add(ResultCsv.withoutUnit(word))) {
      throw new UsageException("the name " + word + " is in use already", "choose another one");
    }
    return word;
  }

  private void paper(String rest) {
    List<String> parts = Splitter.on(':').limit(2).trimResults().splitToList(rest);
    List<String> values = words(parts.get(0));
    Variant variant =
        Variant.all(variables).stream()
            .filter(each -> parts.size() == 2 && List.copyOf(each.values().values()).equals(values))
            .findFirst()
            .orElseThrow(() ->
                new UsageException(
                    "paper needs one value of each line vary above it, a colon and a text",
                    "paper 150-155ms: median 287 ms"));
    published.put(variant.name(), Style.sanitize(parts.get(1)));
  }

  private void measure(String rest) {
    Matcher parts = MEASURE.matcher(rest);
    if (!parts.matches()) {
      throw new UsageException(
          "measure needs a name, and commands or a value",
          "measure downtime: kill leader; wait leader != ''   or   measure p99 = bench.p99");
    }
    if (trials == 0) {
      throw new UsageException(
          "measure belongs to a trial", "write trials 10 above the lines of the trial");
    }
    if (steps.stream().filter(step -> !step.measure().isEmpty()).count()
        == Experiment.MAX_MEASURES) {
      throw new UsageException(
          "an experiment has at most " + Experiment.MAX_MEASURES + " measures");
    }
    add(
        parts.group(2).equals(":") ? Experiment.Step.Kind.DURATION : Experiment.Step.Kind.VALUE,
        declared(parts.group(1)),
        parts.group(3));
  }

  private void add(Experiment.Step.Kind kind, String measure, String text) {
    (trials == 0 ? setup : steps).add(new Experiment.Step(number, kind, measure, text));
  }

  private Experiment finish(String text) {
    Experiment experiment =
        new Experiment(
            name,
            text,
            title.isEmpty() ? Style.sanitize(name) : title,
            List.copyOf(variables),
            ImmutableMap.copyOf(published),
            List.copyOf(about),
            List.copyOf(setup),
            trials,
            block,
            List.copyOf(steps),
            Optional.empty());
    if (experiment.measures().isEmpty()) {
      throw Experiment.mistake(
          name,
          Math.max(1, number),
          "the script ends without a line " + (trials == 0 ? "trials" : "measure"),
          "experiment new NAME writes an example");
    }
    experiment
        .allSteps()
        .forEach(step -> Variant.namesIn(step.text()).forEach(used -> requireKnown(step, used)));
    return experiment;
  }

  private void requireKnown(Experiment.Step step, String used) {
    List<String> names = variables.stream().map(Experiment.Variable::name).toList();
    if (BUILT_IN.contains(used) && setup.contains(step)) {
      throw Experiment.mistake(
          name,
          step.number(),
          "$" + used + " has a value only in a trial",
          "move the line below trials");
    }
    if (!names.contains(used) && !BUILT_IN.contains(used)) {
      throw Experiment.mistake(
          name,
          step.number(),
          "no line vary declares $" + used,
          (names.isEmpty() ? "" : "the script varies " + English.and(names) + "; ")
              + "${name} ends a name, and $$ is the sign itself");
    }
  }
}
