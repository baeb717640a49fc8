// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.testing;

import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import sandstore.lab.LabSettings;
import sandstore.lab.pipe.PipeConnection;
import sandstore.lab.pipe.PipeMethod;
import sandstore.lab.process.NodeFlags;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.serve.RunningServer;
import sandstore.lab.serve.S3Endpoint;
import sandstore.log.LogFile;
import sandstore.proto.Orders;
import sandstore.wire.error.ErrorText;

/** The lab process of the JUnit extension. It removes its cluster when its standard input ends. */
public final class PipedLabMain {
  private final TemporaryLab temporary;
  private final PipeConnection test = new PipeConnection(System.in, System.out);

  private PipedLabMain(TemporaryLab temporary) {
    this.temporary = temporary;
  }

  /** Takes no arguments. The nodes get the class path of this process. */
  public static void main(String[] args) throws IOException {
    Path home = Files.createTempDirectory("sandstore-test");
    LogFile.open(home.resolve("lab.log"), false, "WARN", Map.of("sandstore", "INFO"));
    List<String> flags = new ArrayList<>(NodeFlags.of("", ""));
    flags.add("-XX:-BytecodeVerificationRemote"); // as with the launcher, for a faster start
    var main =
        new PipedLabMain(
            new TemporaryLab(
                new LabSettings(
                    home,
                    Path.of(System.getProperty("java.home"), "bin", "java"),
                    System.getProperty("java.class.path"),
                    flags,
                    Path.of("").toAbsolutePath())));
    Runtime.getRuntime().addShutdownHook(new Thread(main::close, "stop"));
    main.test.serve(main::answer);
    main.close();
    System.exit(0);
  }

  private List<String> answer(PipeMethod method, String argument) throws IOException {
    return switch (method) {
      case START -> start(argument);
      case RUN -> List.of(run(argument));
      case UNANSWERED ->
          List.of(
              Integer.toString(
                  RunningServer.of(temporary.lab())
                      .map(server -> server.requests.unanswered())
                      .orElse(0)));
      case FAULTS ->
          List.of(
              encode(
                  temporary
                      .lab()
                      .cluster()
                      .map(cluster -> cluster.faults().config())
                      .orElse(Orders.getDefaultInstance())));
      case END_REQUESTS -> {
        temporary.endRequests();
        yield List.of();
      }
      case KEEP_EVIDENCE ->
          Stream.concat(
                  temporary.report().stream(), Stream.of(temporary.keepEvidence(Path.of(argument))))
              .toList();
      case SERVED -> throw new IOException("only the lab sends " + method);
    };
  }

  private List<String> start(String up) throws IOException {
    var unused = run(up);
    S3Endpoint s3 = temporary.serve();
    // It waits, so that a test knows each request whose answer it has received.
    s3.listen(request ->
        test.call(PipeMethod.SERVED, encode(request)).exceptionally(ended -> List.of()).join());
    return List.of(
        s3.uri().toString(), s3.accessKey(), s3.secretKey(), temporary.lab().home().toString());
  }

  private String run(String line) throws IOException {
    Queue<String> text = new ConcurrentLinkedQueue<>();
    CommandResult result =
        temporary.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result answer) {
                text.addAll(answer.text());
              }
            });
    if (result.status() != 0) {
      throw new IOException(
          Style.strip(
                  line + ": " + result.outcome() + ": " + result.message() + "\n" + result.hint())
              .strip());
    }
    return Style.strip(String.join("\n", text));
  }

  private static String encode(MessageLite message) {
    return Base64.getEncoder().encodeToString(message.toByteArray());
  }

  private void close() {
    try {
      temporary.close();
    } catch (IOException e) {
      System.err.println("cannot remove the temporary cluster: " + ErrorText.of(e));
    }
  }
}
