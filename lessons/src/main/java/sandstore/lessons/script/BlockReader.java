package sandstore.lessons.script;

import com.google.common.base.Splitter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.commonmark.node.FencedCodeBlock;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.lessons.script.NamedCondition.Kind;

/** Reads the code blocks that the lab plays. */
final class BlockReader {
  private static final Map<String, Set<String>> KINDS =
      Map.of(
          "lab", Set.of(),
          "try", Set.of("id", "within", "aid"),
          "expect", Set.of("id", "within"),
          "predict", Set.of("id", "about"),
          "ask", Set.of("id", "about"),
          "exhibit", Set.of("file"),
          "hint", Set.of("for"),
          "observe", Set.of("view"),
          "solution", Set.of("for"),
          "wrong", Set.of("for", "fails"));

  /** Keys that may be missing. */
  private static final Set<String> OPTIONAL = Set.of("within", "about", "aid");

  /** Keys whose values are not a single name. */
  private static final Set<String> NAMED_OTHERWISE = Set.of("fails", "file");

  private static final Pattern FILE = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}\\.[a-z]{1,10}");
  private static final int MOST_EXHIBITS = 12;
  private static final Set<Kind> CHECKS = Set.of(Kind.CHECK, Kind.HOLD, Kind.NEVER);
  private static final Set<Kind> GUIDING = Set.of(Kind.TYPE, Kind.STEP, Kind.NEEDS);
  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");
  private static final Pattern DURATION = Pattern.compile("([0-9]{1,5})(ms|s|m)");
  private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(2);

  final List<Lesson.Hints> hints = new ArrayList<>();
  final List<Lesson.Way> ways = new ArrayList<>();
  final List<Lesson.Exhibit> exhibits = new ArrayList<>();
  private final String file;
  private final int format;
  private final boolean isPuzzle;
  private final List<LintError> mistakes;
  private final Slips slips;
  private final ShownText shown;
  private final Set<String> ids = new HashSet<>();
  private List<String> evidence = List.of();
  private int evidenceLine;

  BlockReader(
      String file,
      int format,
      boolean isPuzzle,
      List<LintError> mistakes,
      Slips slips,
      ShownText shown) {
    this.slips = slips;
    this.shown = shown;
    this.isPuzzle = isPuzzle;
    this.format = format;
    this.file = file;
    this.mistakes = mistakes;
  }

  static Set<String> kinds() {
    return KINDS.keySet();
  }

  static boolean plays(FencedCodeBlock fence) {
    return KINDS.containsKey(kind(fence.getInfo()));
  }

  static String kind(String info) {
    return info == null ? "" : info.strip().split("\\s+", 2)[0];
  }

  /** Returns the part of the screen that this block is; empty for a hint or a solution. */
  Optional<ScreenPart> read(String info, List<String> lines, int line) {
    String kind = kind(info);
    Map<String, String> keys = keys(kind, info, line);
    String id = keys.getOrDefault("id", "");
    switch (kind) {
      case "lab" -> {
        return Optional.of(new ScreenPart.Typing(typed(lines, line), line));
      }
      case "observe" -> {
        shown.check(lines, line + 1);
        return Optional.of(
            new ScreenPart.Look(keys.getOrDefault("view", ""), String.join("\n", lines), line));
      }
      case "exhibit" -> {
        return Optional.of(exhibit(keys.getOrDefault("file", ""), lines, line));
      }
      case "hint" -> {
        shown.check(lines.stream().map(String::strip).toList(), line + 1);
        hints.add(
            new Lesson.Hints(
                keys.getOrDefault("for", ""), HintSteps.read(lines, line + 1, slips), line));
      }
      case "solution", "wrong" -> {
        List<String> fails =
            kind.equals("solution")
                ? List.of()
                : List.of(keys.getOrDefault("fails", "").split(","));
        ways.add(new Lesson.Way(keys.getOrDefault("for", ""), fails, typed(lines, line), line));
      }
      default -> {
        if (!id.isEmpty() && !ids.add(id)) {
          wrong(line, "the id " + id + " is used twice");
        }
        boolean isTask = kind.equals("try") || kind.equals("expect");
        FenceBody body = new FenceBody(lines, !isTask, line + 1, format, this::wrong, slips);
        shown.check(body.shown, line + 1);
        return Optional.of(
            isTask
                ? task(kind, id, keys, body, line)
                : question(kind, id, keys.getOrDefault("about", ""), body, line));
      }
    }
    return Optional.empty();
  }

  private Map<String, String> keys(String kind, String info, int line) {
    Map<String, String> keys = new HashMap<>();
    Set<String> known = KINDS.getOrDefault(kind, Set.of());
    String[] words = info.strip().split("\\s+");
    for (int i = 1; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      String key = equals < 0 ? words[i] : words[i].substring(0, equals);
      if (equals < 0 || !known.contains(key)) {
        String near =
            SpellingSuggestion.to(key, known).stream()
                .filter(right -> !right.equals(key))
                .findFirst()
                .map(right -> "; did you mean " + right + "?")
                .orElse("");
        wrong(line, kind + " takes " + written(known) + ", not " + words[i] + near);
      } else if (keys.put(key, words[i].substring(equals + 1)) != null) {
        slips.add(line, key + " is there twice");
      }
    }
    for (String key : known) {
      String value = keys.getOrDefault(key, "");
      boolean named = NAMED_OTHERWISE.contains(key) || ID.matcher(value).matches();
      if (!OPTIONAL.contains(key) && (value.isEmpty() || !named)) {
        wrong(line, kind + " needs " + key + "=NAME (small letters, digits and -)");
      }
    }
    return keys;
  }

  private static String written(Set<String> keys) {
    return keys.isEmpty()
        ? "nothing"
        : keys.stream().sorted().map(k -> k + "=..").collect(Collectors.joining(" "));
  }

  /** The text is shown, and it is a file while the lesson is played. */
  private ScreenPart exhibit(String name, List<String> lines, int line) {
    if (!FILE.matcher(name).matches()) {
      wrong(line, "an exhibit's file is a name like first.edn, without folders");
    }
    if (exhibits.stream().anyMatch(e -> e.name().equals(name))
        || exhibits.size() == MOST_EXHIBITS) {
      wrong(line, "each exhibit needs its own name; at most " + MOST_EXHIBITS + " are allowed");
    }
    String text = String.join("\n", lines) + "\n";
    exhibits.add(new Lesson.Exhibit(name, text, line));
    return new ScreenPart.Prose(LearnersText.fenced("", text), line);
  }

  private List<TypedLine> typed(List<String> lines, int line) {
    List<TypedLine> typed = new ArrayList<>();
    boolean quiet = false;
    for (int i = 0; i < lines.size(); i++) {
      String text = lines.get(i).strip();
      quiet = text.matches("(?i)# *quiet") || (quiet && !text.matches("(?i)# *show"));
      if (text.matches("(?i)# *(quiet\\W.*|quite|quietly|hide|hidden)")) {
        slips.add(line + 1 + i, "this comment hides nothing; did you mean # quiet?");
      }
      if (!text.isEmpty() && !text.startsWith("#")) {
        boolean fails = text.startsWith("!");
        typed.add(
            new TypedLine(fails ? text.substring(1).strip() : text, fails, line + 1 + i, quiet));
      }
    }
    return List.copyOf(typed);
  }

  private ScreenPart task(
      String kind, String id, Map<String, String> keys, FenceBody body, int line) {
    List<NamedCondition> offers = body.of(Kind.TYPE);
    List<NamedCondition> checks =
        body.clauses.stream().filter(c -> CHECKS.contains(c.kind())).toList();
    List<NamedCondition> deadEnds = body.of(Kind.STUCK);
    List<NamedCondition> guiding =
        body.clauses.stream().filter(c -> GUIDING.contains(c.kind())).toList();
    if (checks.size() + guiding.size() + deadEnds.size() != body.clauses.size()
        || !body.choices.isEmpty()
        || body.isOpen) {
      wrong(line, kind + " takes checks (check, hold, never), but no choices and no answer");
    }
    for (NamedCondition offer : guiding) {
      if (checks.stream().noneMatch(c -> c.name().equals(offer.name()))) {
        wrong(offer.line(), offer.kind() + " names a check that does not exist: " + offer.name());
      }
    }
    if (checks.stream().map(NamedCondition::name).distinct().count() != checks.size()) {
      wrong(line, "two of its checks have the same name");
    }
    if (checks.stream().allMatch(c -> c.kind() == Kind.NEVER)) {
      wrong(line, kind + " needs at least one line like check NAME: CONDITION");
    }
    if (kind.equals("try") && body.text().isEmpty()) {
      wrong(line, "try needs text that tells the learner what to do");
    }
    Duration within = timeout(keys.getOrDefault("within", ""), line);
    return new ScreenPart.Task(
        id,
        kind.equals("try"),
        body.text(),
        within,
        checks,
        offers,
        deadEnds,
        guidance(keys, body, line),
        line);
  }

  private Guidance guidance(Map<String, String> keys, FenceBody body, int line) {
    boolean unaided = keys.containsKey("aid");
    if (format < 3
        && (unaided || !body.of(Kind.STEP).isEmpty() || !body.of(Kind.NEEDS).isEmpty())) {
      wrong(line, "aid, step and needs need format: 3");
    }
    if (unaided
        && (!"none".equals(keys.get("aid"))
            || !body.of(Kind.TYPE).isEmpty()
            || (!isPuzzle && body.of(Kind.STEP).isEmpty()))) {
      wrong(line, "an unaided task has aid=none, and step in place of type");
    }
    return format < 3 ? Guidance.NONE : Guidance.of(unaided, body, format);
  }

  private Duration timeout(String text, int line) {
    if (text.isEmpty()) {
      return USUAL_TIMEOUT;
    }
    Matcher matcher = DURATION.matcher(text);
    if (!matcher.matches()) {
      wrong(line, "within must be a duration such as 5s or 500ms, not " + text);
      return USUAL_TIMEOUT;
    }
    long n = Long.parseLong(matcher.group(1));
    Duration within =
        switch (matcher.group(2)) {
          case "ms" -> Duration.ofMillis(n);
          case "s" -> Duration.ofSeconds(n);
          default -> Duration.ofMinutes(n);
        };
    if (within.compareTo(LONGEST_TIMEOUT) > 0) {
      wrong(line, "within must be at most 2m");
    }
    return within;
  }

  private ScreenPart question(String kind, String id, String about, FenceBody body, int line) {
    SortedMap<String, NamedCondition> right = new TreeMap<>();
    for (NamedCondition clause : body.of(Kind.RIGHT)) {
      if (right.put(clause.name(), clause) != null) {
        wrong(clause.line(), "there are two conditions for " + clause.name());
      }
    }
    List<NamedCondition> when = body.of(Kind.WHEN);
    if (when.size() != (kind.equals("predict") ? 1 : 0)) {
      wrong(
          line,
          kind.equals("predict")
              ? "predict needs one `when: CONDITION`, which says when to grade the answer"
              : "ask is graded at once, so it takes no `when:`");
    }
    if (body.isOpen) {
      if (body.text().isEmpty()) {
        wrong(line, kind + " needs the text of its question");
      }
      if (kind.equals("predict") || !right.isEmpty()) {
        wrong(line, "a number or a sentence is the answer of an ask, which has no `right` lines");
      }
    } else if (body.choices.size() < 2 || !body.choices.keySet().equals(right.keySet())) {
      wrong(
          line,
          kind
              + " needs choices a) b) .., and for each choice a line like `right a: CONDITION`"
              + (format < 5 ? "" : ", or one line like `answer: a`"));
    }
    if (body.because.isEmpty() && !body.isOpen) {
      wrong(line, kind + " needs `because: TEXT`");
    }
    if (body.clauses.stream()
        .anyMatch(c -> CHECKS.contains(c.kind()) || GUIDING.contains(c.kind()))) {
      wrong(line, kind + " takes no checks; those are for try and expect");
    }
    return new ScreenPart.Question(
        id,
        body.text(),
        body.choices,
        when.stream().findFirst(),
        right,
        body.number,
        body.because,
        about,
        takeEvidence(),
        line);
  }

  /** Reports hints and solutions that name a task or a check that does not exist. */
  void checkReferences(List<Lesson.Screen> screens) {
    requireEvidenceUsed();
    Map<String, ScreenPart.Task> tasks =
        screens.stream()
            .flatMap(screen -> screen.parts(ScreenPart.Task.class))
            .collect(Collectors.toMap(ScreenPart.Task::id, t -> t, (a, b) -> a));

    Set<String> hinted = new HashSet<>();
    for (Lesson.Hints hint : hints) {
      known(hint.of(), tasks, hint.line());
      if (hint.steps().isEmpty()) {
        wrong(hint.line(), "a hint needs numbered steps: 1. ..");
      }
      if (!hinted.add(hint.of())) {
        wrong(hint.line(), "there are two hints for " + hint.of());
      }
    }
    for (Lesson.Way way : ways) {
      known(way.of(), tasks, way.line());
      if (way.lines().isEmpty()) {
        wrong(way.line(), "this block has no lines to type");
      }
      ScreenPart.Task task = tasks.get(way.of());
      if (task != null) {
        way.fails().stream()
            .filter(f -> task.checks().stream().noneMatch(c -> c.name().equals(f)))
            .forEach(f -> wrong(way.line(), task.id() + " has no check " + f));
      }
    }
  }

  private void known(String task, Map<String, ScreenPart.Task> tasks, int line) {
    if (!tasks.containsKey(task)) {
      wrong(line, "there is no try or expect with id=" + task);
    }
  }

  private void wrong(int line, String message) {
    mistakes.add(new LintError(file, line, 1, message));
  }

  /** Sets the evidence of the next question. */
  void evidence(String kinds, int line) {
    requireEvidenceUsed();
    evidenceLine = line;
    if (ScreenPart.Question.namesEvents(kinds.strip())) {
      evidence = List.of(kinds.strip());
      return;
    }
    evidence =
        Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToList(kinds.toLowerCase(Locale.ROOT));
    if (!evidence.stream()
        .allMatch(kind -> kind.matches("votes|reasons|logs|nodes|check( [a-z0-9. -]+)?"))) {
      wrong(
          line,
          "evidence takes votes, reasons, logs, nodes and check, with commas between them, or seen(..)");
    }
  }

  private void requireEvidenceUsed() {
    if (!evidence.isEmpty()) {
      slips.add(evidenceLine, "this evidence belongs to no question; write one such line above it");
    }
  }

  private List<String> takeEvidence() {
    List<String> taken = evidence;
    evidence = List.of();
    return taken;
  }
}
