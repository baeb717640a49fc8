// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

import com.google.common.base.Splitter;
import java.util.function.Predicate;
import sandstore.proto.Event;
import sandstore.proto.KeyVersions;
import sandstore.proto.OperationOk;
import sandstore.proto.OperationUnknown;
import sandstore.proto.QuorumCounted;
import sandstore.proto.ValueVersion;
import sandstore.proto.VersionsStored;

/**
 * Marks the contents in events that were typed at the lab. Nodes and clients do not know where
 * bytes came from. A content without the mark is private.
 */
final class TypedContents {
  private final Predicate<String> isTyped;

  TypedContents(Predicate<String> isTyped) {
    this.isTyped = text -> !text.isEmpty() && isTyped.test(text);
  }

  Event mark(Event event) {
    return switch (event.getKindCase()) {
      case OPERATION_OK -> {
        OperationOk ok = event.getOperationOk();
        yield isTyped.test(ok.getShown()) || areTypedSiblings(ok)
            ? event.toBuilder().setOperationOk(ok.toBuilder().setTyped(true)).build()
            : event;
      }
      case OPERATION_UNKNOWN -> {
        OperationUnknown unknown = event.getOperationUnknown();
        yield isTyped.test(unknown.getShown())
            ? event.toBuilder().setOperationUnknown(unknown.toBuilder().setTyped(true)).build()
            : event;
      }
      case VERSIONS_STORED ->
          event.toBuilder().setVersionsStored(mark(event.getVersionsStored())).build();
      case QUORUM_COUNTED ->
          event.toBuilder().setQuorumCounted(mark(event.getQuorumCounted())).build();
      case NODE_STATE -> event.getNodeState().hasReplica() ? markRecentKeys(event) : event;
      default -> event;
    };
  }

  /** Only the read of a key, which has no log index, can return several values. */
  private boolean areTypedSiblings(OperationOk ok) {
    return ok.getIndex() == 0
        && Splitter.on('|').splitToStream(ok.getShown()).allMatch(isTyped.or("(deleted)"::equals));
  }

  private VersionsStored.Builder mark(VersionsStored event) {
    VersionsStored.Builder stored = event.toBuilder();
    stored.getReplacedBuilderList().forEach(this::mark);
    if (stored.hasState()) {
      mark(stored.getStateBuilder());
    }
    if (stored.hasCreated()) {
      mark(stored.getCreatedBuilder());
    }
    return stored;
  }

  private QuorumCounted.Builder mark(QuorumCounted event) {
    QuorumCounted.Builder counted = event.toBuilder();
    counted.getAnswersBuilderList().stream()
        .filter(answer -> answer.hasVersions())
        .forEach(answer -> mark(answer.getVersionsBuilder()));
    if (counted.hasResult()) {
      mark(counted.getResultBuilder());
    }
    if (counted.hasCreated()) {
      mark(counted.getCreatedBuilder());
    }
    return counted;
  }

  private Event markRecentKeys(Event event) {
    Event.Builder marked = event.toBuilder();
    marked.getNodeStateBuilder().getReplicaBuilder().getRecentBuilderList().forEach(this::mark);
    return marked.build();
  }

  private void mark(KeyVersions.Builder state) {
    state.getVersionsBuilderList().forEach(this::mark);
  }

  private void mark(ValueVersion.Builder version) {
    version.setTyped(isTyped.test(version.getShown()));
  }
}
