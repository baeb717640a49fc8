// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import com.google.auto.service.AutoService;
import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.ClusterNeed;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.eventtext.PartSentences;
import sandstore.lab.experiment.ExperimentSession;
import sandstore.lab.experiment.ResultFiles;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.TopologyGate;
import sandstore.wire.part.Interpreter;
import sandstore.wire.part.PartKind;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.text.English;

/** Writes, uses, lists and scores parts. */
@AutoService(LabCommand.class)
@Rights
@Allow(
    to = {Allow.Caller.LESSON, Allow.Caller.REMOTE},
    actions = "list use off score",
    options = "--trials")
@Allow(to = Allow.Caller.ALL, actions = "list")
@Command(
    name = "part",
    headerHeading = "Lessons",
    description = "Replaces one decision of the store with your own program, and measures it.",
    footer = {
      "The parts are placement, detector, repair-order, backoff and replica-choice. A part is a",
      "program in any language that answers each line of JSON with one line. new writes a starter",
      "that works, and explains its fields. use lets it decide until the cluster goes down, and",
      "loads it again whenever you save the file. score compares it with the built-in rule, in an",
      "experiment. An example of part list can stand in place of a file.",
      "",
      "The lab checks each answer. After a crash, a wrong answer or 2 s without one, the built-in",
      "rule decides, and why says what happened. Your program runs with your user's permissions.",
      "",
      "  part new placement --language python",
      "  part use placement.py",
      "  put --text hello /a; why /a",
      "  part list",
      "  part score placement.py",
      "  part off placement",
      "  part use ring; part new ring",
      "",
      "Related words: plugin, plug, swap, replace, policy, custom, own, module, hashing."
    })
public final class PartCommand implements LabCommand {
  private static final String BUILT_IN = "built-in";

  /** {@code part new}. */
  @ResultKind("part-starter")
  record Written(String part, Path file) {}

  /**
   * {@code part use} and {@code part off}.
   *
   * @param program the file or the example that decides now, or {@code built-in}
   */
  @ResultKind("part")
  record Decides(String part, String program) {}

  /** For completion. */
  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("list", "new", "use", "score", "off").iterator();
    }
  }

  /** For completion. */
  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.concat(
              Stream.of(PartKind.values()).map(PartKind::word),
              Stream.of(PartExample.values()).map(PartExample::word))
          .iterator();
    }
  }

  @Parameters(
      index = "0",
      paramLabel = "ACTION",
      arity = "0..1",
      completionCandidates = Actions.class,
      description = "list (the default), new, use, score or off")
  private String action = "list";

  @Parameters(
      index = "1..2",
      paramLabel = "LOCAL",
      arity = "0..2",
      completionCandidates = Names.class,
      description = "a part, a file or an example; or a part and then its file")
  private List<String> names = List.of();

  @Option(
      names = "--language",
      paramLabel = "L",
      description = "new: python (the default) or java; an example is in Java")
  private @Nullable String language;

  @Option(
      names = "--command",
      paramLabel = "LINE",
      description = "use: runs the file, if it is not .py, .java, .mjs, .go or executable")
  private @Nullable String command;

  @Option(
      names = "--trials",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "score: the trials of each rule (default: 6)")
  private @Nullable Integer trials;

  @Option(
      names = "--alone",
      description = "score: leave out the built-in rule, unless the goal compares with it")
  private boolean alone;

  @Mixin private ResultFiles files = new ResultFiles();

  @Override
  public ClockUse clockUse(CommandContext context) {
    return ClockUse.IMMEDIATE;
  }

  @Override
  public void checkArguments(List<String> typed) {
    if (!Iterables.contains(new Actions(), action)) {
      throw new UsageException(
          "part does not know " + Style.sanitize(action), "use list, new, use, score or off");
    }
    if (names.isEmpty() != action.equals("list")
        || (names.size() == 2
            && (action.equals("off") || PartKind.named(names.get(0)).isEmpty()))) {
      throw new UsageException(
          "part "
              + action
              + (action.equals("list")
                  ? " takes no name"
                  : " needs one name, or a part and a file"),
          "part list names the parts and the examples");
    }
    if ((language != null && !action.equals("new"))
        || (command != null && !action.equals("use"))
        || ((trials != null || alone || !files.isEmpty()) && !action.equals("score"))) {
      throw new UsageException(
          "these options do not apply to part " + action, "help part says where each belongs");
    }
  }

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    checkArguments(context.typed());
    switch (action) {
      case "list" -> PartList.reply(context);
      case "new" -> create(context);
      case "score" -> score(context, source(context));
      default -> {
        if (action.equals("off") || names.getLast().equals(BUILT_IN)) {
          off(context);
        } else {
          use(context, source(context));
        }
      }
    }
  }

  private PartSource source(CommandContext context) throws IOException {
    return PartSource.find(
        context,
        names.size() == 2 ? PartKind.named(names.get(0)) : Optional.empty(),
        names.getLast(),
        command);
  }

  private static UsageException noSuchPart(String name) {
    return new UsageException(
        "there is no part " + Style.sanitize(name),
        "there are " + English.and(Stream.of(PartKind.values()).map(PartKind::word).toList()));
  }

  private void create(CommandContext context) throws IOException {
    Optional<PartExample> example = PartExample.named(names.get(0));
    PartKind kind =
        example
            .map(PartExample::kind)
            .or(() -> PartKind.named(names.get(0)))
            .orElseThrow(() -> noSuchPart(names.get(0)));
    boolean javaByDefault =
        example.isPresent() || names.getLast().endsWith(Interpreter.JAVA.extension());
    String chosen =
        language != null ? Ascii.toLowerCase(language) : javaByDefault ? "java" : "python";
    if (!chosen.equals("java") && (example.isPresent() || !chosen.equals("python"))) {
      throw new UsageException(
          example.isPresent()
              ? "the examples are in Java"
              : "there are starters in python and java",
          "a part in another language reads and writes the same lines");
    }
    boolean java = chosen.equals("java");
    String name =
        names.size() == 2
            ? names.get(1)
            : example.map(PartExample::word).orElse(kind.word())
                + (java ? Interpreter.JAVA : Interpreter.PYTHON).extension();
    String typed = Style.sanitize(CommandLineParser.quoted(name));
    Path file = context.local(name);
    if (Files.exists(file)) {
      throw new UsageException(
          typed + " exists already, and was not changed",
          "part use " + typed + " uses it; part new " + kind.word() + " FILE writes another one");
    }
    OutputFile.of(file, OutputKind.NONE)
        .write(
            java
                ? PartStarter.java(example.orElse(PartExample.of(kind).get(0)))
                : PartStarter.python(kind));
    context.consent().rememberOwn(file);
    PartExercise exercise = PartExercise.of(kind);
    context.result(
        new Written(kind.word(), file),
        "wrote " + Style.sanitize(file.toString()),
        exercise.task(),
        "Goal: " + exercise.goal(),
        Style.DIM.of(
            "part use " + typed + " lets it decide; part score " + typed + " measures it"));
  }

  private static void use(CommandContext context, PartSource source)
      throws IOException, InterruptedException {
    Cluster cluster = context.cluster();
    ClusterNeed.OWN_NODES.require(cluster, "a part");
    context.view().gate().require(TopologyFeature.CHUNKS, "a part");
    if (source.kind().isOfNodes()) {
      context.view().gate().require(TopologyFeature.CONSENSUS, "the part " + source.kind().word());
    }
    if (source.kind() == PartKind.PLACEMENT && !cluster.spec().sites().isEmpty()) {
      throw new UsageException(
          "the sites decide the places in this cluster",
          TopologyGate.replacementHint("up raft --nodes 5"));
    }
    requireWorking(context, PartHost.of(cluster).use(source));
    context.result(
        new Decides(source.kind().word(), source.name()),
        source.name()
            + " decides the "
            + source.kind().word()
            + " now"
            + (source.file().isPresent() ? "; saving the file loads it again" : ""));
  }

  private static void requireWorking(CommandContext context, RunningPart part) {
    part.failure()
        .ifPresent(failure -> {
          context.note(Style.DIM.of("the test question: " + part.last().question()));
          part.last().printed().forEach(context::note);
          context.propagateFailure(
              new CommandResult(
                  1,
                  failure.getProgram()
                      + " has failed its test question, so nothing was changed: "
                      + String.join("; ", PartSentences.causes(failure)),
                  ""));
        });
  }

  private void off(CommandContext context) throws InterruptedException {
    PartHost host = PartHost.of(context.cluster());
    String name = names.get(0);
    PartKind kind =
        PartKind.named(name)
            .or(() ->
                Stream.of(PartKind.values())
                    .filter(each ->
                        host.get(each)
                            .filter(part -> part.source().name().equals(name))
                            .isPresent())
                    .findFirst())
            .orElseThrow(() -> noSuchPart(name));
    host.off(kind);
    context.result(
        new Decides(kind.word(), BUILT_IN), "the built-in rule decides the " + kind.word());
  }

  private void score(CommandContext context, PartSource source)
      throws IOException, InterruptedException {
    ExperimentSession session =
        new ExperimentSession(context, PartScore.experiment(source, alone), files, "");
    try (RunningPart part = new RunningPart(source, failed -> {})) {
      part.probe();
      requireWorking(context, part);
    }
    try {
      PartScore.judge(context, source, session.run(trials, 1, false));
    } finally {
      PartScore.reportDisturbed(context, session.failuresOfClusters());
    }
  }
}
