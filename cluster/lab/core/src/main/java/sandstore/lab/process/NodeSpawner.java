package sandstore.lab.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import sandstore.wire.NodeId;

/**
 * Starts node processes.
 *
 * @param command the program with its arguments, to which the settings file is added
 */
public record NodeSpawner(
    LabHome home, List<String> command, Watchdog watchdog, OrphanReaper reaper) {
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

  /** Starts and records the process, without waiting for it. The settings file must exist. */
  public NodeProcess start(NodeId node) throws IOException {
    Path errors = home.errorFile(node);
    Files.createDirectories(errors.getParent());
    Optional<Process> other =
        LAUNCHER.flatMap(launcher -> launcher.start(command, home.settingsFile(node)));
    NodeProcess started =
        new NodeProcess(node, other.isPresent() ? other.get() : startChild(node, errors), errors);
    started.listen();
    return started;
  }

  private Process startChild(NodeId node, Path errors) throws IOException {
    List<String> whole = DetachedCommand.of(ClassArchive.omitIfMissing(command));
    whole.add(home.settingsFile(node).toString());
    ProcessBuilder builder = new ProcessBuilder(whole);
    builder.directory(home.folder(node).toFile());
    builder.redirectError(errors.toFile());
    useEnglishMessages(builder.environment());
    useHugePages(builder.environment());
    JavaOptions.removeIgnored(builder.environment());
    Process process = builder.start();
    try {
      watchdog.add(process.pid());
      reaper.started(process.toHandle());
    } catch (Throwable e) {
      process.destroyForcibly(); // an unwatched process could outlive the lab
      throw e;
    }
    return process;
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
