// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import com.google.common.collect.ImmutableMap;
import java.net.URI;
import java.util.Map;
import java.util.function.Consumer;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.RequestServed;

/** The S3 server of a lab, for a program that the same user tests against it. */
public final class S3Endpoint {
  public static final String REGION = "us-east-1";

  private final RunningServer server;

  private S3Endpoint(RunningServer server) {
    this.server = server;
  }

  /**
   * Serves S3 on a free port of loopback, unless the lab already serves.
   *
   * @throws UsageException if the server cannot start
   */
  public static S3Endpoint start(Lab lab) {
    CommandResult result = lab.run("serve s3 --port 0", reply -> {});
    return new S3Endpoint(
        RunningServer.of(lab)
            .orElseThrow(() -> new UsageException(result.message(), result.hint())));
  }

  public URI uri() {
    return URI.create(server.names().address());
  }

  public String accessKey() {
    return server.settings.pair("main").id();
  }

  public String secretKey() {
    return server.settings.pair("main").secret();
  }

  /**
   * The variables by which the AWS tools, rclone (as {@code sandstore:}) and restic find the
   * server.
   */
  public Map<String, String> environment() {
    String url = uri().toString();
    return ImmutableMap.<String, String>builder()
        .put("AWS_ENDPOINT_URL", url)
        .put("AWS_ENDPOINT_URL_S3", url)
        .put("AWS_ACCESS_KEY_ID", accessKey())
        .put("AWS_SECRET_ACCESS_KEY", secretKey())
        .put("AWS_REGION", REGION)
        .put("AWS_DEFAULT_REGION", REGION)
        .put("AWS_EC2_METADATA_DISABLED", "true")
        .put("RCLONE_CONFIG_SANDSTORE_TYPE", "s3")
        .put("RCLONE_CONFIG_SANDSTORE_PROVIDER", "Other")
        .put("RCLONE_CONFIG_SANDSTORE_ENDPOINT", url)
        .put("RCLONE_CONFIG_SANDSTORE_ENV_AUTH", "true")
        .put("RESTIC_REPOSITORY", "s3:" + url + "/restic")
        .buildOrThrow();
  }

  /** Calls the listener on the server's threads, at the end of each request. */
  public void listen(Consumer<RequestServed> listener) {
    server.requests.listeners.add(listener);
  }

  /** The requests that have not ended. */
  public int unanswered() {
    return server.requests.unanswered();
  }
}
