// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sandstore.lessons.script.TypedLine;
import sandstore.proto.Event;

/**
 * Notices that the learner has moved or removed a file that the next step reads. Not thread-safe.
 */
final class MissingFiles {
  /** The new path of each file or folder that has left its place; empty if it was removed. */
  private final Map<String, String> gone = new TreeMap<>();

  /** Each node reports the same entry. */
  private long index;

  void observe(Event event) {
    long entry =
        event.getFileRemoved().getIndex()
            + event.getFileRenamed().getIndex()
            + event.getFileCommitted().getIndex();
    if (entry <= index) {
      return;
    }
    index = entry;
    String arrived = event.getFileRenamed().getTo() + event.getFileCommitted().getPath();
    String left = event.getFileRenamed().getFrom() + event.getFileRemoved().getPath();
    gone.keySet().removeIf(path -> isWithin(arrived, path));
    if (!left.isEmpty()) {
      gone.replaceAll((path, now) -> now.equals(left) ? arrived : now);
      gone.put(left, arrived);
    }
  }

  boolean isEmpty() {
    return gone.isEmpty();
  }

  /** Forgets what happened before the task. */
  void clear() {
    gone.clear();
  }

  /**
   * What is in the way of a line.
   *
   * @param steps all lines of the task; what they move or remove is no obstacle
   */
  Optional<Obstacle> obstacle(String line, List<String> steps) {
    String read =
        TypedLine.of(line).statements().stream()
            .limit(1)
            .filter(first -> first.runs("cat", "get", "cp", "append", "chunks", "corrupt"))
            .flatMap(first -> first.values().stream())
            .filter(value -> value.startsWith("/"))
            .findFirst()
            .orElse("");
    if (read.isEmpty() || steps.stream().anyMatch(step -> TypedLine.of(step).runs("rm", "mv"))) {
      return Optional.empty();
    }
    return gone.entrySet().stream()
        .filter(file -> isWithin(read, file.getKey()))
        .findFirst()
        .map(file ->
            file.getValue().matches("[\\w/.-]+")
                ? new Obstacle(
                    "This step needs " + read + ", but it was moved.",
                    "mv " + file.getValue() + " " + file.getKey())
                : new Obstacle("This step needs " + read + ", but it is gone.", Obstacle.RETRY));
  }

  private static boolean isWithin(String path, String folder) {
    return (path + "/").startsWith(folder + "/");
  }
}
