package sandstore.lab.bench;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.figures.ProcessMeter;

/** Measures the processor time (user and system) and the peak memory of some processes. */
public final class ResourceUsage {
  private final Map<String, Long> pids;
  private final Map<String, Double> cpuBefore = new LinkedHashMap<>();
  private final Map<String, Double> peakMiB = new LinkedHashMap<>();
  private final double switchesBefore;

  /**
   * Starts the measurement.
   *
   * @param pids by name, in the order of the report
   */
  public ResourceUsage(Map<String, Long> pids) {
    this.pids = new LinkedHashMap<>(pids);
    this.switchesBefore = pids.values().stream().mapToDouble(ProcessMeter::threadSwitches).sum();
    pids.forEach((name, pid) -> cpuBefore.put(name, ProcessMeter.cpuSeconds(pid)));
  }

  /** The process ids of the running nodes and of this process, by name. */
  public static Map<String, Long> pids(Cluster cluster) {
    Map<String, Long> pids = new LinkedHashMap<>();
    if (cluster.joined().isEmpty()) { // those ids are of other machines
      cluster.view().running().forEach(node -> pids.put(node.id().name(), node.pid()));
    }
    pids.put("client and lab", ProcessHandle.current().pid());
    return pids;
  }

  /** Samples the resident memory of each process. */
  public void sampleMemory() throws IOException, InterruptedException {
    for (Map.Entry<String, Long> process : pids.entrySet()) {
      peakMiB.merge(
          process.getKey(), ProcessMeter.residentMiB(process.getValue()), ResourceUsage::larger);
    }
  }

  private static double larger(double a, double b) {
    return Double.isNaN(b) || a >= b ? a : b;
  }

  /** Seconds by name; NaN for a process that has ended. */
  public Map<String, Double> cpuSeconds() {
    Map<String, Double> spent = new LinkedHashMap<>();
    pids.forEach((name, pid) -> spent.put(name, ProcessMeter.cpuSeconds(pid)));
    spent.replaceAll((name, now) -> now - cpuBefore.getOrDefault(name, Double.NaN));
    return spent;
  }

  /** Voluntary thread switches of all processes; NaN if the system does not report them. */
  public double threadSwitches() {
    return pids.values().stream().mapToDouble(ProcessMeter::threadSwitches).sum() - switchesBefore;
  }

  /** The largest sample of each process, in MiB. */
  public Map<String, Double> peakMiB() {
    return new LinkedHashMap<>(peakMiB);
  }
}
