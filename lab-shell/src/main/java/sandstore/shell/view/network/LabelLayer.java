// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.network;

import java.util.ArrayList;
import java.util.List;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/**
 * Collects the labels of a diagram, and draws them over its lines. A label is shown whole, or not
 * at all.
 */
final class LabelLayer {
  private record Text(NodeRing.Place place, String words, Ink ink) {}

  private final List<Text> labels = new ArrayList<>();

  /** Adds a label, and drops the earlier ones that it would touch. */
  void add(int x, int y, String words, Ink ink) {
    if (!words.isEmpty()) {
      NodeRing.Place place = new NodeRing.Place(x, y, words.length(), 1);
      labels.removeIf(old -> old.place().touches(place));
      labels.add(new Text(place, words, ink));
    }
  }

  void draw(Canvas canvas) {
    labels.forEach(
        label -> canvas.text(label.place().x(), label.place().y(), label.words(), label.ink()));
  }
}
