// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import sandstore.lab.LabSettings;
import sandstore.lab.doctor.TemporaryFolder;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.process.HomeLog;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.NodeFlags;
import sandstore.log.LogFile;
import sandstore.shell.reply.JsonPrinter;
import sandstore.shell.reply.PlainPrinter;
import sandstore.shell.reply.ReplyPrinter;

/**
 * One run of the program: its options and its streams.
 *
 * @param workingFolder local paths are relative to it
 */
record ProgramCall(
    Arguments arguments, StandardOutput output, PrintStream err, Path workingFolder) {
  /**
   * A jar that no user can make. An empty or relative class path would load code from the folder of
   * a node, which may come from another person.
   */
  private static final String NOTHING_ELSE = "/dev/no-such.jar";

  private static final Map<String, String> LOG_LEVELS = Map.of("sandstore", "INFO");

  PrintStream out() {
    return output.stream();
  }

  /** The local file that an argument names. The user's shell has expanded the patterns. */
  Path local(String name) {
    return LocalPaths.withoutDots(workingFolder.resolve(name));
  }

  ReplyPrinter printer(boolean colours) {
    return arguments.json
        ? new JsonPrinter(out(), err)
        : new PlainPrinter(out(), err, colours, arguments.plain, System::nanoTime);
  }

  /** The settings of a lab of this process. */
  LabSettings settings(Path home) {
    String jar = System.getProperty("lab.jar", "");
    return new LabSettings(
        home,
        Path.of(System.getProperty("java.home"), "bin", "java"),
        jar.isEmpty() ? absolute(System.getProperty("java.class.path")) : NOTHING_ELSE,
        NodeFlags.of(jar, System.getProperty("lab.nodes", "")),
        workingFolder);
  }

  /** A node runs in its own folder, where a relative entry of the class path would find nothing. */
  static String absolute(String classPath) {
    return Stream.of(classPath.split(File.pathSeparator, -1))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Gives native libraries a folder in the home, if they cannot load from the temporary one. */
  static void prepareLibraries(Path home) throws IOException {
    if (TemporaryFolder.ofSystem().problem().isPresent()) {
      HomeFolder.open(home);
      new TemporaryFolder(Files.createDirectories(LabHome.privateFile(home, "tmp")))
          .useForLibraries();
    }
  }

  /** Starts a new log for this run. */
  static void log(Path home) {
    try {
      LogFile.open(new HomeLog(home), "WARN", LOG_LEVELS);
      logUncaught();
    } catch (IOException unwritable) {
      logTo(HomeLog.FILE.aside(home));
    }
  }

  /** The same in a file of the private folder. */
  static void logTo(Path file) {
    LogFile.open(file, false, "WARN", LOG_LEVELS);
    logUncaught();
  }

  private static void logUncaught() {
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, e) -> LoggerFactory.getLogger(Main.class).error("thread {}", thread.getName(), e));
  }
}
