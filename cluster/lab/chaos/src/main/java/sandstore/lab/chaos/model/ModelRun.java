// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import static sandstore.lab.chaos.model.ModelDifferenceException.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import sandstore.proto.ChunkId;
import sandstore.proto.Failure.Code;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;

/**
 * Runs steps on the model and on a store, and compares them after each. A difference throws {@link
 * ModelDifferenceException}. Not thread-safe.
 */
public final class ModelRun {
  /** Failures that are answers. All others come from faults. */
  private static final Set<Code> REFUSALS =
      Set.of(
          Code.NOT_FOUND,
          Code.NOT_A_FOLDER,
          Code.IS_A_FOLDER,
          Code.ALREADY_EXISTS,
          Code.NOT_EMPTY,
          Code.BAD_PATH,
          Code.BAD_REQUEST,
          Code.ETAG_MISMATCH,
          Code.QUOTA_EXCEEDED);

  private static final String OK = "OK";
  private static final long NO_SUCH_ID = 1L << 50;

  private final ModelTarget store;
  private final StoreModel model;
  private final StateComparison comparison;
  private ModelState compared = new ModelState();
  private long steps;
  private boolean converted;

  /** The key of the last step, if that was an accepted multipart upload; otherwise empty. */
  private String uploaded = "";

  /**
   * Starts with an empty top-level folder that no other client changes.
   *
   * @param chunkSize that of the cluster, in bytes
   */
  public ModelRun(ModelTarget store, String bucket, int chunkSize) {
    this.store = store;
    this.model = new StoreModel(bucket, chunkSize, store.hasBucketFormat());
    this.comparison = new StateComparison(store, bucket);
  }

  /**
   * Runs a step, and compares the answers. {@link #compareChanges} must succeed before the next
   * step.
   *
   * @return false if both refused it
   * @throws sandstore.wire.StoreException if a fault kept the answer away; run the same step again
   */
  public boolean run(ModelStep step) throws InterruptedException {
    FileInfo info = FileInfo.getDefaultInstance();
    String answer = OK;
    String reason = "";
    try {
      info = store.run(step, ModelBytes.of(steps + 1, step.number()), idFor(step));
    } catch (DefiniteFailure e) {
      answer = refusal(e);
      reason = " (" + e.getMessage() + ")";
    }
    String expected = OK;
    try {
      converted = step.kind() == ModelStep.Kind.CONVERT;
      model.apply(step, ++steps);
    } catch (DefiniteFailure e) {
      expected = refusal(e);
    }
    check("the answer" + reason, expected, answer);
    uploaded = step.kind() == ModelStep.Kind.S3_UPLOAD && answer.equals(OK) ? step.path() : "";
    if (info.getEtag() != 0) {
      if (info.getVersion() != 0) {
        followMove(step.to(), info.getVersion());
      }
      String key = ModelState.key(step.to().isEmpty() ? step.path() : step.to());
      List<ModelVersion> history = model.state().history(key);
      check("a version of " + key, !history.isEmpty(), true);
      comparison.checkEtag(key, history.get(0), info.getEtag());
      if (info.getVersion() != 0) {
        check("the version in the answer", history.get(0).number(), info.getVersion());
      }
    }
    return answer.equals(OK);
  }

  /** The manual does not say which of two codes a path through a file gets. */
  private static String refusal(DefiniteFailure e) {
    if (!REFUSALS.contains(e.code())) {
      throw e;
    }
    return (e.code() == Code.NOT_A_FOLDER ? Code.NOT_FOUND : e.code()).name();
  }

  private long idFor(ModelStep step) {
    List<ModelVersion> history = model.state().history(step.path());
    if (step.kind() != ModelStep.Kind.S3_DELETE_VERSION || step.number() > history.size()) {
      return NO_SUCH_ID;
    }
    ModelVersion version = history.get(step.number() - 1);
    boolean isNull =
        store.hasBucketFormat()
            && model.state().nullVersion(step.path()).equals(Optional.of(version));
    // An object answers to its number and to null. No answer has the number of a null marker.
    return isNull && (version.marker() || steps % 2 == 0) ? 0 : comparison.etag(version);
  }

  /**
   * Compares all listings, and reads the new and moved versions. It can be repeated after a fault.
   */
  public void compareChanges() throws InterruptedException {
    try {
      for (String path : model.mayBeRenumbered()) {
        followMove(path, store.stat(path).getVersion());
      }
      followUpload();
      followSharing();
      comparison.compare(model.state(), compared);
    } catch (DefiniteFailure e) {
      check("a read (" + e.getMessage() + ")", OK, refusal(e));
    }
    compared = model.state();
  }

  /**
   * After a fault, the store may read the parts and store them again. Then it has their SHA-256.
   */
  private void followUpload() throws InterruptedException {
    if (uploaded.isEmpty() || store.alwaysShares()) {
      return;
    }
    String path = model.state().pathOf(uploaded);
    long number = Objects.requireNonNull(model.state().files.get(path)).number();
    if (!store.manifest(uploaded, number).getInfo().getSha256().isEmpty()) {
      model.addHash(path);
    }
  }

  private void followMove(String path, long number) {
    model.renumber(path, number, safe -> store.mayHaveSafeVersion(ModelState.key(path), safe));
  }

  /**
   * A write shares with some equal file. After a conversion, all its equal files have the same
   * chunks.
   */
  private void followSharing() throws InterruptedException {
    Map<List<?>, List<ModelVersion.Chunk>> chunksOfContent = new HashMap<>();
    for (String path : model.mayShare()) {
      ModelVersion own = Objects.requireNonNull(model.state().files.get(path));
      List<ModelVersion> equal = model.equalTo(path);
      ModelVersion chosen = comparison.findShared(ModelState.key(path), own, equal).orElse(own);
      model.share(path, chosen);
      if (store.alwaysShares() && !converted) {
        check(
            "whether " + path + " shares",
            equal.stream()
                .anyMatch(other -> other.id() != own.id() && other.bytes().equals(own.bytes())),
            chosen.id() != own.id());
      } else if (store.alwaysShares() && own.hashed()) {
        check(
            "the chunks of " + path,
            chunksOfContent.computeIfAbsent(
                List.of(model.state().dedupFolder(path), own.bytes()), content -> chosen.chunks()),
            chosen.chunks());
      }
    }
  }

  /** Like {@link #compareChanges}, but reads every version. */
  public void compareAll() throws InterruptedException {
    compared = new ModelState();
    compareChanges();
  }

  /** The chunks that the store must have in this bucket, as of the last comparison. */
  public Set<ChunkId> liveChunks() {
    return comparison.chunks(compared);
  }
}
