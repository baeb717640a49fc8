package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.history.FaultPeriod;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.Operation.Outcome;
import sandstore.lab.history.OperationType;

/**
 * Shrinks a history that is not linearizable until a person can read it.
 *
 * <p>If the history is long and each value is written once, {@link ZoneAnalysis} names the
 * contradicting operations directly.
 *
 * <p>After each step, the rest must still be impossible, and the step must not be the cause. For
 * example, removing a write would make each read of its value look wrong. The steps:
 *
 * <ol>
 *   <li>Remove the operations that were invoked after the culprit returned.
 *   <li>Replace a prefix by the states that were possible at its end. A pending operation that may
 *       have taken effect by then becomes open.
 *   <li>Remove read-only operations while the rest stays impossible.
 *   <li>Do the same for writes on whose value no other operation depends.
 * </ol>
 */
final class CounterexampleSearch {
  /** A picture with more initial states explains nothing. */
  private static final int MAX_STARTS = 4;

  private static final int MAX_TRIES = 3000;
  private static final long TRY_BYTES = 32L << 20;

  /** Up to this number of operations, the search uses no shortcuts. */
  private static final int MAX_SHORT_HISTORY = 2000;

  /** The window in which the culprit is searched first, around the return that an engine named. */
  private static final int RETURNS_AHEAD = 512;

  private static final int RETURNS_BACK = 16;

  /** All operations on the key that can change the verdict. */
  private final SubHistory all;

  private final long bytes;
  private final EngineRace engines;
  private Operation culprit;
  private int tries;

  /**
   * @param all a pruned history that is not linearizable
   * @param earliest the culprit does not return before this operation
   * @param bytes the memory limit
   */
  CounterexampleSearch(SubHistory all, Operation earliest, long bytes, EngineRace engines) {
    this.all = all;
    this.culprit = earliest;
    this.bytes = bytes;
    this.engines = engines;
  }

  private Operation findCulprit() throws InterruptedException {
    List<PossibleStates> moments = all.size() > MAX_SHORT_HISTORY ? lastMoments(all) : List.of();
    if (!moments.isEmpty()) {
      PossibleStates moment = moments.get(Math.max(0, moments.size() - RETURNS_BACK));
      Optional<Operation> near =
          CulpritSearch.find(window(moment), culprit, RETURNS_AHEAD, h -> rejectsFrom(moment, h));
      if (near.isPresent()) {
        return near.get();
      }
    }
    return CulpritSearch.find(all, culprit, Integer.MAX_VALUE, engines::rejects).orElse(culprit);
  }

  /**
   * The operations from a moment until {@link #RETURNS_AHEAD} returns after the suspected culprit.
   */
  private SubHistory window(PossibleStates moment) {
    long end =
        all.operations().stream()
            .mapToLong(Operation::returned)
            .filter(r -> r > culprit.returned() && r != Operation.NEVER)
            .sorted()
            .limit(RETURNS_AHEAD + 1L)
            .max()
            .orElse(culprit.returned());
    return all.filter(o -> o.returned() > moment.time() && o.invoked() <= end);
  }

  /**
   * @param unpruned all operations on the key
   */
  Counterexample run(List<Operation> unpruned, List<FaultPeriod> faults)
      throws InterruptedException {
    List<Operation> few =
        all.size() > MAX_SHORT_HISTORY ? ZoneAnalysis.contradiction(all, culprit) : null;
    if (few != null && few.size() <= MAX_SHORT_HISTORY) {
      return explain(all.with(few).until(culprit), 0, unpruned, faults);
    }
    culprit = findCulprit();
    SubHistory prefix = all.until(culprit);
    // Without the culprit the prefix is linearizable, so each moment has a possible state.
    List<PossibleStates> moments = lastMoments(prefix.filter(o -> !o.equals(culprit)));
    // The first pass takes known states only. Appending to an unknown text would be wrong.
    for (int pass = 0; pass < (prefix.has(OperationType.APPEND) ? 1 : 2); pass++) {
      for (int i = moments.size() - 1; i >= 0; i--) {
        SubHistory later = since(prefix, moments.get(i));
        boolean usable = pass == 1 || !later.starts().contains(Register.UNREAD);
        boolean readable = later.starts().size() <= MAX_STARTS && hasWriteBeforeCulprit(later);
        if (usable && readable && impossible(later)) {
          return explain(later, moments.get(i).time(), unpruned, faults);
        }
      }
    }
    return explain(prefix, 0, unpruned, faults);
  }

  /** Whether the history is impossible from each configuration of a moment. */
  private boolean rejectsFrom(PossibleStates moment, SubHistory history)
      throws InterruptedException {
    for (PossibleStates.Configuration one : moment.configurations()) {
      if (!engines.rejects(since(history, new PossibleStates(moment.time(), List.of(one))))) {
        return false;
      }
    }
    return true;
  }

  private List<PossibleStates> lastMoments(SubHistory history) {
    SubHistory input =
        history.size() > MAX_SHORT_HISTORY ? LookaheadRegister.apply(history) : history;
    return JustInTimeSearch.lastMoments(input, MemoryBudget.of(bytes));
  }

  /** The rest of the history after a moment. */
  private static SubHistory since(SubHistory history, PossibleStates moment) {
    List<PossibleStates.Configuration> possible = moment.configurations();
    List<Operation> left = new ArrayList<>();
    for (Operation o : history.filter(later -> later.returned() > moment.time()).operations()) {
      long linearized = possible.stream().filter(c -> c.taken().contains(o.number())).count();
      if (linearized == 0) {
        left.add(o);
      } else if (linearized < possible.size()) {
        left.add(o.returningBy(Operation.NEVER));
      }
    }
    List<Object> starts = possible.stream().map(c -> c.state()).distinct().toList();
    return new SubHistory(history.key(), history.model(), starts, left);
  }

  /** The picture needs such a write to show what the culprit conflicts with. */
  private boolean hasWriteBeforeCulprit(SubHistory history) {
    return history.operations().stream()
        .anyMatch(o -> o.outcome() == Outcome.OK && !o.readOnly() && o.precedes(culprit));
  }

  private boolean impossible(SubHistory history) throws InterruptedException {
    return tries++ < MAX_TRIES && engines.rejects(history);
  }

  private SubHistory minimize(SubHistory history) throws InterruptedException {
    SubHistory small = history;
    int before;
    do {
      before = small.size();
      small = without(small, small.filter(Operation::readOnly).operations());
      for (Operation o : small.operations()) {
        if (small.model() instanceof Register && isUnusedWrite(o, small.operations())) {
          small = without(small, List.of(o));
        }
      }
    } while (small.size() < before);
    return small;
  }

  /** Removes as many candidates as possible. If they cannot all go, tries each half. */
  private SubHistory without(SubHistory history, List<Operation> candidates)
      throws InterruptedException {
    if (candidates.isEmpty()) {
      return history;
    }
    Set<Operation> gone = new HashSet<>(candidates);
    SubHistory smaller = history.filter(o -> !gone.contains(o));
    boolean keepsWrite = hasWriteBeforeCulprit(smaller) || !hasWriteBeforeCulprit(history);
    if (keepsWrite && impossible(smaller)) {
      return smaller;
    }
    if (candidates.size() == 1) {
      return history;
    }
    int half = candidates.size() / 2;
    SubHistory first = without(history, candidates.subList(0, half));
    return without(first, candidates.subList(half, candidates.size()));
  }

  /**
   * Whether this is a write on which no other operation depends: none reads or expects its value,
   * none appends, and no compare-and-set fails.
   */
  private static boolean isUnusedWrite(Operation writer, List<Operation> operations) {
    HistoryValue value = writer.written();
    return value != null
        && operations.stream()
            .filter(o -> o.number() != writer.number())
            .noneMatch(
                o -> o.mismatch() || o.is(OperationType.APPEND) || value.equals(o.expected()));
  }

  /**
   * Minimizes an impossible part of the history, which begins at {@code from}, and describes it.
   */
  private Counterexample explain(
      SubHistory part, long from, List<Operation> unpruned, List<FaultPeriod> faults)
      throws InterruptedException {
    SubHistory minimal = part.size() <= MAX_SHORT_HISTORY ? minimize(part) : part;
    Operation named = JustInTimeSearch.check(minimal, MemoryBudget.of(TRY_BYTES)).culprit();
    Operation end = named == null ? culprit : named;
    SubHistory small = minimal.filter(o -> !end.precedes(o));
    Set<Object> found = new ObservableValues(part, end, engines).find(unpruned);
    Map<Integer, Operation> originals = new HashMap<>();
    all.operations().forEach(o -> originals.put(o.number(), o));
    List<Operation> shown =
        small.operations().stream().map(o -> originals.getOrDefault(o.number(), o)).toList();
    PossibleAnswers answers = PossibleAnswers.find(small, end);
    long shownFrom = from > 0 ? from : shown.get(0).invoked();
    int earlier = all.filter(o -> o.returned() <= from).size();
    return new Counterexample(
        small.key(),
        small.model().name(),
        small.starts().stream().map(small.model()::shown).distinct().toList(),
        earlier,
        all.size() - earlier - shown.size(),
        shown,
        from,
        originals.getOrDefault(end.number(), end),
        new ViolationText(all, small, end, found.isEmpty() ? answers.states() : found).sentences(),
        answers.order(),
        faults.stream().filter(f -> f.from() <= end.returned() && f.to() >= shownFrom).toList());
  }
}
