// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import java.util.List;
import sandstore.wire.chunk.StoragePolicy;

/**
 * A version of a file, or a delete marker.
 *
 * @param id the step that made it; the store has an etag for that
 * @param number as {@code ls --versions} shows it; a marker has that of the version that it removed
 * @param form the policy by which it is stored
 * @param chunkSize in bytes; 0 for an empty file
 * @param hashed whether the store has its SHA-256; not after an append that kept chunks
 */
record ModelVersion(
    long id,
    long number,
    boolean marker,
    ModelBytes bytes,
    StoragePolicy form,
    int chunkSize,
    List<Chunk> chunks,
    boolean hashed) {
  /** A chunk has a number that no other has, and so many bytes before compression. */
  record Chunk(long id, int length) {}

  ModelVersion as(long newId, long newNumber) {
    return new ModelVersion(newId, newNumber, false, bytes, form, chunkSize, chunks, hashed);
  }

  ModelVersion withChunksOf(ModelVersion other, boolean hasHash) {
    return new ModelVersion(id, number, false, bytes, form, other.chunkSize, other.chunks, hasHash);
  }

  static ModelVersion marker(long step, long number) {
    return new ModelVersion(
        step, number, true, ModelBytes.EMPTY, StoragePolicy.DEFAULT, 0, List.of(), false);
  }
}
