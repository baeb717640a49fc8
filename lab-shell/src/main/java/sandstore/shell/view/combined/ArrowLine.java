// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Range;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import sandstore.lab.reply.Style;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Glyphs;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.sequence.Hop;
import sandstore.shell.view.sequence.Hop.Fate;
import sandstore.shell.view.sequence.SequenceRow;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.wire.NodeId;

/**
 * Draws one row of the sequence diagram over its lifelines. Words stand on their arrow if they fit
 * between two lifelines, and otherwise in the column of the labels.
 */
record ArrowLine(Canvas line, Lifelines lifelines, SequenceRow row, RowLook look) {
  /** The labels begin to the right of the client's lifeline. */
  static final int LABELS = NodeColumns.CLIENT + 3;

  /** Words on a line have a blank at each side. */
  private static final int AROUND_WORDS = 2;

  private NodeColumns columns() {
    return lifelines.columns();
  }

  private int x(String end) {
    return columns().middle(new NodeId(end));
  }

  /** A process without a column, such as a node that has left, has no place for its arrows. */
  static boolean canDraw(SequenceRow row, NodeColumns columns) {
    return row.hops().stream().anyMatch(hop -> canDraw(row, hop, columns));
  }

  private static boolean canDraw(SequenceRow row, Hop hop, NodeColumns columns) {
    NodeId from = new NodeId(hop.from());
    NodeId to = new NodeId(hop.to());
    return columns.has(from)
        && columns.has(to)
        && (!row.isArrow() || columns.middle(from) != columns.middle(to));
  }

  private List<Hop> hops() {
    return row.hops().stream().filter(hop -> canDraw(row, hop, columns())).toList();
  }

  private String repeats() {
    return row.repeats() > 1 && row.kind() != Kind.FOLD ? " ×" + row.repeats() : "";
  }

  void draw() {
    switch (row.kind()) {
      case REQUEST, REPLY, DATA, LINK -> arrows();
      case NOTE -> notes();
      case CHOICE -> {
        label(row.label(), repeats());
        hops().stream().filter(hop -> x(hop.to()) != NodeColumns.CLIENT).forEach(this::centre);
      }
      case CLUSTER -> {
        line.part(NodeColumns.CLIENT, 0, line.width(), 1)
            .row(0, '┈', look.hops().apply(row.first()));
        words(LABELS - 1, row.label() + repeats(), line.width() - LABELS - 1, look.label());
      }
      case FOLD -> label(row.label(), "");
    }
  }

  /** Writes words with a blank at each side. */
  private void words(int x, String text, int room, Ink ink) {
    line.text(x, 0, " " + Canvas.fit(Style.sanitize(text), room) + " ", ink);
  }

  /**
   * A label may reach up to the first lifeline, unless a word stands there.
   *
   * @param ending it stays whole if the text is cut
   */
  void label(String text, String ending) {
    int end = row.kind() == Kind.CHOICE ? firstWord() - 1 : columns().first() - 3;
    // A reply that has not reached the client ends where the labels begin.
    Hop hop = row.first();
    int x =
        row.isArrow() && x(hop.to()) == NodeColumns.CLIENT
            ? Math.max(LABELS, end(hop) + 2)
            : LABELS;
    int room = end - x;
    if (!(text + ending).isEmpty()) {
      String start = Canvas.fit(text, Math.max(room / 3, room - Glyphs.width(ending)));
      words(x - 1, start + ending, room, look.label());
    }
  }

  private void centre(Hop hop) {
    line.text(centred(hop), 0, inColumn(hop), look.hops().apply(hop));
  }

  /** Of a rank, a narrow column keeps the number. */
  private String inColumn(Hop hop) {
    int room = columns().width - 1;
    String word = hop.word();
    return Canvas.fit(Glyphs.width(word) > room ? word.replace("rank ", "") : word, room);
  }

  /** The column from which a word stands in the middle of its node's column. */
  private int centred(Hop hop) {
    return x(hop.to()) - (Glyphs.width(inColumn(hop)) - 1) / 2;
  }

  /** The column of the first word of a choice, or else of the first lifeline. */
  private int firstWord() {
    return hops().stream()
        .filter(hop -> x(hop.to()) != NodeColumns.CLIENT)
        .mapToInt(this::centred)
        .reduce(columns().label + columns().width / 2, Math::min);
  }

  /** The sign of a note is on its line. If the notes of a row do not fit, only the signs stay. */
  private void notes() {
    List<Hop> hops = hops();
    boolean labelled = !row.label().equals(row.first().word());
    String more = labelled ? "" : repeats();
    int width = Glyphs.width(row.first().word() + more);
    int last = hops.stream().mapToInt(hop -> x(hop.to())).max().orElse(0);
    int overhang = Math.max(0, last + width - line.width());
    boolean fit = hops.size() == 1 || width + overhang < columns().width;
    for (Hop hop : hops) {
      int x = x(hop.to());
      Ink ink = labelled || !fit ? look.hops().apply(hop) : look.label();
      if (fit) {
        int left = Math.max(Math.min(x, LABELS), x == last ? x - overhang : x);
        line.fitted(left, 0, Style.sanitize(hop.word()) + more + " ", line.width() - left + 1, ink);
      } else {
        line.put(x, 0, hop.word().indexOf(' ') == 1 ? hop.word().charAt(0) : '·', ink);
      }
    }
    if (labelled || !fit) {
      label(row.label(), repeats());
    }
  }

  private void arrows() {
    List<Hop> hops =
        hops().stream()
            .sorted(Comparator.comparingInt(hop -> -Math.abs(x(hop.to()) - x(hop.from()))))
            .toList();
    for (Hop hop : hops) {
      stroke(hop, end(hop), row.kind() == Kind.LINK ? '┈' : row.kind() == Kind.REPLY ? '╌' : '─');
    }
    write(hops);
    hops.forEach(hop -> ends(hop, hops));
  }

  /** The label stands once, also in a row of several messages, so that they look like no chain. */
  private void write(List<Hop> hops) {
    Hop nearest = hops.get(hops.size() - 1);
    boolean reply = row.kind() == Kind.REPLY;
    boolean alone = hops.size() == 1;
    String all =
        reply
            ? nearest.word()
            : row.label() + (nearest.word().isEmpty() ? "" : ": " + nearest.word());
    if (alone && withClient(nearest) && reply) {
      label(all, repeats());
      return;
    }
    boolean onArrow =
        row.kind() != Kind.LINK
            && (reply || !withClient(nearest))
            && fits(nearest, all + repeats())
            && hops.stream().allMatch(hop -> fits(hop, hop.word()));
    boolean wordsFit = hops.stream().allMatch(hop -> fits(hop, hop.word()));
    if (!onArrow) {
      String words = wordsFit || row.kind() == Kind.LINK ? "" : summary(hops);
      label(
          reply ? words : row.label(), (reply || words.isEmpty() ? "" : ": " + words) + repeats());
    }
    for (Hop hop : hops) {
      if (onArrow && hop.equals(nearest)) {
        onArrow(hop, all + repeats(), look.label());
      } else if (wordsFit || row.kind() == Kind.LINK) {
        onArrow(hop, Canvas.fit(hop.word(), room(hop)), look.hops().apply(hop));
      }
    }
  }

  /** The words of all hops, from left to right; one word if they are equal. */
  private String summary(List<Hop> hops) {
    List<String> words =
        hops.stream()
            .sorted(Comparator.comparingInt(hop -> x(ownEnd(hop))))
            .map(hop -> hop.word().isEmpty() ? "-" : hop.word())
            .toList();
    return Set.copyOf(words).size() == 1 ? words.get(0) : String.join(" ", words);
  }

  private boolean withClient(Hop hop) {
    return x(hop.from()) == NodeColumns.CLIENT || x(hop.to()) == NodeColumns.CLIENT;
  }

  /** The end that no other hop of the row shares, and that is no client. */
  private String ownEnd(Hop hop) {
    return row.kind() == Kind.REPLY || x(hop.to()) == NodeColumns.CLIENT ? hop.from() : hop.to();
  }

  /** The free cells of a line, next to its own end: the first one, and the one after the last. */
  private Range<Integer> free(Hop hop) {
    int own = x(ownEnd(hop));
    boolean atHead = own == x(hop.to());
    int other = atHead ? x(hop.from()) : x(hop.to());
    int near = atHead ? Math.abs(end(hop) - own) + 1 : 1;
    int far = columns().width - (atHead ? 0 : 1);
    if (other == NodeColumns.CLIENT && own == columns().first()) {
      far = own - LABELS - Glyphs.width(row.label() + repeats()) - 1; // the label stands there
    }
    far = Math.max(near, far);
    return other > own
        ? Range.closedOpen(own + near, own + far)
        : Range.closedOpen(own - far + 1, own - near + 1);
  }

  private int room(Hop hop) {
    return Math.max(0, free(hop).upperEndpoint() - free(hop).lowerEndpoint() - AROUND_WORDS);
  }

  private boolean fits(Hop hop, String text) {
    return text.isEmpty() || (Glyphs.width(text) <= room(hop) && !isStoppedByWall(hop));
  }

  private void onArrow(Hop hop, String text, Ink ink) {
    if (!text.isEmpty()) {
      int margin = (room(hop) - Glyphs.width(text) + 1) / 2;
      words(free(hop).lowerEndpoint() + margin, text, room(hop), ink);
    }
  }

  private boolean isStoppedByWall(Hop hop) {
    return hop.fate() == Fate.LOST && !wallsOnTheWay(hop).isEmpty();
  }

  private List<Integer> wallsOnTheWay(Hop hop) {
    int from = x(hop.from());
    int to = x(hop.to());
    return !new NodeId(hop.from()).isNode() || !new NodeId(hop.to()).isNode()
        ? List.of()
        : lifelines.walls(row.at()).stream()
            .filter(wall -> wall > Math.min(from, to) && wall < Math.max(from, to))
            .sorted(Comparator.comparingInt(wall -> Math.abs(wall - from)))
            .toList();
  }

  /** The cell of the arrow's head. A message that has not arrived ends short. */
  int end(Hop hop) {
    int from = x(hop.from());
    int to = x(hop.to());
    int toward = Integer.signum(to - from);
    if (row.kind() == Kind.LINK) {
      return to;
    }
    if (isStoppedByWall(hop)) {
      return wallsOnTheWay(hop).get(0);
    }
    int before = hop.fate() == Fate.ARRIVED ? 1 : Math.min(3, (columns().width + 1) / 2);
    return to - toward * before;
  }

  /** Draws the line from the sender up to a cell. */
  void stroke(Hop hop, int end, char style) {
    int from = x(hop.from());
    line.part(Math.min(from, end), 0, Math.abs(end - from) + 1, 1)
        .row(0, style, look.hops().apply(hop));
  }

  /** Draws the start and the head, over the lines of the other hops. */
  private void ends(Hop hop, List<Hop> all) {
    Ink ink = look.hops().apply(hop);
    start(hop, all);
    boolean right = x(hop.to()) > x(hop.from());
    if (row.kind() == Kind.LINK) {
      line.put(end(hop), 0, lifelines.junction(hop.to(), row.at(), right, !right), ink);
      return;
    }
    char head =
        switch (hop.fate()) {
          case ARRIVED -> right ? '▶' : '◀';
          case LOST -> Sign.LOST.glyph();
          case HELD -> Sign.WAITS.glyph();
          case OPEN -> Sign.OPEN.glyph();
        };
    int to = x(hop.to());
    boolean goesOn =
        hop.fate() == Fate.ARRIVED
            && all.stream().anyMatch(other -> right ? x(other.to()) > to : x(other.to()) < to);
    line.put(goesOn ? to : end(hop), 0, head, ink);
  }

  /** Joins a line with the lifeline of its sender. */
  void start(Hop hop, List<Hop> all) {
    int x = x(hop.from());
    line.put(
        x,
        0,
        lifelines.junction(
            hop.from(),
            row.at(),
            all.stream().anyMatch(one -> covers(one, x - 1)),
            all.stream().anyMatch(one -> covers(one, x + 1))),
        look.hops().apply(hop));
  }

  private boolean covers(Hop hop, int x) {
    return x >= Math.min(x(hop.from()), x(hop.to())) && x <= Math.max(x(hop.from()), x(hop.to()));
  }
}
