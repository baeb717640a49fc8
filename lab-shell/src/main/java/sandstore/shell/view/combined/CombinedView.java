// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import sandstore.lab.eventtext.ClockSentences;
import sandstore.lab.reply.Style;
import sandstore.lab.step.NextSteps;
import sandstore.shell.view.HealthHeadlines;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.LegendEntry;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.events.RecentEvents;
import sandstore.shell.view.network.MessageRows;
import sandstore.shell.view.storage.EntryRow;
import sandstore.shell.view.storage.EntryRows;

/** Shows the nodes, their messages, their logs and the chunks together. */
@AutoService(View.class)
public final class CombinedView implements View {
  /** With fewer rows, a command line hides the details and the actions. */
  private static final int ROOMY = 20;

  /** From this height on, the latest events are listed. */
  private static final int TALL = 36;

  @Override
  public Info info() {
    return new Info(
        ViewCatalog.FIRST,
        0,
        "nodes, logs and chunks together; select and act",
        "click, n l m e c, arrows: select  drag: partition");
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of(
        new LegendEntry("★ ● ◇", "a leader, a follower or backup, a candidate"),
        new LegendEntry("✖ ‖ …", "a node that is dead, paused, starting"),
        new LegendEntry("╭──┬──╮", "these nodes follow the leader; ~ is a bad link"),
        new LegendEntry("t3 ━━─┤", "term 3; time without a heartbeat, up to the timeout ┤"),
        new LegendEntry("!", "below a node: it has a fault; select it to see which"),
        new LegendEntry("║", "a partition: no message passes in either direction"),
        new LegendEntry("●──▶ yes", "a message of the last three seconds, and its answer"),
        new LegendEntry("●━■┄▶", "with a stopped or slow clock: a message ■ on its way"),
        new LegendEntry("▸", "the next step, by the key N; dim timers change nothing"),
        new LegendEntry("»", "named by the card, or a part of the selected file"),
        new LegendEntry("✔ rank 1", "chosen by the chunk's hash; other words say why not"),
        new LegendEntry("╳", "the message was lost, or the node did not store the chunk"),
        new LegendEntry("▐t1▌ ┆t1┆", "an entry of term 1: committed, or not known to be"),
        new LegendEntry("≠ ╳t1╳ ░░░", "the logs differ here; struck out; in a snapshot"),
        new LegendEntry("● 1 P ~", "a copy of a chunk, a fragment, a parity; being written"),
        new LegendEntry("! x - ○", "damaged, on an unavailable node, lost, in the trash"),
        new LegendEntry("★ ▲", "on the timeline: a new leader; a fault or its end"));
  }

  @Override
  public ViewOptions press(ViewOptions options, KeyPress key, Moment moment) {
    if (moment.view().nodes().isEmpty()) {
      return options;
    }
    PictureContent content = PictureContent.at(moment, options);
    OfferedActions actions = content.actions();
    return actions
        .press(actions.onSelection(), key)
        .or(() -> actions.press(actions.general(), key))
        .orElseGet(
            () -> {
              Selection next = new SelectionKeys(content).after(key);
              return Objects.equals(next, options.selection()) ? options : actions.select(next);
            });
  }

  @Override
  public void draw(Canvas canvas, Moment moment, ViewOptions options) {
    PictureContent content = PictureContent.at(moment, options);
    int dock =
        options.has(Flag.GUIDED) || (canvas.height() < ROOMY && options.mode() == Mode.COMMANDING)
            ? 0
            : ActionPane.ROWS;
    int events = canvas.height() >= TALL && options.card().isEmpty() ? canvas.height() / 7 : 0;
    Canvas picture = canvas.rows(1, canvas.height() - 1 - dock - events);
    HealthHeadlines health = HealthHeadlines.at(moment);
    String sentence =
        options.card().asks()
            ? StateSentence.neutral(moment.view())
            : StateSentence.of(moment.view(), health);
    canvas.fitted(
        1,
        0,
        StateSentence.shortened(sentence, canvas.width() - 1),
        canvas.width() - 1,
        health.hasHarm() && !options.card().asks() ? Ink.BAD : Ink.STRONG);
    NodeColumns columns = new NodeColumns(moment.view(), canvas.width());
    RowSections sections = new RowSections(content, columns);
    LoadLine load = new LoadLine(moment, options.card());
    int top = new NodeBoxes(content, columns).draw(picture, sections.leastRows() + load.rows());
    load.draw(picture.rows(top, load.rows()));
    sections.draw(picture.rows(top + load.rows(), picture.height()));
    columns.drawWalls(picture);
    if (events > 0) {
      Canvas list = canvas.rows(1 + picture.height(), events);
      RowSections.heading(list, "Events", "");
      RecentEvents.draw(list.rows(1, events - 1), moment);
    }
    if (dock > 0) {
      new ActionPane(content).draw(canvas.rows(canvas.height() - dock, dock));
    }
  }

  /**
   * Draws only the four rows with the details of the selection and the actions. {@link Flag#GUIDED}
   * hides those of the view.
   */
  public static void drawActions(Canvas canvas, Moment moment, ViewOptions options) {
    new ActionPane(PictureContent.at(moment, options)).draw(canvas);
  }

  @Override
  public List<String> describe(Moment moment) {
    List<String> lines =
        new ArrayList<>(List.of(StateSentence.of(moment.view(), HealthHeadlines.at(moment)) + "."));
    if (!moment.view().clock().isNormal()) {
      NextSteps next = NextSteps.of(moment.view(), moment.nowNanos());
      lines.add(ClockSentences.state(moment.view().clock()) + ".");
      MessageRows.inFlight(moment).forEach(row -> lines.add(row.sentence() + "."));
      next.timers().forEach(timer -> lines.add("Timer: " + timer.line() + "."));
    }
    List<EntryRow> entries = EntryRows.at(moment);
    VisibleEntries.choose(entries, ROOMY, null)
        .forEach(row -> lines.add(Style.sanitize(row.describe())));
    lines.addAll(ViewCatalog.named("chunks").describe(moment));
    return lines;
  }
}
