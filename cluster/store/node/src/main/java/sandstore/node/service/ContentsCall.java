// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import io.grpc.stub.StreamObserver;
import sandstore.node.chunk.ChunkStates;
import sandstore.node.journal.Journal;
import sandstore.node.journal.LogItemFormat;
import sandstore.node.metadata.FileSurvey;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.ContentsPage;
import sandstore.proto.ContentsRequest;
import sandstore.proto.EntrySummary;
import sandstore.proto.Failure;
import sandstore.proto.LogItem;
import sandstore.proto.SurveyedChunk;
import sandstore.proto.SurveyedCopy;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.events.EntrySummaries;

/** Answers one call for the contents of this node, page by page. */
final class ContentsCall {
  private static final int PAGE_BYTES = 256 << 10;
  private static final int LOG_ENTRIES = 200;

  private final FlowControlledReply<ContentsPage> reply;
  private final ContentsPage.Builder page = ContentsPage.newBuilder();
  private int bytes;

  ContentsCall(StreamObserver<ContentsPage> caller) {
    reply = new FlowControlledReply<>(caller, ClusterClock.REAL);
  }

  /** Sends all pages. It blocks while the caller is slow, so it needs a thread of its own. */
  void run(ContentsRequest request, Journal journal, ChunkStates chunks) {
    reply.run(() -> {
      if (request.getMetadata()) {
        addMetadata(journal.readLocal());
      }
      chunks.listKnown().forEach(this::addCopy);
      for (LogItem item : journal.entries(0, LOG_ENTRIES)) {
        if (item.getKind().equals(LogItemFormat.UNREADABLE)) {
          continue; // another node can name this entry
        }
        EntrySummary summary = LogItemFormat.summary(item);
        page.addEntriesBuilder()
            .setIndex(item.getIndex())
            .setTerm(item.getTerm())
            .setSummary(summary)
            .setText(EntrySummaries.label(summary));
        count(2 * summary.getSerializedSize()); // the label is as long again
      }
      send();
    });
  }

  private void addMetadata(Journal.Reading reading) {
    page.setAppliedIndex(reading.appliedIndex());
    FileSurvey.forEach(
        reading.namespace(),
        file -> {
          page.addFiles(file);
          count(file.getSerializedSize());
        });
    reading
        .namespace()
        .forEachChunk(placed -> {
          ChunkRef ref = placed.toProto();
          add(
              SurveyedChunk.newBuilder()
                  .setId(ref.getId())
                  .setData(ref.getData())
                  .setParity(ref.getParity())
                  .addAllListed(ref.getReplicasList())
                  .build());
        });
  }

  /** The caller adds the name of this node. */
  private void addCopy(ChunkState state) {
    var copy =
        SurveyedCopy.newBuilder()
            .setFragment(state.getId().getFragment())
            .setCondition(state.getCondition());
    add(
        SurveyedChunk.newBuilder()
            .setId(state.getId().toBuilder().clearFragment())
            .addCopies(copy)
            .build());
  }

  private void add(SurveyedChunk chunk) {
    page.addChunks(chunk);
    count(chunk.getSerializedSize());
  }

  private void count(int added) {
    bytes += added;
    if (bytes >= PAGE_BYTES) {
      send();
    }
  }

  private void send() {
    try {
      if (!reply.awaitReady()) {
        throw new DefiniteFailure(Failure.Code.CANCELLED, "the caller has cancelled the call");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DefiniteFailure(Failure.Code.CANCELLED, "this node is shutting down", e);
    }
    reply.send(page.build());
    page.clearFiles().clearChunks().clearEntries();
    bytes = 0;
  }
}
