package sandstore.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.LoggerFactory;
import sandstore.log.LogConfigurator;
import sandstore.log.LogFile;
import sandstore.node.disk.SystemDisk;
import sandstore.wire.error.ErrorText;
import sandstore.wire.error.FileErrors;
import sandstore.wire.settings.NodeSettings;

/**
 * The process of one node. Its argument is the file {@code node.properties} that the lab wrote. On
 * standard output it prints one line in UTF-8: {@code LISTENING port incarnation} or {@code REFUSED
 * reason}. The process ends when its standard input ends, because then the lab has ended. SIGTERM
 * stops the node in order.
 *
 * <p>Exit statuses: 0 after SIGTERM or the end of the lab; 2 if the node refused to start (the
 * reason is also on standard error); 3 if it could break a guarantee by continuing.
 */
public final class NodeMain {
  static final int REFUSED = 2;
  static final int FAIL_STOP = 3;

  private NodeMain() {}

  public static void main(String[] args) {
    LogConfigurator.startSilent();
    if (args.length != 1) {
      refuse("usage: NodeMain node.properties (the lab starts nodes: lab -c 'up raft')");
    }
    Path file = Path.of(args[0]);
    try {
      NodeSettings settings = NodeSettings.of(new SystemDisk().readAll(file));
      openLog(settings);
      Node node = Node.start(settings, () -> Runtime.getRuntime().halt(FAIL_STOP));
      Runtime.getRuntime().addShutdownHook(new Thread(node::close, "stop"));
      print("LISTENING " + node.port() + " " + node.incarnation());
    } catch (IOException | IllegalArgumentException e) {
      LoggerFactory.getLogger(NodeMain.class).error("refused to start", e);
      refuse(reason(e, file));
    }
    haltAtEndOf(System.in);
  }

  /** Why the node with this settings file cannot start. */
  static String reason(Exception cause, Path file) {
    return cause instanceof IOException e
        ? FileErrors.describe(
            FileErrors.isNoSpace(e) ? FileErrors.at(file.resolveSibling(""), e) : e)
        : ErrorText.of(cause);
  }

  /** Opens the node's log, {@code logs/nodeN.log}. */
  private static void openLog(NodeSettings settings) {
    LogFile.open(
        settings.folder().resolve("logs").resolve(settings.node() + ".log"),
        true,
        "INFO",
        Map.of("com.alipay.sofa", "WARN", "io.grpc", "WARN"));
  }

  /** Prints a line in UTF-8, whatever the locale is. */
  private static void print(String line) {
    PrintStream out = System.out;
    out.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private static void haltAtEndOf(InputStream lab) {
    try {
      while (lab.read() >= 0) {
        // The lab sends nothing. It only keeps the pipe open.
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(NodeMain.class).info("the pipe from the lab is broken", e);
    }
    // No part needs to be closed: everything that was acknowledged is on disk.
    Runtime.getRuntime().halt(0);
  }

  /** Standard error is a file, so it stays empty if the disk is full. */
  private static void refuse(String reason) {
    System.err.println(reason);
    System.err.flush();
    print("REFUSED " + reason.replaceAll("\\R", " "));
    Runtime.getRuntime().halt(REFUSED);
  }
}
