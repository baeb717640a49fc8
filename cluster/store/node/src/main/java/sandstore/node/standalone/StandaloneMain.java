// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.slf4j.LoggerFactory;
import sandstore.log.LogFile;
import sandstore.wire.NodeId;
import sandstore.wire.clock.RealTime;
import sandstore.wire.error.ErrorText;
import sandstore.wire.error.FileErrors;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.ResolvedAddresses;

/**
 * The process behind {@code lab node}. Its arguments are the node's folder, the cluster file and
 * the node's name. It prints a line when its state changes. SIGTERM stops it in order.
 *
 * <p>Exit statuses: 2 if the node refused to start, with the reason on standard error; 3 if it
 * could break a guarantee by continuing.
 */
@RealTime("a node without a lab has no other clock")
public final class StandaloneMain {
  private static final int REFUSED = 2;
  private static final int FAIL_STOP = 3;

  private StandaloneMain() {}

  public static void main(String[] args) throws InterruptedException {
    ResolvedAddresses.shortenDnsCache();
    Path folder = Path.of(args[0]);
    LogFile.open(
        folder.resolve("data/logs/" + args[2] + ".log"),
        true,
        "INFO",
        Map.of("com.alipay.sofa", "WARN", "io.grpc", "WARN"));
    try {
      var node =
          new StandaloneNode(
              folder,
              ClusterFile.read(Path.of(args[1])),
              new NodeId(args[2]),
              line ->
                  System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line));
      Runtime.getRuntime().addShutdownHook(new Thread(node::close, "stop"));
      node.run(reason ->
          end(folder, FAIL_STOP, "the node has halted, to keep its guarantees: " + reason));
    } catch (IOException e) {
      LoggerFactory.getLogger(StandaloneMain.class).error("refused to run", e);
      end(folder, REFUSED, FileErrors.describe(e));
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(StandaloneMain.class).error("internal error", e);
      end(folder, FAIL_STOP, "internal error: " + ErrorText.of(e));
    }
  }

  private static void end(Path folder, int status, String reason) {
    // The standard error is a file in this folder. On a full disk, this makes room for the reason.
    var unused = folder.resolve("run/reserve").toFile().delete();
    System.err.println(reason.replace('\n', ' '));
    System.err.flush();
    Runtime.getRuntime().halt(status);
  }
}
