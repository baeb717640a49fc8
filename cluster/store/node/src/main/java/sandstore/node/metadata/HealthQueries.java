// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.FolderNeeds;
import sandstore.proto.UnreadableFiles;
import sandstore.proto.UnreadableFiles.Left;
import sandstore.wire.chunk.StoragePolicy;

/** Finds the folders and files that the lab names in its list of problems. It changes nothing. */
public record HealthQueries(Namespace namespace) {
  private static final int MAX_PATHS = 3;

  /** Groups the root and the folders with a policy by what a write needs. It visits no file. */
  public List<FolderNeeds> folderNeeds() {
    Map<FolderNeeds, FolderNeeds.Builder> groups = new LinkedHashMap<>();
    addNeeds(CheckedPath.ROOT, namespace.visibleRoot(), groups);
    return groups.values().stream().map(FolderNeeds.Builder::build).toList();
  }

  private static void addNeeds(
      CheckedPath path, Folder folder, Map<FolderNeeds, FolderNeeds.Builder> groups) {
    if (path.isRoot() || folder.policy() != null) {
      StoragePolicy policy = Objects.requireNonNullElse(folder.policy(), StoragePolicy.DEFAULT);
      FolderNeeds needs =
          FolderNeeds.newBuilder()
              .setData(policy.redundancy().data())
              .setParity(policy.redundancy().parity())
              .setAsync(policy.async())
              .build();
      FolderNeeds.Builder group = groups.computeIfAbsent(needs, FolderNeeds::toBuilder);
      if (group.setCount(group.getCount() + 1).getCount() <= MAX_PATHS) {
        group.addPaths(path.toString());
      }
    }
    for (String name : folder.towardsPolicies()) {
      if (folder.entries().get(name) instanceof Folder child) {
        addNeeds(path.resolve(name), child, groups);
      }
    }
  }

  /**
   * Groups the files that have an unreadable version by what is left of them. It visits all files.
   */
  public UnreadableFiles unreadableFiles(Predicate<PlacedChunk> readable) {
    Predicate<FileVersion> intact =
        file -> namespace.chunks.current(file.chunks()).stream().allMatch(readable);
    Map<Left, UnreadableFiles.Group.Builder> groups = new EnumMap<>(Left.class);
    FolderTree.forEachPath(
        CheckedPath.ROOT,
        namespace.visibleRoot(),
        (path, file) -> {
          FileVersion safe = namespace.lagging.safe(file.id());
          if (intact.test(file)) {
            if (safe != null && !intact.test(safe)) {
              add(groups, Left.LAGGING_VERSION, path.toString(), 0);
            }
            return;
          }
          long safeVersion = safe != null && intact.test(safe) ? safe.version() : 0;
          long newest =
              older(VersionTable.key(path))
                  .filter(intact)
                  .mapToLong(FileVersion::version)
                  .reduce(safeVersion, Math::max);
          Left left = newest == safeVersion ? Left.SAFE_VERSION : Left.OLDER_VERSION;
          add(groups, newest == 0 ? Left.NO_VERSION : left, path.toString(), newest);
        });
    for (String key : namespace.versions.files().keySet()) {
      FileVersion current = VersionTable.current(namespace.tree, key);
      if ((current == null || intact.test(current)) && !older(key).allMatch(intact)) {
        add(groups, Left.CURRENT_VERSION, key, 0);
      }
    }
    UnreadableFiles.Builder files = UnreadableFiles.newBuilder();
    groups.values().forEach(files::addGroups);
    return files.build();
  }

  private Stream<FileVersion> older(String key) {
    return namespace.versions.readable(key).stream().map(OlderVersion::file);
  }

  private static void add(
      Map<Left, UnreadableFiles.Group.Builder> groups, Left left, String path, long version) {
    var group = groups.computeIfAbsent(left, UnreadableFiles.Group.newBuilder()::setLeft);
    if (group.setCount(group.getCount() + 1).getCount() <= MAX_PATHS) {
      group.addPaths(path).addVersions(version);
    }
  }
}
