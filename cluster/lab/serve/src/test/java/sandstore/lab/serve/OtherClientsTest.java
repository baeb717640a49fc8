package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.LongForm;
import sandstore.TestSize;

/**
 * Installed S3 clients store a tree and read it back, with the settings that the lab prints. The
 * fault comes while a commit waits for its reply. The scripts are in {@code clients/}.
 */
@Tag("slow")
final class OtherClientsTest {
  private static final Map<String, String> FAULTS =
      Map.of(
          "kill",
          "kill leader",
          "partition",
          "isolate leader",
          "full",
          "disk follower full",
          "none",
          "status");

  @TempDir Path folder;

  /** The first two use most of the API. */
  static List<Arguments> clients() {
    return TestSize.first(
        2,
        List.of(
            arguments("rclone", "kill"),
            arguments("aws", "full"),
            arguments("s3cmd", "partition"),
            arguments("restic", "kill"),
            arguments("boto3", "partition"),
            arguments("curl", "none")));
  }

  @ParameterizedTest
  @MethodSource("clients")
  @LongForm
  void aSmallTreeComesBack(String client, String fault) throws Exception {
    storeAndRead(client, fault, 12, 17);
  }

  /** The long form has a method for each client, so that {@code -Dtest} can select one. */
  @Retention(RetentionPolicy.RUNTIME)
  @Tag("faces")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  @ParameterizedTest
  @ValueSource(strings = {"none", "kill", "partition", "full"})
  private @interface WithEachFault {}

  @WithEachFault
  void aLargeTreeComesBackWithRclone(String fault) throws Exception {
    storeAndRead("rclone", fault, 2000, 200);
  }

  @WithEachFault
  void aLargeTreeComesBackWithS3cmd(String fault) throws Exception {
    storeAndRead("s3cmd", fault, 2000, 200);
  }

  @WithEachFault
  void aLargeTreeComesBackWithRestic(String fault) throws Exception {
    storeAndRead("restic", fault, 2000, 200);
  }

  @WithEachFault
  void aLargeTreeComesBackWithAws(String fault) throws Exception {
    storeAndRead("aws", fault, 2000, 200);
  }

  @WithEachFault
  void aLargeTreeComesBackWithBoto3(String fault) throws Exception {
    storeAndRead("boto3", fault, 2000, 200);
  }

  private void storeAndRead(String client, String fault, int files, int megabytes)
      throws Exception {
    Programs programs = new Programs(folder);
    programs.assumeInstalled(
        client,
        switch (client) {
          case "boto3" -> "python3 -c 'import boto3'";
          case "curl" -> "curl --help all | grep aws-sigv4";
          default -> "command -v " + client + " && command -v curl";
        });
    writeTree(files, megabytes);
    try (ServedLab lab = ServedLab.withElections(folder, "up raft")) {
      Files.writeString(folder.resolve("config"), lab.ok("serve s3 --config " + client));
      lab.ok("hold reply CommitFile");
      Process process =
          programs.start(
              Resources.toString(
                  Resources.getResource("clients/" + client + ".sh"), StandardCharsets.UTF_8));
      try {
        // Some commits pass, so that the fault hits the middle of the work.
        for (int commits = client.equals("curl") ? 0 : 3;
            awaitCommit(lab, process) && commits > 0;
            commits--) {
          lab.ok("deliver first");
        }
        assertThat(process.isAlive()).as("%s", programs.output()).isTrue();
        lab.ok(FAULTS.get(fault) + "; heal holds");
        programs.awaitSuccess(process);
      } catch (ConditionTimeoutException e) {
        throw new AssertionError(programs.output() + "\n" + lab.ok("status; events"), e);
      } finally {
        Programs.stop(process);
      }
    }
  }

  private static boolean awaitCommit(ServedLab lab, Process process) {
    Awaitility.await()
        .pollInterval(Duration.ofMillis(10))
        .until(() -> !process.isAlive() || !lab.lab.view().heldMessages().held().isEmpty());
    return process.isAlive();
  }

  private void writeTree(int files, int megabytes) throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < files; i++) {
      byte[] bytes = new byte[i == 0 ? 0 : random.nextInt(20_000)];
      random.nextBytes(bytes);
      Path parent =
          Files.createDirectories(
              folder.resolve("tree").resolve(List.of("a", "a", "a", "a-b", "a/%c d+e").get(i % 5)));
      Files.write(parent.resolve("f" + i), bytes);
    }
    try (OutputStream big = Files.newOutputStream(folder.resolve("tree/big"))) {
      byte[] bytes = new byte[1_000_000];
      for (int i = 0; i < megabytes; i++) {
        random.nextBytes(bytes);
        big.write(bytes);
      }
    }
  }
}
