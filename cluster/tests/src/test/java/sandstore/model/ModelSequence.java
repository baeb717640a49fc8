// SPDX-License-Identifier: Apache-2.0
package sandstore.model;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import sandstore.lab.chaos.model.ModelDifferenceException;
import sandstore.lab.chaos.model.ModelFeatures;
import sandstore.lab.chaos.model.ModelRun;
import sandstore.lab.chaos.model.ModelStep;
import sandstore.lab.chaos.model.RandomSteps;
import sandstore.proto.ChunkId;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;

/**
 * Steps that run on the model and on a state machine in memory.
 *
 * @param format as the entries name it
 */
record ModelSequence(List<ModelStep> steps, int format) {
  static final int LENGTH = 200;

  static ModelSequence of(long seed, int format) {
    boolean newest = format >= StoragePolicy.SITES_AND_DEDUP_FORMAT;
    RandomSteps random =
        new RandomSteps(
            seed,
            NamespaceTarget.BUCKET,
            new ModelFeatures(
                Optional.of(new Redundancy(3, 2)),
                newest,
                newest && seed % 2 == 0,
                format >= ObjectKeys.BUCKET_FORMAT));
    return new ModelSequence(Stream.generate(random::next).limit(LENGTH).toList(), format);
  }

  /** Plays the steps, and describes the first difference. */
  Optional<String> difference(Consumer<ModelStep> onAccepted) throws InterruptedException {
    NamespaceTarget store =
        new NamespaceTarget(format, steps.stream().anyMatch(step -> step.policy().hasAsync()));
    ModelRun run = new ModelRun(store, NamespaceTarget.BUCKET, NamespaceTarget.CHUNK_SIZE);
    try {
      for (ModelStep step : steps) {
        if (run.run(step)) {
          onAccepted.accept(step);
        }
        run.compareChanges();
        // By the line and not by the position, so that a shorter sequence keeps its snapshots.
        if (step.line().hashCode() % 13 == 0) {
          store.reload();
          run.compareAll();
        }
        if (step.line().hashCode() % 7 == 0) {
          store.catchUp();
        }
        // Safe versions own more chunks, until the second site has caught up.
        Set<ChunkId> live =
            store.lags() ? Sets.union(run.liveChunks(), store.listedChunks()) : run.liveChunks();
        ModelDifferenceException.check("the listed chunks", live, store.listedChunks());
        ModelDifferenceException.check("the stored chunks", live, store.storedChunks());
      }
      run.compareAll();
      return Optional.empty();
    } catch (ModelDifferenceException e) {
      return Optional.of(e.getMessage());
    } catch (IOException | RuntimeException e) {
      return Optional.of(e.toString());
    }
  }

  Optional<String> difference() throws InterruptedException {
    return difference(step -> {});
  }

  /** Drops steps while a difference remains: long runs of them first, single ones last. */
  ModelSequence shrunk() throws InterruptedException {
    ModelSequence best = this;
    for (int size = steps.size() / 2; size > 0; size /= 2) {
      for (int end = best.steps.size(); end >= size; end -= size) {
        List<ModelStep> fewer = new ArrayList<>(best.steps);
        fewer.subList(end - size, end).clear();
        ModelSequence shorter = new ModelSequence(fewer, format);
        best = shorter.difference().isPresent() ? shorter : best;
      }
    }
    return best.steps.size() < steps.size() ? best.shrunk() : this;
  }

  /** A script for {@code lab -k}, with the difference as its last comment. */
  String script() throws InterruptedException {
    return ModelStep.script(NamespaceTarget.BUCKET, NamespaceTarget.CHUNK_SIZE, steps)
        + difference().map(text -> "# " + text + "\n").orElse("");
  }
}
