package sandstore.node.journal;

import static java.util.function.Predicate.not;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.Namespace.Effect;
import sandstore.proto.ChunkId;
import sandstore.proto.Operation;

/**
 * Rebuilds the namespace from a snapshot and the log after it. Only garbage effects run again,
 * because the process may have ended before it deleted those chunks.
 */
final class NamespaceReplay {
  private NamespaceReplay() {}

  /**
   * @param snapshot null when there is none
   * @throws QuarantinedException when the two do not fit together
   */
  static Namespace of(RecordLog log, @Nullable Namespace snapshot, Consumer<Effect> effects)
      throws IOException {
    Namespace namespace = snapshot == null ? Namespace.EMPTY : snapshot;
    checkNoGap(log, namespace.lastIndex());
    List<Effect.Garbage> garbage = new ArrayList<>();
    for (long i = namespace.lastIndex() + 1; i <= log.lastIndex(); i++) {
      Namespace.Step step = namespace.apply(operation(log, i), i);
      namespace = step.next();
      for (Effect effect : step.effects()) {
        if (effect instanceof Effect.Garbage marked) {
          garbage.add(marked);
        }
      }
    }
    for (Effect.Garbage marked : garbage) {
      List<ChunkId> chunks = marked.chunks().stream().filter(not(namespace::isReferenced)).toList();
      if (!chunks.isEmpty()) {
        effects.accept(new Effect.Garbage(chunks, marked.kept(), marked.index()));
      }
    }
    return namespace;
  }

  private static void checkNoGap(RecordLog log, long saved) {
    if (log.lastIndex() < saved) {
      throw new QuarantinedException(
          "log", "the snapshot is of entry " + saved + ", but the log ends at " + log.lastIndex());
    }
    if (log.firstIndex() > saved + 1) {
      throw new QuarantinedException(
          "snapshot",
          "the log begins at entry "
              + log.firstIndex()
              + ", and no snapshot covers the earlier entries");
    }
  }

  private static Operation operation(RecordLog log, long index) throws IOException {
    RecordLog.Entry entry = log.get(index);
    if (entry == null) {
      throw new QuarantinedException("log", "entry " + index + " is missing from the log");
    }
    try {
      return Operation.parseFrom(entry.payload());
    } catch (InvalidProtocolBufferException e) {
      throw new QuarantinedException("log", "entry " + index + " is no operation");
    }
  }
}
