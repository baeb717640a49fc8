// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.warmup.OneJar;
import sandstore.wire.ProcessTree;
import sandstore.wire.standalone.ClusterFile;

/** A deployment on loopback. The real launcher runs its nodes, as a platform would. */
final class LoopbackNodes implements AutoCloseable {
  /** Below the ports of outgoing connections, which could take the port of a dead node. */
  private static final int FIRST_PORT = 20_000;

  private static final int PORT_BLOCKS = 1_000;

  /**
   * A copy of the cluster file that never has a command with ssh, because a joined lab would run
   * it.
   */
  static final String FOR_LABS = "loopback.cluster";

  private static @Nullable Path sharedLauncher;

  final Path folder;

  /** The words before the launcher in later commands. */
  List<String> prefix = List.of();

  private final Path launcher;
  private final int port = freePorts();
  private final List<Process> processes = new ArrayList<>();

  /** The exit status and the output of a command. */
  record Result(int status, String output) {}

  LoopbackNodes(Path launcher, Path folder) {
    this.launcher = launcher;
    this.folder = folder;
  }

  /**
   * The launcher of a packaged lab, which all tests of this JVM share. Its first start makes the
   * archive of loaded classes. {@code -Dtest.release=FOLDER} names an unpacked zip to use instead.
   */
  static synchronized Path sharedLab() throws IOException, InterruptedException {
    if (sharedLauncher == null) {
      Path folder = Path.of("target", "packaged lab").toAbsolutePath();
      if (Files.exists(folder)) {
        MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
      }
      Files.createDirectories(folder);
      String release = System.getProperty("test.release");
      Path launcher = release == null ? packageLab(folder) : Path.of(release, "lab-shell", "lab");
      prepare(folder, launcher.toString(), "--version");
      sharedLauncher = launcher;
    }
    return sharedLauncher;
  }

  /** Writes the scripts and the jar into a folder, and returns the launcher. */
  static Path packageLab(Path lab) throws IOException, InterruptedException {
    Path scripts = Files.createDirectories(lab.resolve("lab-shell"));
    for (String name : List.of("lab", "build.sh", "node.sh")) {
      Files.copy(Path.of("../..", name), scripts.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
    }
    String classPath =
        Path.of("target/classes").toAbsolutePath()
            + File.pathSeparator
            + Files.readString(Path.of("target/libraries.txt"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    prepare(
        lab,
        java,
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-cp",
        classPath,
        OneJar.class.getName(),
        lab.resolve("lab.jar").toString());
    return scripts.resolve("lab");
  }

  private static void prepare(Path lab, String... command)
      throws IOException, InterruptedException {
    Path output = lab.resolve("prepare.out");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("LAB_ARCHIVES", "now");
    builder.environment().put("LAB_TRAINING_TICKS", "1500"); // a busy machine needs them most
    assertThat(builder.start().waitFor()).as("%s", Files.readString(output)).isZero();
  }

  private static int freePorts() {
    while (true) {
      int first = FIRST_PORT + 10 * ThreadLocalRandom.current().nextInt(PORT_BLOCKS);
      if (IntStream.range(first, first + 10).allMatch(LoopbackNodes::isFree)) {
        return first;
      }
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  /** Writes the deployment. Its commands run on this machine, without ssh. */
  ClusterFile deploy(int nodes) throws IOException, InterruptedException {
    String[] arguments = {
      "deploy",
      "ssh",
      folder.toString(),
      "--force",
      "--port",
      Integer.toString(port),
      "--on",
      String.join(",", Collections.nCopies(nodes, "localhost"))
    };
    Result deployed = launcher.equals(sharedLauncher) ? deployInThisJvm(arguments) : run(arguments);
    assertThat(deployed.status()).as(deployed.output()).isZero();
    String text = Files.readString(folder.resolve(ClusterFile.NAME));
    write(text.replaceAll("command = ssh.*/(node[0-9])", "command = '" + launcher + "' node $1"));
    return ClusterFile.read(folder.resolve(FOR_LABS));
  }

  void edit(UnaryOperator<String> change) throws IOException {
    write(change.apply(Files.readString(folder.resolve(FOR_LABS))));
  }

  private void write(String text) throws IOException {
    for (String name : List.of(ClusterFile.NAME, FOR_LABS)) {
      LabHome.replace(folder.resolve(name), text.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Starts {@code lab node} in the foreground. */
  Process startNode(int number) throws IOException {
    return start("node" + number, "node", folder.resolve("node" + number).toString());
  }

  /** Starts the launcher. Its output goes to the file {@link #output} of this name. */
  Process start(String name, String... arguments) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
            Streams.concat(prefix.stream(), Stream.of(launcher.toString()), Stream.of(arguments))
                .toList());
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("LAB_ARCHIVES", "now");
    command.environment().put(HomeFolder.VARIABLE, deployersHome().toString());
    Process process =
        command
            .redirectErrorStream(true)
            .redirectOutput(folder.resolveSibling(name + ".out").toFile())
            .start();
    process.getOutputStream().close();
    processes.add(process);
    return process;
  }

  /** {@code lab deploy} records there that the cluster is the user's own. */
  private Path deployersHome() {
    return folder.resolveSibling("deployer");
  }

  String output(String name) throws IOException {
    return Files.readString(folder.resolveSibling(name + ".out"));
  }

  Result run(String... arguments) throws IOException, InterruptedException {
    int status = start("command", arguments).waitFor();
    return new Result(status, output("command").strip());
  }

  /** Saves a JVM, and the copy of the large jar for other hosts, which no node here uses. */
  private Result deployInThisJvm(String... arguments) throws IOException, InterruptedException {
    var text = new ByteArrayOutputStream();
    var out = new StandardOutput(text, () -> false);
    var options = new Arguments();
    options.home = deployersHome();
    var call = new ProgramCall(options, out, out.stream(), folder.getParent());
    System.setProperty("lab.root", launcher.getParent().getParent().toString());
    System.setProperty(
        "lab.jar", Files.writeString(folder.resolveSibling("empty.jar"), "").toString());
    try {
      int status = MachineMode.parse(arguments).orElseThrow().run(call);
      return new Result(status, text.toString(StandardCharsets.UTF_8));
    } catch (UsageException e) {
      throw new IOException(e);
    } finally {
      System.clearProperty("lab.root");
      System.clearProperty("lab.jar");
    }
  }

  /** Whether the verb {@code ready} succeeds. It starts many processes, so the file comes first. */
  boolean isReady(int number) throws IOException, InterruptedException {
    return Files.exists(folder.resolve("node" + number).resolve("run/ready"))
        && verb(number, "ready").status() == 0;
  }

  Result verb(int number, String verb) throws IOException, InterruptedException {
    return run("node", folder.resolve("node" + number).toString(), verb);
  }

  @Override
  public void close() {
    // The id of an ended process may be reused, and onExit would then wait for the new process.
    for (Process process : processes.stream().filter(Process::isAlive).toList()) {
      List<ProcessHandle> all =
          Stream.concat(Stream.of(process.toHandle()), ProcessTree.descendants(process).stream())
              .toList();
      all.forEach(ProcessHandle::destroyForcibly);
      process.onExit().join();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> all.stream().noneMatch(each -> each.info().command().isPresent()));
    }
  }
}
