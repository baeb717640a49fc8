// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.command;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Event;
import sandstore.proto.NoteAdded;

@AutoService(LabCommand.class)
@Rights
@Allow(
    to = {LESSON, REMOTE},
    options = "--at")
@Command(
    name = "note",
    headerHeading = "Cluster",
    description = "Adds a note to the timeline. The web page and replays show it at that moment.",
    footer = {"  note \"here the vote splits\"", "  note --at 12.5s \"the leader dies\""})
public final class NoteCommand implements ImmediateCommand {
  private static final int MAX_LENGTH = 500;

  @Parameters(paramLabel = "TEXT", arity = "1..*", description = "the text, up to 500 characters")
  private List<String> words = List.of();

  @Option(
      names = "--at",
      paramLabel = "SECONDS",
      description = "an earlier time, as the clock of the views shows it")
  private @Nullable String at;

  /**
   * The command {@code note}.
   *
   * @param seconds the note's position on the timeline
   */
  @ResultKind("pinned")
  record Pinned(double seconds, String text) {}

  @Override
  public void run(CommandContext context) {
    String text = String.join(" ", words).strip();
    if (text.isEmpty() || text.length() > MAX_LENGTH) {
      throw new UsageException("a note has 1 to " + MAX_LENGTH + " characters");
    }
    Cluster cluster = context.cluster();
    long now = (System.nanoTime() - cluster.events().originNanos()) / 1_000_000;
    long millis = at == null ? now : TypedMoment.millis(at, "--at");
    if (millis > now) {
      throw new UsageException("that moment is in the future; the clock shows " + now / 1e3 + " s");
    }
    cluster
        .labEvents()
        .report(
            Event.newBuilder()
                .setNoteAdded(
                    NoteAdded.newBuilder()
                        .setText(text)
                        .setNanos(cluster.events().originNanos() + millis * 1_000_000)));
    cluster.settle();
    context.result(new Pinned(millis / 1e3, text), "pinned to " + millis / 1e3 + " s");
  }
}
