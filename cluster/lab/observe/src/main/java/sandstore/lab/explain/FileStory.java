// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.event.ChunkEvents;
import sandstore.lab.event.FileHistory;
import sandstore.lab.event.FileTable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.TrackedVersion;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.ByteSizes;
import sandstore.proto.ChunkUse.State;
import sandstore.proto.Event;
import sandstore.proto.FileCommitted;
import sandstore.wire.text.English;

/** The file that has a path, or the last one that had it, and the entries that have changed it. */
final class FileStory {
  private static final int MAX_CHANGES = 12;

  private final FileHistory history;
  private final String path;

  /** Newest first. */
  private final List<TrackedVersion> versions;

  FileStory(FileHistory history, String path) {
    this.history = history;
    this.path = path;
    FileTable table = history.table();
    Optional<TrackedVersion> newest =
        table.at(path).or(() -> table.departure(path).map(FileTable.Departure::version));
    while (newest.flatMap(TrackedVersion::next).isPresent()) {
      newest = newest.flatMap(TrackedVersion::next);
    }
    versions =
        Stream.iterate(newest, Optional::isPresent, one -> one.flatMap(TrackedVersion::previous))
            .flatMap(Optional::stream)
            .toList();
  }

  /** Newest first. */
  List<TrackedVersion> versions() {
    return versions;
  }

  /** The lost entries that have named the path, or the file under another name. */
  List<FileHistory.LostEntry> lost() {
    List<String> names = new ArrayList<>(List.of(path));
    versions.stream().findFirst().map(TrackedVersion::path).ifPresent(names::add);
    return history.lost().stream()
        .filter(entry -> names.stream().anyMatch(name -> names(entry.report().event(), name)))
        .toList();
  }

  private static boolean names(Event change, String name) {
    return change.getFileCommitted().getPath().equals(name)
        || Stream.of(
                change.getFileRemoved().getPath(),
                change.getFileRenamed().getFrom(),
                change.getFileRenamed().getTo())
            .anyMatch(above -> !above.isEmpty() && (name + "/").startsWith(above + "/"));
  }

  /** One sentence about the path as it is now. */
  String headline() {
    if (versions.isEmpty()) {
      return path
          + (lost().isEmpty()
              ? " was not committed, as far as the lab saw; its chunks belong to no file"
              : " does not exist: the leader's log lacks the entry that has named it");
    }
    TrackedVersion newest = versions.get(0);
    Optional<FileTable.Departure> left = history.table().departure(path);
    if (history.table().at(path).isPresent() || left.isEmpty()) {
      return path + " " + content(newest);
    }
    LabEvent entry = left.get().entry();
    String first = path + " " + fate(Optional.ofNullable(entry), path);
    if (entry == null || !entry.event().hasFileRenamed()) {
      return first;
    }
    if (newest.state() != State.CURRENT) {
      return first + "; as " + newest.path() + ", it " + fate(end(newest), newest.path());
    }
    return first
        + (newest.path().equals(target(entry, path)) ? "" : "; it is now " + newest.path());
  }

  private static Optional<LabEvent> lastChange(TrackedVersion version) {
    return Lists.reverse(version.changes()).stream().findFirst();
  }

  /** The entry that has removed or overwritten a version. */
  private static Optional<LabEvent> end(TrackedVersion version) {
    return lastChange(version)
        .filter(last ->
            version.state() == State.REMOVED
                ? last.event().hasFileRemoved()
                : last.event().hasFileRenamed());
  }

  private static String fate(Optional<LabEvent> entry, String name) {
    if (entry.isEmpty()) {
      return "was removed or renamed, by an entry that the lab did not see";
    }
    Event change = entry.get().event();
    String what =
        change.hasFileRemoved()
            ? "removed"
            : change.getFileRenamed().getTo().equals(name)
                ? "replaced"
                : "renamed to " + target(entry.get(), name);
    return "was " + what + " by entry " + ChunkEvents.fileEntry(change);
  }

  private static String target(LabEvent rename, String name) {
    var moved = rename.event().getFileRenamed();
    return moved.getTo() + name.substring(Math.min(name.length(), moved.getFrom().length()));
  }

  private static String content(TrackedVersion version) {
    FileCommitted file = version.commit();
    String chunks = English.count(file.getChunks(), "chunk");
    long entry = file.getEtag() == 0 ? file.getIndex() : file.getEtag();
    String committed =
        version.number() == 0
            ? "has %s; it was committed by entry %s".formatted(chunks, entry)
            : "has %s in %s; version %s was committed by entry %s"
                .formatted(ByteSizes.of(file.getLength()), chunks, version.number(), entry);
    Event last = lastChange(version).map(LabEvent::event).orElse(null);
    if (last == null || ChunkEvents.fileEntry(last) == entry) {
      return committed;
    }
    String change =
        switch (last.getFileCommitted().getOrigin()) {
          case RESTORED -> "restored it";
          case CONVERTED -> "converted it";
          default -> last.hasFileRenamed() ? "renamed it, and moved no chunk" : "changed its tags";
        };
    return committed + "; entry " + ChunkEvents.fileEntry(last) + " " + change;
  }

  /** Cites the newest entries, each with the version that it has changed. */
  void citeEntries(EventStory story) {
    Map<LabEvent, TrackedVersion> changed = new LinkedHashMap<>();
    for (TrackedVersion version : versions) {
      Lists.reverse(version.changes()).forEach(entry -> changed.putIfAbsent(entry, version));
    }
    story.citeSome(
        changed.keySet().stream(),
        MAX_CHANGES,
        entry -> cite(story, entry, requireNonNull(changed.get(entry)).number(), ""));
    story.citeSome(
        Lists.reverse(lost()).stream().map(FileHistory.LostEntry::report),
        MAX_CHANGES,
        entry -> cite(story, entry, 0, "; this entry is lost"));
  }

  /** The sentence of a commit names each version but the first. */
  static void cite(EventStory story, LabEvent entry, long number, String remark) {
    Event change = entry.event();
    String version =
        change.hasFileCommitted()
            ? change.getFileCommitted().getVersion() == 1 ? ", version 1" : ""
            : number == 0 ? "" : " (version " + number + ")";
    String replaced =
        change.getFileRenamed().getReplaced() > 0 ? ", and replaced the file of that name" : "";
    story.cite(entry, EventSentence.of(change) + version + replaced + remark);
  }
}
