// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramState;

/**
 * The saved states with which the nodes of a run start. A program is a pure function of its state,
 * so any run can begin as a restart. Immutable.
 */
public final class RunStart {
  private static final int MAX_ENTRIES = 5_000;

  /** An id has at most 53 bits, also after the proposals of a run. */
  static final long MAX_ID = (1L << 53) - 10_000;

  private static final Pattern LINE =
      Pattern.compile("start node([1-5]) term ([0-9]{1,9}) vote (none|node[1-5]) log(.*)");
  private static final Pattern COMMIT =
      Pattern.compile("start (node[1-5]) committed ([1-9][0-9]{0,5}) in term ([0-9]{1,9})");
  private static final Pattern ENTRIES =
      Pattern.compile("([1-9][0-9]{0,8}):([0-9]{1,16})(?:-([0-9]{1,16}))?");

  /** The last commit before the run. The nodes have forgotten it, but must not lose its entries. */
  public record PastCommit(int index, String leader, long term) {}

  private final List<ProgramState> states;
  private final Optional<PastCommit> commit;
  private final Supplier<List<RunStart>> simpler;

  RunStart(
      List<ProgramState> states, Optional<PastCommit> commit, Supplier<List<RunStart>> simpler) {
    this.commit = commit;
    this.states = List.copyOf(states);
    this.simpler = simpler;
  }

  /** So many new nodes, from 3 to 5. */
  public static RunStart empty(int nodes) {
    return new RunStart(
        Collections.nCopies(nodes, ProgramState.INITIAL), Optional.empty(), List::of);
  }

  /** The name of a node, by its place from 0. */
  static String name(int place) {
    return "node" + (place + 1);
  }

  /** The nodes before the first step. */
  public List<HostedNode> nodes() {
    List<String> names = IntStream.range(0, size()).mapToObj(RunStart::name).toList();
    return IntStream.range(0, size())
        .mapToObj(i -> HostedNode.started(names.get(i), names, states.get(i)))
        .toList();
  }

  /** The number of nodes. */
  public int size() {
    return states.size();
  }

  /** Whether all nodes are new. */
  public boolean isEmpty() {
    return states.stream().allMatch(ProgramState.INITIAL::equals);
  }

  public Optional<PastCommit> commit() {
    return commit;
  }

  /** The entries of that commit. The newest log has them all. */
  List<ProgramEntry> committed() {
    List<ProgramEntry> log =
        states.stream()
            .reduce((one, other) -> one.end().isOlderThan(other.end()) ? other : one)
            .orElseThrow()
            .log();
    return log.subList(0, Math.min(log.size(), commit.map(PastCommit::index).orElse(0)));
  }

  /** The entries of all logs. */
  Stream<ProgramEntry> entries() {
    return states.stream().flatMap(state -> state.log().stream());
  }

  /** Starts with a shorter past, which a correct Raft can also reach. */
  List<RunStart> simpler() {
    return simpler.get();
  }

  /**
   * One line for each node that is not new, such as {@code start node1 term 4 vote none log 1:1-15
   * 3:0}. The log has the writes 1 to 15 of term 1, and then an empty entry of term 3. A last line
   * can be like {@code start node1 committed 15 in term 1}.
   */
  public List<String> lines() {
    Stream<String> saved =
        nodes().stream()
            .filter(node -> !node.state().equals(ProgramState.INITIAL))
            .map(node ->
                "start %s term %s vote %s log%s"
                    .formatted(
                        node.name(),
                        node.term(),
                        node.state().votedFor().isEmpty() ? "none" : node.state().votedFor(),
                        text(node.log())));
    Stream<String> committed =
        commit.stream()
            .map(last ->
                "start %s committed %s in term %s"
                    .formatted(last.leader(), last.index(), last.term()));
    return Stream.concat(saved, committed).toList();
  }

  private static String text(List<ProgramEntry> log) {
    StringBuilder text = new StringBuilder();
    int first = 0;
    for (int i = 0; i < log.size(); i++) {
      ProgramEntry entry = log.get(i);
      if (entry.id() == ProgramEntry.NO_OP
          || i + 1 == log.size()
          || !log.get(i + 1).equals(new ProgramEntry(entry.term(), entry.id() + 1))) {
        text.append(" " + entry.term() + ":" + (first < i ? log.get(first).id() + "-" : ""))
            .append(entry.id());
        first = i + 1;
      }
    }
    return text.toString();
  }

  /**
   * This start with the state of one line of {@link #lines}, in any case. Empty if the text is no
   * such line, or if the result breaks the order of terms, Log Matching, or the rule for a commit.
   */
  Optional<RunStart> with(String text) {
    String words = text.replaceAll("(?U)\\s+", " ").toLowerCase(Locale.ROOT);
    Matcher line = COMMIT.matcher(words);
    if (!line.matches()) {
      return withState(LINE.matcher(words));
    }
    var last =
        new PastCommit(
            Integer.parseInt(line.group(2)), line.group(1), Long.parseLong(line.group(3)));
    List<ProgramState> holders =
        states.stream().filter(state -> state.termAt(last.index()) == last.term()).toList();
    return Optional.of(new RunStart(states, Optional.of(last), List::of))
        .filter(unused -> 2 * holders.size() > size());
  }

  private Optional<RunStart> withState(Matcher line) {
    if (!line.matches() || commit.isPresent() || Integer.parseInt(line.group(1)) > size()) {
      return Optional.empty();
    }
    long term = Long.parseLong(line.group(2));
    String vote = line.group(3).replace("none", "");
    List<ProgramEntry> log = new ArrayList<>();
    for (String word : Splitter.on(' ').omitEmptyStrings().split(line.group(4))) {
      Matcher part = ENTRIES.matcher(word);
      if (!part.matches()) {
        return Optional.empty();
      }
      long first = Long.parseLong(part.group(2));
      long last = part.group(3) == null ? first : Long.parseLong(part.group(3));
      if (last < first || last > MAX_ID || log.size() + last - first >= MAX_ENTRIES) {
        return Optional.empty();
      }
      LongStream.rangeClosed(first, last)
          .forEach(id -> log.add(new ProgramEntry(Long.parseLong(part.group(1)), id)));
    }
    var state = new ProgramState(term, vote, List.copyOf(log), ProgramState.Memory.EMPTY);
    int place = Integer.parseInt(line.group(1)) - 1;
    List<ProgramState> all = new ArrayList<>(states);
    all.set(place, state);
    RunStart start = new RunStart(all, commit, List::of);
    HostedNode node = start.nodes().get(place);
    return Optional.of(start)
        .filter(unused ->
            (vote.isEmpty() || node.nodes().contains(vote))
                && state.hasOrderedTerms()
                && SafetyJudge.differentPrefix(node, start.nodes()).isEmpty());
  }
}
