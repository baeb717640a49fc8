// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import com.google.common.base.Splitter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.event.ChunkEvents;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ChunkSentences;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkSent;
import sandstore.proto.ChunkStored;
import sandstore.proto.ChunkWritten;
import sandstore.proto.CopyReason;
import sandstore.proto.Event;
import sandstore.proto.NodeChoice;
import sandstore.proto.RepairDone;
import sandstore.proto.ReplicaOutcome;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.network.RpcCall;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.shell.view.sequence.SequenceRow.Weight;

/**
 * The rows for chunks that are written or copied. The event of a call does not name its chunk, and
 * few of these calls are reported. So the event of the node that has stored a chunk draws the
 * arrow, in place of the call's own row. Not thread-safe.
 */
final class ChunkWrites {
  private static final int KEPT = 400;

  private record Copy(ChunkId id, String node) {}

  private final RowStore store;
  private final CallLog calls;

  /** When a node began to get a chunk, or a client to send it. */
  private final Map<Copy, Long> begun = new LinkedHashMap<>();

  /** When a node had stored a copy that the leader had ordered. */
  private final Map<Copy, Long> copied = new LinkedHashMap<>();

  /** The writes that have not ended. */
  private final Map<ChunkId, ChunkSent> routes = new LinkedHashMap<>();

  private boolean hasSites;

  ChunkWrites(RowStore store, CallLog calls) {
    this.store = store;
    this.calls = calls;
  }

  void add(LabEvent at) {
    Event event = at.event();
    switch (event.getKindCase()) {
      case SITES_SET -> hasSites = true;
      case CHUNK_SENT -> {
        begin(event.getChunkSent().getId(), at);
        RowStore.remember(routes, event.getChunkSent().getId(), event.getChunkSent(), KEPT);
        boolean chain = !hasSites && !event.getChunkSent().getCoded();
        store.put(at, () -> List.of(route(at, chain)));
      }
      case CHUNK_STARTED -> begin(event.getChunkStarted().getId(), at);
      case CHUNK_STORED -> stored(at, event.getChunkStored());
      case CHUNK_WRITTEN -> acknowledged(at, event.getChunkWritten());
      case REPAIR_DONE -> repaired(at, event.getRepairDone());
      case OPERATION_OK -> end(event.getOperationOk().getPath());
      case OPERATION_FAILED -> end(event.getOperationFailed().getPath());
      case OPERATION_UNKNOWN -> end(event.getOperationUnknown().getPath());
      case RPC_SENT, RPC_HELD, RPC_RECEIVED ->
          calls
              .of(event)
              .filter(one -> one.call.kind.equals("WriteChunk") && one.file.isEmpty())
              .ifPresent(one -> one.file = fileFor(one.call.to));
      default -> {}
    }
  }

  private void begin(ChunkId id, LabEvent at) {
    RowStore.remember(begun, copy(id, at.event().getNode()), Hop.time(at), KEPT);
  }

  private static Copy copy(ChunkId id, String node) {
    return new Copy(ChunkEvents.whole(id), node);
  }

  private void end(String path) {
    routes.values().removeIf(route -> route.getPath().equals(path));
  }

  /** The file that is on its way to a node; empty unless it is exactly one. */
  String fileFor(String node) {
    List<String> files =
        routes.values().stream()
            .filter(route -> route.getNodesList().contains(node))
            .map(ChunkSent::getPath)
            .distinct()
            .limit(2)
            .toList();
    return files.size() == 1 ? files.get(0) : "";
  }

  private static SequenceRow route(LabEvent at, boolean chain) {
    ChunkSent chunk = at.event().getChunkSent();
    String name =
        chunk.getId().getAttempt() > 0
            ? "new route"
            : (chunk.getCoded() ? "fragments of #" : "chunk ") + chunk.getId().getIndex();
    String way = chain ? ": " + String.join("→", chunk.getNodesList()).replace("node", "") : "";
    List<Hop> words =
        chunk.getChoicesCount() > 0
            ? choices(at, chunk.getChoicesList())
            : chunk.getNodesList().stream()
                .map(node -> Hop.note(at, node, Sign.YES.before("chosen"), Ink.PLAIN))
                .toList();
    return SequenceRow.of(
            Kind.CHOICE,
            name + way,
            Hop.time(at),
            Hop.note(at, at.event().getNode(), "", Ink.PLAIN))
        .with(words.isEmpty() ? List.of(Hop.note(at, at.event().getNode(), "", Ink.PLAIN)) : words)
        .about(chunk.getPath(), 0);
  }

  /** What a placement or a read has decided about each node. */
  static List<Hop> choices(LabEvent at, List<NodeChoice> choices) {
    return choices.stream()
        .map(choice ->
            choice.getReason() == NodeChoice.Reason.CHOSEN
                ? Hop.note(
                    at, choice.getNode(), Sign.YES.before(ChunkSentences.word(choice)), Ink.PLAIN)
                : Hop.note(at, choice.getNode(), ChunkSentences.word(choice), Ink.DIM))
        .toList();
  }

  private void stored(LabEvent at, ChunkStored chunk) {
    String node = at.event().getNode();
    if (chunk.hasReason()) {
      RowStore.remember(copied, copy(chunk.getId(), node), Hop.time(at), KEPT);
      fetched(at, chunk.getId(), chunk.getReason(), chunk.getFrom(), node);
      return;
    }
    if (chunk.getFrom().isEmpty()) {
      return;
    }
    long came = begun.getOrDefault(copy(chunk.getId(), node), Hop.time(at));
    Optional<DrawnCall> call =
        calls.newest(
            chunk.getFrom(),
            node,
            "WriteChunk",
            one ->
                one.onRequest == null
                    && one.call.received != null
                    && Hop.time(one.call.received) <= came
                    && (one.call.fate != RpcCall.Fate.ANSWERED
                        || one.call.ended == null
                        || Hop.time(one.call.ended) > came));
    call.ifPresent(one -> {
      one.onRequest = row -> Stream.empty();
      one.file = at.event().getPath().isEmpty() ? one.file : at.event().getPath();
      store.changed(one);
    });
    String label =
        (chunk.getId().getFragment() > 0 ? "fragments of #" : "chunk ") + chunk.getId().getIndex();
    store.put(
        at,
        () -> {
          long left =
              Math.max(
                  begun.getOrDefault(copy(chunk.getId(), chunk.getFrom()), Hop.UNKNOWN),
                  call.map(DrawnCall::left).orElse(Hop.UNKNOWN));
          Hop hop = Hop.arrived(at, chunk.getFrom(), node, Math.min(left, came - 1), came);
          return List.of(
              SequenceRow.of(Kind.REQUEST, label, came, hop)
                  .about(call.map(one -> one.file).orElse(at.event().getPath()), 0));
        });
  }

  /** Along a chain, the first node passes on the acknowledgements of all. */
  private void acknowledged(LabEvent at, ChunkWritten result) {
    ChunkSent route = routes.remove(result.getId());
    String client = at.event().getNode();
    long stored = result.getReplicasList().stream().filter(ReplicaOutcome::getStored).count();
    String words =
        (result.getEnough() ? "acks: " : "too few: ") + stored + " of " + result.getReplicasCount();
    Ink ink =
        !result.getEnough() ? Ink.BAD : stored < result.getReplicasCount() ? Ink.WARN : Ink.PLAIN;
    // A node that has failed sends no answer. One that has refused the chunk passes the others on.
    String head =
        route == null || route.getCoded() || hasSites
            ? client
            : result.getReplicasList().stream()
                .limit(1)
                .filter(one -> one.getStored() || one.getCodeValue() != 0)
                .map(ReplicaOutcome::getNode)
                .findFirst()
                .orElse(client);
    Optional<DrawnCall> call =
        calls.newest(
            client,
            head,
            "WriteChunk",
            one -> one.onReply == null && one.call.fate == RpcCall.Fate.ANSWERED);
    call.ifPresent(one -> {
      one.onReply = row -> Stream.empty();
      store.changed(one);
    });
    store.put(
        at,
        () -> {
          long left =
              Math.min(
                  begun.getOrDefault(copy(result.getId(), head), Hop.UNKNOWN), Hop.time(at) - 1);
          SequenceRow row =
              head.equals(client)
                  ? SequenceRow.of(Kind.NOTE, words, Hop.time(at), Hop.note(at, client, words, ink))
                  : SequenceRow.of(
                      Kind.REPLY,
                      "acks",
                      Hop.time(at),
                      Hop.arrived(at, head, client, left, Hop.time(at)).saying(words, ink));
          return Stream.concat(outcomes(at, result).stream(), Stream.of(row))
              .map(one -> one.about(at.event().getPath(), 0))
              .toList();
        });
  }

  /** What has become of a chunk on each node, unless all have stored it. */
  private static Optional<SequenceRow> outcomes(LabEvent at, ChunkWritten result) {
    if (result.getReplicasList().stream().allMatch(ReplicaOutcome::getStored)) {
      return Optional.empty();
    }
    List<Hop> words = result.getReplicasList().stream().map(one -> outcome(at, one)).toList();
    return Optional.of(
        SequenceRow.of(Kind.CHOICE, "who has it?", Hop.time(at) + 1, words.get(0)).with(words));
  }

  /** Only the first node that fails is at fault in a chain. The chunk has not reached the rest. */
  private static Hop outcome(LabEvent at, ReplicaOutcome replica) {
    if (replica.getStored()) {
      return Hop.note(at, replica.getNode(), Sign.COPY.before("stored"), Ink.PLAIN);
    }
    return replica.getUnreached()
        ? Hop.note(at, replica.getNode(), "not reached", Ink.DIM)
        : Hop.note(at, replica.getNode(), Sign.NO.before("failed"), Ink.BAD);
  }

  /** Only the leader reports the sources of a rebuilt fragment, and the copies of older nodes. */
  private void repaired(LabEvent at, RepairDone repair) {
    if (!repair.getFrom().isEmpty() && (!repair.hasReason() || repair.getRebuilt() > 0)) {
      fetched(at, repair.getId(), repair.getReason(), repair.getFrom(), repair.getTo());
    }
  }

  /**
   * A node fetches a copy from one source, and the fragments for a rebuilt one from several.
   *
   * @param sources with commas
   */
  private void fetched(LabEvent at, ChunkId id, CopyReason reason, String sources, String node) {
    Event event = at.event();
    List<String> from = Splitter.on(',').omitEmptyStrings().trimResults().splitToList(sources);
    String label = ChunkSentences.task(reason) + name(event, id);
    for (String source : from) {
      calls
          .newest(node, source, "ReadChunk", one -> one.onReply == null)
          .ifPresent(one -> {
            one.onRequest = row -> Stream.empty();
            one.onReply = row -> Stream.empty();
            store.changed(one);
          });
    }
    store.put(
        at,
        () -> {
          long came = Math.min(Hop.time(at), copied.getOrDefault(copy(id, node), Long.MAX_VALUE));
          Stream<SequenceRow> choice =
              event.hasChunkStored() && reason.getChoicesCount() > 0
                  ? Stream.of(
                      SequenceRow.of(
                              Kind.CHOICE,
                              "where to store?",
                              came - 1,
                              Hop.note(at, node, "", Ink.PLAIN))
                          .with(choices(at, reason.getChoicesList()))
                          .with(Weight.MINOR))
                  : Stream.empty();
          Stream<SequenceRow> arrows =
              from.stream()
                  .map(source -> Hop.arrived(at, source, node, Hop.UNKNOWN, came))
                  .map(hop -> hop.saying(from.size() > 1 ? "fragment" : "copy", Ink.PLAIN))
                  .map(hop -> SequenceRow.of(Kind.DATA, label, came, hop));
          return Stream.concat(choice, arrows).map(row -> row.about(event.getPath(), 0)).toList();
        });
  }

  /** The file and the position of a chunk, after a blank. */
  static String name(Event event, ChunkId id) {
    return (event.getPath().isEmpty() ? "" : " " + event.getPath())
        + " #"
        + (id.getIndex() + event.getUse().getShift());
  }
}
