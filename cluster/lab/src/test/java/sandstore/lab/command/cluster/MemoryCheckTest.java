package sandstore.lab.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.lab.reply.Style;

final class MemoryCheckTest {
  @Test
  void saysWhatNodesWeighAgainstWhatIsFree() {
    assertThat(MemoryCheck.words(1, -1)).isEqualTo("1 node takes about 100 MiB of memory");
    assertThat(MemoryCheck.words(5, 2000))
        .isEqualTo("5 nodes take about 500 MiB of memory, of 2000 MiB that are free");
    assertThat(Style.strip(MemoryCheck.words(15, 1000)))
        .endsWith("free: this machine will be slow");
  }
}
