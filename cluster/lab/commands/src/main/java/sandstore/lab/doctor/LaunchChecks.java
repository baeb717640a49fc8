// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.doctor;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import sandstore.lab.process.JavaOptions;
import sandstore.lab.process.NodeFlags;
import sandstore.wire.ProcFiles;

/** Finds what is unusual about the way in which the lab starts, and says what the lab does then. */
final class LaunchChecks {
  private LaunchChecks() {}

  /** Empty without options. It prints no other values, because they can hold passwords. */
  static Optional<CheckFinding> javaOptions(Map<String, String> environment) {
    List<String> variables = JavaOptions.variables(environment);
    if (variables.isEmpty()) {
      return Optional.empty();
    }
    List<String> ignored = JavaOptions.ignored(environment);
    return Optional.of(
        CheckFinding.warn(
            "options",
            "every JVM reads " + String.join(" and ", variables),
            (ignored.isEmpty() ? "" : "nodes ignore " + String.join(" ", ignored) + "; ")
                + "if a start fails, try without these variables"));
  }

  /** Empty if the launcher has not started this lab. */
  static Optional<CheckFinding> archive(Properties system) throws InterruptedException {
    if (system.getProperty("lab.root") == null) {
      return Optional.empty();
    }
    String archive = system.getProperty("lab.nodes", "");
    String log = system.getProperty("lab.build.log", "build.log");
    if (archive.isEmpty()) {
      return Optional.of(
          CheckFinding.warn(
              "classes",
              "there is no archive of loaded classes, so a start takes twice as long",
              "unless LAB_ARCHIVES is never or Java gets -Xshare, the cause is in " + log));
    }
    if (!Files.exists(Path.of(archive))) {
      return Optional.of(
          CheckFinding.warn(
              "classes",
              "the archive of loaded classes is not ready, so a start takes twice as long",
              "the launcher makes it in the background; if it is still missing in a few minutes, read "
                  + log));
    }
    if (!fits(system, archive)) {
      return Optional.of(
          CheckFinding.warn(
              "classes",
              "the archive of loaded classes does not fit this Java or this jar, so a start takes twice as long",
              "if the launcher has not replaced it in a few minutes, delete the files *.tried in "
                  + Path.of(archive).getParent()));
    }
    return Optional.of(
        CheckFinding.ok("classes", Path.of(archive).getFileName() + ", made for this Java"));
  }

  /** A JVM ignores an archive that does not fit, unless it has {@code -XX:AOTMode=on}. */
  private static boolean fits(Properties system, String archive) throws InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(NodeFlags.of(system.getProperty("lab.jar", ""), archive));
    command.addAll(List.of("-XX:AOTMode=on", "-cp", "/dev/no-such.jar", "-version"));
    ProcessBuilder java = new ProcessBuilder(command);
    JavaOptions.removeIgnored(java.environment());
    return succeeds(java);
  }

  static CheckFinding temporaryFolder(TemporaryFolder folder) {
    return folder
        .problem()
        .map(problem ->
            CheckFinding.warn(
                "temporary",
                "no library loads from the temporary folder " + folder.path() + ": " + problem,
                "the lab uses tmp in its home instead, which must not be noexec"))
        .orElse(CheckFinding.ok("temporary", folder.path().toString()));
  }

  /** Empty if {@code ps -p} works. */
  static Optional<CheckFinding> processList() throws InterruptedException {
    if (succeeds(new ProcessBuilder("ps", "-p", Long.toString(ProcessHandle.current().pid())))) {
      return Optional.empty();
    }
    String found = "there is no ps that takes -p, as with BusyBox";
    return Optional.of(
        ProcFiles.available()
            ? CheckFinding.ok("processes", found + "; the lab reads /proc")
            : CheckFinding.warn(
                "processes", found, "install procps, or paused nodes can outlive a killed lab"));
  }

  private static boolean succeeds(ProcessBuilder program) throws InterruptedException {
    try {
      return program.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start().waitFor()
          == 0;
    } catch (IOException missing) {
      return false;
    }
  }
}
