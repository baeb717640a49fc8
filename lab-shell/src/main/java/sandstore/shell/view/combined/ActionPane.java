// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.lab.view.NodeFact;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.RpcHeld;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.NodeLabels;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.Selection;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.events.EventList;
import sandstore.shell.view.network.HeartbeatAges;
import sandstore.shell.view.network.MessageRow;
import sandstore.shell.view.network.MessageRows;
import sandstore.shell.view.storage.EntryRow;
import sandstore.wire.text.English;

/** Draws the details of the selection, its actions, the last command, and the timeline. */
record ActionPane(PictureContent content) {
  static final int ROWS = 4;
  private static final int REACH = 5_000;

  /** The columns that a useful timeline needs. */
  private static final int TIMELINE = 23;

  void draw(Canvas canvas) {
    OfferedActions offered = content.actions();
    boolean normal = content.view().clock().isNormal();
    int x = ControlBar.draw(canvas.rows(0, 1), offered, offered.general(), normal ? TIMELINE : 0);
    if (normal || canvas.width() - x >= TIMELINE) {
      TimelineBar.draw(
          canvas.part(x, 0, canvas.width() - x, 1), content.moment(), content.options());
    }
    if (content.options().mode() == Mode.CONFIRMING) {
      canvas.text(
          1, 1, "This destroys data. If no intact copy is left, the file is lost.", Ink.BAD);
      canvas.text(1, 2, "› " + content.options().interaction().command(), Ink.STRONG);
      canvas.button(
          canvas.button(1, 3, "y", "yes, run it", KeyPress.of('y')) + 2,
          3,
          "n",
          "no",
          KeyPress.of('n'));
      return;
    }
    String notice = notice();
    Canvas text = canvas.rows(1, 2);
    if (content.selection() != null) {
      paragraph(text.rows(0, notice.isEmpty() ? 2 : 1), details(), Ink.PLAIN);
      paragraph(text.rows(1, 1), notice, Ink.ACCENT);
    } else if (!normal
        && !content.options().frozen()
        && Canvas.wrap(notice, canvas.width() - 2).size() > text.height()) {
      paragraph(canvas.rows(1, ROWS - 1), notice, Ink.ACCENT); // a step matters more than the hints
      return;
    } else {
      paragraph(text, notice, Ink.ACCENT);
    }
    actions(canvas.rows(3, 1));
  }

  static void paragraph(Canvas canvas, String text, Ink ink) {
    List<String> lines = Canvas.wrap(Style.sanitize(text), canvas.width() - 2);
    for (int y = 0; y < Math.min(lines.size(), canvas.height()); y++) {
      canvas.fitted(
          1,
          y,
          y + 1 < canvas.height() ? lines.get(y) : String.join(" ", lines.subList(y, lines.size())),
          canvas.width() - 2,
          ink);
    }
  }

  private String notice() {
    if (!content.options().frozen()) {
      return content.selection() instanceof Selection.OfHeld
          ? content.options().interaction().notice()
          : ClockPane.news(content.moment(), content.options());
    }
    return content
        .moment()
        .newest(1, REACH, at -> content.options().has(Flag.ROUTINE) || TimeSteps.isStep(at.event()))
        .stream()
        .findFirst()
        .map(at -> sentence(at.order()))
        .orElse("");
  }

  private String sentence(long order) {
    return content
        .moment()
        .timeline()
        .event(order)
        .map(
            at ->
                EventList.clock(content.moment(), at).strip()
                    + " s: "
                    + EventSentence.of(at.event()))
        .orElse("The lab no longer has this event.");
  }

  private void actions(Canvas line) {
    List<LabAction> actions = content.actions().onSelection();
    if (!actions.isEmpty()) {
      buttons(line, actions);
      return;
    }
    if (!content.card().isEmpty() && !content.options().frozen()) {
      return; // the frame of the card has a row of keys already, and its help lists these
    }
    int x = 1;
    List<String> keys =
        content.options().frozen()
            ? List.of(", back", ". forward", "< previous mark", "> next mark", "S replay")
            : List.of("n node", "l link", "m message", "e entry", "c chunk", ", past");
    if (!content.options().frozen()) {
      x =
          line.text(
              x,
              0,
              content.options().mode() == Mode.COMMANDING ? "after Esc: " : "click, or: ",
              Ink.DIM);
    }
    for (String key : keys) {
      x = line.button(x, 0, key.substring(0, 1), key.substring(2), KeyPress.of(key.charAt(0))) + 2;
    }
    if (content.options().frozen()) {
      line.button(
          x,
          0,
          "space",
          content.options().has(Flag.REPLAY) ? "play" : "back to now",
          KeyPress.of(' '));
    } else if (!content.options().has(Flag.REPLAY)) {
      line.button(x, 0, ":", "command", KeyPress.of(':'));
    }
  }

  private static void buttons(Canvas line, List<LabAction> actions) {
    int x = 0;
    for (LabAction action : actions) {
      x = ControlBar.button(line, x, action.key(), action.label());
    }
  }

  private String details() {
    Selection selection = content.selection();
    if (selection instanceof Selection.OfNode chosen) {
      return content
          .view()
          .node(chosen.node())
          .map(this::details)
          .orElse(
              chosen.node().isNode()
                  ? chosen.node() + " has left the cluster."
                  : "The client runs your commands on files. " + content.client().steps());
    }
    if (selection instanceof Selection.OfLink link) {
      return MessageRows.link(content.view(), link).sentence()
          + ". The arrow keys select the other links.";
    }
    if (selection instanceof Selection.OfEntry entry) {
      return content.entries().stream()
          .filter(row -> row.has(entry))
          .findFirst()
          .map(EntryRow::describe)
          .orElse("Entry " + entry.index() + " is not among the newest entries; key 2 shows it.");
    }
    if (selection instanceof Selection.OfChunk chunk) {
      return content
          .selectedChunk()
          .map(row -> row.describe(chunk))
          .orElse("No node has this chunk of " + chunk.file() + " now.");
    }
    return reason(selection).orElseGet(() -> describeMessage(selection));
  }

  /**
   * Why a held reply says what it says, or why a request that has left the picture got its answer.
   */
  private Optional<String> reason(@Nullable Selection selection) {
    if (selection instanceof Selection.OfHeld chosen) {
      return content
          .view()
          .heldMessages()
          .held(chosen.id())
          .map(Held::message)
          .filter(RpcHeld::getReply)
          .flatMap(reply -> reason(reply.getFrom(), reply.getId()))
          .map(reason -> "Held: " + reason);
    }
    if (selection instanceof Selection.OfMessage message
        && content.messages().stream().noneMatch(row -> row.id().equals(selection))) {
      return content
          .moment()
          .timeline()
          .event(message.order())
          .map(LabEvent::event)
          .filter(Event::hasRpcSent)
          .flatMap(sent -> reason(sent.getNode(), sent.getRpcSent().getId()));
    }
    return Optional.empty();
  }

  private Optional<String> reason(String caller, long id) {
    return content
        .moment()
        .newest(
            1,
            REACH,
            at ->
                id != 0
                    && at.event().getRuleApplied().getId() == id
                    && at.event().getRuleApplied().getPeer().equals(caller))
        .stream()
        .findFirst()
        .map(at -> EventSentence.of(at.event()));
  }

  private String describeMessage(@Nullable Selection selection) {
    return content.messages().stream()
        .filter(row -> row.id().equals(selection))
        .findFirst()
        .map(MessageRow::sentence)
        .orElseGet(
            () ->
                selection instanceof Selection.OfMessage message
                    ? sentence(message.order())
                    : "This message is no longer on its way.");
  }

  private String details(NodeView node) {
    String labels = NodeLabels.of(content.view(), node).text();
    String facts = NodeFact.text(NodeFact.Screen.SELECTION, node, ", ");
    long timeout =
        HeartbeatAges.waits(node) ? HeartbeatAges.in(content.moment()).timeoutMillis(node) : 0;
    return "%s: %s in term %s%s. %s. %s, %s.%s%s"
        .formatted(
            node.id(),
            NodeSymbol.word(node) + (labels.isEmpty() ? "" : " (" + labels + ")"),
            node.term(),
            node.votedFor().map(vote -> ", voted for " + vote).orElse(""),
            Character.toUpperCase(facts.charAt(0)) + facts.substring(1),
            English.count(node.chunks(), "chunk"),
            ByteSizes.of(node.chunkBytes()),
            timeout == 0 ? "" : " Its timeout is " + timeout + " ms.",
            content
                .view()
                .nodeFault(node.id())
                .map(rule -> " Faults: " + NodeFault.effects(rule) + ".")
                .orElse(""));
  }
}
