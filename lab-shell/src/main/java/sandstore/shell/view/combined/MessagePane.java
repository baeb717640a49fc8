// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Iterables;
import java.util.List;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.network.MessageRow;

/** The pane of the messages, without its heading. */
final class MessagePane {
  private final PictureContent content;
  private final NodeColumns columns;
  private final MessageArrows arrows;

  MessagePane(PictureContent content, NodeColumns columns) {
    this.content = content;
    this.columns = columns;
    arrows = new MessageArrows(content, columns);
  }

  /** The words for the heading above so many rows. */
  String note(int rows) {
    return content.view().clock().isNormal()
        ? arrows.note(rows)
        : new NextRows(content, columns, arrows).note(rows);
  }

  /** The fewest rows that show each mark of the card. */
  int markedRows() {
    return arrows.markedRows();
  }

  /** The rows that show all that the card marks, and the messages that wait. */
  int wantedRows() {
    return Math.max(arrows.markedRows(), arrows.fileRows()) + arrows.waiting();
  }

  /** The messages that the learner can deliver or drop. */
  int waiting() {
    return arrows.waiting();
  }

  void draw(Canvas canvas) {
    if (content.view().clock().isNormal()) {
      arrows.draw(canvas);
      return;
    }
    int y = 0;
    for (MessageRow row : Iterables.concat(arrows.pinned(), arrows.otherLinks())) {
      arrows.arrow(canvas.rows(y++, 1), row);
    }
    int room = canvas.height() - y - Math.max(2, Math.min(4, arrows.waiting()));
    if (room > 0) {
      List<MessageRow> ways = content.chunkWays();
      y +=
          arrows.drawRows(
              canvas.rows(y, room), ways.subList(Math.max(0, ways.size() - room), ways.size()));
    }
    new NextRows(content, columns, arrows).draw(canvas.rows(y, canvas.height() - y));
  }
}
