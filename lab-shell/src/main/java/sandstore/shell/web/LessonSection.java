// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Maps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sandstore.lab.ClassPoll;
import sandstore.lab.Lab;
import sandstore.lab.SessionExtension;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.lab.card.CardPiece;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.Markup;
import sandstore.lessons.page.MarkdownTree;
import sandstore.shell.view.PageState;

/**
 * What the page shows of a lesson: the {@code card} (see {@link CardFields}) and the {@code polls}
 * of a class. The other fields repeat the card for programs that read the frames.
 */
final class LessonSection {
  private final Lab lab;
  private List<Object> shown = List.of();

  /** The last poll that was open, and the number of its card. */
  private Optional<ClassPoll> asked = Optional.empty();

  private int askedOnCard;

  LessonSection(Lab lab) {
    this.lab = lab;
  }

  static List<ClassPoll> polls(Lab lab) {
    return lab.extension().front().map(SessionExtension::polls).orElse(List.of());
  }

  /** Returns the card without the private contents that the evidence of its verdict quotes. */
  static Card redact(Card card, PathRedactor redactor) {
    if (card.verdict().isEmpty()) {
      return card;
    }
    Card.Judgement verdict = card.verdict().get();
    String evidence =
        verdict.evidence().lines().map(line -> redact(line, redactor)).collect(joining("\n"));
    return card.toBuilder()
        .verdict(
            new Card.Judgement(
                verdict.ruling(),
                verdict.headline(),
                evidence,
                verdict.question(),
                verdict.votes(),
                verdict.answers()))
        .build();
  }

  private static String redact(String markdown, PathRedactor redactor) {
    String plain = markdown.replaceAll("\\\\(\\p{Punct})", "$1");
    String redacted = redactor.removeContentsFrom(plain);
    return redacted.equals(plain) ? markdown : Markup.markdown(redacted);
  }

  /** Returns whether anything has changed. */
  boolean update(PageState state, Card card) {
    List<ClassPoll> polls = polls(lab);
    List<Object> now =
        List.of(
            state,
            card,
            polls.stream().map(p -> List.of(p.id(), p.answers(), p.result())).toList());
    if (now.equals(shown)) {
      return false;
    }
    shown = now;
    if (card.isEmpty()) {
      state.replace("lesson", Map.of());
      return true;
    }
    var pieces =
        CardPiece.of(card).stream()
            .map(p -> List.of(p.kind().toLowerCase(Locale.ROOT), MarkdownTree.of(p.text())));
    Optional<Long> moment =
        lab.timeline()
            .filter(events -> card.picture().moment() > 0)
            .flatMap(events -> events.event(card.picture().moment()))
            .map(event -> state.millis(event.receivedNanos()));
    boolean quiz = !lab.extension().front().equals(lab.extension().active());
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("card", new CardFields(card, pollOf(card, polls), quiz, moment).toMap());
    fields.put("polls", polls.stream().map(LessonSection::fields).toList());
    fields.put("position", card.where().withoutQuestion().toString());
    fields.put("asks", card.asks());
    fields.put("suggestion", card.suggestion());
    fields.put("focus", card.picture().focus().map(CardPicture.Part::word).orElse("none"));
    fields.put("title", card.title());
    fields.put("pieces", pieces.toList());
    state.replace("lesson", fields);
    return true;
  }

  private Optional<ClassPoll> pollOf(Card card, List<ClassPoll> polls) {
    if (card.asks()) {
      // A poll closes a moment before its card is replaced.
      Optional<ClassPoll> earlier = asked.filter(_ -> askedOnCard == card.number());
      asked = polls.stream().filter(poll -> poll.result().isEmpty()).findFirst().or(() -> earlier);
      askedOnCard = card.number();
      return asked;
    }
    if (card.verdict().isPresent() && !card.earlier()) {
      asked = Optional.empty(); // the verdict has shown the votes
    }
    // The plain prompt does not wait at a verdict, so the card after it shows the votes.
    int distance = card.number() - askedOnCard;
    return asked.filter(poll -> (distance == 1 || distance == 2) && polls.contains(poll));
  }

  private static Map<String, Object> fields(ClassPoll poll) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", poll.id());
    fields.put("question", MarkdownTree.of(poll.question()));
    fields.put("choices", new TreeMap<>(Maps.transformValues(poll.choices(), MarkdownTree::of)));
    fields.put("answers", poll.answers());
    poll.result().ifPresent(counts -> fields.put("counts", counts));
    return fields;
  }
}
