// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives a tested program the lab's S3 server in place of the user's AWS account. A library looks
 * for credentials in variables, in the home directory, and at a metadata service, so all three are
 * replaced. Not thread-safe.
 */
final class ProgramEnvironment {
  private static final String JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";
  private static final String JAVA_HOME_PROPERTY = "user.home";

  private final S3Endpoint endpoint;
  private final Path root;

  /** By the real folder. Java's home directory need not be {@code HOME}. */
  private final Map<Path, StandInHome> homes = new LinkedHashMap<>();

  /** Makes a temporary folder, which {@link #close} deletes. */
  ProgramEnvironment(S3Endpoint endpoint) throws IOException {
    this.endpoint = endpoint;
    this.root = Files.createTempDirectory("sandstore-home").toAbsolutePath();
  }

  /** Changes the variables that the program would inherit. */
  void applyTo(Map<String, String> environment) {
    String javaHome = System.getProperty(JAVA_HOME_PROPERTY);
    String userHome = environment.getOrDefault("HOME", "");
    AccountSettings.removeFrom(environment);

    // Java ignores HOME. Of two options, the later one counts.
    if (!environment.getOrDefault(JAVA_OPTIONS, "").contains("-D" + JAVA_HOME_PROPERTY + "=")) {
      environment.merge(JAVA_OPTIONS, homeOption(javaHome), (own, home) -> home + " " + own);
    }
    AccountSettings.replaceProperties(
        environment,
        (name, option) ->
            name.equals(JAVA_HOME_PROPERTY)
                ? homeOption(standIn(option.replaceAll("^[^=]*=|[\"']", ""), "").toString())
                : option);
    environment.computeIfPresent(
        "XDG_CONFIG_HOME",
        (_, real) -> real.isEmpty() ? real : standIn(real, ".config/").toString());
    environment.putAll(variables(standIn(userHome.isEmpty() ? javaHome : userHome, "")));
  }

  private static String homeOption(String folder) {
    return "-D" + JAVA_HOME_PROPERTY + "=" + (folder.contains(" ") ? '"' + folder + '"' : folder);
  }

  private Map<String, String> variables(Path home) {
    String url = endpoint.uri().toString();
    return Map.ofEntries(
        Map.entry("HOME", home.toString()),
        Map.entry("AWS_ENDPOINT_URL", url),
        Map.entry("AWS_ENDPOINT_URL_S3", url),
        Map.entry("AWS_ACCESS_KEY_ID", endpoint.accessKey()),
        Map.entry("AWS_SECRET_ACCESS_KEY", endpoint.secretKey()),
        Map.entry("AWS_REGION", S3Endpoint.REGION),
        Map.entry("AWS_DEFAULT_REGION", S3Endpoint.REGION),
        Map.entry("AWS_EC2_METADATA_DISABLED", "true"),
        Map.entry("AWS_EC2_METADATA_SERVICE_ENDPOINT", url), // if a library ignores that switch
        Map.entry("AWS_SHARED_CREDENTIALS_FILE", home + "/.aws/credentials"),
        Map.entry("AWS_CONFIG_FILE", home + "/.aws/config"),
        Map.entry("BOTO_CONFIG", home + "/.boto"),
        Map.entry("S3CMD_CONFIG", home + "/.s3cfg"),
        Map.entry("RCLONE_CONFIG", home + "/.rclone.conf"),
        Map.entry("RCLONE_CONFIG_SANDSTORE_TYPE", "s3"),
        Map.entry("RCLONE_CONFIG_SANDSTORE_PROVIDER", "Other"),
        Map.entry("RCLONE_CONFIG_SANDSTORE_ENDPOINT", url),
        Map.entry("RCLONE_CONFIG_SANDSTORE_ENV_AUTH", "true"),
        Map.entry("RESTIC_REPOSITORY", "s3:" + url + "/restic"));
  }

  private Path standIn(String realFolder, String place) {
    Path real = Path.of(realFolder).toAbsolutePath();
    if (real.startsWith(root)) {
      return real;
    }
    return homes.computeIfAbsent(real, _ -> create(real, place)).folder();
  }

  private StandInHome create(Path real, String place) {
    var home = new StandInHome(real, root.resolve("home" + (homes.size() + 1)), place);
    try {
      home.create();
      if (place.isEmpty()) {
        writeConfigurations(home.folder());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return home;
  }

  /** For the clients that read only their files. Without one, they would connect to Amazon. */
  private void writeConfigurations(Path home) throws IOException {
    URI uri = endpoint.uri();
    String keys =
        "aws_access_key_id = %s\naws_secret_access_key = %s\n"
            .formatted(endpoint.accessKey(), endpoint.secretKey());
    Path aws = Files.createDirectory(home.resolve(".aws"));
    Files.writeString(aws.resolve("credentials"), "[default]\n" + keys);
    Files.writeString(
        aws.resolve("config"),
        "[default]\nregion = %s\nendpoint_url = %s\n".formatted(S3Endpoint.REGION, uri));
    Files.writeString(
        home.resolve(".boto"),
        """
        [Credentials]
        %ss3_host = %s
        s3_port = %s
        [Boto]
        is_secure = False
        [s3]
        calling_format = boto.s3.connection.OrdinaryCallingFormat
        """
            .formatted(keys, uri.getHost(), uri.getPort()));
    Files.writeString(
        home.resolve(".s3cfg"),
        """
        [default]
        access_key = %s
        secret_key = %s
        host_base = %s
        host_bucket = %3$s
        use_https = False
        """
            .formatted(endpoint.accessKey(), endpoint.secretKey(), uri.getAuthority()));
    Files.createFile(home.resolve(".rclone.conf"));
  }

  /**
   * Moves the program's new files into the real home directory, and deletes the temporary folder.
   *
   * @throws IOException if a file cannot be moved. The folder then stays, and the message names it
   */
  void close() throws IOException {
    List<Path> left = new ArrayList<>();
    try {
      for (StandInHome home : homes.values()) {
        left.addAll(home.moveAdditions());
      }
    } catch (IOException e) {
      throw new IOException(
          "not all new files of the program were moved to your home directory; they remain in "
              + root,
          e);
    }
    if (!left.isEmpty()) {
      throw new IOException(
          "the program has replaced or renamed an entry of its home directory; yours is unchanged, and the program's remains as "
              + left.getFirst());
    }
    try (Stream<Path> all = Files.walk(root)) { // follows no link
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
