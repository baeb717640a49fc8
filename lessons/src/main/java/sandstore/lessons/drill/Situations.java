// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import static sandstore.rules.RaftRule.CONFLICTING_ENTRIES;
import static sandstore.rules.RaftRule.DIFFERENT_ENTRY;
import static sandstore.rules.RaftRule.ENTRY_OF_EARLIER_TERM;
import static sandstore.rules.RaftRule.HIGHER_TERM;
import static sandstore.rules.RaftRule.KNOWN_ENTRIES;
import static sandstore.rules.RaftRule.LATE_REPLY;
import static sandstore.rules.RaftRule.LEADER_LEASE;
import static sandstore.rules.RaftRule.MAJORITY_OF_COPIES;
import static sandstore.rules.RaftRule.MAJORITY_OF_VOTES;
import static sandstore.rules.RaftRule.MATCHING_LOG;
import static sandstore.rules.RaftRule.MISSING_ENTRY;
import static sandstore.rules.RaftRule.OLDER_LOG;
import static sandstore.rules.RaftRule.ONE_VOTE_PER_TERM;
import static sandstore.rules.RaftRule.PRE_VOTE;
import static sandstore.rules.RaftRule.RETRY_EARLIER;
import static sandstore.rules.RaftRule.STALE_TERM;
import static sandstore.rules.RaftRule.TOO_FEW_COPIES;
import static sandstore.rules.RaftRule.TOO_FEW_VOTES;
import static sandstore.rules.RaftRule.UP_TO_DATE_LOG;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.rules.CommitRules;
import sandstore.rules.LogPosition;
import sandstore.rules.PeerRole;
import sandstore.rules.PeerState;
import sandstore.rules.RaftDecision;
import sandstore.rules.RaftReply;
import sandstore.rules.RaftRequest;
import sandstore.rules.RaftRule;
import sandstore.rules.RequestKind;
import sandstore.rules.TermLog;
import sandstore.rules.VoteRules;

/** Invents situations for the drill. The same seed gives the same situations. Not thread-safe. */
final class Situations {
  /** The rules that decide about the same kind of message. */
  static final List<List<RaftRule>> GROUPS =
      List.of(
          List.of(STALE_TERM, ONE_VOTE_PER_TERM, OLDER_LOG, UP_TO_DATE_LOG),
          List.of(MAJORITY_OF_VOTES, TOO_FEW_VOTES, HIGHER_TERM, LATE_REPLY),
          List.of(MISSING_ENTRY, DIFFERENT_ENTRY, MATCHING_LOG, KNOWN_ENTRIES, CONFLICTING_ENTRIES),
          List.of(RETRY_EARLIER, MAJORITY_OF_COPIES, TOO_FEW_COPIES, ENTRY_OF_EARLIER_TERM),
          List.of(PRE_VOTE, LEADER_LEASE));

  /** The rules that the drill asks about. */
  static final List<RaftRule> RULES = GROUPS.stream().flatMap(List::stream).toList();

  private static final List<String> VOTERS = List.of("node1", "node2", "node3", "node4", "node5");

  /** A question, and what the rules decide for this node. */
  record Situation(NodeQuestion question, String node, RaftDecision decision) {}

  private final Random random;
  private final List<RaftRule> wanted;
  private final List<RaftRule> round = new ArrayList<>();

  /** The receiver, the sender, and then the other nodes. */
  private final List<String> names = new ArrayList<>(VOTERS);

  /** Creates a source of situations for some of the {@link #RULES}. */
  Situations(long seed, List<RaftRule> wanted) {
    this.random = new Random(seed);
    this.wanted = wanted;
  }

  /** Each round asks about each wanted rule once, in a random order. */
  Situation next() {
    if (round.isEmpty()) {
      round.addAll(wanted);
      Collections.shuffle(round, random);
    }
    RaftRule rule = round.remove(round.size() - 1);
    while (true) {
      Collections.shuffle(names, random);
      Situation drawn =
          switch (random.nextInt(5)) {
            case 0 -> request(RequestKind.VOTE);
            case 1 -> request(RequestKind.PRE_VOTE);
            case 2 -> request(RequestKind.APPEND);
            case 3 -> voteReply();
            default -> appendReply();
          };
      if (drawn.decision().rule() == rule) {
        return drawn;
      }
    }
  }

  /**
   * The two logs share their beginning. Their tails have different terms, as Log Matching demands.
   */
  private Situation request(RequestKind kind) {
    List<Long> common = extended(extended(List.of(1L), 1), 2);
    long ownTail = random.nextInt(3, 5);
    List<Long> own =
        extended(common, random.nextBoolean() ? ownTail : TermLog.of(common).end().term());
    List<Long> other = extended(common, 7 - ownTail);
    long senderTerm =
        Math.max(TermLog.of(other).end().term(), TermLog.of(own).end().term())
            + random.nextInt(1, 3);
    long term = senderTerm + random.nextInt(-1, 2);
    String vote = kind == RequestKind.VOTE && random.nextBoolean() ? names.get(2) : "";
    String leader = kind == RequestKind.PRE_VOTE && random.nextBoolean() ? names.get(2) : "";
    PeerState node =
        new PeerState(
            names.get(0), PeerRole.FOLLOWER, term, vote, leader, TermLog.of(own), 1, VOTERS);
    RaftRequest request =
        kind == RequestKind.APPEND
            ? append(
                names.get(1),
                senderTerm,
                withEntry(other, senderTerm),
                random.nextInt(1, other.size() + 1))
            : new RaftRequest(kind, names.get(1), senderTerm, TermLog.of(other).end(), List.of());
    return new Situation(NodeQuestion.about(node, request), node.name(), request.decisionOf(node));
  }

  private Situation voteReply() {
    TermLog log = TermLog.of(extended(List.of(1L), 2));
    long term = random.nextInt(4, 8);
    PeerState node =
        new PeerState(names.get(0), PeerRole.CANDIDATE, term, names.get(0), "", log, 1, VOTERS);
    RaftReply reply =
        reply(
            new RaftRequest(
                RequestKind.VOTE, node.name(), term - random.nextInt(2), log.end(), List.of()));
    Set<String> counted =
        random.nextBoolean() ? Set.of(node.name()) : Set.of(node.name(), names.get(2));
    return new Situation(
        NodeQuestion.aboutVote(node, reply, counted),
        node.name(),
        VoteRules.onReply(node, reply, counted));
  }

  /**
   * The leader has not committed an entry of its term yet, so at most one other node has such an
   * entry.
   */
  private Situation appendReply() {
    long term = random.nextInt(3, 7);
    List<Long> committed = extended(List.of(1L), 1);
    List<Long> log = withEntry(extended(committed, 2), term);
    PeerState node =
        new PeerState(
            names.get(0),
            PeerRole.LEADER,
            term,
            names.get(0),
            names.get(0),
            TermLog.of(log),
            committed.size(),
            VOTERS);
    RaftReply reply =
        reply(append(node.name(), term, log, random.nextInt(committed.size(), log.size())));
    Map<String, Long> before =
        Map.of(
            names.get(2),
            (long) random.nextInt(committed.size(), log.size() + 1),
            names.get(3),
            (long) committed.size());
    Map<String, Long> after = new HashMap<>(before);
    after.put(node.name(), (long) log.size());
    after.put(reply.sender(), reply.request().lastIndex());
    return new Situation(
        NodeQuestion.aboutEntries(node, reply, before),
        node.name(),
        CommitRules.onReply(node, reply, after));
  }

  private RaftReply reply(RaftRequest request) {
    boolean accepted = random.nextBoolean();
    return new RaftReply(
        request, names.get(1), request.term() + (accepted ? 0 : random.nextInt(2)), accepted);
  }

  private static RaftRequest append(String leader, long term, List<Long> log, int previous) {
    return new RaftRequest(
        RequestKind.APPEND,
        leader,
        term,
        new LogPosition(previous, log.get(previous - 1)),
        List.of(log.get(previous)));
  }

  /** The log with up to two more entries of this term. */
  private List<Long> extended(List<Long> log, long term) {
    return Stream.concat(log.stream(), Collections.nCopies(random.nextInt(3), term).stream())
        .toList();
  }

  private static List<Long> withEntry(List<Long> log, long term) {
    return Stream.concat(log.stream(), Stream.of(term)).toList();
  }
}
