// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Lists;
import java.util.List;
import java.util.Objects;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;

/** Draws the head of the view of chunks: each node's name, chunks, bytes and share. */
final class DiskColumns {
  private static final List<String> UNITS = List.of("bytes", "KiB", "MiB", "GiB", "TiB");

  private DiskColumns() {}

  /** A narrow column has only numbers, and all nodes share one unit. */
  static void draw(Canvas canvas, List<NodeView> nodes, int left, int column, boolean wide) {
    long most = Math.max(1, nodes.stream().mapToLong(NodeView::chunkBytes).max().orElse(1));
    int unit = 0;
    while (Long.toString(Math.round(most / Math.pow(1024, unit))).length() >= Math.min(5, column)
        && unit < UNITS.size() - 1) {
      unit++;
    }
    canvas.text(0, 0, wide ? "" : "node", Ink.DIM);
    canvas.text(0, 1, "chunks on disk", Ink.DIM);
    canvas.text(0, 2, UNITS.get(wide ? 0 : unit), Ink.DIM);
    canvas.text(0, 3, "relative usage", Ink.DIM);
    for (int i = 0; i < nodes.size(); i++) {
      NodeView node = nodes.get(i);
      NodeSymbol symbol = NodeSymbol.of(node);
      int x = left + i * column;
      String number = Integer.toString(node.id().number());
      canvas.fitted(
          x,
          0,
          wide ? symbol.glyph + node.id().name() : number + (column > 3 ? symbol.glyph : ""),
          column - 1,
          symbol.ink);
      canvas.fitted(
          x,
          1,
          node.chunks()
              + (wide && node.corruptChunks() > 0
                  ? " " + Sign.DAMAGED.glyph() + node.corruptChunks()
                  : ""),
          column - 1,
          !wide && node.corruptChunks() > 0 ? Ink.BAD : Ink.PLAIN);
      long amount = Math.round(node.chunkBytes() / Math.pow(1024, unit));
      canvas.fitted(
          x,
          2,
          wide
              ? ByteSizes.of(node.chunkBytes())
              : amount == 0 && node.chunkBytes() > 0 ? "<1" : Long.toString(amount),
          column - 1,
          Ink.PLAIN);
      int bar = Math.max(2, column - 2);
      int full = (int) Math.round((double) bar * node.chunkBytes() / most);
      canvas.text(x, 3, "█".repeat(full) + "░".repeat(bar - full), Ink.DIM);
    }
  }

  /** Draws a frame around the columns of each site. Two neighbours share one side. */
  static void frameSites(Canvas canvas, ClusterView view, int left, int column) {
    int x = left - 1;
    for (var site :
        ImmutableMultiset.copyOf(Lists.transform(view.nodesBySite(), view.sites()::siteOf))
            .entrySet()) {
      int width = site.getCount() * column;
      canvas.part(x, 0, width + 1, canvas.height()).frame(Canvas.Line.SOFT, Ink.FRAME);
      canvas.text(
          x + 1,
          0,
          width > Objects.requireNonNull(site.getElement()).length()
              ? site.getElement()
              : site.getElement().replace("site", "s"),
          Ink.TITLE);
      if (x >= left) {
        canvas.put(x, 0, '┬', Ink.FRAME);
        canvas.put(x, canvas.height() - 1, '┴', Ink.FRAME);
      }
      x += width;
    }
  }
}
