// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.wire.NodeId;

/**
 * Nodes are digits. In a cluster, a letter follows each for its zone, and {@code -} if it is
 * leaving.
 */
final class SafetyRuleTest {
  private static List<NodeId> nodes(String digits) {
    return digits.chars().mapToObj(digit -> NodeId.of(digit - '0')).toList();
  }

  private static SafetyRule rule(String cluster, boolean usesZones) {
    Map<NodeId, String> zones = new HashMap<>();
    Set<NodeId> staying = new HashSet<>();
    for (String word : cluster.split(" ", -1)) {
      NodeId node = NodeId.of(word.charAt(0) - '0');
      zones.put(node, word.substring(1, 2));
      if (!word.endsWith("-")) {
        staying.add(node);
      }
    }
    return new SafetyRule(zones, staying::contains, 3, usesZones);
  }

  @ParameterizedTest
  @CsvSource({
    "1a 2b 3c-,       0, 0, 123,  12,  true,  false",
    "1a 2b 3c-,       0, 0, 123,  1,   true,  true",
    "1a 2b 3c- 4d,    0, 0, 123,  12,  true,  true",
    "1a 2b 3c- 4d,    0, 0, 1234, 124, true,  false",
    "1a 2b 3c-,       1, 0, 3,    '',  true,  true",
    "1a- 2b- 3c-,     0, 0, 123,  '',  true,  true",
    "1a 2a 3b- 4b,    1, 1, 123,  12,  true,  true",
    "1a 2a 3b- 4b,    1, 1, 123,  12,  false, false",
    "1a 2a 3b-,       1, 1, 123,  12,  true,  false",
    "1a 2b 3c- 4d,    2, 2, 1234, 124, true,  true",
    "1a 2b 3c- 4d 5e, 2, 2, 1245, 1,   true,  false"
  })
  void saysWhetherAChunkNeedsNode3(
      String cluster,
      int data,
      int parity,
      String listed,
      String sound,
      boolean usesZones,
      boolean needed) {
    ReplicaList list = new ReplicaList(Redundancy.of(data, parity), nodes(listed));
    assertThat(rule(cluster, usesZones).needs(list, NodeId.of(3), nodes(sound)::contains))
        .isEqualTo(needed);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 2, 2, 3, true",
    "2, 1, 2, 3, true",
    "2, 0, 2, 3, false",
    "2, -1, 2, 1, false",
    "2, 0, 0, 3, false",
    "2, 0, 0, 1, true",
    "0, 0, 0, 3, true",
    "2, 1, 1, 3, false"
  })
  void saysWhetherAFileMayReplaceAnother(
      int before, int now, int stored, int copiesOfFolder, boolean allowed) {
    assertThat(
            rule("1a 2b 3c", true)
                .allowsReplacement(
                    new FaultTolerance(before, before),
                    new FaultTolerance(now, now),
                    new FaultTolerance(stored, stored),
                    Redundancy.copies(copiesOfFolder),
                    2))
        .isEqualTo(allowed);
  }
}
