// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.lab.output.PathRedactor;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonImage;

/**
 * The data of one lesson of the site: its {@code images} by name, its {@code cards}, and the {@code
 * runs} of frames that they show. Each of the cards has these fields:
 *
 * <ul>
 *   <li>{@code card}: see {@link CardFields}
 *   <li>{@code at}: the last frame that it shows, as in {@link RecordedFrames.Place}
 *   <li>{@code output}: the lines and replies that led to it, each with its time
 *   <li>{@code question}: the id of the question that it asks or grades
 *   <li>{@code verdicts}: the verdict for each answer
 *   <li>{@code range}: the smallest and the largest right number
 *   <li>{@code words}: see {@link ClusterWords}
 *   <li>{@code looks}: the replies of the commands that the card names, and that only observe
 *   <li>{@code moves}: what the reader can do. Each is {@code right} or not, plays {@code from} a
 *       frame, and has {@code steps}. A step has the fields of a card, and the {@code line} that
 *       leads to it; an empty one only waits
 * </ul>
 */
final class SiteLesson {
  private final Lesson lesson;
  private final List<String> runs = new ArrayList<>();
  private final Map<List<Object>, Integer> runNumbers = new HashMap<>();

  /** The solutions of the lesson, and those of its wrong paths that were recorded. */
  record Recording(RecordedCards solutions, Map<Lesson.Way, RecordedCards> wrongPaths) {}

  private SiteLesson(Lesson lesson) {
    this.lesson = lesson;
  }

  /** Lines of Base64: first the cards, and then each run after an exclamation mark. */
  static String data(Lesson lesson, Recording recording, PathRedactor paths) {
    SiteLesson site = new SiteLesson(lesson);
    Map<String, Object> index =
        Map.of(
            "id",
            lesson.id(),
            "title",
            lesson.title(),
            "edition",
            lesson.edition(),
            "images",
            lesson.images().stream()
                .collect(Collectors.toMap(LessonImage::name, LessonImage::dataUri)),
            "cards",
            site.cards(recording));
    return Stream.concat(Stream.of(PageJson.packed(index, paths)), site.runs.stream())
        .collect(Collectors.joining("\n!"));
  }

  private List<Map<String, Object>> cards(Recording recording) {
    RecordedCards path = recording.solutions();
    List<RecordedCards.Stop> stops = path.stops();
    List<Map<String, Object>> cards = new ArrayList<>();
    for (int i = 0, next; i < stops.size(); i = next) {
      RecordedCards.Stop stop = stops.get(i);
      Map<String, Object> fields = fields(path, stop, "");
      next = i + 1;
      while (next < stops.size() && stops.get(next).card().number() == stop.card().number()) {
        next++;
      }
      if (next > i + 1) {
        List<Map<String, Object>> moves =
            new ArrayList<>(List.of(move(path, stops.subList(i, next), "")));
        recording
            .wrongPaths()
            .forEach((way, wrong) -> {
              if (way.of().equals(stop.part())) {
                moves.add(move(wrong, wrong.stops(), whyNot(way)));
              }
            });
        fields.put("moves", moves);
      }
      cards.add(fields);
    }
    RecordedCards.Stop last = stops.get(stops.size() - 1);
    cards.add(fields(path, last.with(end(last.card())), ""));
    return cards;
  }

  /** The first stop is the open task. */
  private Map<String, Object> move(
      RecordedCards path, List<RecordedCards.Stop> stops, String whyNot) {
    List<Map<String, Object>> steps = new ArrayList<>();
    for (int i = 1; i < stops.size(); i++) {
      Map<String, Object> step = fields(path, stops.get(i), i == stops.size() - 1 ? whyNot : "");
      step.put("line", stops.get(i).typed());
      steps.add(step);
    }
    return Map.of(
        "right", whyNot.isEmpty(), "from", place(path, stops.get(0).place()), "steps", steps);
  }

  /** The author's comment in the block of a wrong path says what is wrong with it. */
  private String whyNot(Lesson.Way way) {
    String comment =
        lesson
            .source()
            .lines()
            .skip(way.line())
            .takeWhile(line -> line.startsWith("#"))
            .map(line -> line.substring(1).strip())
            .filter(line -> !line.equals("quiet"))
            .collect(Collectors.joining(" "));
    return "**This move does not complete the task"
        + (comment.isEmpty() ? ".**" : ":** " + comment.replaceFirst("(?<![.!?])$", "."));
  }

  private Map<String, Object> fields(RecordedCards path, RecordedCards.Stop stop, String notice) {
    Card card = stop.card().toBuilder().notice(notice).suggestion("").build();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("card", new CardFields(card, Optional.empty(), false, stop.moment()).toMap());
    fields.put("at", place(path, stop.place()));
    fields.put("output", stop.output());
    fields.put("words", stop.words());
    fields.put("looks", stop.looks());
    if (card.asks()) {
      fields.put("question", stop.part());
    }
    card.verdict()
        .flatMap(Card.Judgement::answers)
        .ifPresent(answers -> {
          fields.put("question", answers.question());
          fields.put("verdicts", Maps.transformValues(answers.verdicts(), CardFields::verdict));
          if (!answers.range().isEmpty()) {
            fields.put("range", answers.range());
          }
        });
    return fields;
  }

  /** Numbers the runs of all paths in one series, and keeps only those that a card shows. */
  private RecordedFrames.Place place(RecordedCards path, RecordedFrames.Place own) {
    int run =
        runNumbers.computeIfAbsent(
            List.of(path, own.run()),
            key -> {
              runs.add(path.frames.data(own.run()));
              return runs.size() - 1;
            });
    return new RecordedFrames.Place(run, own.n(), own.t(), own.election());
  }

  private Card end(Card last) {
    boolean own =
        LessonCatalog.lessons().stream().anyMatch(known -> known.source().equals(lesson.source()));
    String text =
        """
        Concepts: %s.

        To read more (numbers are sections): %s.

        This was a recorded run. In Sandstore Lab, you can try any move on a cluster of your own%s. This line starts the lesson there:

        `lesson start %s`\
        """
            .formatted(
                String.join(", ", lesson.concepts()),
                String.join(", ", lesson.sources()),
                lesson.guidedScreens() < lesson.screens().size() ? ", and one more task waits" : "",
                own ? lesson.id() : Path.of(lesson.file()).getFileName());
    CardPicture picture = last.picture();
    return Card.builder(Card.Kind.END)
        .where(last.where())
        .title("Done: " + lesson.title())
        .text(text)
        .picture(new CardPicture("", picture.parts(), picture.focus(), List.of(), 0))
        .build();
  }
}
