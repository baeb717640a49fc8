package sandstore.lab.record;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.OBSERVES)
@Allow(
    to = {LESSON, REMOTE},
    options = "--force")
@Allow(to = LESSON, options = "--follow --force")
@Command(
    name = "record",
    headerHeading = "Looking",
    description = "Saves the cluster's events to a file, which lab replay can play.",
    footer = {
      "The recording contains the events that the lab still has in memory. With --follow, the",
      "command also appends new events until you press Ctrl-C.",
      "It has no local path. Its only contents of files are short texts from --text.",
      "",
      "  record /tmp/election.rec",
      "  record --follow /tmp/session.rec &"
    })
public final class RecordCommand implements LabCommand {
  private static final int PAGE = 1000;

  @Parameters(paramLabel = "FILE", description = "a local file")
  private String file = "";

  @Option(names = "--follow", description = "continue to record new events until Ctrl-C")
  private boolean follow;

  @Option(names = "--force", description = "replace the file if it exists")
  private boolean force;

  /** {@code record}. */
  @ResultKind("recording")
  record Saved(long bytes, long events, Path file) {}

  @Override
  public void run(CommandContext context) throws IOException {
    EventLog log = context.events();
    Path path = context.local(file);
    // A run cannot be repeated, so an earlier recording is not replaced unasked.
    OutputFile output = OutputFile.of(path, OutputKind.NONE.orAnyIf(force));
    PathRedactor paths = CallerPaths.of(context);
    context.cluster().survey().refresh();
    RecordingWriter.Written written =
        follow ? follow(output, log, paths) : RecordingWriter.save(output, log.snapshot(), paths);
    long events = written.events();
    long bytes = written.bytes();
    context.result(
        new Saved(bytes, events, path),
        events + " events in " + path + " (" + ByteSizes.of(bytes) + ")");
  }

  /** Records until Ctrl-C, which is the normal end. */
  private static RecordingWriter.Written follow(OutputFile file, EventLog log, PathRedactor paths)
      throws IOException {
    long upTo = log.last();
    RecordingWriter writer =
        new RecordingWriter(file, paths.removeFrom(log.viewAt(upTo)), upTo, System.nanoTime());
    try (writer) {
      while (true) {
        for (LabEvent event : log.awaitAfter(upTo, PAGE)) {
          writer.add(paths.removeFrom(event));
          upTo = event.order();
        }
      }
    } catch (InterruptedException enough) {
      return writer.written();
    }
  }
}
