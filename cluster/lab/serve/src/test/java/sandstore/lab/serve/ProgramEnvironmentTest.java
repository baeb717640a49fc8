// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.proto.RequestServed;

/** What a tested program inherits. No test here starts a program, or opens a connection. */
final class ProgramEnvironmentTest {
  private static final String SECRET = "made-up-secret-of-the-user";

  @TempDir private Path home;
  private final Map<String, String> variables = new HashMap<>();
  private final S3Endpoint endpoint =
      new S3Endpoint(URI.create("http://127.0.0.1:9000"), "labkey", "labsecret", new NoRequests());

  private static final class NoRequests implements S3Endpoint.Requests {
    @Override
    public void listen(Consumer<RequestServed> listener) {}

    @Override
    public int unanswered() {
      return 0;
    }
  }

  @BeforeEach
  void useTheTemporaryHome() {
    variables.put("HOME", home.toString());
    variables.put("JAVA_TOOL_OPTIONS", "-Duser.home=" + home);
  }

  @AfterEach
  void removeTheProgramsHome() throws IOException {
    endpoint.removeProgramHome();
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private Path folderIn(String variable) {
    return Path.of(variables.getOrDefault(variable, ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AWS_PROFILE",
        "AWS_ACCESS_KEY",
        "AWS_SECRET_KEY",
        "AWS_SESSION_TOKEN",
        "AWSSecretKey",
        "aws_secret_access_key",
        "AMAZON_ACCESS_KEY_ID",
        "EC2_SECRET_KEY",
        "AWS_CREDENTIAL_FILE",
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
        "AWS_ENDPOINT_URL_STS",
        "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS",
        "AWS_OF_NEXT_YEAR",
        "BOTO_PATH",
        "MC_HOST_prod",
        "RCLONE_CONFIG_PROD_TYPE",
        "RCLONE_S3_ACCESS_KEY_ID",
        "RESTIC_REPOSITORY_FILE",
        "BASH_ENV",
        "S3_SECRET_KEY",
        "TF_VAR_aws_secret_key",
        "SPRING_CLOUD_AWS_CREDENTIALS_SECRET_KEY",
        "SECRET_ACCESS_KEY"
      })
  void aVariableOfTheAccountIsRemoved(String name) {
    variables.put(name, "x");
    endpoint.applyTo(variables);
    assertThat(variables).doesNotContainKey(name);
  }

  @Test
  void otherSettingsStayUnlessTheyHoldAKey() {
    Map<String, String> harmless =
        Map.of("AWS_MAX_ATTEMPTS", "1", "S3_BUCKET", "b", "NPM_TOKEN", "t", "LAWS", "it's -D");
    variables.putAll(harmless);
    variables.put("AWS_SECRET_ACCESS_KEY", SECRET);
    variables.put("STORE_URL", "s3://user:" + SECRET + "@bucket");
    variables.put("LOGIN", "AKIA" + "X".repeat(16));
    variables.put("MAVEN_OPTS", "-Xmx1g -Daws.profile=prod \"-Daws.secretKey=a b\" -Dx=$1");
    endpoint.applyTo(variables);
    assertThat(variables)
        .containsAllEntriesOf(harmless)
        .containsEntry("AWS_SECRET_ACCESS_KEY", "labsecret")
        .containsEntry("MAVEN_OPTS", "-Xmx1g   -Dx=$1")
        .containsEntry("JAVA_TOOL_OPTIONS", "-Duser.home=" + folderIn("HOME"))
        .doesNotContainKeys("STORE_URL", "LOGIN");
  }

  @Test
  void theHomeHasToolsAndCachesButNoCredentials() throws IOException {
    List<String> withheld =
        List.of(
            ".aws/credentials",
            ".aws/config",
            ".aws/sso/cache/a.json",
            ".boto",
            ".s3cfg",
            ".config/rclone/rclone.conf",
            ".rclone.conf",
            ".mc/config.json",
            ".bashrc",
            ".zshenv");
    List<String> linked = List.of(".m2/settings.xml", ".local/lib/a.py", ".config/pip/pip.conf");
    for (String name : withheld) {
      write(home.resolve(name), SECRET);
    }
    for (String name : linked) {
      write(home.resolve(name), "tool");
    }
    variables.put("XDG_CONFIG_HOME", home + "/.config");
    endpoint.applyTo(variables);

    assertThat(withheld)
        .map(folderIn("HOME")::resolve)
        .filteredOn(Files::exists)
        .allSatisfy(file -> assertThat(file).content().doesNotContain(SECRET));
    assertThat(linked)
        .allSatisfy(name -> assertThat(folderIn("HOME").resolve(name)).hasContent("tool"));
    assertThat(folderIn("XDG_CONFIG_HOME").resolve("pip")).exists();
    assertThat(folderIn("XDG_CONFIG_HOME").resolve("rclone")).doesNotExist();

    endpoint.removeProgramHome();
    assertThat(folderIn("HOME")).doesNotExist();
    assertThat(withheld).allSatisfy(name -> assertThat(home.resolve(name)).hasContent(SECRET));
    assertThat(linked).allSatisfy(name -> assertThat(home.resolve(name)).hasContent("tool"));
  }

  @Test
  void newFilesReachTheRealHomeAndReplaceNothing() throws IOException {
    write(home.resolve("notes"), "mine");
    endpoint.applyTo(variables);
    Path programs = folderIn("HOME");
    write(programs.resolve(".npm/cache/a"), "new");
    Files.delete(programs.resolve("notes"));
    write(programs.resolve("notes"), "the program's");

    assertThatThrownBy(endpoint::removeProgramHome).hasMessageEndingWith(programs + "/notes");
    assertThat(programs.resolve("notes")).hasContent("the program's");
    assertThat(home.resolve("notes")).hasContent("mine");
    assertThat(home.resolve(".npm/cache/a")).hasContent("new");
    assertThat(home.resolve(".aws")).doesNotExist();
    MoreFiles.deleteRecursively(
        programs.resolve("..").normalize(), RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
