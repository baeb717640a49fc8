package sandstore.shell.view.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.shell.view.Moment;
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
  /** The places on a link that a mark tries: 0 is the sender, and 1 the receiver. */
  private static final double[] WAYS = {0.3, 0.4, 0.5, 0.6};

  /** The share of its link that a mark travels in slow motion. */
  private static final double FLIGHT = 0.45;

  /** If the link has no room, the mark tries these rows beside it. */
  private static final int[] ROWS = {0, 1, -1, 2, -2};

  private HeldMarks() {}

  static void draw(Canvas canvas, LabelLayer labels, Moment moment, Map<NodeId, Place> places) {
    List<Place> written = new ArrayList<>();
    Map<Link, List<Held>> byLink = new LinkedHashMap<>();
    List<Held> elsewhere = new ArrayList<>();
    for (Held held : moment.view().heldMessages().held()) {
      if (places.containsKey(held.from()) && places.containsKey(held.to())) {
        byLink.computeIfAbsent(new Link(held.from(), held.to()), l -> new ArrayList<>()).add(held);
      } else {
        elsewhere.add(held);
      }
    }
    byLink.forEach((link, all) -> {
      Place from = places.get(link.from());
      Place to = places.get(link.to());
      if (from != null && to != null) {
        String words = words(all) + from.arrowTo(to);
        Optional<Place> room =
            freePlace(
                from,
                to,
                words,
                FLIGHT * MessageFlight.way(moment.view(), all.get(0), moment.nowNanos()),
                place ->
                    place.y() >= 0
                        && place.y() < canvas.height()
                        && written.stream().noneMatch(place::touches)
                        && places.values().stream().noneMatch(box -> covers(place, box)));
        room.ifPresent(written::add);
        room.ifPresentOrElse(
            place -> labels.add(place.x(), place.y(), words, Ink.WARN),
            () -> elsewhere.addAll(all));
      }
    });
    below(canvas, labels, elsewhere);
  }

  private static String words(List<Held> all) {
    Held first = all.get(0);
    String answer = first.message().getReply() ? "'" : "";
    String more = all.size() > 1 ? "+" + (all.size() - 1) : "";
    return "[" + RpcCall.letter(first.message().getKind()) + answer + " " + first.id() + more + "]";
  }

  /** The free place nearest to the sender. Empty in a full picture. */
  private static Optional<Place> freePlace(
      Place from, Place to, String words, double flown, Predicate<Place> free) {
    for (int rows : ROWS) {
      for (double way : WAYS) {
        Place place =
            labelPlace(from, to, words, Math.min(WAYS[0] + FLIGHT, way + flown)).moved(0, rows);
        if (free.test(place)) {
          return Optional.of(place);
        }
      }
    }
    return Optional.empty();
  }

  /** Whether a mark covers the text of a box. The bottom line of a frame has none. */
  private static boolean covers(Place mark, Place box) {
    return mark.y() >= box.y()
        && mark.y() < box.y() + Math.max(1, box.height() - 1)
        && mark.x() < box.x() + box.width()
        && box.x() < mark.x() + mark.width();
  }

  private static Place labelPlace(Place from, Place to, String words, double way) {
    return new Place(
        from.xToward(to, way) - words.length() / 2, from.yToward(to, way), words.length(), 1);
  }

  private static void below(Canvas canvas, LabelLayer labels, List<Held> elsewhere) {
    if (!elsewhere.isEmpty()) {
      Held first = elsewhere.get(0);
      String more = elsewhere.size() > 1 ? " (and " + (elsewhere.size() - 1) + " more)" : "";
      String words =
          "held: " + first.id() + " " + HeldMessageSentences.message(first.message()) + more;
      labels.add(0, canvas.height() - 1, Canvas.fit(words, canvas.width()), Ink.WARN);
    }
  }
}
