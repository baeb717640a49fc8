package sandstore.lab.bench;

import static sandstore.lab.bench.OperationKind.CREATE;
import static sandstore.lab.bench.OperationKind.GET;
import static sandstore.lab.bench.OperationKind.PUT;
import static sandstore.lab.bench.OperationKind.STAT;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import sandstore.proto.Policy;
import sandstore.wire.settings.Timing;

/**
 * The load of a benchmark.
 *
 * @param threads each thread has one operation in progress
 * @param size bytes of each file that is written or read
 * @param time how long the threads start measured operations
 * @param warmUp how long they run before that, without measurement
 * @param policy how its files differ from the policy of their folder
 * @param timing how its client differs from the others of the cluster
 */
public record BenchmarkLoad(
    Work work,
    int threads,
    long size,
    Duration time,
    Duration warmUp,
    Policy policy,
    Timing timing) {
  /** The mix of operations. */
  public enum Work {
    /** Each thread overwrites its own file. */
    PUTS(PUT),
    /** Reads whole files, verifies them, and discards the bytes. */
    GETS(GET),
    /** Creates new, empty files. */
    CREATES(CREATE),
    /** Linearizable stat of a file. */
    STATS(STAT),
    /** 50 % stats, 30 % gets and 20 % puts. */
    MIXED(STAT, STAT, STAT, STAT, STAT, GET, GET, GET, PUT, PUT);

    private final List<OperationKind> mix;

    Work(OperationKind... mix) {
      this.mix = List.of(mix);
    }

    /** Draws the next operation. */
    OperationKind draw() {
      return mix.get(ThreadLocalRandom.current().nextInt(mix.size()));
    }

    public List<OperationKind> kinds() {
      return mix.stream().distinct().toList();
    }

    /** Whether bytes are moved, so that the size of a file matters. */
    public boolean movesBytes() {
      return mix.contains(PUT) || mix.contains(GET);
    }

    /** Lower case. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
