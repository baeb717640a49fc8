package sandstore.shell;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import sandstore.lab.LabSession;
import sandstore.lab.card.Card;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.OwnFiles;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.MarkedLine;
import sandstore.lessons.course.CourseMap;
import sandstore.lessons.engine.input.FaultCommands;
import sandstore.shell.line.FullScreen;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewSettings;
import sandstore.shell.view.command.WatchCommand;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.ownraft.ExerciseViews;
import sandstore.shell.view.screen.CardLayout;
import sandstore.shell.view.screen.Frame;
import sandstore.shell.view.terminal.CommandBar;
import sandstore.shell.view.terminal.LessonFollower;
import sandstore.shell.view.terminal.MomentSource;
import sandstore.shell.view.terminal.Watch;
import sandstore.wire.error.ErrorText;
import sandstore.wire.file.HomeFile;

/**
 * Opens a live view when {@code watch} is typed at the prompt. Prompt and views do not depend on
 * each other.
 */
record LabViews(LabSession lab, Path home) implements FullScreen {
  /** If the home has this file, lessons are played at the plain prompt. */
  static final HomeFile PLAIN_LESSONS = new HomeFile("plain-lessons");

  private static final int LESSON_ROWS = 22;
  private static final Pattern STARTS_LESSON =
      Pattern.compile("(?!.*(--json|--help|&))(lesson|puzzle)\\s+start\\b.*");

  private static final Pattern STARTS_QUIZ =
      Pattern.compile("(?!.*(--json|--help|&))(drill|review)\\b.*");

  @Override
  public Optional<Consumer<Host>> viewFor(String line, Size terminal) {
    boolean inPicture =
        (STARTS_LESSON.matcher(line).matches()
                || (STARTS_QUIZ.matcher(line).matches() && lab.host().isEmpty()))
            && fitsLesson(terminal)
            && !prefersPrompt();
    return inPicture
        ? Optional.of(host -> open(host, ViewCatalog.FIRST, "", false, line))
        : Optional.empty();
  }

  private static boolean fitsLesson(Size terminal) {
    return terminal.getColumns() >= Frame.LEAST_WIDTH && terminal.getRows() >= LESSON_ROWS;
  }

  @Override
  public boolean wants(Reply.Result result) {
    return ExerciseViews.shows(result)
        || result.as(CourseMap.class).isPresent()
        || (ScreenResult.of(result) instanceof ScreenResult.OpenView asked && !asked.once());
  }

  @Override
  public List<String> lines(Reply.Result result, int columns) {
    return WatchCommand.fitted(result, lab, columns);
  }

  @Override
  public void show(Reply.Result result, Host host) {
    Optional<CourseMap> course = result.as(CourseMap.class);
    if (course.isPresent()) {
      showCourse(course.get(), result.text(), host);
      return;
    }
    if (!(ScreenResult.of(result) instanceof ScreenResult.OpenView asked)) {
      ExerciseViews.show(ScreenResult.of(result), host.terminal(), lab, home)
          .forEach(host.scrollback());
      return;
    }
    boolean returnsToLesson =
        !asked.named()
            && lab.host().isEmpty()
            && !lab.position().isEmpty()
            && fitsLesson(host.terminal().getSize());
    open(
        host,
        LessonFollower.viewFor(asked, lab.card()),
        asked.theme(),
        asked.ascii(),
        returnsToLesson ? "task" : "");
  }

  private void showCourse(CourseMap map, List<String> text, Host host) {
    Terminal terminal = host.terminal();
    if (!Frame.fits(sizeOf(terminal))) {
      text.forEach(host.scrollback());
      return;
    }
    CommandBar bar = new CommandBar(lab, terminal.getType(), host.readers(), host.scrollback());
    Watch watch =
        new Watch(
            terminal,
            MomentSource.of(lab),
            Optional.of(bar),
            options(terminal, ViewCatalog.FIRST, ""),
            false);
    watch.showOnly(map);
    watch.run();
  }

  private static FrameSize sizeOf(Terminal terminal) {
    Size size = terminal.getSize();
    return new FrameSize(size.getColumns(), size.getRows());
  }

  private static ViewOptions options(Terminal terminal, String view, String theme) {
    return ViewOptions.of(
        ViewCatalog.named(view).name(),
        ViewSettings.liveTheme(theme, terminal.getType(), System.getenv()));
  }

  /**
   * Shows a view. Unless {@code lessonLine} is empty, that line runs first, and the lesson is below
   * the picture.
   */
  private void open(Host host, String view, String theme, boolean ascii, String lessonLine) {
    Terminal terminal = host.terminal();
    ViewOptions options = options(terminal, view, theme);
    CommandBar bar = new CommandBar(lab, terminal.getType(), host.readers(), host.scrollback());
    bar.showNotes(host.notes());
    bar.beforeLessonText(host.printTicks());
    ViewSettings.themeError(System.getenv()).ifPresent(host.scrollback());
    if (!lessonLine.isEmpty()) {
      remember(false, host);
      lab.columns(() ->
          Math.max(Frame.LEAST_WIDTH - 1, new CardLayout(sizeOf(terminal), true).replyColumns()));
      bar.playLesson(lessonLine, terminal.getSize().getColumns());
    }
    AutoCloseable announcements = lab.addReplyListener(bar.announcer());
    try (announcements) {
      Watch watch = new Watch(terminal, MomentSource.of(lab), Optional.of(bar), options, ascii);
      watch.run();
      if (watch.wantsPlainPrompt()) {
        remember(true, host);
        host.scrollback()
            .accept(
                Style.DIM.of(
                    "lessons use the plain prompt from now on; type watch to return to the picture"));
      }
    } catch (Exception e) {
      Throwables.throwIfUnchecked(e);
      throw new IllegalStateException(e);
    } finally {
      if (!lessonLine.isEmpty()) {
        lab.columns(() -> terminal.getSize().getColumns());
      }
    }
    bar.unfinished().ifPresent(host.unfinished());
  }

  private boolean prefersPrompt() {
    try {
      return new OwnFiles(home).has(PLAIN_LESSONS);
    } catch (IOException unreadable) {
      return false;
    }
  }

  private void remember(boolean plain, Host host) {
    try {
      if (plain) {
        new OwnFiles(home).write(PLAIN_LESSONS, new byte[0], LabHome::replaceTransient);
      } else {
        new OwnFiles(home).delete(PLAIN_LESSONS);
      }
    } catch (IOException e) {
      host.scrollback().accept("your choice was not saved: " + Style.sanitize(ErrorText.of(e)));
    }
  }

  @Override
  public Optional<String> requiredView(Size terminal) {
    Card card = lab.card();
    boolean fits =
        terminal.getColumns() >= Frame.LEAST_WIDTH && terminal.getRows() >= Frame.LEAST_HEIGHT;
    return Optional.of("watch " + card.picture().view())
        .filter(line -> fits && LessonFollower.mustBeWatched(card));
  }

  @Override
  public boolean changesCluster(String line) {
    return new MarkedLine(line)
        .statements().stream()
            .flatMap(command -> lab.spec(command.name()).stream())
            .anyMatch(FaultCommands::changes);
  }
}
