package sandstore.lab.chaos.workload;

import com.google.common.util.concurrent.AtomicLongMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import sandstore.lab.history.Operation.Outcome;
import sandstore.wire.clock.ClusterClock;

/** What the clients of one workload share: folder, contents and counters. Thread-safe. */
final class WorkloadFolder {
  private final String path;
  private final ClusterClock clock;
  private final WorkloadContents contents;
  private final Consumer<ClientObservation> observer;
  private final AtomicLongMap<Outcome> outcomes = AtomicLongMap.create();
  private final AtomicLong acknowledged = new AtomicLong();

  WorkloadFolder(String path, ClusterClock clock, Consumer<ClientObservation> observer) {
    this.clock = clock;
    this.path = path;
    this.contents = new WorkloadContents(path);
    this.observer = observer;
  }

  ClusterClock clock() {
    return clock;
  }

  String path() {
    return path;
  }

  WorkloadContents contents() {
    return contents;
  }

  void observe(ClientObservation observation) {
    if (observation instanceof ClientObservation.Acknowledged) {
      acknowledged.incrementAndGet();
    }
    observer.accept(observation);
  }

  void recordOutcome(Outcome outcome) {
    if (outcome == Outcome.NOT || outcome == Outcome.UNKNOWN) {
      observe(new ClientObservation.Failed(clock.nanos()));
    }
    outcomes.incrementAndGet(outcome);
  }

  long count(Outcome outcome) {
    return outcomes.get(outcome);
  }

  /** The number of acknowledged writes. */
  long acknowledged() {
    return acknowledged.get();
  }
}
