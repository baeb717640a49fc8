// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.event.EventMemory;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.CopyState;
import sandstore.lab.view.StoreContents;
import sandstore.proto.ChunkState;
import sandstore.proto.SurveyedChunk;
import sandstore.proto.SurveyedCopy;
import sandstore.proto.SurveyedFile;
import sandstore.shell.view.Moment;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeAbility;
import sandstore.wire.member.NodeCondition;
import sandstore.wire.member.WriteRule;
import sandstore.wire.text.English;

/**
 * Groups chunks by file: uploads first, then the least safe files, and among equally safe files the
 * newest.
 */
public final class ChunkRows {
  private static final EventMemory<ChunkMap> MEMORY =
      new EventMemory<>(ChunkMap::new, ChunkMap::add);

  private record Group(ChunkRow.Owner owner, int margin, long index, List<ChunkRow> rows) {}

  private final ClusterView view;
  private final Map<NodeId, NodeAbilities> abilities;
  private final Map<String, String> remarks;
  private final Map<String, String> uploads;
  private final Map<String, DivergedFiles.DivergedFile> diverged;
  private final Map<String, Integer> sharers = new HashMap<>();

  /** Thousands of chunks have the same few placements. */
  private final Map<List<Object>, ChunkRow.Copies> placements = new HashMap<>();

  ChunkRows(
      ClusterView view,
      Map<String, String> remarks,
      Map<String, String> uploads,
      Map<String, DivergedFiles.DivergedFile> diverged) {
    this.view = view;
    this.abilities = view.abilities();
    this.remarks = remarks;
    this.uploads = uploads;
    this.diverged = diverged;
  }

  /** The rows of all chunks at a moment. */
  public static List<ChunkRow> at(Moment moment) {
    return MEMORY.read(moment, map -> map.rows(moment.view()));
  }

  /** Says why there are no rows. */
  public static String whyEmpty(ClusterView view) {
    if (view.contents().stamp().getTooLarge()) {
      return "the store is too large to list; chunks FILE shows one file";
    }
    return view.nodes().values().stream().allMatch(node -> node.chunks() == 0)
        ? "nothing is stored yet"
        : "the lab has not read the list of files yet";
  }

  List<ChunkRow> of(Collection<SurveyedFile> files, Map<String, SurveyedChunk> chunks) {
    files.forEach(file ->
        file.getChunksList()
            .forEach(id ->
                sharers.merge(
                    StoreContents.key(id), file.getOlderVersion() == 0 ? 1 : 0, Integer::sum)));
    List<Group> groups = new ArrayList<>();
    for (SurveyedFile file : files) {
      Map<Integer, SurveyedChunk> own = new TreeMap<>();
      file.getChunksList()
          .forEach(id ->
              own.put(
                  own.size(),
                  chunks.getOrDefault(StoreContents.key(id), SurveyedChunk.getDefaultInstance())));
      groups.add(
          file.getOlderVersion() == 0
              ? group(file.getPath(), ChunkRow.Owner.FILE, file.getIndex(), own)
              : group(
                  file.getPath() + " (version " + file.getOlderVersion() + ")",
                  ChunkRow.Owner.OLDER_VERSION,
                  file.getIndex(),
                  own));
    }
    Map<String, TreeMap<Integer, SurveyedChunk>> others = new TreeMap<>();
    chunks.forEach((key, chunk) -> {
      if (!sharers.containsKey(key) && chunk.getCopiesCount() > 0) {
        others
            .computeIfAbsent(
                chunk.getId().getUpload() + chunk.getId().getAttempt(), unused -> new TreeMap<>())
            .put(chunk.getId().getIndex(), chunk);
      }
    });
    others.values().forEach(upload -> groups.add(withoutFile(upload)));
    groups.sort(
        Comparator.comparing(Group::owner)
            .thenComparingInt(Group::margin)
            .thenComparingLong(group -> -group.index));
    return groups.stream().flatMap(group -> group.rows.stream()).toList();
  }

  private Group withoutFile(NavigableMap<Integer, SurveyedChunk> upload) {
    SurveyedChunk first = upload.firstEntry().getValue();
    String path = uploads.get(first.getId().getUpload());
    if (first.getCopiesList().stream()
        .allMatch(copy -> copy.getCondition() == ChunkState.Condition.TRASHED)) {
      return group("(trash)", ChunkRow.Owner.NONE, 0, upload);
    }
    var file = diverged.get(first.getId().getUpload());
    if (file != null) {
      return group(file.path(), ChunkRow.Owner.DIVERGED, 0, upload);
    }
    return path == null
        ? group(first.getPartial() ? "(unknown file)" : "(orphan)", ChunkRow.Owner.NONE, 0, upload)
        : group(path, ChunkRow.Owner.UPLOAD, 0, upload);
  }

  private Group group(
      String file, ChunkRow.Owner owner, long index, Map<Integer, SurveyedChunk> byPosition) {
    List<ChunkRow> rows = new ArrayList<>();
    byPosition.forEach((position, chunk) -> {
      String key = StoreContents.key(chunk.getId());
      String remark =
          switch (owner) {
            case UPLOAD -> "not committed";
            case DIVERGED ->
                Objects.requireNonNull(diverged.get(chunk.getId().getUpload())).remark();
            case FILE, OLDER_VERSION -> remarks.getOrDefault(key, "");
            case NONE -> "";
          };
      boolean inFile = owner == ChunkRow.Owner.FILE || owner == ChunkRow.Owner.OLDER_VERSION;
      int files = inFile ? sharers.getOrDefault(key, 0) : 0;
      var copies =
          placements.computeIfAbsent(
              List.of(
                  chunk.getCopiesList(),
                  chunk.getListedList(),
                  chunk.getData(),
                  chunk.getParity(),
                  chunk.getPartial(),
                  owner,
                  remark,
                  files),
              unused -> copies(chunk, owner, remark, files));
      ChunkRow run = rows.isEmpty() ? null : rows.get(rows.size() - 1);
      if (run != null
          && run.first() + run.chunks().size() == position
          && run.copies().equals(copies)) {
        run.chunks().add(key);
      } else {
        rows.add(new ChunkRow(file, owner, position, new ArrayList<>(List.of(key)), copies));
      }
    });
    return new Group(
        owner, rows.stream().mapToInt(row -> row.copies().margin()).min().orElse(0), index, rows);
  }

  private ChunkRow.Copies copies(
      SurveyedChunk chunk, ChunkRow.Owner owner, String remark, int files) {
    Redundancy code = Redundancy.of(chunk.getData(), chunk.getParity());
    Map<NodeId, ChunkRow.Cell> cells = new TreeMap<>();
    // The other primary of a split brain is cut off, but it still serves its own files.
    Predicate<NodeAbilities> counts =
        owner == ChunkRow.Owner.DIVERGED
            ? NodeAbilities::servesChunks
            : NodeAbilities::countsAsCopy;
    abilities.forEach((id, node) -> cells.put(id, cell(chunk, code, id.name(), counts.test(node))));
    boolean coded =
        code.isCoded() || chunk.getCopiesList().stream().anyMatch(copy -> copy.getFragment() > 0);
    var stored = cells.values().stream().filter(cell -> cell.state() == CopyState.STORED);
    int live = (int) (coded ? stored.distinct() : stored).count();
    int unavailable =
        Collections.frequency(cells.values(), ChunkRow.Cell.of(CopyState.OFFLINE))
            + Collections.frequency(cells.values(), ChunkRow.Cell.of(CopyState.MISSING));
    int wanted =
        chunk.getListedCount() == 0 || owner == ChunkRow.Owner.NONE
            ? 0
            : code.nodes(view.writeRule().map(WriteRule::wanted).orElse(0));
    int total = wanted > 0 ? Math.max(wanted, live) : live + unavailable;
    boolean unknown = cells.containsValue(ChunkRow.Cell.of(CopyState.UNKNOWN));
    String whole = English.count(total, coded ? "fragment" : "copy");
    String fraction = live + " of " + (code.isCoded() ? code.nodes(0) : total);
    String needed = ", " + code.needed() + " needed";
    List<String> amounts =
        code.isCoded()
            ? List.of(fraction + " fragments" + needed, fraction + needed, fraction)
            : live < total ? List.of(live + " of " + whole, fraction) : List.of(whole);
    return new ChunkRow.Copies(
        cells,
        live,
        code.isCoded()
            ? live + " of " + code.describe(0)
            : coded ? English.count(live, "fragment") : "",
        live - code.needed(),
        live < total && (unavailable > 0 || !unknown),
        amounts.stream().map(text -> (unknown ? "at least " : "") + text).toList(),
        files > 1,
        Stream.concat(
                shortfall(cells, live < total),
                Stream.of(
                    hasEnded(remark, live < total) ? "" : remark,
                    files < 2 ? "" : "shared by " + files + " files"))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", ")));
  }

  /**
   * No event reports that a queued repair is no longer needed, for example after a node's return.
   */
  private boolean hasEnded(String remark, boolean tooFew) {
    return tooFew
        ? remark.equals(ChunkMap.REPAIRED)
        : remark.equals(ChunkMap.QUEUED) && view.repairState().underWay().isEmpty();
  }

  /**
   * A partial survey leaves an absent copy unknown. The copy of an unavailable node does not count.
   */
  private ChunkRow.Cell cell(SurveyedChunk chunk, Redundancy code, String name, boolean counts) {
    SurveyedCopy copy =
        chunk.getCopiesList().stream()
            .filter(one -> one.getNode().equals(name))
            .min(Comparator.comparing(SurveyedCopy::getCondition))
            .orElse(SurveyedCopy.getDefaultInstance());
    boolean answered = view.contents().stamp().getAnsweredList().contains(name);
    CopyState state =
        CopyState.of(copy.getCondition(), chunk.getListedList().contains(name), answered);
    boolean absent = state == CopyState.MISSING || state == CopyState.UNKNOWN;
    if (chunk.getPartial() && (absent || state == CopyState.NONE)) {
      state = CopyState.UNKNOWN;
    } else if (!counts && (absent || state == CopyState.STORED)) {
      state = CopyState.OFFLINE;
    }
    if (view.hasLostChunks(new NodeId(name))) {
      boolean had = state == CopyState.OFFLINE || state == CopyState.CORRUPT;
      return ChunkRow.Cell.of(had ? CopyState.MISSING : CopyState.NONE);
    }
    return state != CopyState.STORED || copy.getFragment() == 0
        ? ChunkRow.Cell.of(state)
        : new ChunkRow.Cell(
            state,
            code.isCoded() ? code.label(copy.getFragment()) : Integer.toString(copy.getFragment()));
  }

  private Optional<NodeCondition> whyNotCounted(NodeId node) {
    return abilities
        .getOrDefault(node, NodeAbilities.HEALTHY)
        .whyNot(NodeAbility.COUNT_AS_COPY)
        .stream()
        .findFirst();
  }

  /**
   * Says why a chunk is less safe than its cells suggest: {@code 1 cut off}, {@code in one site}.
   */
  private Stream<String> shortfall(Map<NodeId, ChunkRow.Cell> cells, boolean tooFew) {
    Map<NodeCondition, Integer> uncounted = new EnumMap<>(NodeCondition.class);
    Set<String> sites = new HashSet<>();
    cells.forEach((node, cell) -> {
      if (tooFew && (cell.state() == CopyState.OFFLINE || cell.state() == CopyState.MISSING)) {
        whyNotCounted(node).ifPresent(reason -> uncounted.merge(reason, 1, Integer::sum));
      } else if (cell.state() == CopyState.STORED && !view.sites().isEmpty()) {
        sites.add(view.sites().siteOf(node));
      }
    });
    boolean oneSite =
        sites.size() == 1 && !cells.containsValue(ChunkRow.Cell.of(CopyState.UNKNOWN));
    return uncounted.isEmpty() && oneSite
        ? Stream.of("in one site")
        : uncounted.entrySet().stream()
            .map(count -> count.getValue() + " " + count.getKey().label());
  }
}
