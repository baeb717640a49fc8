package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import sandstore.RequiredTool;
import sandstore.wire.ProcessTree;

/** Runs installed programs with no settings of the user. */
record Programs(Path folder) {
  /** The test needs this shell command to succeed; see {@link RequiredTool}. */
  void assumeInstalled(String name, String probe) throws IOException, InterruptedException {
    RequiredTool.check(start(probe).waitFor() == 0, name + " is not installed");
  }

  Process start(String script) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(folder.toFile());
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "PATH",
                "/usr/bin:/bin:" + System.getenv("PATH"),
                "HOME",
                folder.toString(),
                "LANG",
                "C.UTF-8",
                "AWS_EC2_METADATA_DISABLED",
                "true"));
    return builder
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile())
        .start();
  }

  String output() throws IOException {
    return Files.readString(folder.resolve("output"), StandardCharsets.ISO_8859_1);
  }

  void awaitSuccess(Process process) throws IOException, InterruptedException {
    assertThat(process.waitFor()).as("%s", output()).isZero();
  }

  static void stop(Process process) throws InterruptedException {
    ProcessTree.descendants(process).forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().waitFor();
  }
}
