package sandstore.lab.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Executor;
import sandstore.wire.NodeId;
import sandstore.wire.program.DetachedCommand;
import sandstore.wire.program.LaunchedProgram;
import sandstore.wire.program.ProgramLauncher;
import sandstore.wire.program.Watchdog;
import sandstore.wire.transport.DaemonThreads;

/**
 * Starts node processes.
 *
 * @param command the program with its arguments, to which the settings file is added
 * @param ruleLauncher starts the nodes if they run a learner's rule
 */
public record NodeSpawner(
    LabHome home,
    List<String> command,
    Optional<ProgramLauncher> ruleLauncher,
    Watchdog watchdog,
    OrphanReaper reaper) {
  static final String MAIN = "sandstore.node.NodeMain";
  private static final Optional<NodeLauncher> LAUNCHER =
      ServiceLoader.load(NodeLauncher.class, NodeLauncher.class.getClassLoader()).findFirst();

  public NodeSpawner {
    command = List.copyOf(command);
  }

  /** The command for real nodes: {@code java FLAGS -cp CLASSPATH sandstore.node.NodeMain}. */
  public static List<String> nodeCommand(Path java, List<String> flags, String classPath) {
    List<String> command = new ArrayList<>();
    command.add(java.toString());
    command.addAll(flags);
    command.addAll(List.of("-cp", classPath, MAIN));
    return command;
  }

  /**
   * Starts and records the process, without waiting for it. The settings file must exist.
   *
   * @param ports those of the cluster's nodes
   */
  public NodeProcess start(NodeId node, List<Integer> ports) throws IOException {
    Path errors = home.errorFile(node);
    Files.createDirectories(errors.getParent());
    Optional<Process> other =
        LAUNCHER.flatMap(launcher -> launcher.start(command, home.settingsFile(node)));
    NodeProcess started =
        new NodeProcess(
            node, other.isPresent() ? other.get() : startChild(node, ports, errors), errors);
    started.listen();
    var _ =
        started
            .listening()
            .thenAccept(listening -> {
              if (!ports.contains(listening.port())) { // its confined peers cannot reach it
                ruleLauncher.ifPresent(
                    own -> own.reportObstacle("a port of its cluster was in use"));
              }
            });
    return started;
  }

  private Process startChild(NodeId node, List<Integer> ports, Path errors) throws IOException {
    List<String> whole = new ArrayList<>(ClassArchive.omitIfMissing(command));
    whole.add(home.settingsFile(node).toString());
    ProcessBuilder builder = new ProcessBuilder(whole);
    builder.directory(home.folder(node).toFile());
    builder.redirectError(errors.toFile());
    useEnglishMessages(builder.environment());
    useHugePages(builder.environment());
    JavaOptions.removeIgnored(builder.environment());
    Process process =
        ruleLauncher.isPresent()
            ? startWithRule(ruleLauncher.get().withPorts(ports), builder)
            : builder.command(DetachedCommand.of(whole)).start();
    try {
      watchdog.add(process.pid());
      reaper.started(process.toHandle());
    } catch (Throwable e) {
      process.destroyForcibly(); // an unwatched process could outlive the lab
      throw e;
    }
    return process;
  }

  private static Process startWithRule(ProgramLauncher launcher, ProcessBuilder builder)
      throws IOException {
    // With port 0, the system chooses one if the node's own is in use.
    LaunchedProgram program = launcher.withPorts(List.of(0)).start(builder);
    Executor ownThread = task -> new DaemonThreads("rule-exit").newThread(task).start();
    var _ = program.process().onExit().thenRunAsync(program::close, ownThread);
    return program.process();
  }

  /**
   * Selects English system errors, which {@link sandstore.wire.error.FileErrors} recognises. The
   * character set stays, because file names depend on it.
   */
  static void useEnglishMessages(Map<String, String> environment) {
    String all = environment.getOrDefault("LC_ALL", "");
    if (!all.isEmpty()) {
      environment.put("LC_CTYPE", all);
    }
    environment.remove("LC_ALL");
    environment.put("LC_MESSAGES", "C");
  }

  /**
   * Asks glibc (2.35 or later) for transparent huge pages in large allocations. The JVM's own flag
   * does not cover direct buffers. Other systems ignore the variable. The user's settings come
   * last, so they win.
   */
  static void useHugePages(Map<String, String> environment) {
    environment.merge("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1", (own, ours) -> ours + ":" + own);
  }

  /** Forgets a process that has ended. */
  public void ended(NodeProcess process) throws IOException {
    reaper.ended(process.pid());
    watchdog.forget(process.pid());
  }
}
