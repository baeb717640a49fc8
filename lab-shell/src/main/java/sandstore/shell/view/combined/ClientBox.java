// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Glyphs;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;

/** Draws the client, with its newest operation and the outcome. */
record ClientBox(PictureContent content) {
  /** In a box of three rows, the outcome is in the lower border. */
  void draw(Canvas box) {
    ClientStory.Scene scene = content.client();
    int room = box.width() - 4;
    box.frame(Canvas.Line.SOFT, Ink.FRAME);
    drawName(box, room);
    if (scene.operation().command().isEmpty()) {
      box.fitted(2, 1, scene.stage(), room, scene.ink());
      return;
    }
    boolean earlier = isOfEarlierCard(scene);
    box.text(2, 1, EntryLines.shortened(scene.operation(), room), earlier ? Ink.DIM : Ink.PLAIN);
    int done = (int) (scene.progress() * room);
    String outcome =
        scene.progress() >= 0
            ? "█".repeat(done) + "░".repeat(Math.max(0, room - done))
            : earlier ? "earlier: " + brief(scene.stage()) : scene.stage();
    String text =
        Glyphs.width(outcome) > room ? Canvas.fit(outcome, room + 2) : " " + outcome + " ";
    box.text(
        box.height() > 3 || Glyphs.width(text) > room ? 1 : 2,
        2,
        text,
        earlier ? Ink.DIM : scene.ink());
  }

  /** The outcome without its sign, and without the content that a read has returned. */
  private static String brief(String stage) {
    return stage.endsWith("\"") ? "OK" : stage.substring(stage.indexOf(' ') + 1);
  }

  private void drawName(Canvas box, int room) {
    Selection id = new Selection.OfNode(NodeId.CLIENT);
    List<CardMark.OfNode> marks = content.marks().on(NodeId.CLIENT);
    String site =
        content.view().sites().isEmpty()
            ? ""
            : " in " + content.view().sites().siteOf(NodeId.CLIENT);
    box.onClick(id);
    box.text(
        2,
        0,
        NodeBoxes.firstThatFits(room, " client" + site + " ", "client" + site, " client "),
        CardMarks.ink(id.equals(content.selection()), marks, Ink.STRONG));
    CardMarks.point(box, 1, 0, marks);
  }

  /** For a verdict, the outcome of the task before it is the evidence. */
  private boolean isOfEarlierCard(ClientStory.Scene scene) {
    return scene.endedNanos() < content.options().interaction().cardSinceNanos()
        && !content.options().frozen()
        && !content.card().isEmpty()
        && content.card().kind() != Card.Kind.VERDICT;
  }
}
