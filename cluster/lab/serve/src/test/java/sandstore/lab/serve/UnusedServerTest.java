package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.serve.edge.InjectCommand;

@Tag("slow")
final class UnusedServerTest {
  @TempDir Path folder;

  /** A lab that serves nothing, in a JVM of its own. */
  public static void main(String[] args) {
    Path folder = Path.of(args[0]);
    var settings =
        new LabSettings(
            folder.resolve("home"),
            Path.of(args[1]),
            System.getProperty("java.class.path"),
            List.of("-XX:TieredStopAtLevel=1"),
            folder);
    int status;
    try (Lab lab = new LocalLab(settings)) {
      status = lab.run("up basic; put --text a /a; status", reply -> {}).status();
    }
    System.exit(status);
  }

  @Test
  void aLabThatServesNothingLoadsOnlyTheCommands() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process lab =
        new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote", // as on the launcher's boot class path
                "-Xlog:class+load::none",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName(),
                folder.toString(),
                java)
            .redirectErrorStream(true)
            .start();
    List<String> loaded = lab.inputReader().lines().map(line -> line.split(" ", 2)[0]).toList();

    assertThat(lab.waitFor()).isZero();
    assertThat(loaded)
        .filteredOn(name ->
            name.matches(".*(\\.serve\\.|gateway|httpserver|prometheus).*")
                && !name.contains("Test"))
        .containsExactlyInAnyOrder(
            ServeCommand.class.getName(), S3Command.class.getName(), InjectCommand.class.getName());
  }
}
