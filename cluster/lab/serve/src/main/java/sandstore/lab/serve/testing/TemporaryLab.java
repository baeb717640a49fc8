// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.serve.RunningServer;
import sandstore.lab.serve.S3Endpoint;
import sandstore.lab.serve.edge.RuleCounters;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.view.RequestRuleText;
import sandstore.proto.LinkRule;
import sandstore.wire.Link;
import sandstore.wire.NodeId;
import sandstore.wire.error.ErrorText;

/**
 * A lab with an S3 server and a request log. {@link #close} deletes its home folder. Thread-safe.
 */
public final class TemporaryLab implements AutoCloseable {
  private static final String REQUEST_LOG = "requests.log";
  private static final Duration END_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(10);
  private static final Link TO_SERVER = new Link(NodeId.CLIENT, NodeId.S3);

  private final Lab lab;
  private final RequestLog log;
  private final Set<Link> faultyLinks = ConcurrentHashMap.newKeySet();
  private volatile boolean keepsHome;
  private volatile int aborted;
  private boolean closed;

  /** Starts no nodes. The home folder must be new. */
  public TemporaryLab(LabSettings settings) throws IOException {
    lab = new LocalLab(settings);
    log = new RequestLog(Files.newBufferedWriter(lab.home().resolve(REQUEST_LOG)));
    var unused =
        lab.listenDeferrable((event, view) -> {
          if (event.event().getFaultSet().hasRule()) {
            LinkRule rule = event.event().getFaultSet().getRule();
            faultyLinks.add(new Link(new NodeId(rule.getFrom()), new NodeId(rule.getTo())));
          }
        });
  }

  public Lab lab() {
    return lab;
  }

  /** Runs a line. If its error refers to a file of the home folder, the folder is not deleted. */
  public CommandResult run(String line, Consumer<Reply> replies) {
    CommandResult result = lab.run(line, replies);
    String error = result.message() + result.hint();
    if (!error.contains(lab.home().toString()) && !error.contains("lab.log")) {
      return result;
    }
    keepsHome = true;
    return new CommandResult(
        result.status(),
        result.message() + " (the lab's files remain in " + lab.home() + ")",
        result.hint());
  }

  /**
   * Starts the S3 server unless it runs, and logs its requests from now on. Call it once.
   *
   * @throws sandstore.lab.syntax.UsageException if the server cannot start
   */
  public S3Endpoint serve() {
    S3Endpoint endpoint = RunningServer.startS3(lab).endpoint();
    endpoint.listen(log);
    return endpoint;
  }

  /** Ends the requests that still wait, so that the log and the report have their outcomes. */
  public void endRequests() {
    RunningServer.of(lab)
        .ifPresent(server -> {
          aborted = server.requests.unanswered();
          server.requests.abortUnanswered();
          long deadline = System.nanoTime() + END_TIMEOUT.toNanos();
          while (server.requests.unanswered() > 0 && System.nanoTime() - deadline < 0) {
            Uninterruptibles.sleepUninterruptibly(POLL);
          }
        });
  }

  /** Sums up the requests, and names the rules that have affected none of them. */
  public List<String> report() {
    List<String> lines = new ArrayList<>(log.summary());
    if (aborted > 0) {
      lines.add("requests that still had no answer: " + aborted);
    }
    lab.cluster()
        .ifPresent(cluster ->
            RuleCounters.of(cluster)
                .neverHit()
                .forEach(rule -> lines.add("this rule never hit: " + RequestRuleText.of(rule))));
    Stream.of(TO_SERVER, TO_SERVER.reversed())
        .filter(link -> faultyLinks.contains(link) && !log.hasMet(link))
        .forEach(link -> lines.add("this rule never hit: the fault on " + link));
    return lines;
  }

  /**
   * Writes the request log and a replay to an existing folder, and replaces earlier ones.
   *
   * @return a sentence that names the files, or says why some are missing
   */
  public String keepEvidence(Path folder) {
    try {
      OutputFile.replacing(folder.resolve(REQUEST_LOG))
          .without(new PathRedactor(List.of(lab.home()), List.of(lab.settings().workingFolder())))
          .write(new String(Files.readAllBytes(lab.home().resolve(REQUEST_LOG)), UTF_8));
    } catch (IOException e) {
      return "the request log cannot be kept: " + ErrorText.of(e);
    }
    CommandResult replay =
        run(
            "record --force "
                + CommandLineParser.quoted(folder + "/run.rec")
                + "; export --force "
                + CommandLineParser.quoted(folder + "/replay.html"),
            reply -> {});
    return folder
        + " has "
        + REQUEST_LOG
        + (replay.status() == 0
            ? ", replay.html and run.rec"
            : ", but no replay: " + Style.strip(replay.message()));
  }

  @Override
  public synchronized void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try (log) {
      lab.close();
    } finally {
      if (!keepsHome) {
        MoreFiles.deleteRecursively(lab.home(), RecursiveDeleteOption.ALLOW_INSECURE);
      }
    }
  }
}
