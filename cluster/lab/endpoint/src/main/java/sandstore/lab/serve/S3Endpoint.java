// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import java.net.URI;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import sandstore.proto.RequestServed;

/** The S3 server of a lab, for a program that the same user tests against it. */
public final class S3Endpoint {
  public static final String REGION = "us-east-1";

  /** The requests of a server, which may run in another process. */
  public interface Requests {
    /** Calls the listener on another thread, at the end of each request. */
    void listen(Consumer<RequestServed> listener);

    /** The number of requests that have not ended. */
    int unanswered();
  }

  /** The service behind {@link S3Endpoint#start}, which {@code sandstore-serve} provides. */
  public interface Starter {
    /** Does what {@link S3Endpoint#start} describes. */
    S3Endpoint start(AutoCloseable lab);
  }

  private final URI uri;
  private final String accessKey;
  private final String secretKey;
  private final Requests requests;

  /** Describes a running server. A test gets its endpoint from {@code SandstoreLab.s3()}. */
  public S3Endpoint(URI uri, String accessKey, String secretKey, Requests requests) {
    this.uri = uri;
    this.accessKey = accessKey;
    this.secretKey = secretKey;
    this.requests = requests;
  }

  /**
   * Serves S3 on a free port of loopback, unless the lab already serves. Throws the lab's {@code
   * UsageException} if the server cannot start.
   *
   * @param lab a {@code sandstore.lab.Lab} in this process. The signature avoids that type, because
   *     the class path of a JUnit test lacks it.
   * @throws IllegalArgumentException if the argument is not a lab
   * @throws IllegalStateException if {@code sandstore-serve} is not on the class path
   */
  public static S3Endpoint start(AutoCloseable lab) {
    return ServiceLoader.load(Starter.class, S3Endpoint.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                "no server was started: sandstore-serve is not on the class path"))
        .start(lab);
  }

  public URI uri() {
    return uri;
  }

  public String accessKey() {
    return accessKey;
  }

  public String secretKey() {
    return secretKey;
  }

  /**
   * The variables by which the AWS tools, rclone (as {@code sandstore:}) and restic find the
   * server.
   */
  public Map<String, String> environment() {
    String url = uri.toString();
    return Map.ofEntries(
        Map.entry("AWS_ENDPOINT_URL", url),
        Map.entry("AWS_ENDPOINT_URL_S3", url),
        Map.entry("AWS_ACCESS_KEY_ID", accessKey()),
        Map.entry("AWS_SECRET_ACCESS_KEY", secretKey()),
        Map.entry("AWS_REGION", REGION),
        Map.entry("AWS_DEFAULT_REGION", REGION),
        Map.entry("AWS_EC2_METADATA_DISABLED", "true"),
        Map.entry("RCLONE_CONFIG_SANDSTORE_TYPE", "s3"),
        Map.entry("RCLONE_CONFIG_SANDSTORE_PROVIDER", "Other"),
        Map.entry("RCLONE_CONFIG_SANDSTORE_ENDPOINT", url),
        Map.entry("RCLONE_CONFIG_SANDSTORE_ENV_AUTH", "true"),
        Map.entry("RESTIC_REPOSITORY", "s3:" + url + "/restic"));
  }

  /** Calls the listener on another thread, at the end of each request. */
  public void listen(Consumer<RequestServed> listener) {
    requests.listen(listener);
  }

  /** The number of requests that have not ended. */
  public int unanswered() {
    return requests.unanswered();
  }
}
