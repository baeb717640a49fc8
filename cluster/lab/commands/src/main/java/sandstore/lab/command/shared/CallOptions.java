package sandstore.lab.command.shared;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import sandstore.client.Call;
import sandstore.lab.CommandContext;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.wire.NodeId;
import sandstore.wire.settings.TopologyFeature;

/** Options of every file command: which node the client calls, and how long it tries. */
public final class CallOptions {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

  /** At manual pace the user delivers each message of Raft. */
  private static final Duration MANUAL_TIMEOUT = Duration.ofMinutes(30);

  /** The default timeout grows by the file's time at this rate, because its chunks may be large. */
  private static final long MIN_BYTES_PER_SECOND = 4 << 20;

  @Needs(TopologyFeature.LEADER)
  @Option(
      names = "--at",
      paramLabel = "NODE",
      description = "send the request only to this node, and do not follow redirects")
  private @Nullable String at;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = Quantities.AsDuration.class,
      description =
          "give up after this long, including retries (default: 15s without progress, more for large files)")
  private @Nullable Duration timeout;

  /**
   * @param bytes to transfer
   * @param stale whether a node may answer from its own state, without a check with the leader
   */
  public Call call(CommandContext context, long bytes, boolean stale) {
    if (timeout != null && timeout.isZero()) {
      throw new UsageException("--timeout 0s leaves no time for an answer", "--timeout 5s");
    }
    Optional<NodeId> node =
        Optional.ofNullable(at).map(name -> context.nodes(List.of(name)).get(0));
    if (timeout != null) {
      return new Call(node, timeout, stale);
    }
    Duration usual = context.spec().manual() ? MANUAL_TIMEOUT : DEFAULT_TIMEOUT;
    return new Call(node, usual.plusSeconds(bytes / MIN_BYTES_PER_SECOND), stale).withSliding();
  }

  public Call call(CommandContext context) {
    return call(context, 0, false);
  }
}
