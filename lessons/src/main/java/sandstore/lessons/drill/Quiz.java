// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import com.google.common.collect.Maps;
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
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.lab.card.CardPosition;
import sandstore.lab.reply.Markup;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.engine.input.Audience;
import sandstore.lessons.engine.input.CardSequence;
import sandstore.lessons.engine.input.TypedAnswer;
import sandstore.lessons.engine.output.CardPrinter;
import sandstore.lessons.page.MarkdownText;
import sandstore.lessons.script.ScreenPart;

/**
 * A question in front of the prompt, the views and the web page, until it is answered or dismissed.
 */
public abstract class Quiz implements CardSequence {
  private final Lab lab;
  private final Audience audience;
  private volatile ScreenPart.Question open;
  private volatile NodeQuestion asked;

  /** The card of the last answer, until the learner goes on; empty while the question is open. */
  private volatile Card verdict = Card.NONE;

  private volatile List<ClassPoll> closed = List.of();

  /**
   * From {@code drill} and {@code step --ask}.
   *
   * @param choices the text of each letter
   * @param onCard as in {@code lesson}
   * @param question in Markdown
   */
  @ResultKind("question")
  record Asked(Map<String, String> choices, boolean onCard, String question) {}

  /**
   * The answer to a question of {@code drill} or {@code step --ask}.
   *
   * @param answer a letter
   * @param onCard as in {@code lesson}
   * @param paper the letter of the paper's answer, which is always right too
   * @param right a letter; empty if no choice fits
   */
  @ResultKind("verdict")
  record Graded(
      String answer, boolean onCard, String paper, String reason, String right, String rule) {}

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
        Optional.empty(),
        "",
        "",
        List.of(),
        0);
  }

  /** Finds the right answer, shows the verdict, and asks again or ends the quiz. */
  abstract void onAnswer(CommandContext context, String letter) throws IOException;

  /** Goes on after a verdict. */
  abstract void proceed(CommandContext context);

  /** The position, without the sign of an open question. */
  abstract CardPosition position();

  /** What the user can type instead of an answer, as Markdown. */
  abstract String wayOut();

  /**
   * Takes a letter, the words of a choice, or the votes of a class.
   *
   * @throws UsageException if the words are no answer; the question then stays open
   */
  @Override
  public synchronized void answer(CommandContext context, List<String> words) throws IOException {
    if (showsVerdict()) {
      throw new UsageException("this question is already answered", "next goes on");
    }
    // A presenter can reveal the answer without any votes.
    boolean reveals =
        context.showsCards()
            && audience.isPresent()
            && words.isEmpty()
            && audience.poll(open).answers() == 0;
    String letter = reveals ? "" : audience.readAnswer(open, words);
    closed = audience.closedPoll(open).stream().toList();
    onAnswer(context, letter);
  }

  /** Leaves the card of a verdict. An open question is asked again. */
  @Override
  public synchronized void next(CommandContext context) {
    if (showsVerdict()) {
      closed = List.of();
      proceed(context);
    } else {
      ask(context);
    }
  }

  @Override
  public void back(CommandContext context) {
    throw new UsageException("there is no earlier card", "task shows the question again");
  }

  /** Prints the open question again. A verdict stays in place. */
  @Override
  public synchronized void task(CommandContext context) {
    if (showsVerdict()) {
      context.note("this question is answered; next goes on");
    } else {
      ask(context);
    }
  }

  final boolean showsVerdict() {
    return !verdict.isEmpty();
  }

  final void replaceQuestion(NodeQuestion next) {
    asked = next;
    open = asPart(next);
    audience.reset();
    verdict = Card.NONE;
  }

  /** Puts this quiz in front, and prints its question. */
  final void ask(CommandContext context) {
    lab.extension().setQuiz(this);
    List<String> text = printed(card().toBuilder().text(open.text()).build());
    MarkdownText.lines(instructions(), lab.columns() - 2)
        .forEach(line -> text.add("  " + Style.DIM.of(Style.strip(line))));
    context.result(
        new ScreenResult.LessonProse(true), new Asked(open.choices(), true, open.text()), text);
  }

  private String instructions() {
    return (audience.isPresent()
            ? "if several choices are true, the first is right; type `answer` to count the votes from `serve web`, or votes such as `a 12 b 7`; "
            : "type a letter; if several choices are true, take the first; ")
        + wayOut();
  }

  /**
   * Prints the verdict, and then the decision. Answers of a class are not saved. An interface with
   * cards stays at the verdict; all others go on.
   *
   * @param letter empty if a class has not voted
   * @param observed whether a real node has made the decision
   */
  final void grade(
      CommandContext context, String letter, String rule, String decision, boolean observed)
      throws IOException {
    AnswerKey key = AnswerKey.of(asked, rule);
    boolean right = !letter.isEmpty() && key.accepts(letter);
    String headline = headline(key, letter);
    String reason = Markup.markdown(decision) + ".";
    String score =
        key.counts() && !audience.isPresent()
            ? "Your score for this rule: " + new RuleScores(lab.home()).count(rule, right) + "."
            : "";
    Card.Ruling ruling =
        !key.counts() || letter.isEmpty()
            ? Card.Ruling.UNGRADED
            : right ? Card.Ruling.RIGHT : Card.Ruling.WRONG;
    Card graded =
        card(Card.Kind.VERDICT, position(), asked)
            .verdict(
                new Card.Judgement(
                    ruling,
                    headline,
                    observed ? reason : "",
                    closed.isEmpty() ? "" : asked.brief(),
                    votes(key),
                    Optional.empty()))
            .text(observed ? score : reason + "\n\n" + (score + " " + wayOut() + ".").strip())
            .onward("next")
            .build();
    List<String> text = printed(graded);
    text.add("");
    context.result(
        new ScreenResult.LessonProse(true),
        new Graded(letter, true, key.paper(), decision, right ? letter : key.node(), rule),
        text);
    if (context.showsCards()) {
      verdict = graded;
      lab.extension().setQuiz(this);
    } else {
      proceed(context);
    }
  }

  private String headline(AnswerKey key, String letter) {
    if (!key.counts()) {
      return "None of the choices describes what happened, so your answer is not counted."
          + (key.paper().isEmpty() ? "" : " The paper's answer is " + open.choice(key.paper()));
    }
    if (letter.isEmpty()) {
      return solution(key);
    }
    if (audience.isPresent()) {
      Map<String, Integer> votes =
          closed.stream().findFirst().flatMap(ClassPoll::result).orElse(Map.of(letter, 1));
      return solution(key)
          + " "
          + sum(Maps.filterKeys(votes, key::accepts))
          + " of "
          + sum(votes)
          + (key.differs() ? " said one of these." : " said so.");
    }
    String said = " You said " + open.choice(letter);
    return key.accepts(letter)
        ? "**That is right.**" + said + otherAnswer(key, letter)
        : "**Not quite.**" + said + " " + solution(key);
  }

  private List<Card.Votes> votes(AnswerKey key) {
    List<Card.Votes> votes = new ArrayList<>();
    for (ClassPoll poll : closed) {
      Map<String, Integer> counts = poll.result().orElseThrow();
      poll.choices()
          .forEach((letter, text) ->
              votes.add(
                  new Card.Votes(
                      letter, text, counts.getOrDefault(letter, 0), key.accepts(letter))));
    }
    return votes;
  }

  private static int sum(Map<String, Integer> votes) {
    return votes.values().stream().mapToInt(Integer::intValue).sum();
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
    return "It was **" + open.choice(key.node()) + "**" + otherAnswer(key, key.node());
  }

  private List<String> printed(Card card) {
    return new ArrayList<>(new CardPrinter(lab::columns).lines(card));
  }

  @Override
  public CardPosition where() {
    return showsVerdict() ? position() : position().asking();
  }

  @Override
  public Card card() {
    Card graded = verdict;
    if (!graded.isEmpty()) {
      return graded;
    }
    NodeQuestion question = asked;
    return card(Card.Kind.QUESTION, position().asking(), question)
        .text(question.brief())
        .choices(
            question.byLetter().entrySet().stream()
                .map(choice -> new Card.Option(choice.getKey(), choice.getValue(), false))
                .toList())
        .build();
  }

  private Card.Builder card(Card.Kind kind, CardPosition position, NodeQuestion question) {
    return Card.builder(kind)
        .where(position)
        .title("Play a node")
        .presented(audience.isPresent())
        .actions(List.of("drill quit"))
        .picture(CardPicture.of(question.sketch()));
  }

  @Override
  public List<ClassPoll> polls() {
    if (showsVerdict()) {
      return closed;
    }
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
