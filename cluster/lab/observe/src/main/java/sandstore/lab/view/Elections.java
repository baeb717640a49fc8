package sandstore.lab.view;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import sandstore.lab.view.ClusterView.Election;
import sandstore.wire.NodeId;

/**
 * Counts the votes of the observed elections while an event is folded. An election ends without a
 * leader only when no candidate is left or a later term has a leader. Until then, a delayed vote
 * may still decide it. A late report of a winner changes the outcome to won.
 */
final class Elections {

  private List<Election> all;

  Elections(List<Election> all) {
    this.all = all;
  }

  List<Election> list() {
    return all;
  }

  void addCandidate(NodeId candidate, long term) {
    change(
        term,
        e -> e.outcome().equals("open") ? with(e, e.tally(), plus(e.candidates(), candidate)) : e);
  }

  void voted(NodeId voter, NodeId candidate, long term) {
    if (voter.equals(candidate)) {
      addCandidate(candidate, term);
    }
    change(term, e -> with(e, tallied(e.tally(), voter, candidate), e.candidates()));
  }

  /** Records the winner, and closes the open elections of earlier terms. */
  void won(NodeId leader, long term) {
    change(
        term,
        e -> new Election(e.term(), e.tally(), List.of(), Optional.of(leader), "won", e.voters()));
    all = all.stream().map(e -> e.term() < term ? closed(e) : e).toList();
  }

  /** Like {@link #won}, for another node's report. It ignores a term without a known election. */
  void confirmWinner(NodeId leader, long term) {
    if (all.stream().anyMatch(e -> e.term() == term)) {
      won(leader, term);
    }
  }

  /**
   * Records the voters of an election, as a candidate's configuration has them. Once the election
   * has a winner, only that node's configuration counts.
   */
  void setVoters(NodeId candidate, long term, List<NodeId> voters) {
    if (!voters.isEmpty()) {
      all =
          all.stream()
              .map(e ->
                  e.term() == term
                          && (e.voters().isEmpty()
                              || e.leader().orElse(candidate).equals(candidate))
                      ? withVoters(e, voters)
                      : e)
              .toList();
    }
  }

  /** Like {@link #setVoters}, but only for a known candidate of an election without voters. */
  void setMissingVoters(NodeId candidate, long term, List<NodeId> voters) {
    all =
        all.stream()
            .map(e ->
                e.term() == term && e.voters().isEmpty() && hasCandidate(e, candidate)
                    ? withVoters(e, voters)
                    : e)
            .toList();
  }

  private static boolean hasCandidate(Election e, NodeId node) {
    return e.tally().containsKey(node)
        || e.candidates().contains(node)
        || e.leader().equals(Optional.of(node));
  }

  private static Election withVoters(Election e, List<NodeId> voters) {
    return new Election(e.term(), e.tally(), e.candidates(), e.leader(), e.outcome(), voters);
  }

  /** Withdraws the node from all elections except that of {@code term}. Use -1 for all. */
  void withdrawExcept(NodeId node, long term) {
    all = all.stream().map(e -> e.term() == term ? e : without(e, node)).toList();
  }

  private static Election without(Election e, NodeId node) {
    if (!e.candidates().contains(node)) {
      return e;
    }
    List<NodeId> left = e.candidates().stream().filter(c -> !c.equals(node)).toList();
    Election fewer = with(e, e.tally(), left);
    return left.isEmpty() ? closed(fewer) : fewer;
  }

  private static Election closed(Election e) {
    return e.outcome().equals("open")
        ? new Election(e.term(), e.tally(), List.of(), Optional.empty(), "none", e.voters())
        : e;
  }

  private static Election with(
      Election e, SortedMap<NodeId, List<NodeId>> tally, List<NodeId> campaigning) {
    return new Election(e.term(), tally, campaigning, e.leader(), e.outcome(), e.voters());
  }

  private static SortedMap<NodeId, List<NodeId>> tallied(
      SortedMap<NodeId, List<NodeId>> tally, NodeId voter, NodeId candidate) {
    SortedMap<NodeId, List<NodeId>> next = new TreeMap<>(tally);
    next.put(candidate, plus(next.getOrDefault(candidate, List.of()), voter));
    return Collections.unmodifiableSortedMap(next);
  }

  private static List<NodeId> plus(List<NodeId> list, NodeId one) {
    return Stream.concat(list.stream(), Stream.of(one)).distinct().toList();
  }

  /** Changes the election of a term. Creates it first if necessary. */
  private void change(long term, UnaryOperator<Election> change) {
    TreeMap<Long, Election> byTerm = new TreeMap<>();
    byTerm.put(
        term,
        new Election(
            term, Collections.emptySortedMap(), List.of(), Optional.empty(), "open", List.of()));
    all.forEach(e -> byTerm.put(e.term(), e));
    byTerm.computeIfPresent(term, (t, e) -> change.apply(e));
    all = byTerm.values().stream().skip(Math.max(0, byTerm.size() - Election.MAX_KEPT)).toList();
  }
}
