package sandstore.lab.command.cluster;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.ResultKind;
import sandstore.proto.LogLevelRequest;
import sandstore.wire.NodeId;

@AutoService(LabCommand.class)
@Rights
@Allow(to = {LESSON, REMOTE})
@Command(
    name = "loglevel",
    headerHeading = "Cluster",
    description = "Sets the log level of running nodes.",
    footer = {
      "Each node writes one line for each event to NODE/logs in the lab's home. The level info",
      "logs the subjects elections, files, members, repair and disk. The level debug adds chunks,",
      "entries and sessions, and trace adds calls. A node always starts at the level info.",
      "",
      "  loglevel node2 debug",
      "  loglevel all trace calls"
    })
public final class LogLevel implements ImmediateCommand {
  private static final String EVENT_LOGGERS = "sandstore.story.";

  /** The levels of SLF4J. */
  enum Level {
    ERROR,
    WARN,
    INFO,
    DEBUG,
    TRACE
  }

  @Parameters(index = "0", paramLabel = "NODES", description = "node2, leader, all ..")
  private String target = "";

  @Parameters(index = "1", paramLabel = "LEVEL", description = "${COMPLETION-CANDIDATES}")
  private Level level = Level.INFO;

  @Parameters(
      index = "2",
      paramLabel = "SUBJECT",
      arity = "0..1",
      description = "change only this subject or Java package (default: the whole store)")
  private String subject = "";

  @ResultKind("loglevel")
  record Changed(String level, String logger, List<NodeId> nodes) {}

  @Override
  public void run(CommandContext context) throws InterruptedException {
    String logger =
        subject.isEmpty() ? "sandstore" : subject.contains(".") ? subject : EVENT_LOGGERS + subject;
    String name = level.name().toLowerCase(Locale.ROOT);
    LogLevelRequest request = LogLevelRequest.newBuilder().setLogger(logger).setLevel(name).build();
    List<NodeId> nodes = context.nodes(List.of(target));
    List<String> text = new ArrayList<>();
    for (NodeId node : nodes) {
      String before = context.calls().admin(node).setLogLevel(request).getBefore();
      context.changed("set the level of", node);
      text.add(
          "%s logs %s at %s (before: %s)"
              .formatted(node, logger, name, before.toLowerCase(Locale.ROOT)));
    }
    context.result(new Changed(name, logger, nodes), text);
  }
}
