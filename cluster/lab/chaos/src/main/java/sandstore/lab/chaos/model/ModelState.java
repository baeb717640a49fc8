// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Quota;
import sandstore.wire.chunk.StoragePolicy;

/** What the model knows, in four maps by path, and the questions that they answer. */
final class ModelState {
  /** The object {@code a} has this name in the folder {@code a}, while that folder exists. */
  static final String SELF = "/%self";

  final NavigableMap<String, ModelVersion> files = new TreeMap<>();
  final NavigableMap<String, Settings> folders = new TreeMap<>();

  /** By key, newest first. No list is empty. */
  final NavigableMap<String, List<ModelVersion>> older = new TreeMap<>();

  final NavigableMap<String, Removal> removals = new TreeMap<>();

  /** The steps that ran while the bucket gave no version ids. */
  final Set<Long> withoutId = new HashSet<>();

  /** Whether the bucket has ever given version ids. */
  boolean gaveIds;

  boolean suspended;

  /** The value of the bucket's one tag; -1 if it has none. */
  int tag = -1;

  /** The origin that the bucket's one CORS rule admits; empty if it has none. */
  String origin = "";

  /** A folder's own policy and quota. */
  record Settings(@Nullable StoragePolicy policy, Quota quota) {
    static final Settings NONE = new Settings(null, Quota.getDefaultInstance());
  }

  /** The last {@code rm} of a folder. */
  record Removal(long step, Settings settings) {}

  ModelState copy() {
    ModelState copy = new ModelState();
    copy.files.putAll(files);
    copy.folders.putAll(folders);
    copy.older.putAll(older);
    copy.removals.putAll(removals);
    copy.withoutId.addAll(withoutId);
    copy.gaveIds = gaveIds;
    copy.suspended = suspended;
    copy.tag = tag;
    copy.origin = origin;
    return copy;
  }

  static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  /** The path and its parents without the root, the longest first. */
  static List<String> upwards(String path) {
    return Stream.iterate(path, at -> !at.isEmpty(), ModelState::parent).toList();
  }

  static String key(String path) {
    return path.endsWith(SELF) ? parent(path) : path;
  }

  /** A copy of the entries at or below a path. */
  static <T> NavigableMap<String, T> within(NavigableMap<String, T> map, String path) {
    NavigableMap<String, T> found = new TreeMap<>(map.subMap(path + "/", path + (char) ('/' + 1)));
    found.putAll(map.subMap(path, true, path, true));
    return found;
  }

  String pathOf(String key) {
    return folders.containsKey(key) ? key + SELF : key;
  }

  boolean exists(String path) {
    return files.containsKey(path) || folders.containsKey(path);
  }

  /** The number of files and folders below a path. */
  int countBelow(String path) {
    return within(files, path).size() + within(folders, path).size() - 1;
  }

  /** Whether a file is at this path or above it. */
  boolean isBlocked(String path) {
    return upwards(path).stream().anyMatch(files::containsKey);
  }

  Optional<StoragePolicy> nearestPolicy(String path) {
    return upwards(path).stream()
        .flatMap(at -> Stream.ofNullable(folders.getOrDefault(at, Settings.NONE).policy()))
        .findFirst();
  }

  /** The folder in which a file at this path shares chunks; empty without deduplication. */
  Optional<String> dedupFolder(String path) {
    return upwards(path).stream()
        .filter(at -> folders.getOrDefault(at, Settings.NONE).policy() != null)
        .findFirst()
        .filter(at -> policy(at).dedup());
  }

  StoragePolicy policy(String path) {
    return nearestPolicy(path).orElse(StoragePolicy.DEFAULT);
  }

  /** A copy that the caller may change. */
  List<ModelVersion> olderOf(String key) {
    return new ArrayList<>(older.getOrDefault(key, List.of()));
  }

  void setOlder(String key, List<ModelVersion> versions) {
    older.compute(key, (k, before) -> versions.isEmpty() ? null : List.copyOf(versions));
  }

  /** All versions and markers of a key, the current one first. */
  List<ModelVersion> history(String key) {
    return Stream.concat(Stream.ofNullable(files.get(pathOf(key))), olderOf(key).stream()).toList();
  }

  SortedSet<String> keys() {
    SortedSet<String> keys = new TreeSet<>(older.keySet());
    files.keySet().forEach(path -> keys.add(key(path)));
    return keys;
  }

  /** The version or marker that S3 calls null. */
  Optional<ModelVersion> nullVersion(String key) {
    return gaveIds || suspended
        ? history(key).stream().filter(version -> withoutId.contains(version.id())).findFirst()
        : Optional.ofNullable(files.get(pathOf(key))).filter(file -> !older.containsKey(key));
  }

  /** Like {@link #olderOf}, without the markers on top that deleted a deleted key. */
  List<ModelVersion> restorable(String key) {
    List<ModelVersion> all = olderOf(key);
    while (all.size() > 1
        && all.get(0).marker()
        && all.get(1).marker()
        && all.get(0).number() == all.get(1).number()) {
      all.remove(0);
    }
    return all;
  }

  /** The step that removed the newest older version of a key; 0 if none did. */
  long removedBy(String key) {
    List<ModelVersion> all = restorable(key);
    return all.size() > 1 && all.get(0).number() == all.get(1).number() ? all.get(0).id() : 0;
  }

  /** What a quota counts: each chunk once for each key that has it. */
  long bytesWithin(String folder) {
    return keys().stream()
        .filter(key -> (key + "/").startsWith(folder + "/"))
        .flatMap(
            key -> history(key).stream().flatMap(version -> version.chunks().stream()).distinct())
        .mapToLong(ModelVersion.Chunk::length)
        .sum();
  }
}
