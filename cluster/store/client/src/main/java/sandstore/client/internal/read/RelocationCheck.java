// SPDX-License-Identifier: Apache-2.0
package sandstore.client.internal.read;

import java.time.Duration;
import java.util.Collection;
import sandstore.client.Call;
import sandstore.client.internal.call.CallContext;
import sandstore.client.internal.call.RetryLoop;
import sandstore.proto.ChunkRef;
import sandstore.proto.Failure;
import sandstore.proto.ManifestRequest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;

/**
 * Ends the wait for a silent node if the file no longer has the chunk there. A conversion or a
 * repair can move a chunk while one of its nodes is down. Thread-safe.
 *
 * @param file names the version that is read
 */
record RelocationCheck(MetadataReads metadata, ManifestRequest file, CallContext call) {
  /**
   * Runs after a round of downloads has failed. It reads the manifest after the last round, or as
   * soon as a node lacks the chunk.
   *
   * @param round counts from 0
   * @throws DefiniteFailure VERSION_GONE if the reader needs a newer manifest
   */
  void afterRound(int round, Piece piece, Collection<StoreException> problems)
      throws InterruptedException {
    boolean due =
        round == ReadFailures.ROUNDS - 1
            || problems.stream().anyMatch(e -> e.code() == Failure.Code.NOT_FOUND);
    if (due && problems.stream().anyMatch(ReadFailures::isTransient) && hasMoved(piece.chunk())) {
      throw new DefiniteFailure(
          Failure.Code.VERSION_GONE, piece.range() + " were moved or removed while they were read");
    }
  }

  /** False if no manifest arrives. The silent node may still have the chunk then. */
  private boolean hasMoved(ChunkRef chunk) throws InterruptedException {
    Duration limit = call.deadline().remaining(RetryLoop.ATTEMPT_LIMIT.multipliedBy(2));
    CallContext brief =
        CallContext.start(new Call(call.at(), limit, call.stale()), call.deadline().clock());
    try {
      return metadata.manifest(file, brief).getManifest().getChunksList().stream()
          .noneMatch(now ->
              now.getId().equals(chunk.getId())
                  && now.getReplicasList().equals(chunk.getReplicasList()));
    } catch (DefiniteFailure e) {
      return e.code() == Failure.Code.NOT_FOUND;
    }
  }
}
