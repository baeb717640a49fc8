// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sandstore.lab.ClassPoll;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.lab.card.CardSketch;
import sandstore.lessons.page.MarkdownTree;

/**
 * A {@link Card} as the page reads it. Markdown becomes a {@link MarkdownTree}. These fields are
 * not components of the card:
 *
 * <ul>
 *   <li>{@code forward}: the {@code label} and the {@code line} of the main button, which alone
 *       takes a presenter through a lesson
 *   <li>{@code help}: the lines of the other buttons
 *   <li>{@code tally}: the votes for each choice; empty while they can still change
 *   <li>{@code situation}: the sketch in words, for a phone
 *   <li>{@code picture.moment}: the page's time {@code t} and the order {@code e} of the event to
 *       show
 * </ul>
 *
 * @param poll the open poll of a question, or the closed one on the next cards
 * @param quiz whether the card belongs to a quiz, and not to a lesson or a puzzle
 * @param momentMillis empty if the picture is live
 */
record CardFields(Card card, Optional<ClassPoll> poll, boolean quiz, Optional<Long> momentMillis) {
  Map<String, Object> toMap() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("kind", word(card.kind()));
    fields.put("title", card.title());
    fields.put("number", card.number());
    fields.put("count", card.count());
    fields.put("text", MarkdownTree.of(card.text()));
    fields.put("choices", card.choices().stream().map(CardFields::choice).toList());
    card.field().ifPresent(field -> fields.put("field", field));
    fields.put("checklist", card.checklist().stream().map(CardFields::tick).toList());
    card.verdict().ifPresent(verdict -> fields.put("verdict", verdict(verdict)));
    fields.put("tally", tally().stream().map(CardFields::votes).toList());
    fields.put("notice", MarkdownTree.of(card.notice()));
    String situation = card.picture().sketch().map(CardSketch::description).orElse("");
    fields.put("situation", MarkdownTree.of(card.asks() ? situation : ""));
    fields.put("suggestion", card.suggestion());
    fields.put("practice", word(card.practice()));
    fields.put("asks", card.asks());
    fields.put("earlier", card.earlier());
    fields.put("presented", card.presented());
    fields.put("back", card.back());
    fields.put("forward", forward());
    fields.put("help", help());
    fields.put("picture", picture(card.picture()));
    return fields;
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static Map<String, Object> choice(Card.Option choice) {
    return Map.of(
        "letter",
        choice.letter(),
        "text",
        MarkdownTree.of(choice.text()),
        "chosen",
        choice.chosen());
  }

  private static Map<String, Object> tick(Card.Tick tick) {
    return Map.of("state", word(tick.state()), "label", MarkdownTree.of(tick.label()));
  }

  static Map<String, Object> verdict(Card.Judgement verdict) {
    return Map.of(
        "ruling",
        word(verdict.ruling()),
        "headline",
        MarkdownTree.of(verdict.headline()),
        "evidence",
        MarkdownTree.of(verdict.evidence()));
  }

  private static Map<String, Object> votes(Card.Votes votes) {
    return Map.of(
        "letter",
        votes.letter(),
        "text",
        MarkdownTree.of(votes.text()),
        "votes",
        votes.count(),
        "right",
        votes.right());
  }

  /** The votes on a prediction appear before its experiment, when no choice is right yet. */
  private List<Card.Votes> tally() {
    if (card.verdict().isPresent()) {
      return card.verdict().get().votes();
    }
    Map<String, Integer> counts = poll.flatMap(ClassPoll::result).orElse(Map.of());
    if (counts.isEmpty()) {
      return List.of();
    }
    List<Card.Votes> rows = new ArrayList<>();
    poll.orElseThrow()
        .choices()
        .forEach((letter, text) ->
            rows.add(new Card.Votes(letter, text, counts.getOrDefault(letter, 0), false)));
    return rows;
  }

  private Map<String, String> forward() {
    if (card.presented() && card.asks()) {
      // A lesson takes no answer without a vote.
      boolean answers = quiz || poll.filter(open -> open.answers() > 0).isPresent();
      return Map.of(
          "label",
          quiz || takesSentence() ? "Reveal" : "Close the vote",
          "line",
          answers ? "answer" : "skip");
    }
    if (card.onward().isEmpty() && card.actions().contains("show")) {
      return Map.of("label", "Show the next step", "line", "show");
    }
    return Map.of("label", "Continue", "line", card.onward());
  }

  private boolean takesSentence() {
    return card.field().filter(field -> !field.takesNumber()).isPresent();
  }

  private List<String> help() {
    List<String> leaving = quiz ? List.of() : List.of("lesson reset", "lesson quit");
    return Stream.concat(card.actions().stream(), leaving.stream())
        .filter(line -> !line.equals("show"))
        .distinct()
        .toList();
  }

  private Map<String, Object> picture(CardPicture picture) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("view", picture.view());
    fields.put(
        "parts",
        Stream.of(CardPicture.Part.values())
            .filter(part -> !picture.parts().isEmpty() && picture.shows(part))
            .map(CardPicture.Part::word)
            .toList());
    fields.put("named", picture.parts().stream().map(CardPicture.Part::word).toList());
    fields.put("aboutChunks", picture.isAboutChunks());
    fields.put("marks", picture.marks().stream().map(CardFields::mark).toList());
    momentMillis.ifPresent(t -> fields.put("moment", Map.of("t", t, "e", picture.moment())));
    picture.sketch().ifPresent(sketch -> fields.put("sketch", sketch(sketch)));
    return fields;
  }

  private static Map<String, Object> sketch(CardSketch sketch) {
    return Map.of(
        "you",
        sketch.you(),
        "other",
        sketch.other(),
        "messages",
        sketch.messages(),
        "logs",
        sketch.logs(),
        "indexes",
        LongStream.rangeClosed(sketch.firstIndex(), sketch.lastIndex()).boxed().toList());
  }

  static Map<String, Object> mark(CardMark mark) {
    if (mark instanceof CardMark.OfNode node) {
      return Map.of("kind", "node", "node", node.node());
    }
    if (mark instanceof CardMark.OfEntry entry) {
      return Map.of("kind", "entry", "index", entry.index(), "node", entry.node());
    }
    if (mark instanceof CardMark.OfMessage message) {
      return Map.of("kind", "message", "from", message.from(), "to", message.to());
    }
    if (mark instanceof CardMark.OfChunk chunk) {
      return Map.of("kind", "chunk", "path", chunk.path(), "index", chunk.index());
    }
    return Map.of("kind", "file", "path", ((CardMark.OfFile) mark).path());
  }
}
