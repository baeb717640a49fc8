// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.common.base.CaseFormat;
import com.google.common.base.Enums;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.Lab;
import sandstore.lab.LabCommand;
import sandstore.lab.ResultFigure;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.script.ConditionOptions;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.NumberExpression;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.wire.text.English;

/**
 * What {@code measure NAME = …} reads: a figure in the result of a command, a number of events, or
 * an expression.
 */
record MeasuredValue(ChartUnit unit, Function<Source, Optional<Double>> reader) {
  private static final Pattern FIGURE = Pattern.compile("([a-z]+)\\.(\\w+)");

  /**
   * A trial so far.
   *
   * @param start the view as it began
   * @param results the last result of each kind
   */
  record Source(Lab lab, ClusterView start, Collection<Reply.Result> results) {}

  /**
   * Understands the text.
   *
   * @param before the commands of the trial that run before it
   * @throws UsageException if it can have no value
   */
  static MeasuredValue of(String text, Lab lab, List<Statement> before) {
    Matcher figure = FIGURE.matcher(text);
    if (figure.matches() && figure.group(1).equals("events")) {
      return count(figure.group(2));
    }
    List<ResultFigure> figures = figure.matches() ? figures(lab, figure.group(1)) : List.of();
    if (figures.isEmpty()) {
      return expression(text, lab);
    }
    String command = figure.group(1);
    if (before.stream()
        .flatMap(statement -> statement.words().stream())
        .noneMatch(word -> word.text().equals(command))) {
      throw new UsageException("no line of the trial runs " + command + " before this one");
    }
    ResultFigure found =
        figures.stream()
            .filter(each -> each.name().equals(figure.group(2)))
            .findFirst()
            .orElseThrow(() ->
                new UsageException(
                    command + " has no figure " + figure.group(2),
                    "it has " + English.and(figures.stream().map(ResultFigure::name).toList())));
    return new MeasuredValue(
        found.unit(),
        trial ->
            trial.results().stream()
                .flatMap(result -> found.reader().apply(result).stream())
                .findFirst());
  }

  private static MeasuredValue count(String kind) {
    Event.KindCase counted =
        Enums.getIfPresent(
                Event.KindCase.class, CaseFormat.UPPER_CAMEL.to(CaseFormat.UPPER_UNDERSCORE, kind))
            .toJavaUtil()
            .orElseThrow(() ->
                new UsageException(
                    "there is no event " + kind,
                    "write its kind as events --json does, such as events.PeerSuspected"));
    return new MeasuredValue(
        ChartUnit.COUNT,
        trial ->
            trial
                .lab()
                .cluster()
                .map(Cluster::events)
                .filter(log -> log.first() <= trial.start().order() + 1)
                .map(log ->
                    (double)
                        log.after(trial.start().order(), Integer.MAX_VALUE).stream()
                            .filter(at -> at.event().getKindCase() == counted)
                            .count()));
  }

  private static List<ResultFigure> figures(Lab lab, String command) {
    return lab.spec(command)
        .map(spec -> ((LabCommand) spec.userObject()).figures())
        .orElse(List.of());
  }

  private static MeasuredValue expression(String text, Lab lab) {
    try {
      NumberExpression compiled = NumberExpression.compile(text);
      ChartUnit unit =
          text.matches("\\w+Millis")
              ? ChartUnit.MILLIS
              : text.matches("\\w+Bytes") ? ChartUnit.BYTES : ChartUnit.NUMBER;
      return new MeasuredValue(
          unit,
          trial ->
              compiled.evaluate(
                  trial.lab().view(), ConditionOptions.states(trial.lab().jobs()), trial.start()));
    } catch (ConditionException e) {
      boolean isCommand = lab.findError(text).isEmpty();
      throw new UsageException(
          String.valueOf(e.getMessage()),
          isCommand
              ? "to time a command, write a colon: measure NAME: " + Style.sanitize(text)
              : e.hint());
    }
  }
}
