// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartQuestion;
import sandstore.proto.RepairOrderQuestion;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.part.PartKind;

/** Decides which chunk is repaired first. It cannot keep a chunk from being repaired. */
public interface RepairOrder {
  /** The built-in rule: the chunks that are closest to being unreadable. */
  RepairOrder FEWEST_COPIES = (chunk, margin) -> margin;

  /**
   * Chunks with a lower number come first.
   *
   * @param margin see {@link RepairPlanner#margin}
   */
  double priority(PlacedChunk chunk, int margin);

  /** The learner's part whenever one is in use, and otherwise this rule. */
  default RepairOrder unlessPart(PartAdvisor parts) {
    return (chunk, margin) -> {
      if (!parts.decides(PartKind.REPAIR_ORDER)) {
        return priority(chunk, margin);
      }
      ChunkKey key = chunk.name().toKey();
      int needed = chunk.redundancy().needed();
      var question =
          RepairOrderQuestion.newBuilder()
              .setChunk(key.upload() + "-" + key.index())
              .setCopies(margin + needed - 1)
              .setNeeded(needed)
              .setBytes(chunk.length());
      return parts
          .ask(PartQuestion.newBuilder().setRepairOrder(question).build())
          .map(PartAnswer::getPriority)
          .orElseGet(() -> priority(chunk, margin));
    };
  }
}
