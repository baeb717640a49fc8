// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DiskFailureReporterTest {
  private final DiskFailureReporter failures = new DiskFailureReporter(event -> {});

  @Test
  void describesAFailureWithoutAMessage() {
    assertThat(failures.failed(Path.of("chunk"), "write", new ClosedChannelException()))
        .hasMessageContaining("this node's disk failed: write: Java gave no reason");
  }

  @Test
  void leavesClassNamesOut() {
    IOException wrapped = new IOException(new IOException("Input/output error"));

    assertThat(failures.failed(Path.of("chunk"), "read", wrapped))
        .hasMessageContaining("this node's disk failed: read: Input/output error");
  }
}
