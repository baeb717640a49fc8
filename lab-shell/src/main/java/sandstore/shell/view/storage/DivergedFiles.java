// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import com.google.common.collect.EvictingQueue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Predicate;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.FileCommitted;
import sandstore.proto.FileRenamed;
import sandstore.proto.Role;
import sandstore.wire.NodeId;

/**
 * Names the chunks of files that only one side of a split brain has, or that its end has erased. A
 * survey cannot name them, because it reads the metadata of one leader. Not thread-safe.
 */
final class DivergedFiles {
  private static final int MAX_FILES = 1_000;

  /** A file that the surveyed metadata lacks, and a few words that say why. */
  record DivergedFile(String path, String remark) {}

  /** By node and path: the latest commits that the node has applied. */
  private final Map<String, Map<String, FileCommitted>> applied = new HashMap<>();

  private final Queue<FileCommitted> erased = EvictingQueue.create(MAX_FILES);

  void add(Event event) {
    Map<String, FileCommitted> files =
        applied.computeIfAbsent(event.getNode(), node -> new LinkedHashMap<>());
    switch (event.getKindCase()) {
      case FILE_COMMITTED ->
          files.put(event.getFileCommitted().getPath(), event.getFileCommitted());
      case FILE_REMOVED -> files.keySet().removeIf(within(event.getFileRemoved().getPath()));
      case FILE_RENAMED -> {
        FileRenamed move = event.getFileRenamed();
        for (String old : files.keySet().stream().filter(within(move.getFrom())).toList()) {
          files.put(
              move.getTo() + old.substring(move.getFrom().length()),
              Objects.requireNonNull(files.remove(old)));
        }
      }
      case ENTRIES_TRUNCATED -> {
        Predicate<FileCommitted> undone =
            file -> file.getIndex() >= event.getEntriesTruncated().getFirst();
        files.values().stream().filter(undone).forEach(erased::add);
        files.values().removeIf(undone);
      }
      default -> {}
    }
    if (files.size() > MAX_FILES) {
      files.remove(files.keySet().iterator().next());
    }
  }

  private static Predicate<String> within(String root) {
    String folder = root + '/';
    return path -> path.equals(root) || path.startsWith(folder);
  }

  /** The files by the uploads of their chunks. Use it only for chunks that no surveyed file has. */
  Map<String, DivergedFile> byUpload(ClusterView view) {
    Map<String, DivergedFile> names = new HashMap<>();
    for (FileCommitted file : erased) {
      file.getUploadsList()
          .forEach(upload -> names.put(upload, new DivergedFile(file.getPath(), "lost write")));
    }
    List<NodeId> primaries = view.nodeIds(node -> node.role() == Role.PRIMARY);
    if (primaries.size() > 1) {
      for (NodeId node : primaries) {
        for (var file : applied.getOrDefault(node.name(), Map.of()).entrySet()) {
          DivergedFile name = new DivergedFile(file.getKey(), node + "'s version");
          file.getValue().getUploadsList().forEach(upload -> names.put(upload, name));
        }
      }
    }
    return names;
  }
}
