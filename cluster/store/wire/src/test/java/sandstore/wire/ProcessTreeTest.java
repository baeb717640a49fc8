// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

final class ProcessTreeTest {
  @Test
  void anEndedProcessHasNoDescendantsEvenIfAnotherHasItsId() throws IOException {
    Process other = new ProcessBuilder("sh", "-c", "cat; true").start();
    try {
      await().until(() -> ProcessTree.descendants(other).size() == 1);
      Process ended = new EndedProcess(other.toHandle());
      assertThat(ended.descendants()).hasSize(1);
      assertThat(ProcessTree.descendants(ended)).isEmpty();
    } finally {
      other.getOutputStream().close();
    }
  }

  /** A test cannot make the system reuse an id, so this process only claims one. */
  private static final class EndedProcess extends Process {
    private final ProcessHandle successor;

    EndedProcess(ProcessHandle successor) {
      this.successor = successor;
    }

    @Override
    public ProcessHandle toHandle() {
      return successor;
    }

    @Override
    public int exitValue() {
      return 0;
    }

    @Override
    public int waitFor() {
      return 0;
    }

    @Override
    public void destroy() {}

    @Override
    public OutputStream getOutputStream() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return InputStream.nullInputStream();
    }
  }
}
