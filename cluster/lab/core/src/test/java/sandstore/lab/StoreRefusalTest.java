// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoreRefusalTest {
  @ParameterizedTest
  @CsvSource({
    "no such folder: /$1 (mkdir -p /$1 makes it), MISSING_FOLDER,",
    "folder /a is full: it has 100000 entries, FULL_FOLDER,",
    "the root folder stays, ROOT_REMOVAL, the root folder cannot be removed",
    "there is no /a any more, REMOVED_PATH, /a does not exist",
    "the copies of /a are gone with their nodes; sorry, REMOVED_NODES, the copies of /a were on removed nodes; sorry",
    "'/a has etag 2, not 0', EXISTING_FILE, '/a already exists, with etag 2'",
    "the disk is full, OTHER,"
  })
  void aRefusalIsClassifiedAndReworded(
      String message, StoreRefusal kind, @Nullable String reworded) {
    assertThat(StoreRefusal.of(message)).isEqualTo(kind);
    assertThat(kind.reword(message)).isEqualTo(reworded == null ? message : reworded);
  }
}
