// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;

/**
 * Generates starts with many terms, given votes, diverged logs, and logs longer than a request of
 * the program. It prefers those that give the next leader work of a kind that the search has seldom
 * tried. If a start has led to a doubtful step, it also generates similar ones.
 */
final class HardStarts {
  private static final int CANDIDATES = 24;

  /** Terms and indexes get a second digit here, which breaks a comparison as text. */
  private static final int TWO_DIGITS = 10;

  /**
   * The terms of some starts cross one of these numbers. There a number gets another digit, or
   * leaves a small type or the cache of boxed numbers in Java or Python.
   */
  private static final List<Integer> TERM_THRESHOLDS =
      List.of(TWO_DIGITS, TWO_DIGITS, 100, 128, 257, 1_000, 1 << 15, 1 << 16, Past.HIGHEST_TERM);

  /** The same for ids, up to the 53 bits of the contract. */
  private static final List<Long> ID_THRESHOLDS =
      List.of(257L, 1L << 31, 1L << 32, Past.HIGHEST_ID);

  /** The same for the entries that all logs have in common. Long logs are slow. */
  private static final List<Integer> INDEX_THRESHOLDS = List.of(100, 128, 257);

  /**
   * A start, and a node that can win the next election.
   *
   * @param voters just enough for a majority
   * @param others the remaining nodes
   */
  record Opening(
      Past past,
      RunStart start,
      HostedNode leader,
      List<HostedNode> voters,
      List<HostedNode> others) {
    /** Of the remaining nodes, the one that can get the most votes. */
    HostedNode rival() {
      return others.stream()
          .reduce((one, other) -> one.state().end().isOlderThan(other.state().end()) ? other : one)
          .orElseThrow();
    }
  }

  private final ProgramTraits traits;
  private final RaftStage stage;
  private final Random random;
  private final List<Past> doubtful = new ArrayList<>();
  private final Multiset<List<Object>> tried = HashMultiset.create();

  /** In the first stage, the logs have only the empty entries of their leaders. */
  HardStarts(ProgramTraits traits, RaftStage stage, Random random) {
    this.traits = traits;
    this.stage = stage;
    this.random = random;
  }

  /** Remembers an opening in which a step differed from the paper. */
  void doubt(Opening opening) {
    doubtful.add(opening.past());
  }

  Opening next(int nodes) {
    boolean varies = !doubtful.isEmpty() && random.nextBoolean();
    Opening rarest =
        Stream.generate(() ->
                opening(
                    varies ? varied(doubtful.get(random.nextInt(doubtful.size()))) : past(nodes)))
            .limit(varies ? CANDIDATES / 4 : CANDIDATES)
            .map(opening -> Map.entry(opening, timesTried(opening)))
            .min(Map.Entry.comparingByValue())
            .orElseThrow()
            .getKey();
    tried.addAll(kindsOf(rarest));
    return !varies && nodes == 3 && stage.includes(RaftStage.REPLICATION) && random.nextInt(16) == 0
        ? opening(afterCommonEntries(rarest.past()))
        : rarest;
  }

  private int timesTried(Opening opening) {
    return kindsOf(opening).stream().mapToInt(tried::count).min().orElseThrow();
  }

  private Past past(int nodes) {
    List<Past.Election> elections = new ArrayList<>();
    // Long logs are slow, and three nodes show what a limit does.
    int longTerms = nodes == 3 || traits.batch() < TWO_DIGITS ? random.nextInt(3) : 0;
    for (int left = 1 + random.nextInt(random.nextInt(8) == 0 ? 14 : 5); left > 0; left--) {
      int count = random.nextInt(3);
      if (longTerms > 0 && random.nextBoolean()) {
        longTerms--;
        count = (traits.batch() == 0 ? TWO_DIGITS : traits.batch()) - 1 + random.nextInt(6);
      }
      int newTerms =
          elections.isEmpty() && random.nextInt(3) == 0
              ? pick(TERM_THRESHOLDS) - random.nextInt(3)
              : Math.min(1, random.nextInt(8));
      elections.add(election(nodes, newTerms, random.nextInt(nodes), count));
    }
    long lastId = random.nextInt(4) == 0 ? pick(ID_THRESHOLDS) - 2 : 0;
    return new Past(
        nodes, traits.emptyEntry(), stage.includes(RaftStage.COMMIT), lastId, elections);
  }

  /** The same past, after a first leader has copied many entries to all nodes. */
  private Past afterCommonEntries(Past past) {
    List<Integer> peers = IntStream.range(1, past.nodes()).boxed().toList();
    Map<Integer, Integer> missing = new TreeMap<>();
    peers.forEach(peer -> missing.put(peer, 0));
    int writes = pick(INDEX_THRESHOLDS) - 1 - random.nextInt(3);
    return past.replacing(
        0, List.of(new Past.Election(1, 0, peers, writes, missing), past.elections().getFirst()));
  }

  private Past.Election election(int nodes, int newTerms, int candidate, int writes) {
    List<Integer> peers =
        shuffled(IntStream.range(0, nodes).filter(node -> node != candidate).boxed().toList());
    Map<Integer, Integer> missing = new TreeMap<>();
    for (int node : peers) {
      if (random.nextInt(5) < 2) {
        missing.put(node, random.nextInt(random.nextInt(4) == 0 ? writes + 3 : 3));
      }
    }
    return new Past.Election(
        newTerms,
        candidate,
        peers.subList(0, nodes / 2 + random.nextInt(nodes - nodes / 2)),
        stage.includes(RaftStage.REPLICATION) ? writes : 0,
        missing);
  }

  /** The same past, but one election has other voters, copies and writes, or a rival follows it. */
  private Past varied(Past past) {
    int place = random.nextInt(past.elections().size());
    Past.Election old = past.elections().get(place);
    if (random.nextBoolean()) {
      return past.replacing(
          place, List.of(old, election(past.nodes(), 1, random.nextInt(past.nodes()), 1)));
    }
    int writes = Math.max(0, old.writes() - 2 + random.nextInt(6));
    return past.replacing(
        place, List.of(election(past.nodes(), old.newTerms(), old.candidate(), writes)));
  }

  /** The node with the newest log can always win. */
  private Opening opening(Past past) {
    RunStart start = past.start();
    List<HostedNode> nodes = shuffled(start.nodes());
    for (HostedNode leader : nodes) {
      List<HostedNode> peers = nodes.stream().filter(node -> !node.equals(leader)).toList();
      List<HostedNode> voters =
          peers.stream()
              .filter(peer -> !leader.state().end().isOlderThan(peer.state().end()))
              .limit(nodes.size() / 2)
              .toList();
      if (voters.size() == nodes.size() / 2) {
        return new Opening(
            past,
            start,
            leader,
            voters,
            peers.stream().filter(peer -> !voters.contains(peer)).toList());
      }
    }
    throw new IllegalStateException("one log is at least as new as all others");
  }

  /** How the logs of a voter and of another node differ from the leader's. */
  private List<List<Object>> kindsOf(Opening opening) {
    HostedNode leader = opening.leader();
    HostedNode other = opening.others().get(0);
    boolean newerRival = other.state().end().term() > leader.state().end().term();
    return Stream.of(opening.voters().get(0), other)
        .<List<Object>>map(peer -> {
          int common = ProgramEntry.commonPrefix(leader.log(), peer.log());
          return List.of(
              peer.equals(other),
              newerRival,
              peer.log().size() > leader.log().size(),
              scale(common),
              scale(leader.log().size() - common),
              scale(peer.log().size() - common),
              // A leader that goes back by whole terms sends the common entries again.
              peer.state().termAt(common + 1L) == peer.state().termAt(common)
                  && common < leader.log().size(),
              opening.start().committed().size() > traits.batch());
        })
        .toList();
  }

  /** No entry, some entries, or enough to fill a request. */
  private int scale(int entries) {
    return entries == 0 ? 0 : entries < Math.max(2, traits.batch()) ? 1 : 2;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> List<T> shuffled(List<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }
}
