package sandstore.lab.eventtext;

import com.google.common.base.Joiner;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import sandstore.lab.reply.Style;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRead;
import sandstore.proto.ChunkSent;
import sandstore.proto.ChunkStored;
import sandstore.proto.ChunkUse;
import sandstore.proto.ChunkWritten;
import sandstore.proto.CopyReason;
import sandstore.proto.Event;
import sandstore.proto.LatencyMeasured;
import sandstore.proto.NodeChoice;
import sandstore.proto.ReplicaOutcome;
import sandstore.proto.ReplicaRequest;
import sandstore.wire.text.English;

/**
 * The reasons in the events about chunks, as words for pictures and as parts of sentences. Pure.
 */
public final class ChunkSentences {
  private ChunkSentences() {}

  /** {@code fragment 2 of chunk 0 of /a (replaced version 1)}, for the chunk of an event. */
  public static String name(Event event, ChunkId id) {
    String use = event.hasUse() ? " (" + use(event.getUse()) + ")" : "";
    return (id.getFragment() == 0 ? "" : "fragment " + id.getFragment() + " of ")
        + "chunk "
        + (id.getIndex() + event.getUse().getShift())
        + (event.getPath().isEmpty() ? "" : " of " + event.getPath() + use);
  }

  /** {@code " (attempt 2)"} for the second route of a chunk; empty for the first. */
  public static String attempt(ChunkId id) {
    return id.getAttempt() == 0 ? "" : " (attempt " + (id.getAttempt() + 1) + ")";
  }

  /** {@code node1, to be passed on to node3, then node2}. */
  static String route(ChunkSent chunk) {
    List<String> nodes = chunk.getNodesList();
    return chunk.getCoded() || nodes.size() < 2
        ? String.join(", ", nodes)
        : nodes.get(0)
            + ", to be passed on to "
            + String.join(", then ", nodes.subList(1, nodes.size()));
  }

  /** {@code version 2}, {@code replaced version 1}. */
  public static String use(ChunkUse use) {
    String version = "version" + (use.getVersion() == 0 ? "" : " " + use.getVersion());
    return switch (use.getState()) {
      case CURRENT, UNRECOGNIZED -> use.getVersion() == 0 ? "current version" : version;
      case REPLACED -> "replaced " + version;
      case REMOVED -> "removed " + version;
      case CONVERTED -> version + " before its conversion";
      case LOST -> "lost " + version;
      case UNUSED -> "in no version";
    };
  }

  /** One or two words for a node's column: {@code rank 2}, {@code zone}, {@code draining}. */
  public static String word(NodeChoice choice) {
    return Style.sanitize(
        switch (choice.getReason()) {
          case CHOSEN, RANK, UNRECOGNIZED ->
              choice.getDetail().isEmpty() ? "rank " + choice.getRank() : "chosen";
          case PART -> "not chosen";
          case ZONE -> "zone";
          case COPYSET -> "copyset";
          case SITE -> "site";
          case LOW_SPACE -> "full";
          case AVOIDED -> "failed";
          case UNFIT -> choice.getDetail();
          case HAS_COPY -> "has it";
        });
  }

  private static String why(NodeChoice choice) {
    return switch (choice.getReason()) {
      case CHOSEN -> "not needed for so small a chunk";
      case RANK, UNRECOGNIZED -> "only rank " + choice.getRank();
      case ZONE -> choice.getDetail() + " has enough copies";
      case COPYSET -> "not in the chunk's copyset";
      case SITE -> "its site is farther, or has enough copies";
      case LOW_SPACE -> "its disk is almost full";
      case AVOIDED -> "it has just failed";
      case UNFIT -> choice.getDetail();
      case HAS_COPY -> "it has the chunk";
      case PART -> "not chosen";
    };
  }

  /** {@code ; passed over: node4 (only rank 4)}; empty if no node was. */
  static String passedOver(List<NodeChoice> choices, Collection<String> chosen) {
    List<String> others =
        choices.stream()
            .filter(choice -> !chosen.contains(choice.getNode()))
            .map(choice -> choice.getNode() + " (" + why(choice) + ")")
            .toList();
    return others.isEmpty() ? "" : "; passed over: " + String.join(", ", others);
  }

  /** The ranks of the chosen nodes, and why the others were passed over; empty without choices. */
  public static String placement(List<NodeChoice> choices, List<String> chosen) {
    Optional<String> claim =
        choices.stream()
            .filter(choice -> choice.getReason() == NodeChoice.Reason.CHOSEN)
            .map(NodeChoice::getDetail)
            .filter(text -> !text.isEmpty())
            .findFirst();
    if (claim.isPresent()) {
      return PartSentences.claim(claim.get())
          + passedOver(
              choices.stream()
                  .filter(choice -> choice.getReason() != NodeChoice.Reason.PART)
                  .toList(),
              chosen);
    }
    List<Integer> ranks =
        chosen.stream()
            .flatMap(node -> choices.stream().filter(choice -> choice.getNode().equals(node)))
            .map(NodeChoice::getRank)
            .toList();
    return ranks.isEmpty()
        ? passedOver(choices, chosen)
        : " ("
            + (ranks.size() == 1 ? "rank " : "ranks ")
            + Joiner.on(", ").join(ranks)
            + " by the chunk's hash)"
            + passedOver(choices, chosen);
  }

  /** {@code repair}, {@code drain}, {@code rebalance} or {@code spread}. */
  public static String task(CopyReason reason) {
    return reason.getTask().name().toLowerCase(Locale.ROOT);
  }

  /** {@code ; drain, because node2 is draining}; empty for the event of an older node. */
  static String cause(CopyReason reason) {
    return reason.getCause().isEmpty()
        ? ""
        : "; " + task(reason) + ", because " + reason.getCause();
  }

  /** Where the bytes of a stored chunk came from, and why. */
  static String origin(String node, ChunkStored chunk) {
    if (!chunk.hasReason()) {
      return chunk.getFrom().isEmpty() ? "" : ", sent by " + chunk.getFrom();
    }
    List<NodeChoice> choices = chunk.getReason().getChoicesList();
    return (chunk.getFrom().isEmpty()
            ? ", computed from other fragments"
            : ", copied from " + chunk.getFrom())
        + cause(chunk.getReason())
        + (choices.isEmpty()
            ? ""
            : "; the leader chose " + node + placement(choices, List.of(node)));
  }

  /** Which nodes have acknowledged a chunk, and what the client does about the others. */
  static String acknowledgements(ChunkWritten chunk) {
    List<String> stored =
        chunk.getReplicasList().stream()
            .filter(ReplicaOutcome::getStored)
            .map(ReplicaOutcome::getNode)
            .toList();
    String failures =
        chunk.getReplicasList().stream()
            .filter(replica -> !replica.getStored())
            .map(replica -> replica.getNode() + ": " + replica.getProblem())
            .collect(Collectors.joining("; "));
    return (stored.isEmpty() ? "no node" : English.and(stored))
        + (failures.isEmpty()
            ? ""
            : " ("
                + failures
                + "); "
                + (chunk.getEnough()
                    ? "that is enough, and repair will add the rest"
                    : "that is too few, so this attempt has failed"));
  }

  /** A few words for the arrow of a request: {@code hedge}, {@code failover}. */
  public static String word(ReplicaRequest.Reason reason) {
    return switch (reason) {
      case HEDGE -> "hedge";
      case SILENCE, FAILOVER -> "try next";
      case RECHECK -> "recheck";
      case FIRST, NEAREST, NAMED, FRAGMENT, UNRECOGNIZED -> "read";
    };
  }

  /** Each request of a read with its reason and its outcome. */
  static String requests(ChunkRead read) {
    return read.getRequestsList().stream()
            .map(request ->
                request.getNode() + why(request, read.getClaim()) + " " + outcome(request))
            .collect(Collectors.joining("; "))
        + passedOver(read.getPassedOverList(), List.of());
  }

  private static String why(ReplicaRequest request, String claim) {
    if (!claim.isEmpty() && request.getReason() == ReplicaRequest.Reason.FIRST) {
      return PartSentences.claim(claim);
    }
    String after = " after " + millis(request.getSentMicros());
    return " ("
        + switch (request.getReason()) {
          case FIRST, UNRECOGNIZED -> "first in the chunk's list";
          case NEAREST -> "the nearest";
          case NAMED -> "named by the user";
          case HEDGE -> "a hedged request" + after;
          case SILENCE -> "asked" + after + " without an answer";
          case FAILOVER -> "asked after a failure";
          case RECHECK -> "asked again, to verify its disk";
          case FRAGMENT -> "fragment " + request.getFragment();
        }
        + ")";
  }

  private static String outcome(ReplicaRequest request) {
    return switch (request.getOutcome()) {
      case WAITING, UNRECOGNIZED -> "has not answered yet";
      case SERVED -> "sent it in " + millis(request.getEndedMicros() - request.getSentMicros());
      case CANCELLED -> "was too late";
      case FAILED -> "failed: " + request.getProblem();
      case DAMAGED -> "failed the checksum: " + request.getProblem();
    };
  }

  /** {@code 0.4 ms}, {@code 12 ms}. */
  public static String millis(long micros) {
    return String.format(Locale.ROOT, micros < 9_950 ? "%.1f ms" : "%.0f ms", micros / 1e3);
  }

  /** The result of {@code bench} in one line. */
  public static String latency(LatencyMeasured result) {
    return "%s: p50 %s, p99 %s%s"
        .formatted(
            English.count(result.getCount(), Style.sanitize(result.getKind())),
            millis(result.getP50Micros()),
            millis(result.getP99Micros()),
            result.getKind().equals("get")
                ? ", " + English.count(result.getHedges(), "hedged request")
                : "");
  }
}
