package sandstore.lab.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sandstore.lab.process.MachineMemory;

/**
 * All checks, in the order in which a person should read them.
 *
 * @param home where the lab keeps everything; need not exist
 */
public record HealthCheck(Path home, Map<String, String> environment) {

  /** Runs all checks, in less than a second. */
  public List<CheckFinding> run() throws InterruptedException {
    List<CheckFinding> findings = new ArrayList<>();
    String java = Runtime.version() + " in " + System.getProperty("java.home");
    findings.add(CheckFinding.ok("Java", java));
    LaunchChecks.javaOptions(environment).ifPresent(findings::add);
    LaunchChecks.archive(System.getProperties()).ifPresent(findings::add);
    findings.add(ResourceChecks.processors(Runtime.getRuntime().availableProcessors()));
    findings.add(memory());
    CheckFinding writing = SystemProbes.write(home);
    findings.add(writing);
    if (writing.level() == CheckFinding.Level.OK) {
      findings.addAll(FileSystemProbes.run(home, FileSystemProbes.ALL));
    }
    findings.add(disk());
    findings.add(LaunchChecks.temporaryFolder(TemporaryFolder.ofSystem()));
    findings.add(SystemProbes.loopback());
    findings.add(SystemProbes.signals());
    LaunchChecks.processList().ifPresent(findings::add);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
      findings.add(ResourceChecks.openFiles(unix.getMaxFileDescriptorCount()));
    }
    findings.add(terminal());
    findings.add(ResourceChecks.clock(Instant.now()));
    return findings;
  }

  private static CheckFinding memory() {
    MachineMemory memory = MachineMemory.read();
    long total =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    // The free memory of macOS says little. Half of the total is a fair estimate.
    long available = Math.min(total, memory.availableBytes().orElse(total / 2));
    return ResourceChecks.memory(available, memory.limit());
  }

  private CheckFinding disk() {
    Path place = SystemProbes.nearest(home);
    try {
      return ResourceChecks.disk(Files.getFileStore(place).getUsableSpace(), place.toString());
    } catch (IOException e) {
      return CheckFinding.warn("disk", "cannot be read", "look with: df -h " + place);
    }
  }

  private CheckFinding terminal() throws InterruptedException {
    String colours =
        environment.getOrDefault("NO_COLOR", "").isEmpty() ? "colours" : "no colours (NO_COLOR)";
    return ResourceChecks.terminal(
        environment.getOrDefault("TERM", ""), SystemProbes.terminalSize(), colours);
  }
}
