// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.part;

import com.google.common.base.CharMatcher;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.proto.PartQuestion;

/** The decisions that a part can take. */
public enum PartKind {
  PLACEMENT,
  DETECTOR,
  REPAIR_ORDER,
  BACKOFF,
  REPLICA_CHOICE;

  /** The kind of a question. */
  public static PartKind of(PartQuestion question) {
    return valueOf(question.getKindCase().name());
  }

  /** The kind with this name, in any case, and with or without its hyphen. */
  public static Optional<PartKind> named(String word) {
    String letters = CharMatcher.anyOf("-_").removeFrom(word);
    return Stream.of(values())
        .filter(kind -> kind.name().replace("_", "").equalsIgnoreCase(letters))
        .findFirst();
  }

  /** Whether the nodes take this decision; otherwise the clients do. */
  public boolean isOfNodes() {
    return this != BACKOFF && this != REPLICA_CHOICE;
  }

  /** As it is typed: {@code repair-order}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
