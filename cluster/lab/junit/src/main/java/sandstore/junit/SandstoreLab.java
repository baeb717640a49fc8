// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.client.ProtobufVersion;
import sandstore.client.StoreClient;
import sandstore.lab.pipe.PipeMethod;
import sandstore.lab.serve.S3Endpoint;
import sandstore.proto.RequestServed;

/**
 * A cluster of real processes in a temporary folder, with its S3 server. The lab and its nodes do
 * not use the class path of the test. Thread-safe.
 */
public final class SandstoreLab {
  private final ServedRequests requests = new ServedRequests(this::unanswered);
  private final ChildLab process = new ChildLab(requests::add);
  private final S3Endpoint s3;
  private final Path home;
  private @Nullable DirectClient client; // guarded by this

  SandstoreLab(String up) {
    try {
      List<String> started = process.call(PipeMethod.START, up);
      s3 = new S3Endpoint(URI.create(started.get(0)), started.get(1), started.get(2), requests);
      home = Path.of(started.get(3));
    } catch (RuntimeException | AssertionError e) {
      process.close();
      throw e;
    }
  }

  /**
   * Runs a line of the lab, such as {@code kill leader}, and returns its text.
   *
   * @throws AssertionError if it does not succeed
   */
  public String run(String line) {
    return process.call(PipeMethod.RUN, line).get(0);
  }

  /** The address and the keys for an S3 client. */
  public S3Endpoint s3() {
    return s3;
  }

  /**
   * The store's own client. Faults of S3 requests do not touch it, so it shows what the store
   * really has. Faults on the links of {@code client} apply to it.
   *
   * @throws IllegalStateException if the project's protobuf is too old; the message names the
   *     needed version
   */
  public synchronized StoreClient client() {
    if (client == null) {
      ProtobufVersion.require();
      client = new DirectClient(home, process);
    }
    return client.store;
  }

  /**
   * The S3 requests that have ended so far, with the faults that they met.
   *
   * @throws IllegalStateException if the project's protobuf is too old; the message names the
   *     needed version
   */
  public List<RequestServed> requests() {
    return requests.all();
  }

  private int unanswered() {
    return Integer.parseInt(process.call(PipeMethod.UNANSWERED, "").get(0));
  }

  void endRequests() {
    var unused = process.call(PipeMethod.END_REQUESTS, "");
  }

  /** Writes the request log and a replay, and returns the lines of a report. */
  List<String> keepEvidence(Path folder) {
    return process.call(PipeMethod.KEEP_EVIDENCE, folder.toAbsolutePath().toString());
  }

  synchronized void close() {
    try (process) {
      if (client != null) {
        client.close();
      }
      s3.removeProgramHome();
    } catch (IOException e) {
      System.err.println("sandstore: " + e.getMessage()); // the test itself has not failed
    }
  }
}
