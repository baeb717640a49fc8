// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.proto.Address;
import sandstore.proto.KnownMember;

final class SeatTest {
  @TempDir private Path data;

  private final Seat seat =
      Seat.fresh(
          2,
          false,
          List.of(
              KnownMember.newBuilder()
                  .setZone("zone1")
                  .setAddress(Address.newBuilder().setNode("node1"))
                  .build()),
          6);

  @Test
  void anEmptyFolderHasNoneAndAWrittenOneReadsTheSame() throws IOException {
    assertThat(Seat.read(data, 6)).isEmpty();

    seat.write(data);

    assertThat(Seat.read(data, 6)).contains(seat);
    assertThatThrownBy(() -> Seat.read(data, 5))
        .hasMessageContaining("has format 6, which this version does not know");
  }

  @Test
  void aFolderThatHasLostItsLogIsRefused() throws IOException {
    seat.asStarted().write(data);

    assertThatThrownBy(() -> Seat.read(data, 6)).hasMessageContaining("has lost raft");
  }

  @Test
  void aFolderWithDataIsNeverTakenForEmpty() throws IOException {
    Files.createDirectory(data.resolve("chunks"));

    assertThatThrownBy(() -> Seat.read(data, 6)).hasMessageContaining("has lost member");
  }
}
