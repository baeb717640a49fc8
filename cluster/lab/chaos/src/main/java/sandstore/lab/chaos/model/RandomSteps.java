// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import sandstore.lab.chaos.model.ModelStep.Kind;
import sandstore.proto.Failure;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.StoragePolicy;

/**
 * An endless sequence of steps, the same for the same arguments. It uses few names, so that files,
 * folders and their older versions meet at the same paths.
 */
public final class RandomSteps {
  private static final int KIB = 1 << 10;
  private static final List<Kind> KINDS =
      Stream.of(Kind.values())
          .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
          .toList();

  private final Random random;
  private final String bucket;
  private final ModelFeatures features;
  private final StoreModel model;
  private long count;

  /**
   * Starts a sequence.
   *
   * @param bucket an empty top-level folder; no step leaves or removes it
   */
  public RandomSteps(long seed, String bucket, ModelFeatures features) {
    this.random =
        new Random(new SplittableRandom(seed).nextLong()); // near seeds must differ at once
    this.bucket = bucket;
    this.features = features;
    this.model = new StoreModel(bucket, StoragePolicy.MIN_CHUNK_SIZE, features.buckets());
  }

  /** The next step. Most steps succeed. */
  public ModelStep next() {
    while (true) {
      ModelStep step = draw(count == 0 ? Kind.POLICY : any(KINDS));
      if (step.kind().needsBucketFormat() && !features.buckets()) {
        continue;
      }
      try {
        model.apply(step, ++count);
        return step;
      } catch (DefiniteFailure refusal) {
        if (refusal.code() == Failure.Code.QUOTA_EXCEEDED || random.nextInt(3) == 0) {
          return step;
        }
      }
    }
  }

  private ModelStep draw(Kind kind) {
    ModelState state = model.state();
    String path =
        switch (kind) {
          case POLICY, INHERIT, CONVERT, QUOTA_FILES, QUOTA_BYTES, QUOTA_OFF, RESTORE_ALL ->
              random.nextInt(8) == 0 ? newPath() : any(state.folders.keySet());
          case MKDIR -> mostly(state.removals.keySet());
          case REMOVE_TREE -> mostly(state.folders.tailMap(bucket, false).keySet());
          case RESTORE -> mostly(Sets.union(state.older.keySet(), state.removals.keySet()));
          case RESTORE_VERSION -> state.pathOf(mostly(state.older.keySet()));
          case S3_SUSPEND, S3_TAG, S3_CORS, S3_CORS_OFF -> bucket;
          case S3_PUT, S3_FORM, S3_DELETE, S3_DELETE_VERSION, S3_COPY, S3_UPLOAD, S3_DELETE_TWO ->
              mostly(state.keys());
          default -> mostly(state.files.keySet());
        };
    String to =
        switch (kind) {
          case COPY, COPY_NEW, MOVE, MOVE_REPLACE ->
              state.files.containsKey(path) && random.nextBoolean()
                  ? state.pathOf(mostly(state.keys()))
                  : newPath();
          case S3_COPY, S3_DELETE_TWO -> mostly(state.keys());
          default -> "";
        };
    List<ModelVersion> history = state.history(ModelState.key(path));
    int number =
        switch (kind) {
          case PUT, S3_PUT, S3_FORM, S3_UPLOAD -> random.nextInt(12) == 0 ? 0 : length();
          case APPEND -> length();
          case RESTORE_VERSION -> history.isEmpty() ? 1 : Math.max(1, (int) any(history).number());
          case S3_DELETE_VERSION -> 1 + random.nextInt(1 + random.nextInt(history.size() + 1));
          case QUOTA_FILES, S3_TAG -> random.nextInt(6);
          case S3_CORS -> random.nextInt(ModelStep.ORIGINS);
          case QUOTA_BYTES -> Math.max(0, (int) state.bytesWithin(path) + length() - length());
          default -> 0;
        };
    return new ModelStep(
        kind, path, to, number, kind == Kind.POLICY ? policy() : Policy.getDefaultInstance());
  }

  private Policy policy() {
    Policy.Builder policy = Policy.newBuilder();
    if (features.dedup() && random.nextBoolean()) {
      policy.setDedup(random.nextInt(4) > 0);
    }
    if (features.async() && random.nextBoolean()) {
      policy.setAsync(random.nextBoolean());
    }
    switch (count == 0 ? 0 : random.nextInt(features.code().isPresent() ? 9 : 6)) {
      case 4 -> policy.setCompress(random.nextBoolean());
      case 5 -> policy.setChunkSize(any(List.of(64 * KIB, 256 * KIB)));
      case 6 -> policy.setData(0).setParity(0);
      case 7, 8 ->
          policy
              .setData(features.code().orElseThrow().data())
              .setParity(features.code().orElseThrow().parity())
              .setChunkSize(256 * KIB);
      default -> policy.setVersions(any(List.of(0, 1, 2, 3, StoragePolicy.MAX_VERSIONS)));
    }
    return policy.build();
  }

  /** A few bytes, one full chunk, two chunks, or enough for a code. */
  private int length() {
    if (features.dedup() && random.nextBoolean()) {
      return any(ModelBytes.REPEATED_LENGTHS);
    }
    return any(List.of(1, 10, 100, 64 * KIB, 70 * KIB, 200 * KIB));
  }

  private String mostly(Collection<String> paths) {
    return paths.isEmpty() || random.nextInt(5) < 2 ? newPath() : any(paths);
  }

  private String newPath() {
    StringBuilder path = new StringBuilder(bucket);
    for (int depth = 1 + random.nextInt(3); depth > 0; depth--) {
      path.append(any(List.of("/a", "/a", "/b", "/b", "/c")));
    }
    return path.toString();
  }

  private <T> T any(Collection<T> choices) {
    return List.copyOf(choices).get(random.nextInt(choices.size()));
  }
}
