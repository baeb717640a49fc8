// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.edge;

import com.google.common.base.Splitter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.Cluster;
import sandstore.proto.RequestRule;

/**
 * Decides which rules hit a request. The same requests in the same order meet the same faults.
 * Thread-safe.
 */
public final class RuleCounters implements AutoCloseable {
  private final Map<Long, Counter> counters = new HashMap<>();
  private long defaultSeed = 1;

  private static final class Counter {
    final SplittableRandom random;
    long matched;
    long hits;

    Counter(RequestRule rule) {
      random = new SplittableRandom(31 * rule.getSeed() + rule.getId());
    }
  }

  /** The counters of this cluster. */
  public static RuleCounters of(Cluster cluster) {
    return cluster.resource(RuleCounters.class, c -> new RuleCounters());
  }

  /** Sets the seed of later rules that name none. */
  public synchronized void setDefaultSeed(long seed) {
    defaultSeed = seed;
  }

  /** Gives a new rule its id and its seed. */
  synchronized RequestRule add(RequestRule.Builder rule, @Nullable Long seed) {
    RequestRule added =
        rule.setId(counters.size() + 1L).setSeed(seed == null ? defaultSeed : seed).build();
    counters.put(added.getId(), new Counter(added));
    return added;
  }

  /** Counts the request, and returns whether the rule hits it. */
  synchronized boolean hits(RequestRule rule, String operation, String key) {
    Counter counter = counter(rule);
    boolean matches =
        (rule.getOperationsCount() == 0 || rule.getOperationsList().contains(operation))
            && (rule.getKey().isEmpty() || matches(rule.getKey(), key));
    if (!matches) {
      return false;
    }
    counter.matched++;
    boolean hit =
        counter.matched > rule.getAfter()
            && (rule.getCount() == 0 || counter.hits < rule.getCount())
            && counter.random.nextDouble() < rule.getRate();
    counter.hits += hit ? 1 : 0;
    return hit;
  }

  synchronized long hitsSoFar(RequestRule rule) {
    return counter(rule).hits;
  }

  private Counter counter(RequestRule rule) {
    return counters.computeIfAbsent(rule.getId(), id -> new Counter(rule));
  }

  /** A star stands for any text. A regular expression with many stars could take hours. */
  static boolean matches(String pattern, String key) {
    List<String> parts = Splitter.on('*').splitToList(pattern);
    if (parts.size() == 1 || !key.startsWith(parts.get(0))) {
      return key.equals(pattern);
    }
    int at = 0;
    for (String part : parts.subList(0, parts.size() - 1)) {
      int found = key.indexOf(part, at);
      if (found < 0) {
        return false;
      }
      at = found + part.length();
    }
    return key.substring(at).endsWith(parts.get(parts.size() - 1));
  }

  @Override
  public void close() {}
}
