// SPDX-License-Identifier: Apache-2.0
package sandstore.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sandstore.lab.chaos.model.ModelRun;
import sandstore.lab.chaos.model.ModelStep;
import sandstore.proto.Policy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.settings.NodeSettings;

/** The state machine answers as the reference model does. */
final class ReferenceModelTest {
  /** A short run may need some of these to see enough steps of each kind. */
  private static final int SPARE_SEEDS = 80;

  @Test
  void fourThousandOperationsGiveNoDifference() throws InterruptedException {
    compare(1, 4_000);
  }

  /** In blocks, so that shards can divide them. */
  @RepeatedTest(20)
  @Tag("prove")
  void aMillionOperationsGiveNoDifference(RepetitionInfo block) throws InterruptedException {
    int operations = 1_000_000 / block.getTotalRepetitions();
    compare(1 + (block.getCurrentRepetition() - 1) * operations / ModelSequence.LENGTH, operations);
  }

  private static void compare(int firstSeed, int operations) throws InterruptedException {
    Multiset<ModelStep.Kind> accepted = HashMultiset.create();
    int lastSeed = firstSeed - 1 + operations / ModelSequence.LENGTH;
    BooleanSupplier aKindIsRare =
        () ->
            Stream.of(ModelStep.Kind.values())
                .anyMatch(kind -> accepted.count(kind) <= operations / 1000);
    for (int seed = firstSeed;
        seed <= lastSeed || (seed <= lastSeed + SPARE_SEEDS && aKindIsRare.getAsBoolean());
        seed++) {
      ModelSequence sequence = ModelSequence.of(seed, NodeSettings.NEWEST_FORMAT);
      if (sequence.difference(step -> accepted.add(step.kind())).isPresent()) {
        throw new AssertionError("seed " + seed + " shrinks to:\n" + sequence.shrunk().script());
      }
    }
    assertThat(ModelStep.Kind.values())
        .allSatisfy(kind ->
            assertThat(accepted.count(kind)).as("%s", kind).isGreaterThan(operations / 1000));
  }

  /** The generator never draws this step, but shrinking can turn a file into a folder. */
  @Test
  void noFolderMovesToTheReservedName() throws InterruptedException {
    String bucket = NamespaceTarget.BUCKET;
    Policy none = Policy.getDefaultInstance();
    List<ModelStep> steps =
        List.of(
            new ModelStep(ModelStep.Kind.MKDIR, bucket + "/a", "", 0, none),
            new ModelStep(ModelStep.Kind.MKDIR, bucket + "/b", "", 0, none),
            new ModelStep(ModelStep.Kind.MOVE, bucket + "/b", bucket + "/a/%self", 0, none));
    assertThat(new ModelSequence(steps, StoragePolicy.FORMAT).difference()).isEmpty();
  }

  @Test
  void aMovedFileGetsANumberAboveItsSafeVersion() throws InterruptedException {
    String from = NamespaceTarget.BUCKET + "/from";
    String to = NamespaceTarget.BUCKET + "/to";
    Policy none = Policy.getDefaultInstance();
    Policy async = Policy.newBuilder().setVersions(3).setAsync(true).build();
    NamespaceTarget store = new NamespaceTarget(NodeSettings.NEWEST_FORMAT, true);
    ModelRun run = new ModelRun(store, NamespaceTarget.BUCKET, NamespaceTarget.CHUNK_SIZE);
    for (ModelStep step :
        List.of(
            new ModelStep(ModelStep.Kind.PUT, from, "", 100, none),
            new ModelStep(ModelStep.Kind.POLICY, NamespaceTarget.BUCKET, "", 0, async),
            new ModelStep(ModelStep.Kind.PUT, to, "", 200, none),
            new ModelStep(ModelStep.Kind.PUT, from, "", 300, none),
            new ModelStep(ModelStep.Kind.MOVE_REPLACE, from, to, 0, none))) {
      assertThat(run.run(step)).as(step.line()).isTrue();
      run.compareChanges();
    }
    assertThat(Stream.of(1, 2, 3).map(number -> store.manifest(to, number).getInfo().getLength()))
        .as("the replaced, the safe and the current version")
        .containsExactly(200L, 100L, 300L);
  }

  @Test
  void aFaultOfFormat3ShrinksToAShortScript() throws InterruptedException {
    ModelSequence shrunk = ModelSequence.of(1, 0).shrunk();
    assertThat(shrunk.steps()).hasSizeLessThan(10);
    assertThat(shrunk.script()).startsWith("up raft").contains("the model has");
  }
}
