// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.RpcDetail;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.network.MessageFlight;
import sandstore.shell.view.sequence.Hop;
import sandstore.shell.view.sequence.SequenceRow;

/**
 * Draws a message that waits. It ends short of its receiver. In slow motion, its head travels
 * there.
 */
record HeldLine(PictureContent content, ArrowLine arrow, Held held) {
  void draw() {
    Canvas line = arrow.line();
    Hop hop = arrow.row().first();
    Ink ink = arrow.look().hops().apply(hop);
    int from = columns().middle(held.from());
    int to = columns().middle(held.to());
    int end = arrow.end(hop);
    char head = Sign.WAITS.glyph();
    if (content.view().clock().isSlow() && MessageFlight.travels(content.view(), held)) {
      int toward = Integer.signum(to - from);
      double way = MessageFlight.way(content.view(), held, content.moment().nowNanos());
      arrow.stroke(hop, to - toward, '·');
      end = from + toward * (1 + (int) Math.round(way * Math.max(0, Math.abs(to - from) - 2)));
      head = toward > 0 ? '▶' : '◀';
    }
    arrow.stroke(hop, end, arrow.row().kind() == SequenceRow.Kind.REPLY ? '╌' : '─');
    arrow.start(hop, List.of(hop));
    line.put(end, 0, head, ink);
    arrow.label(arrow.row().label(), ""); // a head that travels passes below it
    name(line, Math.min(from, to), Math.max(from, to));
  }

  private NodeColumns columns() {
    return arrow.lifelines().columns();
  }

  /**
   * A message that a rule holds has its term, and beside a card the name that commands take. They
   * stand on the arrow, or else beside it.
   */
  private void name(Canvas line, int left, int right) {
    RpcDetail detail = held.message().getDetail();
    String text;
    if (content.options().has(ViewOptions.Flag.IN_MEMORY)) {
      String term = " t" + detail.getTerm();
      text = arrow.row().label().endsWith(term) ? "" : term + " ";
    } else if (!held.message().getForClock() || content.view().clock().showsBookkeeping()) {
      text = " id " + held.id() + (detail.getTerm() == 0 ? "" : ", term " + detail.getTerm()) + " ";
    } else {
      return;
    }
    int first = columns().first();
    int start = Math.max(left, first);
    if (right - start - 6 >= text.length()) {
      line.text((start + right - text.length() + 1) / 2, 0, text, Ink.DIM);
    } else if (right + text.length() <= line.width()) {
      line.text(right + 1, 0, text, Ink.DIM);
    } else if (left - text.length() >= first - 2) {
      line.text(left - text.length(), 0, text, Ink.DIM);
    }
  }
}
