// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.wire.ProcFiles;

class MachineFaultsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft.sh: 2: ruby: not found                     | true
          ./raft.sh: line 2: ruby: command not found      | true
          /usr/bin/env: 'ruby': No such file or directory | true
          OSError: [Errno 28] No space left on device     | true
          go: go.mod requires go >= 1.30                  | true
          ModuleNotFoundError: No module named 'numpy'    | true
          KeyError: entry 3: not found                    | false
          """)
  void theMessagesOfTheSystemAreKnown(String line, boolean isFault) {
    assertThat(MachineFaults.ofErrors(List.of(line)).isPresent()).isEqualTo(isFault);
  }

  @Test
  void aProgramHasBegunOnceItHasReadItsInput() throws Exception {
    assumeTrue(ProcFiles.available());
    for (String script : List.of("echo; exec sleep 99", "read -r line; echo; exec sleep 99")) {
      Process process = new ProcessBuilder("sh", "-c", script).start();
      try {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        assertThat(MachineFaults.hasNotBegun(process, Duration.ofHours(1)))
            .isEqualTo(script.startsWith("echo"));
        assertThat(MachineFaults.hasNotBegun(process, Duration.ZERO)).isFalse();
      } finally {
        process.destroyForcibly();
      }
    }
  }
}
