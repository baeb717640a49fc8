// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sandstore.lab.eventtext.EventSentence;
import sandstore.proto.Event;
import sandstore.shell.view.Walkthrough;

/** The marks of the time line: elections, faults, failed operations and notes. */
final class TimeMarks {
  private static final int MAX_OF_A_KIND = 200;

  /** Faults or failures within this time share a mark. */
  private static final long TOGETHER_MILLIS = 500;

  private final Map<String, Deque<Map<String, Object>>> byKind = new TreeMap<>();
  private final Map<String, Long> lastMillis = new HashMap<>();

  /** Adds and returns the mark of an event at time {@code t}, if it gets one. */
  Optional<Map<String, Object>> add(Event event, long t) {
    String kind = kind(event);
    boolean frequent = kind.equals("fault") || kind.equals("failed");
    if (kind.isEmpty()
        || (frequent && t - lastMillis.getOrDefault(kind, -TOGETHER_MILLIS) < TOGETHER_MILLIS)) {
      return Optional.empty();
    }
    lastMillis.put(kind, t);
    String text = event.hasNoteAdded() ? event.getNoteAdded().getText() : EventSentence.of(event);
    Map<String, Object> mark = Map.of("kind", kind, "t", t, "text", text);
    var marks = byKind.computeIfAbsent(kind, k -> new ArrayDeque<>());
    marks.add(mark);
    if (marks.size() > MAX_OF_A_KIND) {
      marks.remove();
    }
    return Optional.of(mark);
  }

  private static String kind(Event event) {
    return switch (event.getKindCase()) {
      case NOTE_ADDED -> "note";
      case OPERATION_FAILED, OPERATION_UNKNOWN -> "failed";
      case REQUEST_SERVED -> event.getRequestServed().getStatus() >= 500 ? "failed" : "";
      case NODE_SPAWNED -> event.getNodeSpawned().getIncarnation() > 1 ? "fault" : "";
      default -> Walkthrough.isWin(event) ? "election" : Walkthrough.isFault(event) ? "fault" : "";
    };
  }

  List<Map<String, Object>> all() {
    return byKind.values().stream().flatMap(Deque::stream).toList();
  }
}
