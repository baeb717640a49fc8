// SPDX-License-Identifier: Apache-2.0
package sandstore.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.lab.chaos.model.ModelRun;
import sandstore.lab.chaos.model.ModelStep;
import sandstore.node.metadata.Namespace;
import sandstore.proto.FileInfo;
import sandstore.proto.Operation;
import sandstore.wire.ChangedPaths;
import sandstore.wire.Withdrawal;
import sandstore.wire.object.ObjectKeys;
import sandstore.wire.settings.NodeSettings;

/**
 * Before each step of the reference model, a write is lost on its way, and it arrives after that
 * step. A withdrawn write must change nothing. Any other must leave the step's files as they are.
 */
final class LateWriteModelTest {
  private int withdrawn;
  private int independent;

  @Test
  void aLateWriteNeverChangesWhatANewerOneWrote() throws InterruptedException {
    play(1, 8);
  }

  @Test
  @Tag("prove")
  void manySeedsAgree() throws InterruptedException {
    play(9, 300);
  }

  private void play(int firstSeed, int lastSeed) throws InterruptedException {
    for (int seed = firstSeed; seed <= lastSeed; seed++) {
      List<ModelStep> steps = ModelSequence.of(seed, NodeSettings.NEWEST_FORMAT).steps();
      var store = new NamespaceTarget(NodeSettings.NEWEST_FORMAT, seed % 2 == 0);
      ModelRun run = new ModelRun(store, NamespaceTarget.BUCKET, NamespaceTarget.CHUNK_SIZE);
      Random random = new Random(seed);
      for (int i = 0; i < steps.size(); i++) {
        // A neighbour probably has paths that exist now.
        ModelStep older = steps.get(Math.floorMod(i + random.nextInt(5) - 2, steps.size()));
        String trial = "seed " + seed + ": " + older.line() + " after " + steps.get(i).line();
        overtake(store, run, store.lose(older), steps.get(i), trial);
        run.compareChanges();
      }
      run.compareAll();
    }
    assertThat(withdrawn).isGreaterThan(100);
    assertThat(independent).isGreaterThan(100);
  }

  private void overtake(
      NamespaceTarget store, ModelRun run, Optional<Operation> lost, ModelStep newer, String trial)
      throws InterruptedException {
    if (lost.isEmpty()) {
      run.run(newer);
      return;
    }
    Operation late = lost.get();
    Map<String, Long> before = etags(store.namespace());
    int earlier = withdrawn;
    store.beforeEntry =
        entry -> {
          if (withdrawn == earlier && ChangedPaths.of(entry).overlap(ChangedPaths.of(late))) {
            withdrawn++;
            store.deliver(Withdrawal.of(late));
          }
        };
    run.run(newer);
    store.beforeEntry = entry -> {};
    if (withdrawn > earlier) {
      assertThat(Withdrawal.cameFirst(store.deliver(late))).as(trial).isTrue();
      return;
    }
    independent++;
    Namespace now = store.namespace();
    Map<String, Long> after = etags(now);
    Map<String, Long> withLate = etags(now.apply(late, now.lastIndex() + 1).next());
    assertThat(Sets.intersection(changed(before, after), changed(after, withLate)))
        .as(trial)
        .isEmpty();
  }

  private static Set<String> changed(Map<String, Long> from, Map<String, Long> to) {
    MapDifference<String, Long> difference = Maps.difference(from, to);
    return Sets.difference(
        Sets.union(from.keySet(), to.keySet()), difference.entriesInCommon().keySet());
  }

  private static Map<String, Long> etags(Namespace namespace) {
    Map<String, Long> etags = new HashMap<>();
    collect(namespace, NamespaceTarget.BUCKET, etags);
    return etags;
  }

  private static void collect(Namespace namespace, String folder, Map<String, Long> etags) {
    for (FileInfo entry : namespace.list(folder, "", Integer.MAX_VALUE)) {
      if (entry.getFolder()) {
        collect(namespace, entry.getPath(), etags);
      } else {
        etags.put(entry.getPath().replace("/" + ObjectKeys.SELF, ""), entry.getEtag());
      }
    }
  }
}
