// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.event;

import com.google.common.collect.Lists;
import com.google.common.collect.TreeMultimap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.view.StoreContents;
import sandstore.proto.ChunkUse;
import sandstore.proto.Event;
import sandstore.proto.SurveyStamp;

/**
 * The files of a store, by the log entries that count. Not thread-safe.
 *
 * <ul>
 *   <li>Each node reports each entry, and a node that starts reports old entries again. Only the
 *       first reporter counts.
 *   <li>An entry is lost if a later {@link LeaderLog} lacks it.
 *   <li>Surveys add the files that are older than the events. The last survey also corrects what
 *       the events have missed, such as an entry that a node has applied while it started.
 * </ul>
 */
public final class FileHistory {
  /** An entry that a node has applied, and the log that lacks it. */
  public record LostEntry(LabEvent report, LeaderLog leader) {}

  private static final int MAX_LEADERS = 200;

  private final FileTable table;
  private final List<LeaderLog> leaders = new ArrayList<>();
  private final Map<List<Object>, LostEntry> lost = new LinkedHashMap<>();

  /** By node: the orders of the events that have started its processes. */
  private final TreeMultimap<String, Long> starts = TreeMultimap.create();

  /** The first report of the newest entry. */
  private LabEvent newest = new LabEvent(0, 0, Event.getDefaultInstance());

  /**
   * @param limit see {@link FileTable}
   */
  FileHistory(EventTimeline timeline, int limit) {
    table = new FileTable(limit);
    List<LabEvent> reports = new ArrayList<>();
    timeline
        .available()
        .forEach(at -> {
          see(at);
          LeaderLog.of(at, () -> timeline.viewAt(at.order())).ifPresent(this::add);
          if (index(at.event()) > 0) {
            reports.add(at);
          }
        });
    reports.sort(Comparator.comparingLong(at -> index(at.event())));
    StoreContents survey = timeline.viewAt(timeline.last()).contents();
    long surveyed = survey.stamp().getAppliedIndex();
    Set<List<Object>> counted = new HashSet<>();
    List<LabEvent> valid = new ArrayList<>();
    for (LabEvent at : reports) {
      Optional<LeaderLog> lacking = lacking(at.event());
      if (lacking.isPresent()) {
        lost.putIfAbsent(content(at.event()), new LostEntry(at, lacking.get()));
      } else {
        counted.add(content(at.event()));
        valid.add(at);
      }
    }
    lost.keySet().removeAll(counted);
    lost.values().removeIf(entry -> entry.report().event().hasContentsSurveyed());
    valid.stream().filter(at -> index(at.event()) <= surveyed).forEach(this::apply);
    if (isValid(survey.stamp())) {
      table.correct(survey.files().values());
    }
    valid.stream().filter(at -> index(at.event()) > surveyed).forEach(this::apply);
    lost.values().forEach(entry -> keepChunks(entry.report()));
  }

  /** The files after the last event. */
  public static FileHistory of(EventTimeline timeline) {
    return new FileHistory(timeline, Integer.MAX_VALUE);
  }

  public FileTable table() {
    return table;
  }

  /** By their indexes. */
  public Collection<LostEntry> lost() {
    return lost.values();
  }

  /**
   * Takes the event that follows the timeline.
   *
   * @return false if another history may count from now on; the caller must then make a new one
   */
  boolean follow(LabEvent at, Optional<LeaderLog> leader) {
    see(at);
    leader.ifPresent(this::add);
    if (index(at.event()) > 0 && lacking(at.event()).isEmpty()) {
      apply(at);
    }
    return leader.isEmpty() || (lost.isEmpty() && lacking(newest.event()).isEmpty());
  }

  private void see(LabEvent at) {
    table.see(at.event());
    if (at.event().hasNodeSpawned()) {
      starts.put(at.event().getNodeSpawned().getNode(), at.order());
    }
  }

  private void add(LeaderLog leader) {
    leaders.add(leader);
    if (leaders.size() > MAX_LEADERS) {
      leaders.remove(0);
    }
  }

  private void apply(LabEvent at) {
    Event report = at.event();
    if (report.hasContentsSurveyed()) {
      report.getContentsSurveyed().getFilesList().forEach(table::learn);
      return;
    }
    newest = index(report) > index(newest.event()) ? at : newest;
    // One entry can have several events.
    if (index(report) == index(newest.event()) && process(at).equals(process(newest))) {
      table.apply(at);
    }
  }

  /** The incarnation alone is not enough, because a wiped node counts from 1 again. */
  private List<Object> process(LabEvent at) {
    String node = at.event().getNode();
    return Arrays.asList(node, at.event().getIncarnation(), starts.get(node).floor(at.order()));
  }

  private void keepChunks(LabEvent report) {
    if (report.event().hasFileCommitted()) {
      table.add(report.event().getFileCommitted(), ChunkUse.State.LOST);
    }
  }

  /** The newest log that has an answer decides. */
  private Optional<LeaderLog> lacking(Event report) {
    for (LeaderLog leader : Lists.reverse(leaders)) {
      Optional<Boolean> has = leader.has(index(report), report);
      if (has.isPresent()) {
        return has.get() ? Optional.empty() : Optional.of(leader);
      }
    }
    return Optional.empty();
  }

  private boolean isValid(SurveyStamp stamp) {
    return stamp.getAfterOrder() > 0
        && !stamp.getTooLarge()
        && leaders.stream()
            .filter(leader -> leader.begin().order() > stamp.getAfterOrder())
            .allMatch(leader -> leader.log().getLastIndex() >= stamp.getAppliedIndex());
  }

  private static long index(Event event) {
    return ChunkEvents.fileEntry(event) + event.getContentsSurveyed().getStamp().getAppliedIndex();
  }

  private static List<Object> content(Event report) {
    return List.of(report.getFileCommitted(), report.getFileRenamed(), report.getFileRemoved());
  }
}
