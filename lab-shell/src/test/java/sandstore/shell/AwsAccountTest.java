// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.RequiredTool;

/**
 * Real S3 clients under {@code lab run}, for a user who has an AWS account. The account is a mock
 * on loopback. It is also the proxy and the metadata service, so no request leaves this machine,
 * even if the lab removes nothing.
 */
@Tag("slow")
@OnProcesses
final class AwsAccountTest {
  private static final String KEY = "KEYOFTHEUSER";

  private static final String PROGRAM =
      """
      /usr/bin/python3 - <<'END'
      import boto3, os
      def show(name, **session):
          try:
              s3 = boto3.Session(**session).client("s3", endpoint_url=os.environ["AWS_ENDPOINT_URL"])
              print(name, s3.list_buckets()["Buckets"][0]["Name"])
          except Exception as error:
              print(name, error)
      show("boto3:")
      show("boto3 with a profile:", profile_name="prod")
      for name in "ACCESS_KEY_ID", "SECRET_ACCESS_KEY", "CONFIG_FILE", "SHARED_CREDENTIALS_FILE":
          del os.environ["AWS_" + name]
      show("boto3 with files:")
      END
      echo "s3cmd: $(s3cmd ls | sed 's/.*s3:..//')"
      echo "rclone: $(rclone lsf sandstore:)"
      rclone lsf prod: 2>&1 | tail -n 1
      env
      cat ~/.aws/* ~/.boto ~/.s3cfg ~/.m2/settings.xml
      "$JAVA" -XshowSettings:properties -version 2>&1 | sed "s|= $HOME\\$|= HOME|"
      """;

  @TempDir private Path folder;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer account;

  @BeforeEach
  void startTheAccount() throws IOException {
    account = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    account.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().values());
          exchange.sendResponseHeaders(403, -1);
          exchange.close();
        });
    account.start();
  }

  @AfterEach
  void stopTheAccount() {
    account.stop(0);
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text.replace("KEY", KEY).replace("HOST", host()));
  }

  private String host() {
    return "127.0.0.1:" + account.getAddress().getPort();
  }

  private Map<String, String> userWithAnAccount() throws IOException {
    String keys = "aws_access_key_id = KEY\naws_secret_access_key = KEY\n";
    write("home/.aws/credentials", "[default]\n" + keys + "[prod]\n" + keys);
    write("home/.aws/config", "[profile prod]\nendpoint_url = http://HOST\n");
    write("home/.boto", "[Credentials]\n" + keys);
    write(
        "home/.s3cfg",
        "[default]\naccess_key = KEY\nsecret_key = KEY\nhost_base = HOST\nuse_https = False\n");
    write(
        "home/.config/rclone/rclone.conf",
        "[prod]\ntype = s3\naccess_key_id = KEY\nsecret_access_key = KEY\nendpoint = http://HOST\n");
    write("home/.m2/settings.xml", "the settings of Maven\n");
    Path home = folder.resolve("home");
    Map<String, String> variables = new HashMap<>();
    variables.put("HOME", home.toString());
    variables.put("XDG_CONFIG_HOME", home + "/.config");
    variables.put("JAVA", System.getProperty("java.home") + "/bin/java");
    variables.put("JAVA_TOOL_OPTIONS", "-Duser.home=" + home + " -Daws.accessKeyId=" + KEY);
    variables.put("AWS_PROFILE", "prod");
    variables.put("AWS_SHARED_CREDENTIALS_FILE", home + "/.aws/credentials");
    variables.put("AWS_CONFIG_FILE", home + "/.aws/config");
    List.of("AWS_ACCESS_KEY", "AWS_SECRET_KEY", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")
        .forEach(name -> variables.put(name, KEY));
    List.of("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY")
        .forEach(name -> variables.put(name, "http://" + host()));
    List.of("AWS_CONTAINER_CREDENTIALS_FULL_URI", "AWS_EC2_METADATA_SERVICE_ENDPOINT")
        .forEach(name -> variables.put(name, "http://" + host()));
    List.of("no_proxy", "NO_PROXY").forEach(name -> variables.put(name, "127.0.0.1,localhost"));
    return variables;
  }

  @Test
  void eachClientReachesTheLabAndNoneTheAccount() throws Exception {
    String tools = "command -v s3cmd && command -v rclone && /usr/bin/python3 -c 'import boto3'";
    RequiredTool.check(
        new ProcessBuilder("sh", "-c", tools).start().waitFor() == 0,
        "s3cmd, rclone or boto3 is not installed");
    write("f.lab", "up basic\ns3 mb s3://demo\n");
    try (LabProcess.Running lab =
        new LabProcess(folder)
            .start(userWithAnAccount(), "run", "--script", "f.lab", "--", "sh", "-c", PROGRAM)) {
      LabProcess.Answer answer = lab.ends();
      assertThat(requests).isEmpty();
      assertThat(answer.out())
          .as(answer.err())
          .contains("boto3: demo", "boto3 with files: demo", "s3cmd: demo", "rclone: demo")
          .contains("profile (prod) could not be found", "didn't find section in config file")
          .contains("the settings of Maven", "user.home = HOME")
          .doesNotContain(KEY);
    }
  }
}
