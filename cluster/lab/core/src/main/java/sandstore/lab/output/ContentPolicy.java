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

  /**
   * Whether the checksum of a chunk, a log entry or a request may stay, because its reader knows it
   * already.
   */
  default boolean allowsChecksum(int checksum) {
    return false;
  }

  /** The same for the SHA-256 of a content, in hexadecimal. */
  default boolean allowsHash(String sha256) {
    return false;
  }
}
