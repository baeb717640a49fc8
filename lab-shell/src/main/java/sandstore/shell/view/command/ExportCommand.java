package sandstore.shell.view.command;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.output.OutputFile;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewSettings;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.web.EventRedactor;
import sandstore.shell.web.ReplayFile;

/** Writes a view as a picture or a film. */
@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(
    to = {LESSON, REMOTE},
    options = "--size --theme --from --to --no-contents --force")
@Command(
    name = "export",
    headerHeading = "Looking",
    description =
        "Writes a picture (.png .svg .txt), an animation (.cast), or a web replay (.html).",
    footer = {
      "A .cast file is for asciinema, and covers all events that the lab still has in memory.",
      "A .html file contains all views, and plays offline. The address run.html#t=12.5 opens the",
      "replay at 12.5 seconds.",
      "The file has no local path. It replaces an unedited export; any other file needs --force.",
      "",
      "  export /tmp/now.png",
      "  export /tmp/story.txt messages --size 160x60",
      "  export /tmp/run.html --from 10s --to 30s"
    })
public final class ExportCommand implements LabCommand {
  @Parameters(index = "0", paramLabel = "FILE", description = "a local file")
  private String file = "";

  @Parameters(
      index = "1",
      paramLabel = "VIEW",
      arity = "0..1",
      description = "all, overview, log, messages, chunks, events, metrics")
  private String view = "overview";

  @Option(
      names = "--size",
      paramLabel = "COLSxROWS",
      defaultValue = "120x40",
      description = "columns and rows of the frame (default: ${DEFAULT-VALUE})")
  private String size = "120x40";

  @Option(
      names = "--theme",
      paramLabel = "THEME",
      description = "the colour theme, as for the command watch")
  private String theme = "";

  @Option(
      names = "--from",
      paramLabel = "SECONDS",
      description = "the time at which a replay begins")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "SECONDS", description = "the time at which a replay ends")
  private @Nullable String to;

  @Option(names = "--no-contents", description = "also leave the texts of --text out of a replay")
  private boolean noContents;

  @Option(names = "--force", description = "replace a file that is no earlier export")
  private boolean force;

  /** A picture. */
  @ResultKind("export")
  record Picture(Path file, String view) {}

  /**
   * A replay.
   *
   * @param contents whether it includes short texts that were typed with {@code --text}
   * @param from in seconds
   */
  @ResultKind("export")
  record Replay(long bytes, boolean contents, Path file, double from, double to, String view) {}

  @Override
  public void run(CommandContext context) throws IOException {
    Path path = context.local(file);
    ViewOptions options = ViewSettings.options(view, theme);
    OutputFile output = ExportFormat.file(path, force, context.lab().home());
    context.lab().cluster().ifPresent(cluster -> cluster.survey().refresh());
    if (ReplayFile.isNameOf(path)) {
      writeReplay(context, output);
      return;
    }
    if (from != null || to != null || noContents) {
      throw new UsageException(
          "--from, --to and --no-contents are for a replay", "export run.html");
    }
    new Export(
            CallerPaths.of(context).removeFrom(context.events().snapshot()),
            FrameSize.of(size),
            options)
        .write(output, System.nanoTime());
    context.result(new Picture(path, view), "wrote " + path);
  }

  private void writeReplay(CommandContext context, OutputFile output) throws IOException {
    Path path = output.path();
    long begin = from == null ? 0 : TypedMoment.millis(from, "--from");
    long end = to == null ? Long.MAX_VALUE : TypedMoment.millis(to, "--to");
    var redactor = new EventRedactor(CallerPaths.of(context), !noContents);
    context.cluster().settle();
    ReplayFile.Written written =
        new ReplayFile(context.events().snapshot(), begin, end, redactor).write(output);
    if (written.earlierGone()) {
      context.note("the lab no longer has the events before " + written.from() + " s");
    }
    context.result(
        new Replay(written.bytes(), !noContents, path, written.from(), written.to(), view),
        written.describe(path, !noContents));
  }
}
