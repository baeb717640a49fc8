// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sandstore.lab.part.example.ArrivalOrderRule;
import sandstore.lab.part.example.FewestCopiesRule;
import sandstore.lab.part.example.FirstNodesRule;
import sandstore.lab.part.example.FirstReplicaRule;
import sandstore.lab.part.example.FullJitterRule;
import sandstore.lab.part.example.HashModRule;
import sandstore.lab.part.example.NoPauseRule;
import sandstore.lab.part.example.PartRule;
import sandstore.lab.part.example.PhiAccrualRule;
import sandstore.lab.part.example.QuickestReplicaRule;
import sandstore.lab.part.example.RingRule;
import sandstore.lab.part.example.ShortTimeoutRule;
import sandstore.lab.part.example.TwoChoicesRule;
import sandstore.wire.part.PartKind;

/** The parts that come with the lab. The first one of each kind is its starter. */
public enum PartExample {
  FIRST_NODES(PartKind.PLACEMENT, FirstNodesRule::new),
  HASH_MOD_N(PartKind.PLACEMENT, HashModRule::new),
  RING(PartKind.PLACEMENT, RingRule::new),
  TWO_CHOICES(PartKind.PLACEMENT, TwoChoicesRule::new),
  SHORT_TIMEOUT(PartKind.DETECTOR, ShortTimeoutRule::new),
  PHI_ACCRUAL(PartKind.DETECTOR, PhiAccrualRule::new),
  ARRIVAL_ORDER(PartKind.REPAIR_ORDER, ArrivalOrderRule::new),
  FEWEST_COPIES(PartKind.REPAIR_ORDER, FewestCopiesRule::new),
  NO_PAUSE(PartKind.BACKOFF, NoPauseRule::new),
  FULL_JITTER(PartKind.BACKOFF, FullJitterRule::new),
  FIRST_REPLICA(PartKind.REPLICA_CHOICE, FirstReplicaRule::new),
  QUICKEST_REPLICA(PartKind.REPLICA_CHOICE, QuickestReplicaRule::new);

  private final PartKind kind;

  @SuppressWarnings("ImmutableEnumChecker") // a constructor has no state
  private final Supplier<PartRule> constructor;

  PartExample(PartKind kind, Supplier<PartRule> constructor) {
    this.kind = kind;
    this.constructor = constructor;
  }

  static Optional<PartExample> named(String word) {
    return Stream.of(values()).filter(example -> example.word().equalsIgnoreCase(word)).findFirst();
  }

  static List<PartExample> of(PartKind kind) {
    return Stream.of(values()).filter(example -> example.kind == kind).toList();
  }

  PartKind kind() {
    return kind;
  }

  PartRule newRule() {
    return constructor.get();
  }

  /** As it is typed. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The text of its class. */
  public String source() {
    return PartStarter.declarations(newRule().getClass());
  }
}
