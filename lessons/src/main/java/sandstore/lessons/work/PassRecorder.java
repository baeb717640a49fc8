package sandstore.lessons.work;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.lab.condition.JobState;
import sandstore.lab.event.LabEvent;
import sandstore.lab.record.Recording;
import sandstore.lab.record.RecordingWriter;
import sandstore.lab.view.ClusterView;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * Records one pass through one screen. If it cannot write (the disk is full, events are missing),
 * it keeps nothing, and the lesson goes on.
 */
public final class PassRecorder implements PassWriter {
  private final Path folder;
  private final List<String> head;
  private final List<LearnerAction> marks = new ArrayList<>();
  private final Lesson.Screen screen;
  private final WorkHistory history;
  private final Function<String, Optional<String>> firstAnswer;
  private final Set<String> tested = new TreeSet<>();
  private final Map<Long, JobState> jobs = new HashMap<>();
  private @Nullable RecordingWriter writer;
  private int recordings;
  private long last;
  private boolean lacksHistory;

  /**
   * @param folder an empty folder to write to
   * @param head the first lines of the marks
   * @param begin the view at the beginning of the screen
   * @param firstAnswer returns an answer from before the history, if there is one
   */
  PassRecorder(
      Path folder,
      List<String> head,
      Lesson.Screen screen,
      ClusterView begin,
      WorkHistory history,
      Function<String, Optional<String>> firstAnswer) {
    this.screen = screen;
    this.history = history;
    this.folder = folder;
    this.head = List.copyOf(head);
    this.firstAnswer = firstAnswer;
    record(begin);
  }

  private void record(ClusterView begin) {
    try {
      recordings++;
      last = begin.order();
      writer =
          new RecordingWriter(
              folder.resolve(ScreenPass.recording(recordings)), begin, last, System.nanoTime());
    } catch (IOException e) {
      writer = null;
    }
  }

  /** Closes the recording; returns false if it is incomplete. */
  private boolean closeRecording() {
    try (RecordingWriter open = writer) {
      writer = null;
      return open != null;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public synchronized void onEvent(LabEvent event, ClusterView view) {
    boolean newCluster = event.order() == 1 && last > 0;
    if (newCluster && closeRecording()) {
      record(ClusterView.EMPTY);
    }
    RecordingWriter to = writer;
    if (to == null) {
      return;
    }
    try {
      to.add(event);
      last = event.order();
    } catch (IOException e) {
      closeRecording();
    }
  }

  @Override
  public synchronized void reached(long after, String part, ClusterView now) {
    marks.add(new LearnerAction.Reached(recordings, after, now.order(), part));
  }

  @Override
  public synchronized void answered(long after, String question, Optional<String> choice) {
    try {
      marks.add(
          new LearnerAction.Answered(recordings, after, question, choice, first(question, choice)));
    } catch (IOException e) {
      lacksHistory = true;
    }
  }

  /** A skipped question shows its answer too, so no later answer counts. */
  private Optional<String> first(String question, Optional<String> choice) throws IOException {
    String key = "first/" + question;
    Optional<String> known = history.value(key);
    String first = known.or(() -> firstAnswer.apply(question)).or(() -> choice).orElse("");
    if (known.isEmpty()) {
      history.setValue(key, first);
    }
    return Optional.of(first).filter(said -> !said.isEmpty());
  }

  /** The run has decided a prediction as the lesson has planned it. */
  public synchronized void tested(String question) {
    tested.add(question);
  }

  synchronized int tested() {
    return tested.size();
  }

  /** The history to which help in this pass is added. */
  public WorkHistory history() {
    return history;
  }

  @Override
  public synchronized void job(long after, long number, JobState state) {
    if (!state.equals(jobs.put(number, state))) {
      marks.add(new LearnerAction.JobSeen(recordings, after, number, state));
    }
  }

  /** Grading evaluates only the tasks that were reached. */
  @Override
  public synchronized void skipped(String task) {
    marks.removeIf(
        mark -> mark instanceof LearnerAction.Reached reached && reached.part().equals(task));
    try {
      history.add(new HelpTaken(task, HelpTaken.SKIPPED));
    } catch (IOException e) {
      lacksHistory = true;
    }
  }

  /**
   * Adds the marks and the help so far to each recording.
   *
   * @param completed how many tasks are done and questions answered
   * @return false if the recording is incomplete
   */
  synchronized boolean close(int completed) {
    if (!closeRecording() || lacksHistory) {
      return false;
    }
    try {
      List<String> lines = new ArrayList<>(head);
      marks.forEach(mark -> lines.add(mark.toString()));
      List<String> tasks = screen.parts(ScreenPart.Task.class).map(ScreenPart.Task::id).toList();
      history.help().stream()
          .filter(help -> tasks.contains(help.task()))
          .forEach(help -> lines.add(help.toString()));
      tested.forEach(question -> lines.add(ScreenPass.TESTED + question));
      lines.add(ScreenPass.end(completed));
      for (int number = 1; number <= recordings; number++) {
        Path file = folder.resolve(ScreenPass.recording(number));
        Recording plain = Recording.read("", Files.readAllBytes(file));
        Files.write(file, new WorkNotes(history.student(), lines).addTo(plain));
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
