// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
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
  private @Nullable ProgramEnvironment programs; // guarded by this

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
   * Changes the variables of a program, such as {@link ProcessBuilder#environment()}. The AWS
   * tools, s3cmd, rclone (as {@code sandstore:}) and restic then find this server, and no other
   * account. The program gets a temporary home directory, which has links to the other entries of
   * the real one.
   *
   * @throws UncheckedIOException if that directory cannot be made
   */
  public synchronized void applyTo(Map<String, String> environment) {
    if (programs == null) {
      try {
        programs = new ProgramEnvironment(this);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    programs.applyTo(environment);
  }

  /**
   * The changes of {@link #applyTo}, as variables to add to those of this process. A variable that
   * it would remove is empty, or names the default profile.
   */
  public Map<String, String> environment() {
    Map<String, String> changed = new HashMap<>(System.getenv());
    applyTo(changed);
    System.getenv()
        .forEach((name, inherited) -> {
          changed.putIfAbsent(name, name.matches("AWS_(DEFAULT_)?PROFILE") ? "default" : "");
          if (!name.startsWith("AWS_")) {
            changed.remove(name, inherited);
          }
        });
    return Map.copyOf(changed);
  }

  /**
   * Moves the files that programs have added to their home directory into the real one, and deletes
   * the temporary one. {@code lab run} and the JUnit extension call it at the end.
   *
   * @throws IOException if files remain; the message says where
   */
  public synchronized void removeProgramHome() throws IOException {
    ProgramEnvironment used = programs;
    programs = null;
    if (used != null) {
      used.close();
    }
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
