// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.workload;

import com.google.common.util.concurrent.RateLimiter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.LoggerFactory;
import sandstore.client.StoreClient;
import sandstore.lab.chaos.model.ClusterTarget;
import sandstore.lab.chaos.model.ModelBytes;
import sandstore.lab.chaos.model.ModelDifferenceException;
import sandstore.lab.chaos.model.ModelFeatures;
import sandstore.lab.chaos.model.ModelRun;
import sandstore.lab.chaos.model.ModelStep;
import sandstore.lab.chaos.model.RandomSteps;
import sandstore.lab.cluster.StoreNames;
import sandstore.lab.history.Operation.Outcome;
import sandstore.proto.Failure;
import sandstore.proto.Policy;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.error.ErrorText;

/**
 * One client of {@link ModelWorkload}. It repeats what a fault has stopped until it has an answer,
 * so the model always knows the state. A sequence with a difference leaves its bucket for
 * inspection.
 */
final class ModelClient implements AutoCloseable {
  private static final int STEPS_IN_SEQUENCE = 200;
  private static final Duration TIME_TO_FINISH = Duration.ofSeconds(15);

  private static final Set<ModelStep.Kind> MAY_ONLY_READ =
      Set.of(
          ModelStep.Kind.CONVERT,
          ModelStep.Kind.S3_DELETE_VERSION,
          ModelStep.Kind.S3_SUSPEND,
          ModelStep.Kind.S3_TAG,
          ModelStep.Kind.S3_CORS,
          ModelStep.Kind.S3_CORS_OFF);

  private enum Phase {
    MAKE_BUCKET,
    RUN,
    COMPARE,
    REMOVE_BUCKET
  }

  private final ClientActions actions;
  private final StoreNames names;
  private final int chunkSize;
  private final ModelFeatures features;
  private final ClusterTarget store;
  private Sequence sequence;

  /** One seed in a new bucket. */
  private final class Sequence {
    final int seed;
    final String bucket;
    final RandomSteps random;
    final ModelRun run;
    final List<ModelStep> steps;
    Phase phase = Phase.MAKE_BUCKET;

    Sequence() {
      this(
          actions.random().nextInt(Integer.MAX_VALUE),
          actions.folder().path() + "-" + UUID.randomUUID().toString().substring(0, 8));
    }

    Sequence(int seed, String bucket) {
      this.seed = seed;
      this.bucket = bucket;
      random = new RandomSteps(seed, bucket, features);
      run = new ModelRun(store, bucket, chunkSize);
      steps = new ArrayList<>(List.of(random.next()));
    }

    ModelStep last() {
      return steps.get(steps.size() - 1);
    }
  }

  ModelClient(ClientActions actions, StoreNames names, int chunkSize, ModelFeatures features) {
    this.actions = actions;
    this.names = names;
    this.chunkSize = chunkSize;
    this.features = features;
    try {
      store = new ClusterTarget(actions.client(), ClientActions.CALL, chunkSize);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    sequence = new Sequence();
  }

  /** Makes one attempt at the next step or comparison. */
  synchronized void advance() throws InterruptedException {
    var unused = attempt(this::runPhase);
  }

  private void runPhase() throws InterruptedException {
    switch (sequence.phase) {
      case MAKE_BUCKET -> {
        sequence = new Sequence(sequence.seed, claimBucket());
        actions.lane().leaveOut(sequence.bucket); // the model judges it
        sequence.phase = Phase.RUN;
      }
      case RUN -> {
        ModelStep step = sequence.last();

        if (sequence.run.run(step) && !MAY_ONLY_READ.contains(step.kind())) {
          actions.observe(new ClientObservation.Acknowledged(actions.clock().nanos()));
        }
        sequence.phase = Phase.COMPARE;
      }
      case COMPARE -> {
        if (sequence.steps.size() < STEPS_IN_SEQUENCE) {
          sequence.run.compareChanges();
          sequence.steps.add(sequence.random.next());
          sequence.phase = Phase.RUN;
        } else {
          sequence.run.compareAll();
          sequence.phase = Phase.REMOVE_BUCKET;
        }
        actions.folder().recordOutcome(Outcome.OK);
      }
      case REMOVE_BUCKET -> {
        removeBucket();
        sequence = new Sequence();
      }
    }
  }

  /** An attempt with an unknown outcome is settled first, so that no empty bucket is left. */
  private String claimBucket() throws InterruptedException {
    StoreClient client = actions.client();
    for (StoreClient.OpenQuestion earlier : client.openQuestions()) {
      String made = client.settle(earlier, ClientActions.CALL).getFile().getPath();
      if (made.startsWith(sequence.bucket)) {
        return made;
      }
    }
    return names.claimFolder(client, sequence.bucket, ClientActions.CALL);
  }

  private void removeBucket() throws InterruptedException {
    store.run(
        new ModelStep(ModelStep.Kind.PURGE, sequence.bucket, "", 0, Policy.getDefaultInstance()),
        ModelBytes.EMPTY,
        0);
  }

  /** Returns the failure that makes another attempt necessary. */
  private Optional<StoreException> attempt(ClientActions.Write work) throws InterruptedException {
    try {
      work.run();
    } catch (ModelDifferenceException e) {
      abandon(e);
    } catch (StoreException e) {
      if (e.code() == Failure.Code.DATA_LOSS) {
        actions.observe(new ClientObservation.Lost(sequence.bucket, ErrorText.of(e)));
        sequence = new Sequence();
      } else if (e.code() == Failure.Code.NOT_FOUND) { // the bucket itself is gone
        abandon(e);
      } else {
        actions.folder().recordOutcome(e instanceof UnknownOutcome ? Outcome.UNKNOWN : Outcome.NOT);
        return Optional.of(e);
      }
    }
    return Optional.empty();
  }

  private void abandon(RuntimeException difference) {
    LoggerFactory.getLogger(ModelClient.class)
        .warn(
            "the store differs from the model after this script:\n{}",
            ModelStep.script(sequence.bucket, chunkSize, sequence.steps));
    actions.observe(
        new ClientObservation.Differs(
            position() + ": " + difference.getMessage() + "; the lab's log has the script"));
    sequence = new Sequence();
  }

  private String position() {
    return "step "
        + sequence.steps.size()
        + " of sequence "
        + sequence.seed
        + " ("
        + sequence.last().line()
        + ")";
  }

  /** Completes the open step, and reads every version. */
  synchronized void finish() throws InterruptedException {
    long deadline = actions.clock().nanos() + TIME_TO_FINISH.toNanos();
    RateLimiter attempts = RateLimiter.create(5);
    Optional<StoreException> failure;
    do {
      attempts.acquire();
      failure = attempt(this::compareAll);
    } while (failure.isPresent() && actions.clock().nanos() < deadline);
    failure.ifPresent(e ->
        actions.observe(
            new ClientObservation.NotCompared(
                position() + " of the model did not end: " + e.getMessage())));
  }

  private void compareAll() throws InterruptedException {
    if (sequence.phase == Phase.RUN) {
      runPhase();
    }
    if (sequence.phase == Phase.COMPARE) {
      sequence.run.compareAll();
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
