// SPDX-License-Identifier: Apache-2.0
package sandstore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.wire.file.HomeIdentity;
import sandstore.wire.settings.AddressFile;

class LabAddressesTest {
  @Test
  void aCopyOfAHomeDoesNotLeadToTheOriginalsNodes(@TempDir Path home, @TempDir Path copy)
      throws IOException {
    var nodes = List.of(AddressFile.parseAddress("node1=127.0.0.1:7001"));
    for (Path folder : List.of(home, copy)) {
      Files.createFile(folder.resolve(HomeIdentity.LOCK_FILE));
      var file =
          new AddressFile(
              ProcessHandle.current().pid(), nodes, Optional.empty(), HomeIdentity.of(home));
      Files.writeString(AddressFile.FILE.in(folder), file.format());
    }
    assertThat(LabAddresses.read(home).nodes()).isEqualTo(nodes);
    assertThatThrownBy(() -> LabAddresses.read(copy)).hasMessageContaining("no cluster is up");
  }
}
