// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import sandstore.proto.Operation;

/**
 * Entries without a format replay as they did. The file has 20 logs of random operations on
 * versions, and each begins with a new session. It and the expected hash are never edited.
 */
final class OldEntriesTest {
  /** What commit 56c78128 computes in the loop below. */
  private static final long RELEASED_HASH = -4785961110581446537L;

  @Test
  void eachStateHasTheHashThatTheSecondReleaseGave() throws IOException {
    Namespace namespace = Namespace.EMPTY;
    long hash = 0;
    try (InputStream in =
        new GZIPInputStream(
            OldEntriesTest.class.getResourceAsStream("/namespace/format3-entries.gz"))) {
      for (Operation entry = Operation.parseDelimitedFrom(in);
          entry != null;
          entry = Operation.parseDelimitedFrom(in)) {
        Namespace before = entry.hasOpenSession() ? Namespace.EMPTY : namespace;
        namespace = before.apply(entry, before.lastIndex() + 1).next();
        hash = 31 * hash + namespace.stateHash();
      }
    }
    assertThat(hash).isEqualTo(RELEASED_HASH);
  }
}
