// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

/** Decides which short contents of stored files stay in a file that is handed on. */
@FunctionalInterface
public interface ContentPolicy {
  /** The default. */
  ContentPolicy TYPED = (_, typed) -> typed;

  /** No content stays. */
  ContentPolicy NONE = (_, _) -> false;

  /**
   * Whether the content may stay.
   *
   * @param typed whether it was typed with {@code --text}, or made by the lab
   */
  boolean allows(String content, boolean typed);

  /** Whether the CRC32C of a chunk may stay, because its reader knows that content already. */
  default boolean allowsChecksum(int crc32c) {
    return false;
  }
}
