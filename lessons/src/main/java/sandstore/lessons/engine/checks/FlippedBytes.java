// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.lab.process.DiskDamage;
import sandstore.lessons.script.TypedLine;
import sandstore.proto.BytesFlipped;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.wire.chunk.ChunkKey;

/**
 * Follows the damage to chunks that no node has noticed yet. A second {@code corrupt} flips the
 * same bytes back, so it undoes a step, although no condition can see that. Not thread-safe.
 */
final class FlippedBytes {
  private static final String FOLDER = "chunks/";

  private record FlippedRange(String node, String chunk, long offset, boolean forged) {
    String command(String what) {
      return "corrupt " + node + " " + what + (forged ? " --how forge" : "");
    }
  }

  /** In both maps, the value is the command that flips the range by the path of its file. */
  private final Map<FlippedRange, String> damaged = new LinkedHashMap<>();

  private final Map<FlippedRange, String> restored = new LinkedHashMap<>();
  private final Set<FlippedRange> beforeTask = new HashSet<>();

  /**
   * @param preparing whether the event came before the task; the task needs such damage
   */
  void observe(Event event, boolean preparing) {
    switch (event.getKindCase()) {
      case BYTES_FLIPPED -> flip(event.getBytesFlipped(), event.getPath());
      case REPLICA_CORRUPT -> forget(event.getNode(), event.getReplicaCorrupt().getId());
      case CHUNK_TRASHED -> forget(event.getNode(), event.getChunkTrashed().getId());
      default -> {}
    }
    if (preparing) {
      beforeTask.addAll(damaged.keySet());
    }
  }

  private void flip(BytesFlipped event, String path) {
    if (!event.getFile().startsWith(FOLDER)) {
      return;
    }
    String chunk = event.getFile().substring(FOLDER.length());
    if (event.getBytes() > DiskDamage.BYTES) { // truncated or deleted, which no flip undoes
      forget(event.getNode(), chunk);
      return;
    }
    var range = new FlippedRange(event.getNode(), chunk, event.getOffset(), event.getGone());
    restored.remove(range);
    if (damaged.remove(range) == null) {
      damaged.put(range, range.command(path));
    } else {
      restored.put(range, range.command(path));
    }
  }

  private void forget(String node, ChunkId id) {
    if (!damaged.isEmpty() || !restored.isEmpty()) {
      forget(node, ChunkKey.of(id).toString());
    }
  }

  private void forget(String node, String chunk) {
    for (var ranges : List.of(damaged.keySet(), restored.keySet(), beforeTask)) {
      ranges.removeIf(range -> range.node().equals(node) && range.chunk().equals(chunk));
    }
  }

  /** Whether the damage of one of these lines was flipped back. */
  boolean hasUndone(List<String> lines) {
    return !restored.isEmpty() && commands(lines).stream().anyMatch(restored::containsValue);
  }

  private static List<String> commands(List<String> lines) {
    return lines.stream().flatMap(line -> TypedLine.of(line).commands().stream()).toList();
  }

  /** The line without the statements that would flip bytes back, unless it does nothing else. */
  String withoutRepeats(String line) {
    List<String> all = TypedLine.of(line).commands();
    List<String> left = all.stream().filter(one -> !damaged.containsValue(one)).toList();
    return left.isEmpty() || left.equals(all) ? line : String.join("; ", left);
  }

  /**
   * Needed damage that is gone. The learner may take back any other damage.
   *
   * @param plan the lines of the steps up to the present one
   * @param unaided whether the learner chooses the copies; then more damage could destroy the file
   */
  Optional<Obstacle> obstacle(List<String> plan, boolean unaided) {
    String remedy =
        restored.entrySet().stream()
            .filter(flip -> unaided || isNeeded(flip.getKey(), flip.getValue(), plan))
            .map(flip ->
                commands(plan).contains(flip.getValue()) && !damaged.containsValue(flip.getValue())
                    ? flip.getValue()
                    : flip.getKey().command(flip.getKey().chunk()))
            .distinct()
            .collect(Collectors.joining("; "));
    return remedy.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Obstacle(
                "A second `corrupt` has flipped the bytes back, so that copy is intact again.",
                unaided ? Obstacle.RETRY : remedy));
  }

  /** If the lesson itself flips a range a second time, it wants the bytes back. */
  private boolean isNeeded(FlippedRange range, String command, List<String> plan) {
    boolean prepared = beforeTask.contains(range);
    return (prepared || commands(plan).contains(command))
        && Collections.frequency(plan, command) + (prepared ? 1 : 0) < 2;
  }
}
