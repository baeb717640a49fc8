// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import sandstore.lab.ClassPoll;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.SessionExtension;
import sandstore.lab.SidePanel;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.Style;
import sandstore.lessons.engine.Audience;
import sandstore.lessons.engine.TypedAnswer;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.ScreenPart;

/**
 * A question in front of the prompt, the views and the web page, until it is answered or dismissed.
 */
public abstract class Quiz implements SessionExtension {
  private final Lab lab;
  private final Audience audience;
  private volatile ScreenPart.Question open;
  private volatile NodeQuestion asked;
  private volatile String verdict = "";
  private volatile List<ClassPoll> closed = List.of();

  Quiz(Lab lab, boolean presented, NodeQuestion first) {
    this.lab = lab;
    this.audience = new Audience(presented);
    this.asked = first;
    this.open = asPart(first);
  }

  /** The quiz that waits for an answer in this lab. */
  public static Optional<Quiz> in(Lab lab) {
    return lab.extension().front().filter(Quiz.class::isInstance).map(Quiz.class::cast);
  }

  private static ScreenPart.Question asPart(NodeQuestion question) {
    return new ScreenPart.Question(
        "quiz",
        question.text(),
        question.byLetter(),
        Optional.empty(),
        new TreeMap<>(),
        "",
        "",
        List.of(),
        0);
  }

  /** Finds the right answer, shows the verdict, and asks again or ends the quiz. */
  abstract void onAnswer(CommandContext context, String letter) throws IOException;

  /** What the user can type instead of an answer, as Markdown. */
  abstract String wayOut();

  /**
   * Takes a letter, the words of a choice, or the votes of a class.
   *
   * @throws UsageException if the words are no answer; the question then stays open
   */
  public synchronized void answer(CommandContext context, List<String> words) throws IOException {
    String letter = audience.readAnswer(open, words);
    closed = audience.closedPoll(open).stream().toList();
    onAnswer(context, letter);
  }

  final void replaceQuestion(NodeQuestion next) {
    asked = next;
    open = asPart(next);
    audience.reset();
  }

  /** Puts this quiz in front, and prints its question. */
  final void ask(CommandContext context) {
    lab.extension().setQuiz(this);
    List<String> text = new ArrayList<>(barred(Style.WARN, open.text()));
    open.choices()
        .forEach(
            (letter, choice) ->
                text.add(Style.WARN.of("┃ ") + Style.STRONG.of(letter) + "  " + choice));
    MarkdownText.lines(instructions(), lab.columns() - 2)
        .forEach(line -> text.add("  " + Style.DIM.of(Style.strip(line))));
    context.result("question", Map.of("question", open.text(), "choices", open.choices()), text);
  }

  private String instructions() {
    return (audience.isPresent()
            ? "if several choices are true, the first is right; type `answer` to count the votes from `serve web`, or votes such as `a 12 b 7`; "
            : "type a letter (if several choices are true, the first of them); ")
        + wayOut();
  }

  /** Prints the decision and then the verdict. Answers of a class are not saved. */
  final void grade(CommandContext context, String letter, String rule, String decision)
      throws IOException {
    AnswerKey key = AnswerKey.of(asked, rule);
    String result;
    if (!key.counts()) {
      result =
          "None of the choices describes this, so your answer is not counted."
              + (key.paper().isEmpty() ? "" : " The paper's answer is " + open.choice(key.paper()));
    } else if (audience.isPresent()) {
      Map<String, Integer> votes =
          closed.stream().findFirst().flatMap(ClassPoll::result).orElse(Map.of(letter, 1));
      result =
          solution(key)
              + " "
              + votes.entrySet().stream()
                  .filter(vote -> key.accepts(vote.getKey()))
                  .mapToInt(Map.Entry::getValue)
                  .sum()
              + " of "
              + votes.values().stream().mapToInt(Integer::intValue).sum()
              + (key.differs() ? " said one of these." : " said so.");
    } else {
      boolean right = key.accepts(letter);
      result =
          "You said "
              + letter
              + (right ? ". That is right." : ".")
              + (right ? otherAnswer(key, letter) : " " + solution(key))
              + " Your score for "
              + rule
              + ": "
              + new RuleScores(lab.home()).count(rule, right)
              + ".";
    }
    verdict = Markup.markdown(decision) + ".\n\n" + result;
    List<String> text =
        new ArrayList<>(barred(key.accepts(letter) ? Style.GOOD : Style.WARN, verdict));
    text.add("");
    context.result(
        "verdict",
        Map.of(
            "answer",
            letter,
            "right",
            key.accepts(letter) ? letter : key.node(),
            "paper",
            key.paper(),
            "rule",
            rule,
            "reason",
            decision),
        text);
  }

  /** Names the second right answer, if there is one. */
  private String otherAnswer(AnswerKey key, String letter) {
    if (!key.differs()) {
      return "";
    }
    return letter.equals(key.paper())
        ? " It is the paper's answer; this node chose " + open.choice(key.node())
        : " The paper's answer is right too: " + open.choice(key.paper());
  }

  private String solution(AnswerKey key) {
    return "It was " + open.choice(key.node()) + otherAnswer(key, key.node());
  }

  private List<String> barred(Style style, String markdown) {
    return MarkdownText.lines(markdown, lab.columns() - 2).stream()
        .filter(line -> !Style.strip(line).isBlank())
        .map(line -> style.of("┃ ") + line)
        .toList();
  }

  @Override
  public SidePanel sidePanel() {
    ScreenPart.Question question = open;
    StringBuilder text = new StringBuilder(question.text());
    question
        .choices()
        .forEach(
            (letter, choice) -> text.append("\n\n**").append(letter).append("** ").append(choice));
    var pieces =
        Stream.of(
            new SidePanel.Piece(SidePanel.Kind.GRADED, verdict),
            new SidePanel.Piece(SidePanel.Kind.QUESTION, text.toString()),
            new SidePanel.Piece(SidePanel.Kind.ONWARD, instructions()));
    return new SidePanel(
        position(),
        "Play a node",
        "",
        "",
        pieces.filter(piece -> !piece.text().isEmpty()).toList());
  }

  @Override
  public List<ClassPoll> polls() {
    return audience.isPresent()
        ? Stream.concat(closed.stream(), Stream.of(audience.poll(open))).toList()
        : List.of();
  }

  @Override
  public Optional<String> rewrite(String typed) {
    return typed.strip().matches("quit|q")
        ? Optional.of("drill quit")
        : TypedAnswer.command(typed, open.choices(), audience.isPresent());
  }

  @Override
  public Optional<String> answerIn(String line) {
    return TypedAnswer.wholeChoice(line, open.choices());
  }

  @Override
  public void close() {
    lab.extension().setQuiz(null);
  }
}
