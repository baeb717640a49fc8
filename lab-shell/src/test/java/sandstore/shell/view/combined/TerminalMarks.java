// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.EntryRow;
import sandstore.wire.NodeId;

/** Lists what the terminal marks, in the words of {@code marks.txt}. */
public final class TerminalMarks {
  private TerminalMarks() {}

  public static List<String> of(Moment moment, Card card, String selectedFile) {
    var content = PictureContent.at(moment, ViewOptions.of("all", Theme.MONO).showing("", card));
    CardMarks marks = new CardMarks(card, selectedFile);
    List<String> marked = new ArrayList<>();
    for (NodeId node : moment.view().nodes().keySet()) {
      marks.on(node).forEach(mark -> marked.add(node.name()));
    }
    for (EntryRow row : Lists.reverse(content.entries())) {
      if (marks.isRelated(row, content.entries()) && marks.on(row, content.entries()).isEmpty()) {
        marked.add(row.indexes() + "/t" + row.term());
      }
      marks.on(row, content.entries()).stream()
          .map(mark -> mark instanceof CardMark.OfEntry entry ? entry.node() : "")
          .distinct()
          .sorted()
          .forEach(node -> marked.add((row.indexes() + "/t" + row.term() + " " + node).strip()));
    }
    for (ChunkRow row : content.chunks()) {
      if (!marks.on(row).isEmpty() || marks.isRelated(row)) {
        marked.add(row.file() + " #" + row.positions());
      }
    }
    return marked;
  }
}
