// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import static sandstore.lab.chaos.model.ModelDifferenceException.check;

import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sandstore.lab.chaos.model.ModelTarget.Listed;
import sandstore.proto.ChunkId;
import sandstore.proto.FileHistory;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.wire.chunk.StoragePolicy;

/**
 * Compares what a store shows with a state of the model. The store chooses its etags and the names
 * of its chunks. Each must stand for one thing of the model, for ever.
 */
final class StateComparison {
  private final ModelTarget store;
  private final String bucket;
  private final BiMap<Long, Long> etags = HashBiMap.create();
  private final BiMap<Long, ChunkId> chunks = HashBiMap.create();

  StateComparison(ModelTarget store, String bucket) {
    this.store = store;
    this.bucket = bucket;
  }

  /** The store's id for a version or marker that was compared. */
  long etag(ModelVersion version) {
    return Objects.requireNonNull(etags.get(version.id()));
  }

  /** The store's names for the chunks of a state that was compared. */
  Set<ChunkId> chunks(ModelState state) {
    return state.keys().stream()
        .flatMap(key -> state.history(key).stream())
        .flatMap(version -> version.chunks().stream())
        .map(chunk -> chunks.get(chunk.id()))
        .collect(Collectors.toSet());
  }

  /**
   * Finds whose chunks the store has given to a file. If they are new, they stand for the file's
   * own from now on.
   *
   * @param equal the files whose chunks it may have
   */
  Optional<ModelVersion> findShared(String key, ModelVersion file, List<ModelVersion> equal)
      throws InterruptedException {
    ChunkId first = store.manifest(key, file.number()).getChunks(0).getId();
    if (!chunks.containsValue(first)) {
      chunks.putIfAbsent(file.chunks().get(0).id(), first);
    }
    return equal.stream()
        .filter(other -> first.equals(chunks.get(other.chunks().get(0).id())))
        .findFirst();
  }

  void checkEtag(String key, ModelVersion version, long etag) {
    pair("an id of " + key, etags, version.id(), etag);
  }

  private static <T> void pair(String what, BiMap<Long, T> known, long model, T store) {
    check(what, known.getOrDefault(model, store), store);
    check("the origin of " + what, model, known.inverse().getOrDefault(store, model));
    known.put(model, store);
  }

  /** Compares all listings, and reads each version that {@code known} does not have at its key. */
  void compare(ModelState state, ModelState known) throws InterruptedException {
    compareTree(state);
    compareVersions(state);
    compareHistories(state);
    if (!state.origin.equals(known.origin)) {
      compareOrigins(state);
    }
    for (String key : state.keys()) {
      List<ModelVersion> read = known.history(key);
      for (ModelVersion version : state.history(key)) {
        if (!version.marker() && !read.contains(version)) {
          compareContent(key, version);
        }
      }
    }
  }

  private void compareTree(ModelState state) throws InterruptedException {
    FileInfo top = store.stat(bucket);
    Map<String, ModelState.Settings> folders = new TreeMap<>();
    Map<String, Long> files = new TreeMap<>();
    for (FileInfo entry : Iterables.concat(List.of(top), store.walk(bucket))) {
      if (entry.getFolder()) {
        folders.put(
            entry.getPath(),
            new ModelState.Settings(
                entry.hasPolicy() ? StoragePolicy.of(entry.getPolicy()) : null, entry.getQuota()));
      } else {
        files.put(entry.getPath(), entry.getVersion());
      }
    }
    check("the suspension", state.suspended, top.getBucket().getSuspended());
    check(
        "the tag",
        state.tag >= 0,
        top.getBucket().getAttributesList().stream()
            .anyMatch(a -> a.getValue().contains(">" + state.tag + "<")));
    check(
        "the CORS rules",
        state.origin.isEmpty() ? List.of() : List.of(true),
        top.getBucket().getAttributesList().stream()
            .filter(a -> a.getName().equals("cors"))
            .map(a -> a.getValue().contains(">" + state.origin + "<"))
            .toList());
    checkEach("the folder ", state.folders, folders);
    checkEach(
        "the current version of ", Maps.transformValues(state.files, ModelVersion::number), files);
    check(
        "the bytes for a quota",
        state.bytesWithin(bucket),
        top.getBytesBelow() + top.getOlderBytes());
  }

  private void compareOrigins(ModelState state) {
    for (int i = 0; i < ModelStep.ORIGINS; i++) {
      String origin = ModelStep.origin(i);
      check(
          "whether " + origin + " is admitted",
          origin.equals(state.origin),
          store.admits(bucket, origin));
    }
  }

  private static void checkEach(String what, Map<String, ?> model, Map<String, ?> store) {
    Sets.union(model.keySet(), store.keySet())
        .forEach(path -> check(what + path, model.get(path), store.get(path)));
  }

  private void compareVersions(ModelState state) throws InterruptedException {
    Map<String, List<Listed>> byKey =
        store.versions(bucket).stream()
            .collect(Collectors.groupingBy(Listed::key, LinkedHashMap::new, Collectors.toList()));
    check("the keys in S3", List.copyOf(state.keys()), List.copyOf(byKey.keySet()));
    byKey.forEach((key, listed) -> {
      List<ModelVersion> history = state.history(key);
      check(
          "the lengths of the versions of " + key,
          Lists.transform(history, v -> v.marker() ? "marker" : "" + v.bytes().length()),
          Lists.transform(listed, v -> v.marker() ? "marker" : "" + v.length()));
      for (int i = 0; i < listed.size(); i++) {
        check("IsLatest of " + key, i == 0, listed.get(i).latest());
        if (store.hasBucketFormat()) {
          check(
              "whether a version of " + key + " is null",
              state.nullVersion(key).equals(Optional.of(history.get(i))),
              listed.get(i).id() == 0);
        }
        if (listed.get(i).id() != 0) {
          checkEtag(key, history.get(i), listed.get(i).id());
        }
      }
    });
  }

  private void compareHistories(ModelState state) throws InterruptedException {
    Map<String, List<String>> expected = new TreeMap<>();
    for (String key : state.older.keySet()) {
      long removed = 0;
      for (ModelVersion version : state.history(key)) {
        if (version.marker()) {
          removed = version.number();
        } else {
          expected
              .computeIfAbsent(key, k -> new ArrayList<>())
              .add(version.number() + (version.number() == removed ? " removed" : ""));
        }
      }
    }
    Map<String, List<String>> listed = new TreeMap<>();
    for (FileHistory file : store.histories(bucket)) {
      listed.put(
          file.getPath(),
          Lists.transform(
              file.getVersionsList(),
              v -> v.getInfo().getVersion() + (v.getRemovedIndex() == 0 ? "" : " removed")));
    }
    checkEach("ls --versions ", expected, listed);
  }

  private void compareContent(String key, ModelVersion version) throws InterruptedException {
    String name = "version " + version.number() + " of " + key;
    Manifest manifest = store.manifest(key, version.number());
    checkEtag(key, version, manifest.getInfo().getEtag());
    check(
        "the policy of " + name, version.form(), StoragePolicy.of(manifest.getInfo().getPolicy()));
    check("the number of chunks of " + name, version.chunks().size(), manifest.getChunksCount());
    for (int i = 0; i < manifest.getChunksCount(); i++) {
      pair(
          "a chunk of " + name,
          chunks,
          version.chunks().get(i).id(),
          manifest.getChunks(i).getId());
    }
    if (!store.holds(manifest, version.bytes())) {
      throw new ModelDifferenceException(name + " differs from the bytes that were written");
    }
  }
}
