// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import sandstore.client.StoreClient;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.process.NodeFlags;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.serve.S3Endpoint;
import sandstore.proto.RequestServed;

/** A cluster of real processes in a temporary folder, with its S3 server. Thread-safe. */
public final class SandstoreLab {
  private final Lab lab;
  private final S3Endpoint s3;
  private final List<RequestServed> requests = Collections.synchronizedList(new ArrayList<>());

  SandstoreLab(String up) {
    lab = new LocalLab(settings());
    try {
      run(up);
      s3 = S3Endpoint.start(lab);
    } catch (RuntimeException | AssertionError e) {
      close();
      throw e;
    }
    s3.listen(requests::add);
  }

  /**
   * The nodes use the class path of the test. They run in other folders, so it must be absolute.
   */
  private static LabSettings settings() {
    String classPath =
        Splitter.on(File.pathSeparator)
            .omitEmptyStrings()
            .splitToStream(System.getProperty("java.class.path"))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));
    try {
      return new LabSettings(
          Files.createTempDirectory("sandstore-test"),
          Path.of(System.getProperty("java.home"), "bin", "java"),
          classPath,
          NodeFlags.of(Runtime.version().feature(), "", ""),
          Path.of("").toAbsolutePath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Runs a line of the lab, such as {@code kill leader}, and returns its text.
   *
   * @throws AssertionError if it does not succeed
   */
  public String run(String line) {
    List<String> text = Collections.synchronizedList(new ArrayList<>());
    CommandResult result =
        lab.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result answer) {
                text.addAll(answer.text());
              }
            });
    if (result.status() != 0) {
      throw new AssertionError(
          Style.strip(
                  line + ": " + result.outcome() + ": " + result.message() + "\n" + result.hint())
              .strip());
    }
    return Style.strip(String.join("\n", List.copyOf(text)));
  }

  /** The address and the keys for an S3 client. */
  public S3Endpoint s3() {
    return s3;
  }

  /**
   * The store's own client. Faults of S3 requests do not touch it, so it shows what the store
   * really has.
   */
  public StoreClient client() {
    return lab.lifecycle().requireCluster().client();
  }

  /** The S3 requests that have ended so far, with the faults that they met. */
  public List<RequestServed> requests() {
    return List.copyOf(requests);
  }

  void close() {
    lab.close();
    try {
      MoreFiles.deleteRecursively(lab.settings().home(), RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
