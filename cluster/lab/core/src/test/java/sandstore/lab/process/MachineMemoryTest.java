// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineMemoryTest {
  private static final long MIB = 1 << 20;

  @TempDir private Path root;

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text + "\n");
  }

  private MachineMemory onAHostWith8GiB() throws IOException {
    write("proc/meminfo", "MemTotal: 16777216 kB\nMemAvailable:    8388608 kB");
    return MachineMemory.read(root);
  }

  @Test
  void otherSystemsReportNothing() {
    assertThat(MachineMemory.read(root).availableBytes()).isEmpty();
  }

  @Test
  void withoutALimitTheMachineCounts() throws IOException {
    write("sys/fs/cgroup/memory.max", "max");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
    assertThat(onAHostWith8GiB().availableBytes()).hasValue(8192 * MIB);
    assertThat(onAHostWith8GiB().limit()).isEmpty();
  }

  @Test
  void theTightestGroupCountsWithoutItsPageCache() throws IOException {
    write("proc/self/cgroup", "0::/pod/lab");
    write("sys/fs/cgroup/pod/lab/memory.max", Long.toString(2048 * MIB));
    write("sys/fs/cgroup/pod/memory.max", Long.toString(512 * MIB));
    write("sys/fs/cgroup/pod/memory.stat", "anon " + 112 * MIB + "\nfile " + 300 * MIB);
    write("sys/fs/cgroup/pod/memory.events", "oom 3\noom_kill 2");
    assertThat(onAHostWith8GiB().availableBytes()).hasValue(400 * MIB);
    assertThat(onAHostWith8GiB().limit())
        .hasValue(new MachineMemory.Limit(512 * MIB, 112 * MIB, 2));
  }

  @Test
  void aContainerOfVersion1HasALimitToo() throws IOException {
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", Long.toString(256 * MIB));
    write("sys/fs/cgroup/memory/memory.stat", "rss 1\ntotal_rss " + 56 * MIB);
    assertThat(onAHostWith8GiB().availableBytes()).hasValue(200 * MIB);
  }
}
