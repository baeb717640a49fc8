package sandstore.shell.view.network;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.ClusterView.Election;
import sandstore.proto.Event;
import sandstore.shell.view.Moment;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/** The votes for one candidate: given, refused, or unknown. */
record VoteTally(
    long term, NodeId candidate, List<NodeId> has, List<NodeId> no, List<NodeId> waiting) {
  private static final long REACH_MILLIS = 20_000;
  private static final int REACH = 8_000;

  /** A tally for each candidate of the latest election. */
  static List<VoteTally> latest(Moment moment) {
    List<Election> elections = moment.view().elections();
    if (elections.isEmpty()) {
      return List.of();
    }
    Election election = elections.get(elections.size() - 1);
    List<NodeId> voters = election.voters();
    List<LabEvent> asked = new ArrayList<>();
    if (election.term() >= moment.view().term() - 1) {
      moment.recent(REACH_MILLIS, REACH).stream().filter(e -> vote(e.event())).forEach(asked::add);
    }
    List<RpcCall> calls = RpcCall.in(asked);
    TreeSet<NodeId> candidates = new TreeSet<>(election.tally().keySet());
    candidates.addAll(election.candidates());
    List<VoteTally> rows = new ArrayList<>();
    for (NodeId candidate : candidates) {
      List<NodeId> has = election.tally().getOrDefault(candidate, List.of());
      TreeSet<NodeId> no = new TreeSet<>();
      for (RpcCall call : calls) {
        boolean refused =
            call.fate == RpcCall.Fate.ANSWERED
                && !call.answered.getGranted()
                && call.asked.getTerm() == election.term();
        if (refused && call.from.equals(candidate.name())) {
          no.add(new NodeId(call.to));
        }
      }
      election.tally().values().forEach(no::addAll);
      has.forEach(no::remove);
      List<NodeId> waiting =
          voters.stream().filter(v -> !has.contains(v) && !no.contains(v)).toList();
      rows.add(new VoteTally(election.term(), candidate, has, List.copyOf(no), waiting));
    }
    return rows;
  }

  private static boolean vote(Event e) {
    return e.getRpcSent().getKind().equals("RequestVote")
        || e.getRpcAnswered().getKind().equals("RequestVote");
  }

  /** Draws the latest election. */
  static void draw(Canvas canvas, ClusterView view, List<VoteTally> tallies) {
    if (view.elections().isEmpty()) {
      canvas.text(0, 0, "no election yet", Ink.DIM);
      return;
    }
    Election election = view.elections().get(view.elections().size() - 1);
    String needs =
        election.voters().isEmpty()
            ? ""
            : ", needs " + election.quorum().orElseThrow() + " of " + election.voters().size();
    boolean open = !election.outcome().equals("none");
    String how = election.leader().map(l -> "won by " + l).orElse(open ? "open" : "no winner");
    int x = canvas.text(0, 0, "term " + election.term(), Ink.term(election.term()));
    x = canvas.text(x, 0, needs + ": ", Ink.DIM);
    canvas.text(x, 0, how, election.leader().isPresent() ? Ink.LEADER : open ? Ink.WARN : Ink.BAD);
    int y = 1;
    for (VoteTally tally : tallies) {
      Canvas row = canvas.rows(y++, 1);
      x = row.text(0, 0, tally.candidate.name(), Ink.STRONG) + 1;
      x = votes(row, x, Sign.YES, tally.has);
      x = votes(row, x, Sign.NO, tally.no);
      x = votes(row, x, Sign.OPEN, tally.waiting);
      row.text(x + 1, 0, English.count(tally.has.size(), "vote"), Ink.DIM);
    }
  }

  private static int votes(Canvas row, int x, Sign sign, List<NodeId> nodes) {
    String text =
        nodes.stream().map(n -> sign.text() + n.number() + " ").collect(Collectors.joining());
    return row.text(x, 0, text, sign.ink());
  }

  String sentence() {
    String refused = no.isEmpty() ? "" : "; " + names(no) + " voted otherwise or refused";
    String silent = waiting.isEmpty() ? "" : "; no answer from " + names(waiting);
    return "Election for term %s: %s has the votes of %s%s%s."
        .formatted(term, candidate, names(has), refused, silent);
  }

  private static String names(List<NodeId> nodes) {
    return nodes.isEmpty() ? "no node" : Joiner.on(", ").join(nodes);
  }
}
