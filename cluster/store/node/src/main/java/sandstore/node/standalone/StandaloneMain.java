// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.LoggerFactory;
import sandstore.log.LogFile;
import sandstore.wire.NodeId;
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
              folder, ClusterFile.read(Path.of(args[1])), new NodeId(args[2]), System.out::println);
      Runtime.getRuntime().addShutdownHook(new Thread(node::close, "stop"));
      node.run(
          () -> end(FAIL_STOP, "the node has halted, to keep its guarantees; its log says why"));
    } catch (IOException e) {
      LoggerFactory.getLogger(StandaloneMain.class).error("refused to run", e);
      end(REFUSED, FileErrors.describe(e));
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(StandaloneMain.class).error("internal error", e);
      end(FAIL_STOP, "internal error: " + ErrorText.of(e));
    }
  }

  private static void end(int status, String reason) {
    System.err.println(reason);
    System.err.flush();
    Runtime.getRuntime().halt(status);
  }
}
