package sandstore.lab.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import sandstore.lab.process.MachineMemory;
import sandstore.lab.process.MachineMemory.Limit;
import sandstore.lab.reply.Style;

final class MemoryCheckTest {
  @Test
  void saysWhatNodesWeighAgainstWhatIsFree() {
    assertThat(MemoryCheck.words(1, new MachineMemory(OptionalLong.empty(), Optional.empty())))
        .isEqualTo("1 node takes about 100 MiB of memory");
    assertThat(MemoryCheck.words(5, free(2000, null)))
        .isEqualTo("5 nodes take about 500 MiB of memory, of 2000 MiB that are free");
    assertThat(Style.strip(MemoryCheck.words(15, free(1000, null))))
        .endsWith("free: this machine will be slow");
    assertThat(Style.strip(MemoryCheck.words(5, free(200, new Limit(256 << 20, 56 << 20, 0)))))
        .endsWith("free below the container's limit of 256 MiB: the kernel may kill nodes");
  }

  private static MachineMemory free(long mebibytes, Limit limit) {
    return new MachineMemory(OptionalLong.of(mebibytes << 20), Optional.ofNullable(limit));
  }
}
