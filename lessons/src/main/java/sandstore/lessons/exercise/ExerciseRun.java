// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.TrialFolder;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.LinePlayer;
import sandstore.lab.syntax.MarkedLine;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.engine.output.LessonText;
import sandstore.wire.program.ProgramLauncher;

/**
 * Plays the scenarios of an exercise with one version of its rule. Each has a cluster and a home of
 * its own.
 */
record ExerciseRun(CommandContext context, Exercise exercise) {
  private static final String IMPOSSIBLE = "with this rule, a client got an impossible answer";

  /** Returns why the rule fails; empty if it passes. */
  Optional<String> judge(ProgramLauncher programs, String source)
      throws IOException, InterruptedException {
    LabSettings like = context.lab().settings();
    RuleCompiler compiler = RuleCompiler.beside(like.java());
    try (TrialFolder folder = TrialFolder.create(like, "exercise")) {
      if (folder.path().toString().contains(File.pathSeparator)) {
        throw new UsageException(
            "Java loads no class from a path with a colon; nothing was run",
            "use another home: lab --home DIR");
      }
      Path classes = Files.createDirectory(folder.path().resolve("classes"));
      ProgramLauncher launcher = programs.withReadable(like.nodeFiles()).withFolder(folder.path());
      LabSettings settings =
          like.withFolders(like.home(), folder.path()).withPrograms(launcher).withRule(classes);
      List<String> errors = compiler.compile(launcher, exercise, source, classes);
      if (!errors.isEmpty()) {
        context.result(new NotCompiled(errors), errors);
        return Optional.of(exercise.fileName() + " does not compile; no cluster was started");
      }
      for (Exercise.Scenario scenario : exercise.scenarios()) {
        try (Lab lab = folder.startLab(settings)) {
          Optional<String> problem = play(lab, scenario);
          if (problem.isPresent()) {
            if (lab.cluster().isEmpty()) {
              launcher.reportObstacle("its cluster did not start");
            } else if (!problem.get().equals(IMPOSSIBLE)) {
              launcher.reportSlowness();
            }
            return problem;
          }
        }
      }
      return Optional.empty();
    }
  }

  /** {@code exercise run} could not compile the file. */
  @ResultKind("compile")
  record NotCompiled(List<String> errors) {}

  /** {@code exercise run} begins a scenario. */
  @ResultKind("scenario")
  record Begun(String title) {}

  private Optional<String> play(Lab lab, Exercise.Scenario scenario) throws InterruptedException {
    context.result(
        new Begun(scenario.title()), Style.GOOD.of("── ") + Style.STRONG.of(scenario.title()));
    Optional<String> stopped = type(lab, scenario.script().lines().toList());
    List<Reply> picture = new ArrayList<>();
    LinePlayer<MarkedLine> checker = line -> lab.run(line.text(), picture::add);
    CommandResult verdict = checker.play(new MarkedLine("check"));
    if (verdict.status() == 1) {
      picture.forEach(context::reply);
      return Optional.of(IMPOSSIBLE);
    }
    return stopped.or(() ->
        Optional.of("the checker gave no verdict: " + verdict.message())
            .filter(text -> verdict.status() != 0));
  }

  private Optional<String> type(Lab lab, List<String> lines) throws InterruptedException {
    LinePlayer<MarkedLine> player =
        line -> {
          CommandResult result = lab.run(line.text(), reply -> {});
          if (!line.runs("wait")) {
            Style style = result.status() == 0 ? Style.DIM : Style.WARN;
            context.result(
                new LessonText.Typed(line.text(), null, result.outcome()),
                "  " + line.text() + "  " + style.of(result.outcome()));
          }
          return result;
        };
    return player
        .play(MarkedLine.all(lines))
        .map(stop ->
            "the store must also stay available, but `%s` did not succeed: %s"
                .formatted(stop.line().text(), stop.result().message()));
  }
}
