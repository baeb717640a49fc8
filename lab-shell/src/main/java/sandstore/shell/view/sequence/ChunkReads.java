// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ChunkSentences;
import sandstore.proto.ChunkRead;
import sandstore.proto.ReplicaRequest;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.sequence.Hop.Fate;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.shell.view.sequence.SequenceRow.Weight;

/**
 * The rows for the chunks that a client reads. The client's report says why it asked each node, so
 * it draws the arrows, in place of the calls' own rows. Not thread-safe.
 */
final class ChunkReads {
  private static final int KEPT = 200;

  private record ReadKey(String client, long number) {}

  private record RequestKey(ReadKey read, int position) {}

  private final RowStore store;
  private final CallLog calls;
  private final Map<RequestKey, Optional<DrawnCall>> claimed = new LinkedHashMap<>();

  ChunkReads(RowStore store, CallLog calls) {
    this.store = store;
    this.calls = calls;
  }

  /** A later report of a read replaces the earlier one. */
  void add(LabEvent at) {
    if (!at.event().hasChunkRead()) {
      return;
    }
    ChunkRead read = at.event().getChunkRead();
    ReadKey key = new ReadKey(at.event().getNode(), read.getNumber());
    List<Optional<DrawnCall>> reported = new ArrayList<>();
    for (int i = 0; i < read.getRequestsCount(); i++) {
      RequestKey request = new RequestKey(key, i);
      if (!claimed.containsKey(request)) {
        RowStore.remember(claimed, request, claim(key.client(), read.getRequests(i)), KEPT);
      }
      reported.add(claimed.get(request));
    }
    store.put(key, () -> rows(at, reported));
  }

  private Optional<DrawnCall> claim(String client, ReplicaRequest request) {
    Optional<DrawnCall> call =
        calls.newest(client, request.getNode(), "ReadChunk", one -> one.onRequest == null);
    call.ifPresent(one -> {
      one.onRequest = row -> Stream.empty();
      one.onReply = row -> Stream.empty();
      store.changed(one);
    });
    return call;
  }

  private static List<SequenceRow> rows(LabEvent at, List<Optional<DrawnCall>> reported) {
    ChunkRead read = at.event().getChunkRead();
    String client = at.event().getNode();
    long end = Hop.time(at);
    long micros =
        read.getRequestsList().stream()
            .mapToLong(one -> Math.max(one.getSentMicros(), one.getEndedMicros()))
            .max()
            .orElse(0);
    List<SequenceRow> rows = new ArrayList<>();
    for (int i = 0; i < read.getRequestsCount(); i++) {
      ReplicaRequest request = read.getRequests(i);
      long left = reported.get(i).map(DrawnCall::left).orElse(Hop.UNKNOWN);
      long place =
          left != Hop.UNKNOWN ? left : end - 1_000 * (micros - request.getSentMicros()) - 2;
      if (i == 0 && read.getPassedOverCount() > 0) {
        rows.add(
            SequenceRow.of(
                    Kind.CHOICE, "not asked first", place - 1, Hop.note(at, client, "", Ink.DIM))
                .with(ChunkWrites.choices(at, read.getPassedOverList()))
                .with(Weight.MINOR));
      }
      long received = reported.get(i).map(DrawnCall::received).orElse(Hop.UNKNOWN);
      Hop asked =
          Hop.arrived(
              at, client, request.getNode(), left, received == Hop.UNKNOWN ? end - 1 : received);
      String label = label(at, request);
      rows.add(SequenceRow.of(Kind.REQUEST, label, place, withOutcome(asked, request)));
      boolean damaged = request.getOutcome() == ReplicaRequest.Outcome.DAMAGED;
      if (damaged || request.getOutcome() == ReplicaRequest.Outcome.SERVED) {
        long came =
            Math.max(
                Math.max(place, received) + 1, end - 1_000 * (micros - request.getEndedMicros()));
        boolean hedge = request.getReason() == ReplicaRequest.Reason.HEDGE;
        Hop data =
            Hop.arrived(at, request.getNode(), client, received, end)
                .saying(
                    damaged ? "damaged" : hedge ? "wins" : "data", damaged ? Ink.BAD : Ink.PLAIN);
        rows.add(
            SequenceRow.of(Kind.REPLY, label, came, data)
                .with(damaged || hedge ? Weight.MAIN : Weight.MINOR));
      }
    }
    return rows.stream().map(row -> row.about(at.event().getPath(), 0)).toList();
  }

  private static Hop withOutcome(Hop asked, ReplicaRequest request) {
    return switch (request.getOutcome()) {
      case SERVED, DAMAGED -> asked;
      case WAITING, UNRECOGNIZED -> asked.saying("", Ink.WARN).ending(Fate.OPEN);
      case CANCELLED -> asked.saying("too late", Ink.WARN).ending(Fate.OPEN);
      case FAILED -> asked.saying("failed", Ink.BAD).ending(Fate.LOST);
    };
  }

  private static String label(LabEvent at, ReplicaRequest request) {
    String verb = ChunkSentences.word(request.getReason());
    if (!verb.equals("read")) {
      return verb + " at " + ChunkSentences.millis(request.getSentMicros());
    }
    return request.getFragment() > 0
        ? "read fragment " + request.getFragment()
        : "read chunk "
            + (at.event().getChunkRead().getId().getIndex() + at.event().getUse().getShift());
  }
}
