package sandstore.shell.view.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Terminal;
import sandstore.lab.explain.Explanation;
import sandstore.lab.explain.Questions;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.record.Recording;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.view.Moment;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewSettings;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.screen.Frame;
import sandstore.shell.view.terminal.RecordingPlayer;
import sandstore.shell.view.terminal.Watch;
import sandstore.shell.web.EventRedactor;
import sandstore.shell.web.ReplayFile;

/** {@code lab replay FILE}: shows a recording without a cluster. */
public final class ReplayCommand {

  private final Recording recording;
  private final String view;
  private final String playedView;
  private final long at;

  /**
   * @param at seconds after the beginning, as typed; empty for the end, or for the beginning of a
   *     film
   * @throws UsageException if the file is not a complete recording, or an argument is wrong
   */
  public ReplayCommand(Path file, String view, String at) throws IOException {
    try {
      recording = Recording.read(file);
    } catch (NoSuchFileException e) {
      throw new UsageException("there is no recording " + file, "record FILE makes one");
    }
    this.view = ViewCatalog.named(view.isEmpty() ? "overview" : view).name();
    this.playedView = view.isEmpty() ? ViewCatalog.FIRST : view;
    this.at =
        at.isEmpty()
            ? -1
            : RecordingPlayer.position(recording, TypedMoment.millis(at, "--at") / 1e3);
  }

  private long place() {
    return at < 0 ? recording.nanos(recording.last()) : at;
  }

  /** Describes a frame in sentences. */
  public void describe(PrintStream out) {
    WatchCommand.sentences(RecordingPlayer.moment(recording, place()), view).forEach(out::println);
  }

  /** Prints one frame. */
  public void once(PrintStream out, String size, boolean ascii) {
    Moment moment = RecordingPlayer.moment(recording, place());
    ViewOptions options = ViewSettings.options(view, "");
    Frame.draw(FrameSize.of(size), moment, options, 0).lines(ascii).forEach(out::println);
  }

  /**
   * Prints the answer to a question, by the events up to that time.
   *
   * @param question the words after {@code why}
   */
  public void why(PrintStream out, String question) {
    List<String> words =
        List.of(Normalizer.normalize(question, Normalizer.Form.NFC).strip().split("\\s+"));
    Explanation explanation =
        Questions.ask(words, Questions.upTo(recording, TimeSteps.orderAt(recording, place())));
    out.println(explanation.says());
    explanation.details().forEach(detail -> out.println("  " + detail));
    explanation.chain().forEach(b -> out.println(String.format("%8s", b.id()) + "  " + b.says()));
  }

  /**
   * The file of an export.
   *
   * @param force whether it may replace an unrelated file
   * @param paths what it must not contain
   * @param home records the written file, if it exists
   */
  public record Target(Path file, boolean force, PathRedactor paths, Path home) {}

  /** Writes a picture, a film or a web page. For a page, it prints what is in it. */
  public void export(PrintStream out, Target target, String size, String theme) throws IOException {
    Path to = target.file();
    OutputFile file = ExportFormat.file(to, target.force(), target.home());
    if (ReplayFile.isNameOf(to)) {
      var redactor = new EventRedactor(target.paths(), true);
      new ReplayFile(recording, 0, Long.MAX_VALUE, redactor)
          .write(file)
          .describe(to, true)
          .forEach(out::println);
      return;
    }
    new Export(
            target.paths().removeFrom(recording),
            FrameSize.of(size),
            ViewSettings.options(view, theme))
        .write(file, place());
  }

  /** Plays it on the terminal until the user leaves. */
  public void play(Terminal terminal, String theme) {
    long begin = at < 0 ? recording.nanos(recording.first()) : at;
    RecordingPlayer player = new RecordingPlayer(recording, begin, System::nanoTime);
    new Watch(
            terminal,
            player,
            Optional.empty(),
            ViewOptions.of(
                playedView, ViewSettings.liveTheme(theme, terminal.getType(), System.getenv())),
            false)
        .run();
  }
}
