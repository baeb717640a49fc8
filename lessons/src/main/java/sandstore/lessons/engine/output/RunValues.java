package sandstore.lessons.engine.output;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.Placeholder;
import sandstore.lessons.script.Placeholders;
import sandstore.lessons.script.ScreenPart;

/**
 * The values of this run in a lesson's prose. Each value is computed when its part is first shown,
 * and then it stays the same: for {@code task} and for {@code back}. A restored task takes new
 * values. Threads may share it.
 */
public final class RunValues {
  /** Computes nothing: a text that was shown without a value stays without it. */
  private static final Function<String, Optional<String>> KEPT = expression -> Optional.empty();

  private static final int LONGEST = 200;

  private final Lesson lesson;
  private final LearnerProgress progress;

  /** By place and expression: {@code 3.2{leader}}. An empty text means that there was no value. */
  private final Map<String, String> values = new ConcurrentHashMap<>();

  public RunValues(Lesson lesson, LearnerProgress progress) {
    this.lesson = lesson;
    this.progress = progress;
    values.putAll(progress.values(lesson.id()));
  }

  /** Forgets the values of a screen that starts again, since its cluster may be another one. */
  public void begin(int screen) {
    forget(place(screen));
  }

  /** Forgets the values of a screen from this part on, because its cluster was restored. */
  void forgetFrom(int screen, int first) {
    List<ScreenPart> parts = lesson.screens().get(screen).parts();
    for (int part = 0; part < parts.size(); part++) {
      if (part >= first) {
        forget(place(screen) + part + "{");
      }
      if (parts.get(part) instanceof ScreenPart.Question question && question.when().isPresent()) {
        forget(place(screen) + question.id() + "{");
      }
    }
  }

  private void forget(String prefix) {
    if (values.keySet().removeIf(key -> key.startsWith(prefix))) {
      progress.forgetValues(lesson.id(), prefix);
    }
  }

  /** The part with its values; those that it has not shown before are computed by {@code now}. */
  ScreenPart show(int screen, int part, Function<String, Optional<String>> now) {
    ScreenPart raw = lesson.screens().get(screen).parts().get(part);
    return LessonTexts.map(raw, filled(place(screen) + part, now));
  }

  /** The part as it was shown. */
  public ScreenPart shown(int screen, int part) {
    ScreenPart read = show(screen, part, KEPT);
    return read instanceof ScreenPart.Question question ? reason(screen, question, KEPT) : read;
  }

  /** All parts of a screen as they were shown. */
  public List<ScreenPart> shown(int screen) {
    List<ScreenPart> parts = lesson.screens().get(screen).parts();
    return IntStream.range(0, parts.size()).mapToObj(part -> shown(screen, part)).toList();
  }

  /** The question as it was shown, with the values of its reason computed now. */
  public ScreenPart.Question grade(
      int screen, ScreenPart.Question question, Function<String, Optional<String>> now) {
    List<ScreenPart> parts = lesson.screens().get(screen).parts();
    ScreenPart read = show(screen, parts.indexOf(question), KEPT);
    return reason(screen, (ScreenPart.Question) read, now);
  }

  private ScreenPart.Question reason(
      int screen, ScreenPart.Question question, Function<String, Optional<String>> now) {
    return LessonTexts.mapReason(question, filled(place(screen) + question.id(), now));
  }

  /**
   * A hint with the present values. They are not kept, because the cluster changes between hints.
   */
  public String hint(String markdown, Function<String, Optional<String>> now) {
    return lesson.takesValues()
        ? Placeholders.fill(
            markdown, brace -> now.apply(brace.expression()).map(RunValues::oneLine))
        : markdown;
  }

  /** Screens count from 1, as learners see them. */
  private static String place(int screen) {
    return (screen + 1) + ".";
  }

  private UnaryOperator<String> filled(String place, Function<String, Optional<String>> now) {
    return lesson.takesValues()
        ? text -> Placeholders.fill(text, brace -> value(place, brace, now))
        : text -> text;
  }

  private Optional<String> value(
      String place, Placeholder brace, Function<String, Optional<String>> now) {
    String key = place + "{" + brace.expression().replace(" ", "") + "}";
    String known = values.getOrDefault(key, "");
    if (brace.closed() && now != KEPT && !values.containsKey(key)) {
      known = now.apply(brace.expression()).map(RunValues::oneLine).orElse("");
      keep(key, known);
    }
    return Optional.of(known).filter(value -> !value.isEmpty());
  }

  private static String oneLine(String value) {
    String line = value.replaceAll("\\s+", " ").strip();
    return line.length() > LONGEST ? line.substring(0, LONGEST) : line;
  }

  /** Keeps the learner's answer, for a later attempt at the screen's task. */
  public void keepAnswer(int screen, String question, String letter) {
    keep(place(screen) + "answer/" + question, letter);
  }

  /** The kept answers of a screen, by question. */
  public Map<String, String> answers(int screen) {
    String prefix = place(screen) + "answer/";
    return values.entrySet().stream()
        .filter(kept -> kept.getKey().startsWith(prefix))
        .collect(
            Collectors.toMap(
                kept -> kept.getKey().substring(prefix.length()), Map.Entry::getValue));
  }

  /** Keeps the id of the task that the learner has reached, so that the lesson can resume there. */
  public void keepTask(int screen, String task) {
    keep(place(screen) + "task", task);
  }

  /** Keeps whether the lab has done a task, so that a later replay gives no credit for it. */
  public void keepSkipped(int screen, String task, boolean skipped) {
    if (skipped != wasSkipped(screen, task)) {
      keep(place(screen) + "skipped/" + task, String.valueOf(skipped));
    }
  }

  public boolean wasSkipped(int screen, String task) {
    return Boolean.parseBoolean(values.get(place(screen) + "skipped/" + task));
  }

  /** The index of the reached task among the screen's parts; -1 if the learner has reached none. */
  public int reachedTask(int screen) {
    String id = values.get(place(screen) + "task");
    return Iterables.indexOf(
        lesson.screens().get(screen).parts(),
        part -> part instanceof ScreenPart.Task task && task.id().equals(id));
  }

  private void keep(String key, String value) {
    values.put(key, value);
    progress.keepValue(lesson.id(), key, value);
  }
}
