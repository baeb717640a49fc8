// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.Splitter;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.work.Student;
import sandstore.wire.text.English;

/** The actions {@code assignment review} and {@code assignment decide}. */
record ReviewActions(CommandContext context) {
  private static final int MAX_EVIDENCE = 8;
  private static final String INDENT = "       ";
  private static final Pattern NUMBERS = Pattern.compile("([0-9]{1,6})(?:-([0-9]{1,6}))?");

  /**
   * What a teacher can decide, or has just decided.
   *
   * @param decisions their file
   * @param open how many entries of the review still wait
   */
  @ResultKind("assignment-review")
  record Review(String assignment, Path decisions, long open, List<Numbered> entries) {}

  /**
   * One entry of a review.
   *
   * @param number for {@code assignment decide}
   * @param topic an item, one of its questions, or a question about a file
   * @param about a student or a file
   * @param computed the points without a decision; empty for a file
   * @param decided the teacher's value; absent if there is none
   */
  record Numbered(
      int number,
      String topic,
      String about,
      List<String> evidence,
      String computed,
      double of,
      @Nullable String decided,
      String comment) {}

  private Path home() {
    return context.lab().home();
  }

  /** Lists the undecided entries, or all of a question, an item or a student. */
  void review(Optional<String> named) throws IOException {
    LastGrading graded = LastGrading.read(home(), LastGrading.Kept.GRADED);
    DecisionFile decisions = DecisionFile.read(Path.of(graded.decisions()));
    ListMultimap<String, ReviewEntry> topics =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    graded.entries().stream()
        .filter(named.map(word -> selection(graded, word)).orElse(ReviewEntry::open))
        .forEach(entry -> topics.put(entry.topic(), entry));
    LastGrading listed = graded.with(List.copyOf(topics.values()));
    listed.save(home(), LastGrading.Kept.REVIEWED);
    List<Numbered> numbered =
        IntStream.rangeClosed(1, topics.size()).mapToObj(n -> entry(listed, n, decisions)).toList();
    List<String> text = new ArrayList<>(List.of(Style.STRONG.of(graded.assignment())));
    String topic = "";
    for (Numbered shown : numbered) {
      ReviewEntry entry = listed.entries().get(shown.number() - 1);
      if (!entry.topic().equals(topic)) {
        topic = entry.topic();
        text.addAll(List.of("", Style.STRONG.of(topic)));
        text.addAll(MarkdownText.lines(entry.question(), context.lab().columns()));
      }
      text.add(headline(entry, shown));
      shown.evidence().stream().limit(MAX_EVIDENCE).forEach(line -> text.addAll(indented(line)));
      if (shown.evidence().size() > MAX_EVIDENCE) {
        text.add(INDENT + English.andMore(shown.evidence().size() - MAX_EVIDENCE).strip());
      }
      indented(shown.comment()).forEach(line -> text.add(Style.DIM.of(line)));
    }
    text.add("");
    text.addAll(examples(listed.entries()));
    finish(listed, decisions, numbered, text);
  }

  private List<String> indented(String text) {
    return text.isEmpty()
        ? List.of()
        : MarkdownText.lines(Markup.markdown(text), context.lab().columns() - INDENT.length())
            .stream()
            .map(line -> INDENT + line)
            .toList();
  }

  /** A student's id comes before the word of a question or an item. */
  private static Predicate<ReviewEntry> selection(LastGrading graded, String word) {
    Optional<String> student = graded.student(word);
    if (student.isPresent()) {
      return entry -> entry.students().contains(student.get());
    }
    String wanted = " " + Student.of(word).id();
    Predicate<ReviewEntry> ending =
        entry ->
            (" " + Student.of(entry.topic()).id().replaceFirst(" up to .*", "")).endsWith(wanted)
                || (" " + Student.of(entry.topic()).id()).endsWith(wanted);
    if (graded.entries().stream().noneMatch(ending)) {
      throw new UsageException(
          "the last grading has no student, item or question " + Style.sanitize(word),
          "assignment review lists what is undecided; add an id, or a name such as elections");
    }
    return ending;
  }

  private static Numbered entry(LastGrading listed, int number, DecisionFile decisions) {
    ReviewEntry entry = listed.entries().get(number - 1);
    Optional<Decision> decided = decisions.about(entry.kind(), entry.subject());
    return new Numbered(
        number,
        entry.topic(),
        Style.sanitize(entry.about()),
        entry.evidence().stream().map(Style::sanitize).toList(),
        entry.computed(),
        entry.of(),
        decided.map(Decision::value).orElse(null),
        decided.map(Decision::comment).orElse(""));
  }

  private static String headline(ReviewEntry entry, Numbered shown) {
    String of = entry.kind() == Decision.Kind.POINTS ? " of " + Points.text(entry.of()) : "";
    String state;
    if (shown.decided() != null) {
      state = Style.GOOD.of(shown.decided() + of) + Style.DIM.of(", your decision");
    } else if (entry.computed().isEmpty()) {
      state =
          entry.proposal().isEmpty()
              ? Style.WARN.of("?")
              : entry.open()
                  ? Style.WARN.of("?")
                      + Style.DIM.of(" yes means " + Style.sanitize(entry.proposal()))
                  : Style.sanitize(entry.proposal());
    } else {
      state = entry.open() ? Style.WARN.of(entry.computed() + of) : entry.computed() + of;
    }
    return TextTable.row("%5s  %s: %s", Style.NODE.of(shown.number()), shown.about(), state);
  }

  /** One example for each kind of entry that the review has. */
  private static List<String> examples(List<ReviewEntry> entries) {
    Map<Map.Entry<String, String>, Integer> first = new LinkedHashMap<>();
    for (int i = 0; i < entries.size(); i++) {
      first.putIfAbsent(
          switch (entries.get(i).kind()) {
            case POINTS -> Map.entry("POINTS \"COMMENT\"", "gives points; 1,3-5 names several");
            case PENALTY -> Map.entry("0", "waives the penalty");
            case ID, FILE -> Map.entry("ID", "names the student; or write yes, or none");
            case TITLE -> Map.entry("yes", "counts these files; or write no");
          },
          i + 1);
    }
    List<String> lines = new ArrayList<>();
    first.forEach((form, number) ->
        lines.add(
            Style.NODE.of("assignment decide " + number + " " + form.getKey())
                + Style.DIM.of("  " + form.getValue())));
    return lines;
  }

  private void finish(
      LastGrading listed, DecisionFile decisions, List<Numbered> numbered, List<String> text) {
    long open = listed.entries().stream().filter(entry -> entry.waits(decisions)).count();
    text.add(
        open > 0
            ? English.count(open, "entry waits", "entries wait") + " for you"
            : listed.entries().isEmpty()
                ? "nothing waits for you; assignment review ID shows all grades of a student"
                : "nothing waits here. To apply your decisions: "
                    + Style.NODE.of(listed.command()));
    context.result(
        new Review(listed.assignment(), Path.of(listed.decisions()), open, numbered), text);
  }

  /** Saves one decision for some entries of the last review: their numbers, a value, a comment. */
  void decide(List<String> words) throws IOException {
    LastGrading listed = LastGrading.read(home(), LastGrading.Kept.REVIEWED);
    Path file = Path.of(listed.decisions());
    var _ = DecisionFile.read(file);
    List<Integer> numbers = numbers(words.getFirst(), listed.entries().size());
    String comment = String.join(" ", words.subList(2, words.size()));
    List<String> lines = new ArrayList<>();
    for (int number : numbers) {
      ReviewEntry entry = listed.entries().get(number - 1);
      try {
        String note = entry.kind() == Decision.Kind.FILE ? "  # " + entry.about() : "";
        lines.add(decision(listed, entry, words.get(1), comment).line() + note);
      } catch (UsageException e) {
        throw new UsageException(
            "entry %s: %s; nothing was saved".formatted(number, e.getMessage()), e.hint());
      }
    }
    DecisionFile.append(file, listed.assignment(), lines);
    DecisionFile decisions = DecisionFile.read(file);
    List<Numbered> decided = numbers.stream().map(n -> entry(listed, n, decisions)).toList();
    List<String> text = new ArrayList<>();
    for (Numbered shown : decided) {
      ReviewEntry entry = listed.entries().get(shown.number() - 1);
      text.add(headline(entry, shown) + Style.DIM.of(entry.of() > 0 ? " in " + entry.topic() : ""));
    }
    text.add(Style.DIM.of("saved in " + Style.sanitize(file.toString())));
    finish(listed, decisions, decided, text);
  }

  private static List<Integer> numbers(String typed, int count) {
    List<Integer> numbers = new ArrayList<>();
    for (String part : Splitter.on(',').split(typed)) {
      Matcher range = NUMBERS.matcher(part);
      int first = range.matches() ? Integer.parseInt(range.group(1)) : 0;
      int last = first == 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
      if (first < 1 || last < first || last > count) {
        throw new UsageException(
            "the last review has no entry " + Style.sanitize(part) + "; nothing was saved",
            "assignment review numbers the entries; then type, say, assignment decide 1,3-5 2.5");
      }
      IntStream.rangeClosed(first, last).forEach(numbers::add);
    }
    return numbers.stream().distinct().toList();
  }

  private static Decision decision(
      LastGrading listed, ReviewEntry entry, String typed, String comment) {
    Decision decision = new Decision(entry.kind(), entry.subject(), typed, comment).checked();
    String value = decision.value();
    if (value.equals(Decision.COMPUTED)) {
      return decision;
    }
    return switch (entry.kind()) {
      case POINTS, PENALTY -> {
        if (decision.points() > entry.of()) {
          throw new UsageException("it has only " + Points.text(entry.of()) + " points");
        }
        yield decision;
      }
      case ID, FILE -> {
        String student =
            switch (value) {
              case Decision.YES -> entry.proposal();
              case Decision.NONE -> value;
              default ->
                  listed
                      .student(value)
                      .or(() -> Optional.of(value).filter(entry.subject()::contains))
                      .orElseThrow(() ->
                          new UsageException(
                              "no student has the id " + value,
                              "give an id of the roster, yes, or none"));
            };
        yield new Decision(entry.kind(), entry.subject(), student, comment);
      }
      case TITLE -> decision;
    };
  }
}
