package sandstore.benchmarks.compare;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.ProcessTree;

/**
 * Controls the driver in {@code lab-shell/benchmarks/hdfs} with lines of text. The driver is a
 * process that starts a namenode and its datanodes, and is their client.
 */
final class HdfsSide implements StoreSide {
  private static final String DRIVER = "sandstore.hdfs.HdfsDriver";

  private final Process driver;
  private final BufferedWriter to;
  private final BufferedReader from;
  private final Map<String, Long> pids = new LinkedHashMap<>();

  private HdfsSide(Process driver) {
    this.driver = driver;
    this.to = driver.outputWriter(StandardCharsets.UTF_8);
    this.from = driver.inputReader(StandardCharsets.UTF_8);
  }

  /**
   * Starts the driver, and waits until HDFS is up.
   *
   * @param built the driver's build folder, with {@code classes/} and {@code libraries}
   * @param folder an empty folder for its data
   * @param tree the local folder that the driver stores; its copies are made beside it
   */
  static HdfsSide start(Path java, Path built, Path folder, Path tree, boolean coded)
      throws IOException {
    Path libraries = built.resolve("libraries");
    if (!Files.isRegularFile(libraries)) {
      throw new UsageException(
          "there is no HDFS driver in " + built,
          "mvn -q -Phdfs -pl lab-shell/benchmarks/hdfs verify");
    }
    Files.createDirectories(folder);
    String classPath = built.resolve("classes") + ":" + Files.readString(libraries).strip();
    Process process =
        new ProcessBuilder(
                java.toString(),
                "-cp",
                classPath,
                DRIVER,
                folder.toString(),
                tree.toString(),
                coded ? "coded" : "copies")
            .redirectError(folder.resolve("driver.log").toFile())
            .start();
    HdfsSide side = new HdfsSide(process);
    try {
      side.awaitReady(folder);
      return side;
    } catch (IOException | RuntimeException | Error e) {
      side.close();
      throw e;
    }
  }

  private void awaitReady(Path folder) throws IOException {
    String line = from.readLine();
    if (line == null || !line.startsWith("ready ")) {
      throw new IOException("HDFS did not start; see " + folder.resolve("driver.log"));
    }
    String[] words = line.split(" ");
    for (int i = 1; i < words.length; i++) {
      pids.put(i == 1 ? "namenode" : "datanode" + (i - 1), Long.parseLong(words[i]));
    }
    pids.put("client", driver.pid());
  }

  @Override
  public void killTwoNodes() {
    for (String name : List.of("datanode1", "datanode2")) {
      ProcessHandle.of(Objects.requireNonNull(pids.remove(name)))
          .ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  @Override
  public Map<String, Long> pids() {
    return pids;
  }

  @Override
  public TaskRun run(ComparisonTask task) throws IOException {
    return send(task.kind().word() + (task.folder() ? "-folder" : ""), task);
  }

  @Override
  public void removeFiles(ComparisonTask put) throws IOException {
    var unused = send("remove", put);
  }

  private TaskRun send(String command, ComparisonTask task) throws IOException {
    to.write(command + " " + task.clients() + " " + task.amount() + "\n");
    to.flush();
    String answer = from.readLine();
    if (answer == null || !answer.startsWith("ok ")) {
      throw new IOException("HDFS: " + (answer == null ? "the driver has ended" : answer));
    }
    String[] words = answer.split(" ");
    return new TaskRun(Long.parseLong(words[1]), Long.parseLong(words[2]) / 1e9);
  }

  /** The driver stops its cluster when its input ends. After 10 s, this kills them. */
  @Override
  public void close() throws IOException {
    to.close();
    List<ProcessHandle> all = ProcessTree.descendants(driver);
    try {
      if (!driver.waitFor(10, TimeUnit.SECONDS)) {
        driver.destroyForcibly();
      }
    } catch (InterruptedException e) {
      driver.destroyForcibly();
      Thread.currentThread().interrupt();
    } finally {
      all.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
