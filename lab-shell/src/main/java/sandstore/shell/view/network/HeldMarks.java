package sandstore.shell.view.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.view.HeldMessagesView;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.network.NodeRing.Place;
import sandstore.wire.Link;
import sandstore.wire.NodeId;

/**
 * Draws held messages on their link, near the node that holds them: a request near the caller, a
 * reply near the callee. Several messages in one place are one mark with the oldest name. Messages
 * that the client holds are listed below, because the client has no place in the picture.
 */
final class HeldMarks {
  private static final double FIRST = 0.3;
  private static final double STEP = 0.1;
  private static final double LAST = 0.6;

  private HeldMarks() {}

  static void draw(Canvas canvas, HeldMessagesView messages, Map<NodeId, Place> places) {
    List<Place> written = new ArrayList<>();
    Map<Link, List<Held>> byLink = new LinkedHashMap<>();
    List<Held> elsewhere = new ArrayList<>();
    for (Held held : messages.held()) {
      if (places.containsKey(held.from()) && places.containsKey(held.to())) {
        byLink.computeIfAbsent(new Link(held.from(), held.to()), l -> new ArrayList<>()).add(held);
      } else {
        elsewhere.add(held);
      }
    }
    byLink.forEach(
        (link, all) -> {
          Place from = places.get(link.from());
          Place to = places.get(link.to());
          if (from != null && to != null) {
            mark(canvas, written, from, to, words(all) + from.arrowTo(to));
          }
        });
    below(canvas, elsewhere);
  }

  private static String words(List<Held> all) {
    Held first = all.get(0);
    String answer = first.message().getReply() ? "'" : "";
    String more = all.size() > 1 ? "+" + (all.size() - 1) : "";
    return "[" + RpcCall.letter(first.message().getKind()) + answer + " " + first.id() + more + "]";
  }

  /** Draws a mark near the sender, at the first free place. */
  private static void mark(Canvas canvas, List<Place> written, Place from, Place to, String words) {
    double way = FIRST;
    Place room = labelPlace(from, to, words, way);
    while (way < LAST && written.stream().anyMatch(room::touches)) {
      way += STEP;
      room = labelPlace(from, to, words, way);
    }
    written.add(room);
    canvas.text(room.x(), room.y(), words, Ink.WARN);
  }

  private static Place labelPlace(Place from, Place to, String words, double way) {
    return new Place(
        from.xToward(to, way) - words.length() / 2, from.yToward(to, way), words.length(), 1);
  }

  private static void below(Canvas canvas, List<Held> elsewhere) {
    if (!elsewhere.isEmpty()) {
      Held first = elsewhere.get(0);
      String more = elsewhere.size() > 1 ? " (and " + (elsewhere.size() - 1) + " more)" : "";
      String words =
          "held: " + first.id() + " " + HeldMessageSentences.message(first.message()) + more;
      canvas.fitted(0, canvas.height() - 1, words, canvas.width(), Ink.WARN);
    }
  }
}
