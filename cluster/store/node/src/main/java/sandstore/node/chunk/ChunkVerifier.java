// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.ChunkKey;

/** Reads stored chunks to find damage. A damaged chunk goes to quarantine. Thread-safe. */
public final class ChunkVerifier {
  private final ChunkStore store;
  private final ChunkInventory inventory;

  ChunkVerifier(ChunkStore store, ChunkInventory inventory) {
    this.store = store;
    this.inventory = inventory;
  }

  /**
   * Reads the whole chunk and compares it with the metadata. A copy with other bytes is damaged,
   * even if its own checksums are right.
   *
   * @param length as the metadata says
   * @param crc32c as the metadata says; for a fragment, as computed from the other fragments
   * @throws DefiniteFailure as {@link ChunkStore#open}
   */
  public void check(ChunkKey key, long length, int crc32c) {
    try (ChunkReader reader = store.open(key)) {
      if (reader.length() != length || reader.crc32c() != crc32c) {
        StoredChunk chunk = inventory.find(key);
        if (chunk != null) {
          throw store.damaged(
              chunk,
              key.fragment() > 0 && reader.length() == length
                  ? "it does not match the other fragments"
                  : "its checksum does not match the metadata");
        }
      }
      reader.verify();
    }
  }

  /**
   * Reads a whole fragment, and compares it with its own checksums.
   *
   * @return its CRC-32C
   * @throws DefiniteFailure as {@link ChunkStore#open}
   */
  public int checkFragment(ChunkKey key, long length) {
    int crc32c;
    try (ChunkReader reader = store.open(key)) {
      crc32c = reader.crc32c();
    }
    check(key, length, crc32c);
    return crc32c;
  }
}
