package sandstore.shell.view.network;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventImportance;
import sandstore.lab.eventtext.HeldMessageSentences;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.ClusterView.Election;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.Health;
import sandstore.shell.view.LegendEntry;
import sandstore.shell.view.Moment;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.PartitionSides;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.events.EventList;
import sandstore.shell.view.events.EventRows;
import sandstore.shell.view.screen.Frame;
import sandstore.wire.NodeId;

/** Shows the nodes, the links between them, and the latest election. */
@AutoService(View.class)
public final class Overview implements View {
  private static final int REACH = 20_000;

  @Override
  public Info info() {
    return new Info("overview", 1, "who leads, which nodes run, what they send to each other", "");
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of(
        new LegendEntry("\u2605 \u25cf \u25c7", "a leader, a follower or backup, a candidate"),
        new LegendEntry("\u25cb \u2016 \u2716", "a learner, a paused node, a dead node"),
        new LegendEntry("t3", "the node is in term 3"),
        new LegendEntry("log 8 commit 7", "its last entry is 8, its last known committed one 7"),
        new LegendEntry(
            "\u2501\u2501\u2501\u2500\u2500\u2591\u2591", "how long it has heard no leader"),
        new LegendEntry(
            "\u2591 \u2593", "the half in which it campaigns; \u2593 is time that has passed"),
        new LegendEntry("H A V P", "Heartbeat, AppendEntries, RequestVote, PreVote"),
        new LegendEntry("S T R C M", "snapshot, TimeoutNow, ReadIndex, chunk, metadata"),
        new LegendEntry(
            "A\u2192 A\u2026 A\u2573", "a message that came, has no answer yet, was lost"),
        new LegendEntry("[A node1.3]", "a held message: deliver node1.3 lets it go"),
        new LegendEntry("\u2573", "on a link: cut"),
        new LegendEntry("last", "the last entry in the node's log"),
        new LegendEntry("commit", "the last entry that the node knows to be committed"),
        new LegendEntry("applied", "the last entry whose change the node has made"),
        new LegendEntry("2<", "an older term than that of other nodes"),
        new LegendEntry("\u25a0 \u2718 \u25a1", "a vote that was given, refused, not heard of"),
        new LegendEntry("quorum 2: 3", "2 votes are needed, and 3 voters reach each other"));
  }

  @Override
  public void draw(Canvas canvas, Moment moment, ViewOptions viewOptions) {
    HeartbeatAges heartbeatAges = HeartbeatAges.in(moment);
    if (canvas.width() >= 100) {
      int right = Math.max(60, Math.min(84, canvas.width() * 42 / 100));
      ring(
          canvas.part(0, 0, canvas.width() - right, canvas.height()),
          moment,
          heartbeatAges,
          viewOptions);
      side(
          canvas.part(canvas.width() - right, 0, right, canvas.height()),
          moment,
          heartbeatAges,
          viewOptions);
    } else if (viewOptions.swapped()) {
      side(canvas, moment, heartbeatAges, viewOptions);
    } else {
      int below = moment.view().nodes().size() + 3;
      int above = canvas.height() - below;
      boolean both = above >= 12;
      ring(
          canvas.part(0, 0, canvas.width(), both ? above : canvas.height()),
          moment,
          heartbeatAges,
          viewOptions);
      if (both) {
        Canvas panel = canvas.part(0, above, canvas.width(), below).panel("Nodes");
        NodeTable.draw(panel, moment, heartbeatAges);
      }
    }
  }

  private static void ring(
      Canvas canvas, Moment moment, HeartbeatAges heartbeatAges, ViewOptions viewOptions) {
    Canvas inside = canvas.panel("Network");
    if (inside.height() >= 10) {
      String legend = "H heartbeat A append V vote P pre-vote ? more";
      int at = Math.max(2, canvas.width() - legend.length() - 4);
      canvas.fitted(at, canvas.height() - 1, " " + legend + " ", canvas.width() - 4, Ink.DIM);
    }
    Network.draw(inside, moment, heartbeatAges, viewOptions.chatter());
  }

  private static void side(
      Canvas canvas, Moment moment, HeartbeatAges heartbeatAges, ViewOptions viewOptions) {
    ClusterView view = moment.view();
    int nodes = view.nodes().size() + 3;
    Canvas table = canvas.part(0, 0, canvas.width(), nodes).panel("Nodes");
    NodeTable.draw(table, moment, heartbeatAges);
    int y = nodes;
    if (!viewOptions.as().isEmpty()) {
      int rows = Math.min(view.nodes().size() + 4, canvas.height() - y);
      Canvas panel =
          canvas.part(0, y, canvas.width(), rows).panel("What " + viewOptions.as() + " believes");
      Belief.draw(panel, view, viewOptions.as());
      y += rows;
    }
    if (!view.voters().isEmpty()) {
      int candidates = view.elections().isEmpty() ? 0 : candidates(view);
      int rows = Math.min(candidates + 3, canvas.height() - y);
      Canvas whole = canvas.part(0, y, canvas.width(), rows);
      Canvas panel = whole.panel("Latest election");
      String legend = " \u25a0 has  \u2718 no  \u25a1 not heard ";
      whole.textTo(whole.width() - 2, rows - 1, legend, Ink.DIM);
      VoteTally.draw(panel, moment);
      y += rows;
    }
    if (canvas.height() - y >= 3) {
      recent(canvas.part(0, y, canvas.width(), canvas.height() - y).panel("Lately"), moment);
    }
  }

  private static int candidates(ClusterView view) {
    Election last = view.elections().get(view.elections().size() - 1);
    Set<NodeId> candidates = new HashSet<>(last.tally().keySet());
    candidates.addAll(last.campaigning());
    return candidates.size();
  }

  /** The newest event is at the bottom. */
  private static void recent(Canvas canvas, Moment moment) {
    List<LabEvent> events =
        moment.newest(
            canvas.height(),
            REACH,
            e ->
                EventImportance.of(e.event()) != EventImportance.ROUTINE
                    || EventList.userAction(e.event()));
    int room = canvas.width() - EventList.CLOCK - 1;
    List<EventRows> rows = EventRows.of(events, room, canvas.height(), e -> true);
    int y = EventRows.height(rows);
    for (EventRows row : rows) {
      y -= row.lines().size();
      canvas.text(0, y, EventList.clock(moment, row.event()), Ink.DIM);
      Ink ink = EventList.ink(row.event().event());
      for (int i = 0; i < row.lines().size(); i++) {
        canvas.fitted(EventList.CLOCK + 1, y + i, row.lines().get(i), room, ink);
      }
    }
  }

  @Override
  public List<String> describe(Moment moment) {
    ClusterView view = moment.view();
    List<String> lines = new ArrayList<>();
    String leader =
        view.leaders().isEmpty()
            ? "no node leads"
            : view.leaders().stream()
                .map(n -> n.id() + " leads in term " + n.term())
                .collect(Collectors.joining(", and "));
    lines.add(view.topology() + " with " + view.nodes().size() + " nodes: " + leader + ".");
    List<List<NodeId>> sides = PartitionSides.of(view);
    if (sides.size() > 1) {
      for (List<NodeId> side : sides) {
        String names = side.stream().map(NodeId::name).collect(Collectors.joining(", "));
        lines.add("On one side: " + names + ", " + PartitionSides.votes(view, side) + ".");
      }
    }
    String faults = Frame.faults(view);
    lines.add(faults.isEmpty() ? "No faults are in force." : "In force: " + faults + ".");
    if (!SafetySetting.words(view).isEmpty()) {
      lines.add(SafetySetting.words(view) + ".");
    }
    view.heldMessagesView()
        .held()
        .forEach(
            h -> lines.add(h.id() + " waits: " + HeldMessageSentences.message(h.message()) + "."));
    HeartbeatAges heartbeatAges = HeartbeatAges.in(moment);
    for (NodeView n : view.nodes().values()) {
      lines.add(node(moment, n, heartbeatAges));
    }
    if (!view.elections().isEmpty()) {
      Election last = view.elections().get(view.elections().size() - 1);
      VoteTally.of(moment, last)
          .forEach(
              r -> lines.add("Election for term " + last.term() + ": " + VoteTally.words(r) + "."));
    }
    return lines;
  }

  private static String node(Moment moment, NodeView n, HeartbeatAges heartbeatAges) {
    String heardWords = "";
    if (HeartbeatAges.waits(n)) {
      var age = heartbeatAges.ageMillis(moment, n);
      heardWords =
          age.isPresent()
              ? ", heard a leader " + age.getAsLong() + " ms ago"
              : ", has heard no leader for longer than two timeouts";
    }
    return "%s is %s in term %s, log up to %s, committed %s, applied %s%s."
        .formatted(
            n.id(),
            NodeSymbol.word(n),
            n.term(),
            n.lastIndex(),
            n.commitIndex(),
            n.appliedIndex(),
            heardWords);
  }

  /** What one node knows about the cluster. */
  public static final class Belief {
    private Belief() {}

    static void draw(Canvas canvas, ClusterView view, String name) {
      int y = 0;
      for (String[] line : lines(view, name)) {
        canvas.fitted(0, y++, line[0], canvas.width(), line[1].isEmpty() ? Ink.PLAIN : Ink.WARN);
      }
    }

    /**
     * Pairs of a sentence and the difference to the lab's view; the difference is empty if there is
     * none.
     */
    public static List<String[]> lines(ClusterView view, String name) {
      List<String[]> lines = new ArrayList<>();
      NodeView n = view.node(new NodeId(name)).orElse(null);
      if (n == null) {
        lines.add(new String[] {"there is no " + name, "!"});
        return lines;
      }
      String leader = n.leader().map(NodeId::name).orElse("no node");
      String actual = view.leader().map(l -> l.id().name()).orElse("no node");
      add(lines, leader + " leads", leader.equals(actual) ? "" : "in fact " + actual);
      add(
          lines,
          "it is term " + n.term(),
          n.term() == view.term() ? "" : "others are in " + view.term());
      long commit = view.nodes().values().stream().mapToLong(NodeView::commitIndex).max().orElse(0);
      add(
          lines,
          "committed up to " + n.commitIndex(),
          n.commitIndex() == commit ? "" : "another node knows " + commit);
      for (Map.Entry<NodeId, Health> peer : n.health().entrySet()) {
        boolean lives = view.node(peer.getKey()).map(NodeView::alive).orElse(false);
        boolean believed = peer.getValue() == Health.ALIVE;
        add(
            lines,
            peer.getKey() + " is " + peer.getValue().name().toLowerCase(Locale.ROOT),
            lives == believed ? "" : lives ? "it runs" : "it does not run");
      }
      return lines;
    }

    private static void add(List<String[]> to, String words, String differs) {
      to.add(
          new String[] {
            words + (differs.isEmpty() ? "" : "   \u2190 differs: " + differs), differs
          });
    }
  }
}
