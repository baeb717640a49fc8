// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.invariant;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.proto.InvariantJudged;
import sandstore.proto.InvariantJudged.Coverage;
import sandstore.wire.error.ErrorText;

/**
 * The verdict on one invariant. It publishes each change of the verdict. Thread-safe.
 *
 * <ul>
 *   <li>A violation stays.
 *   <li>Evidence that was missed leaves the invariant unknown for good.
 *   <li>A {@link Check} without a verdict leaves it unknown until that check has one.
 *   <li>It holds only after a check has looked at it.
 * </ul>
 */
final class InvariantTracker implements InvariantFindings {
  private static final Logger LOG = LoggerFactory.getLogger(InvariantTracker.class);
  private static final int MAX_SENTENCES = 20;

  /** A check that can be repeated. Its result replaces its earlier one. */
  enum Check {
    /** Whether the events of all nodes have arrived and were checked. */
    EVENTS,
    HISTORY,
    FINAL
  }

  /** The code of a check. */
  interface Action {
    void run(InvariantFindings findings) throws InterruptedException;
  }

  private final Invariant invariant;
  private final Consumer<InvariantJudged> publisher;
  private final Set<String> violations = new LinkedHashSet<>();
  private final Map<Check, List<String>> undecided = new EnumMap<>(Check.class);
  private @Nullable String missed;
  private List<String> unjudgedPaths = List.of();
  private @Nullable Coverage published;

  InvariantTracker(Invariant invariant, Consumer<InvariantJudged> publisher) {
    this.invariant = invariant;
    this.publisher = publisher;
  }

  Invariant invariant() {
    return invariant;
  }

  @Override
  public synchronized void broken(String sentence, long... events) {
    if (violations.size() < MAX_SENTENCES && violations.add(sentence)) {

      publisher.accept(
          verdict(sentence).setBroken(true).addAllEvents(Longs.asList(events)).build());
    }
  }

  @Override
  public synchronized void unknown(String sentence) {
    if (missed == null) {
      missed = sentence;
      publishChange();
    }
  }

  /** Passes evidence that comes only once. After an exception, that evidence is missed. */
  void inspect(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
      synchronized (this) {
        if (missed == null) {
          unknown(failure(e));
        }
      }
    }
  }

  /** Runs a check that can be repeated. An interrupt leaves its earlier result. */
  void run(Check check, Action action) throws InterruptedException {
    List<String> reasons = new ArrayList<>();
    try {
      action.run(
          new InvariantFindings() {
            @Override
            public void broken(String sentence, long... events) {
              InvariantTracker.this.broken(sentence, events);
            }

            @Override
            public void unknown(String sentence) {
              reasons.add(sentence);
            }
          });
    } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
      reasons.add(failure(e));
    }
    record(check, reasons);
  }

  /** Sets the paths that the next verdict does not cover. */
  synchronized void setUnjudgedPaths(List<String> paths) {
    unjudgedPaths = paths;
  }

  /** Sets why a check has no verdict; an empty list if it has one. */
  synchronized void record(Check check, List<String> reasons) {
    undecided.put(check, List.copyOf(reasons));
    publishChange();
  }

  private String failure(Throwable e) {
    LOG.error("the check of {} failed", invariant.name(), e);
    return "the check failed: " + ErrorText.of(e);
  }

  synchronized boolean isBroken() {
    return !violations.isEmpty();
  }

  synchronized InvariantMonitor.Report report() {
    List<String> reasons =
        Stream.concat(Stream.ofNullable(missed), undecided.values().stream().flatMap(List::stream))
            .limit(MAX_SENTENCES)
            .toList();
    InvariantMonitor.State state;
    if (isBroken()) {
      state = InvariantMonitor.State.BROKEN;
    } else if (!reasons.isEmpty()) {
      state = InvariantMonitor.State.UNKNOWN;
    } else {
      state =
          undecided.containsKey(firstCheck())
              ? InvariantMonitor.State.HOLDS
              : InvariantMonitor.State.PENDING;
    }
    return new InvariantMonitor.Report(
        invariant.name(),
        invariant.description(),
        state,
        isBroken() ? List.copyOf(violations) : reasons,
        unjudgedPaths);
  }

  /** The check that must have run before the invariant holds. */
  private Check firstCheck() {
    if (invariant.uses(Invariant.Evidence.HISTORY)) {
      return Check.HISTORY;
    }
    boolean live =
        invariant.uses(Invariant.Evidence.EVENTS) || invariant.uses(Invariant.Evidence.CLIENTS);
    return live ? Check.EVENTS : Check.FINAL;
  }

  private void publishChange() {
    InvariantMonitor.Report report = report();
    if (isBroken() || report.state() == InvariantMonitor.State.PENDING) {
      return;
    }
    InvariantJudged.Builder verdict = verdict(invariant.description());
    if (report.state() == InvariantMonitor.State.UNKNOWN) {
      verdict.setCoverage(Coverage.NOT_JUDGED).setSentence(report.sentences().get(0));
    } else if (!unjudgedPaths.isEmpty()) {
      verdict
          .setCoverage(Coverage.PARTLY_JUDGED)
          .setSentence("the history lacks some writes to " + unjudgedPaths.get(0));
    }
    if (verdict.getCoverage() != published) {
      published = verdict.getCoverage();
      publisher.accept(verdict.build());
    }
  }

  private InvariantJudged.Builder verdict(String sentence) {
    return InvariantJudged.newBuilder().setInvariant(invariant.name()).setSentence(sentence);
  }
}
