package sandstore.lab.record;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.LocalFiles;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ACTING_KEY, effect = Rights.Effect.OBSERVES)
@Command(
    name = "record",
    headerHeading = "Looking",
    description = "Saves the cluster's events to a file, which lab replay can play.",
    footer = {
      "The recording contains the events that the lab still has in memory. With --follow, the",
      "command also appends new events until you press Ctrl-C.",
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
    if (Files.exists(path) && !force) {
      throw new UsageException(path + " exists", "another name, or --force replaces it");
    }
    LocalFiles.requireWritable(path);
    context.cluster().survey().refresh();
    long events;
    try {
      events = follow ? follow(path, log) : RecordingWriter.save(path, log);
    } catch (NoSuchFileException | FileAlreadyExistsException e) {
      throw new UsageException("cannot write " + path + ": there is no such folder", "");
    }
    long bytes = Files.size(path);
    context.result(
        new Saved(bytes, events, path),
        events + " events in " + path + " (" + ByteSizes.of(bytes) + ")");
  }

  /** Records until Ctrl-C, which is the normal end. */
  private static long follow(Path path, EventLog log) throws IOException {
    long upTo = log.last();
    try (RecordingWriter writer =
        new RecordingWriter(path, log.viewAt(upTo), upTo, System.nanoTime())) {
      try {
        while (true) {
          for (LabEvent event : log.awaitAfter(upTo, PAGE)) {
            writer.add(event);
            upTo = event.order();
          }
        }
      } catch (InterruptedException enough) {
        return writer.events();
      }
    }
  }
}
