// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import static sandstore.lab.chaos.model.ModelState.SELF;
import static sandstore.lab.chaos.model.ModelState.key;
import static sandstore.lab.chaos.model.ModelState.parent;
import static sandstore.lab.chaos.model.ModelState.upwards;
import static sandstore.lab.chaos.model.ModelState.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.chaos.model.ModelState.Removal;
import sandstore.lab.chaos.model.ModelState.Settings;
import sandstore.lab.chaos.model.ModelStep.Kind;
import sandstore.proto.Failure.Code;
import sandstore.proto.Policy;
import sandstore.proto.Quota;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.StoragePolicy;

/** The rules of {@code policies.md} and {@code serving.md}, for one bucket. Pure. */
final class StoreModel {
  private final String bucket;
  private final int defaultChunkSize;
  private ModelState state = new ModelState();
  private ModelState before = state;
  private long now;
  private long chunks;

  /** The version null that the last step has replaced, if it was current. */
  private long replaced;

  private final List<String> written = new ArrayList<>();

  /** The file whose chunks the last step may have given to its copy. */
  private @Nullable ModelVersion copied;

  /** Whether a folder was ever asynchronous, so that files may have safe versions. */
  private boolean mayLag;

  /**
   * For each file that the last step has moved: the highest number that a safe version can give it.
   */
  private final Map<String, Long> highestNumbers = new TreeMap<>();

  private final boolean bucketFormat;

  /** The flag is as in {@link ModelTarget}. */
  StoreModel(String bucket, int defaultChunkSize, boolean bucketFormat) {
    this.bucketFormat = bucketFormat;

    this.bucket = bucket;
    this.defaultChunkSize = defaultChunkSize;
    state.folders.put(bucket, Settings.NONE);
  }

  /** Later steps do not change the result. */
  ModelState state() {
    return state;
  }

  /**
   * @param id above 0, and above those of all earlier steps
   * @throws DefiniteFailure if the store must refuse the step; nothing has changed then
   */
  void apply(ModelStep step, long id) {
    now = id;
    replaced = 0;
    written.clear();
    copied = null;
    highestNumbers.clear();
    before = state;
    state = before.copy();
    if (limit(bucket) == 0 || state.suspended) {
      state.withoutId.add(now);
    }
    try {
      dispatch(step, step.path());
      state.suspended &= limit(bucket) > 0;
      state.gaveIds |= limit(bucket) > 0 && !state.suspended;
    } catch (DefiniteFailure refusal) {
      highestNumbers.clear();
      written.clear();
      state = before;
      throw refusal;
    }
  }

  /** The files that the last step has stored or converted, and that may share chunks. */
  List<String> mayShare() {
    return written.stream()
        .filter(path ->
            (copied != null || state.dedupFolder(path).isPresent())
                && file(path).bytes().length() > 0)
        .toList();
  }

  /** The files in the same folder whose chunks such a file may get. The store chooses one. */
  List<ModelVersion> equalTo(String path) {
    ModelVersion own = file(path);
    if (state.dedupFolder(path).isEmpty()) {
      return List.of(Objects.requireNonNull(copied));
    }
    Stream<ModelVersion> inFolder =
        Stream.of(before, state)
            .flatMap(when ->
                when.files.entrySet().stream()
                    .filter(
                        file -> when.dedupFolder(file.getKey()).equals(state.dedupFolder(path))))
            .map(Map.Entry::getValue)
            .filter(other ->
                other.hashed()
                    && other.form().equals(own.form())
                    && other.bytes().isSameAs(own.bytes()));
    return Stream.concat(Stream.ofNullable(copied), inFolder).toList();
  }

  /** Completes the last step with the store's choice. */
  void share(String path, ModelVersion equal) {
    state.files.put(path, file(path).withChunksOf(equal, file(path).hashed() && equal.hashed()));
  }

  /** The files that the last step has moved, and whose version number is not yet known. */
  List<String> mayBeRenumbered() {
    return List.copyOf(highestNumbers.keySet());
  }

  /**
   * Completes a move with the store's version number, if a safe version explains that number. A
   * moved file gets a higher number than its safe version. The model cannot know whether the file
   * has one, because that depends on when repair runs.
   *
   * @param hasSafeVersion whether the file may have a safe version with a given number
   */
  void renumber(String path, long number, LongPredicate hasSafeVersion) {
    Long highest = highestNumbers.remove(path);
    if (highest != null
        && number > file(path).number()
        && number <= highest
        && hasSafeVersion.test(number - 1)) {
      state.files.put(path, file(path).as(file(path).id(), number));
    }
  }

  /** Completes an upload whose parts the store has not joined, but stored again. */
  void addHash(String path) {
    state.files.put(path, file(path).withChunksOf(file(path), true));
  }

  private void dispatch(ModelStep step, String path) {
    switch (step.kind()) {
      case MKDIR -> {
        require(!state.isBlocked(path), Code.NOT_FOUND);
        upwards(path).forEach(at -> state.folders.putIfAbsent(at, Settings.NONE));
      }
      case PUT -> put(path, step.number());
      case APPEND -> append(path, step.number());
      case COPY, COPY_NEW -> {
        ModelVersion source = file(path);
        require(!path.equals(step.to()), Code.BAD_REQUEST);
        require(
            step.kind() == Kind.COPY || !state.files.containsKey(step.to()), Code.ETAG_MISMATCH);
        write(step.to(), source, limit(step.to()));
      }
      case MOVE, MOVE_REPLACE -> move(path, step.to(), step.kind() == Kind.MOVE_REPLACE);
      case REMOVE, REMOVE_TREE -> remove(path, step.kind() == Kind.REMOVE_TREE);
      case PURGE, PURGE_OLDER -> purge(path, step.kind() == Kind.PURGE);
      case RESTORE, RESTORE_ALL -> restore(path, step.kind() == Kind.RESTORE_ALL);
      case RESTORE_VERSION -> restoreFile(path, step.number());
      case POLICY -> {
        require(state.folders.containsKey(path), Code.NOT_FOUND);
        StoragePolicy policy = state.policy(path).with(step.policy());
        mayLag |= policy.async();
        boolean none = policy.isDefault() && state.nearestPolicy(parent(path)).isEmpty();
        state.folders.put(path, new Settings(none ? null : policy, folder(path).quota()));
        state.suspended &= !(path.equals(bucket) && step.policy().hasVersions());
      }
      case INHERIT -> state.folders.put(path, new Settings(null, folder(path).quota()));
      case QUOTA_FILES, QUOTA_BYTES, QUOTA_OFF ->
          state.folders.put(path, new Settings(folder(path).policy(), step.quota()));
      case CONVERT -> {
        require(state.folders.containsKey(path), Code.NOT_FOUND);
        within(state.files, path).forEach(this::convert);
      }
      case S3_PUT, S3_FORM -> put(replaceObject(path), step.number());
      case S3_UPLOAD -> upload(replaceObject(path), step.number());
      case S3_COPY -> copyObject(path, step.to());
      case S3_DELETE -> deleteObject(path);
      case S3_DELETE_TWO -> List.of(path, step.to()).forEach(this::deleteObject);
      case S3_DELETE_VERSION -> deleteVersion(path, step.number() - 1);
      case S3_SUSPEND -> {
        int kept = limit(bucket) == 0 ? StoragePolicy.MAX_VERSIONS : limit(bucket);
        StoragePolicy policy =
            state.policy(bucket).with(Policy.newBuilder().setVersions(kept).build());
        state.folders.put(bucket, new Settings(policy, folder(bucket).quota()));
        state.suspended = true;
      }
      case S3_TAG -> state.tag = step.number();
      case S3_CORS -> state.origin = ModelStep.origin(step.number());
      case S3_CORS_OFF -> state.origin = "";
    }
  }

  private static void require(boolean condition, Code otherwise) {
    if (!condition) {
      throw new DefiniteFailure(otherwise, "the model refuses this step");
    }
  }

  private Settings folder(String path) {
    require(state.folders.containsKey(path), Code.NOT_FOUND);
    return Objects.requireNonNull(state.folders.get(path));
  }

  private ModelVersion file(String path) {
    require(state.files.containsKey(path), state.exists(path) ? Code.IS_A_FOLDER : Code.NOT_FOUND);
    return Objects.requireNonNull(state.files.get(path));
  }

  private int limit(String path) {
    return state.policy(path).versions();
  }

  /** A step must not make a folder grow beyond the quota that it had. */
  private void checkQuotas(String path) {
    for (String at : upwards(parent(path))) {
      Quota quota = before.folders.getOrDefault(at, Settings.NONE).quota();
      require(
          !quota.hasFiles()
              || within(state.files, at).size()
                  <= Math.max(quota.getFiles(), within(before.files, at).size()),
          Code.QUOTA_EXCEEDED);
      require(
          !quota.hasBytes()
              || state.bytesWithin(at) <= Math.max(quota.getBytes(), before.bytesWithin(at)),
          Code.QUOTA_EXCEEDED);
    }
  }

  // Writing

  private ModelVersion stored(
      ModelBytes bytes, StoragePolicy policy, List<ModelVersion.Chunk> kept) {
    return stored(bytes, policy, kept, chunkSize(policy));
  }

  private int chunkSize(StoragePolicy policy) {
    return policy.chunkSize() == 0 ? defaultChunkSize : policy.chunkSize();
  }

  private ModelVersion stored(
      ModelBytes bytes, StoragePolicy policy, List<ModelVersion.Chunk> kept, int size) {
    List<ModelVersion.Chunk> all = new ArrayList<>(kept);
    for (int at = all.size() * size; at < bytes.length(); at += size) {
      all.add(new ModelVersion.Chunk(++chunks, Math.min(size, bytes.length() - at)));
    }
    return all.isEmpty()
        ? new ModelVersion(0, 0, false, bytes, StoragePolicy.DEFAULT, 0, all, true)
        : new ModelVersion(0, 0, false, bytes, policy.withoutVersions(), size, all, kept.isEmpty());
  }

  private void put(String path, int length) {
    written.add(path);
    write(path, stored(ModelBytes.of(now, length), state.policy(path), List.of()), limit(path));
  }

  private void append(String path, int length) {
    ModelVersion old = file(path);
    var full = old.chunks().stream().filter(chunk -> chunk.length() == old.chunkSize()).toList();
    if (full.isEmpty()) {
      written.add(path);
    }
    StoragePolicy form = old.chunks().isEmpty() ? state.policy(path) : old.form();
    int small = StoragePolicy.MIN_CHUNK_SIZE; // no file of the model outgrows the small chunks
    boolean shrinks =
        full.isEmpty()
            && form.chunkSize() == 0
            && old.bytes().length() >= small
            && length <= small
            && limit(path) > 0;
    int size = old.chunks().isEmpty() ? chunkSize(form) : old.chunkSize();
    write(
        path,
        stored(old.bytes().plus(ModelBytes.of(now, length)), form, full, shrinks ? small : size),
        limit(path));
  }

  private void convert(String path, ModelVersion old) {
    written.add(path);
    if (!old.form().equals(state.policy(path).withoutVersions())) {
      ModelVersion again = stored(old.bytes(), state.policy(path), List.of());
      state.files.put(path, again.withChunksOf(again, old.hashed()).as(old.id(), old.number()));
    }
  }

  private void write(String path, ModelVersion content, int limit) {
    require(!state.folders.containsKey(path), Code.IS_A_FOLDER);
    require(state.folders.containsKey(parent(path)), Code.NOT_FOUND);
    long number = highest(state.history(key(path))) + 1;
    retire(path, limit);
    state.files.put(path, content.as(now, number));
    checkQuotas(path);
  }

  private static long highest(List<ModelVersion> versions) {
    return versions.stream().mapToLong(ModelVersion::number).max().orElse(0);
  }

  /** The current version becomes an older one, and the oldest go. With limit 0, only it goes. */
  private void retire(String path, int limit) {
    List<ModelVersion> all = state.history(key(path));
    ModelVersion current = state.files.remove(path);
    if (current != null && current.id() != replaced && limit > 0) {
      List<ModelVersion> readable = all.stream().filter(version -> !version.marker()).toList();
      state.setOlder(
          key(path),
          readable.size() <= limit
              ? all
              : all.subList(0, all.indexOf(readable.get(limit - 1)) + 1));
    }
  }

  /** A key with versions and without a file has a delete marker on top. */
  private void mark(String key, ModelVersion gone) {
    List<ModelVersion> older = state.olderOf(key);
    if (!older.isEmpty()) {
      older.add(0, ModelVersion.marker(now, gone.number()));
      state.setOlder(key, older);
    }
  }

  // Moving and removing

  private void move(String from, String to, boolean replace) {
    require(state.exists(from) && state.folders.containsKey(parent(to)), Code.NOT_FOUND);
    require(replace || !state.exists(to), Code.ALREADY_EXISTS);
    if (from.equals(to)) {
      return;
    }
    require(!to.startsWith(from + "/"), Code.BAD_REQUEST);
    UnaryOperator<String> renamed = path -> to + path.substring(from.length());
    Map<String, String> keys = new TreeMap<>();
    if (state.files.containsKey(from)) {
      require(!state.folders.containsKey(to), Code.IS_A_FOLDER);
      retire(to, limit(to));
    } else {
      require(!to.endsWith(SELF), Code.BAD_PATH);
      require(!state.files.containsKey(to), Code.NOT_FOUND);
      require(state.countBelow(to) <= 0, Code.NOT_EMPTY);
      within(state.older, from)
          .tailMap(from, false)
          .keySet()
          .forEach(key -> keys.put(key, renamed.apply(key)));
      within(state.folders, from)
          .keySet()
          .forEach(path -> state.folders.put(renamed.apply(path), state.folders.remove(path)));
      within(state.removals, from)
          .forEach((path, removal) -> {
            if (state.removals.putIfAbsent(renamed.apply(path), removal) == null) {
              state.removals.remove(path);
            }
          });
    }
    Map<String, ModelVersion> moving = within(state.files, from);
    moving.keySet().forEach(path -> keys.put(key(path), key(renamed.apply(path))));
    keys.forEach((key, target) -> {
      if (!state.older.containsKey(target)) {
        state.setOlder(target, state.olderOf(key));
        state.older.remove(key);
      }
    });
    moving.forEach((path, file) -> {
      state.files.remove(path);
      mark(key(path), file);
      long next = highest(state.olderOf(key(renamed.apply(path)))) + 1;
      state.files.put(renamed.apply(path), file.as(file.id(), Math.max(file.number(), next)));
      if (mayLag) {
        long replacedNumber = highest(before.history(key(renamed.apply(path))));
        highestNumbers.put(renamed.apply(path), Math.max(next, replacedNumber) + 1);
      }
    });
    checkQuotas(to);
  }

  private void remove(String path, boolean recursive) {
    require(state.exists(path), Code.NOT_FOUND);
    require(recursive || state.countBelow(path) == 0, Code.NOT_EMPTY);
    boolean keepsFile = within(state.files, path).keySet().stream().anyMatch(at -> limit(at) > 0);
    within(state.files, path)
        .forEach((at, file) -> {
          retire(at, limit(at));
          mark(key(at), file);
        });
    Map<String, Settings> gone = within(state.folders, path);
    gone.forEach((at, settings) -> {
      Set<String> keys = within(state.older, at).keySet();
      boolean matters =
          !keys.isEmpty()
              || within(state.folders, at).keySet().stream()
                  .anyMatch(folder -> limit(folder) > 0 || state.removals.containsKey(folder));
      Removal last = state.removals.get(at);
      boolean lastHasFiles =
          last != null && keys.stream().anyMatch(key -> state.removedBy(key) == last.step());
      if (matters && (keepsFile || !lastHasFiles)) {
        state.removals.put(at, new Removal(now, settings));
      }
    });
    state.folders.keySet().removeAll(gone.keySet());
  }

  private void purge(String path, boolean current) {
    state.older.remove(key(path));
    removeWithin(state.older, path);
    removeWithin(state.removals, path);
    require(
        state.exists(path)
            || !state.older.equals(before.older)
            || !state.removals.equals(before.removals),
        Code.NOT_FOUND);
    if (current) {
      removeWithin(state.files, path);
      removeWithin(state.folders, path);
    }
  }

  private static void removeWithin(NavigableMap<String, ?> map, String path) {
    map.keySet().removeAll(within(map, path).keySet());
  }

  // Restoring

  private void restore(String path, boolean all) {
    Removal last = state.removals.get(path);
    List<ModelVersion> older = state.restorable(key(path));
    boolean wasFile =
        older.stream().anyMatch(version -> !version.marker())
            && (last == null || last.step() < older.get(0).id());
    if (state.exists(path) ? state.files.containsKey(path) : wasFile) {
      restoreFile(path, 0);
    } else if (all || (last == null && !state.exists(path))) {
      restoreFolder(path, step -> step != 0);
    } else {
      restoreFolder(path, step -> last != null && step == last.step());
    }
  }

  private void restoreFile(String path, long number) {
    List<ModelVersion> older = state.restorable(key(path));
    var found =
        older.stream()
            .filter(version -> !version.marker() && (number == 0 || version.number() == number))
            .findFirst();
    require(found.isPresent() && !state.isBlocked(parent(path)), Code.NOT_FOUND);
    require(
        number != 0 || state.exists(path) || found.orElseThrow().number() == older.get(0).number(),
        Code.NOT_FOUND);
    restoreParents(parent(path));
    if (!state.exists(path) && found.orElseThrow().number() == older.get(0).number()) {
      undoRemoval(path);
    } else {
      write(path, found.orElseThrow(), limit(path) == 0 ? StoragePolicy.MAX_VERSIONS : limit(path));
    }
  }

  private void undoRemoval(String path) {
    List<ModelVersion> older = state.restorable(key(path));
    state.files.put(path, older.get(1));
    state.setOlder(key(path), older.subList(2, older.size()));
    checkQuotas(path);
  }

  private void restoreParents(String folder) {
    for (String at : upwards(folder)) {
      Removal last = state.removals.get(at);
      state.folders.putIfAbsent(at, last == null ? Settings.NONE : last.settings());
    }
  }

  private void restoreFolder(String path, LongPredicate undone) {
    within(state.removals, path)
        .forEach((at, removal) -> {
          if (undone.test(removal.step()) && !state.isBlocked(at)) {
            state.folders.computeIfPresent(
                at, (same, own) -> merged(own, removal.settings(), limit(at)));
            restoreParents(at);
            state.removals.remove(at);
          }
        });
    for (String key : within(state.older, path).descendingKeySet()) {
      if (undone.test(state.removedBy(key)) && !state.isBlocked(state.pathOf(key))) {
        restoreParents(parent(key));
        undoRemoval(state.pathOf(key));
      }
    }
    require(
        !state.files.equals(before.files) || !state.folders.equals(before.folders), Code.NOT_FOUND);
  }

  private static Settings merged(Settings own, Settings old, int keptNow) {
    StoragePolicy policy = own.policy();
    if (old.policy() != null && (policy == null || keptNow == 0)) {
      StoragePolicy form = Objects.requireNonNullElse(policy, old.policy());
      policy =
          new StoragePolicy(
              form.redundancy(),
              form.compress(),
              Math.max(keptNow, old.policy().versions()),
              form.chunkSize(),
              form.async(),
              form.dedup());
    }
    return new Settings(
        policy, own.quota().equals(Settings.NONE.quota()) ? old.quota() : own.quota());
  }

  // S3: folders come and go with their objects

  /** A suspended bucket drops its version null before each write. */
  private void dropNullVersion(String key) {
    ModelVersion gone = state.suspended ? state.nullVersion(key).orElse(null) : null;
    if (gone != null && gone.equals(state.files.get(state.pathOf(key)))) {
      replaced = gone.id();
    } else if (gone != null) {
      List<ModelVersion> older = state.olderOf(key);
      older.remove(gone);
      state.setOlder(key, older);
    }
  }

  private String replaceObject(String key) {
    dropNullVersion(key);
    return makeRoomFor(key);
  }

  /** Each chunk is a part. An object of several has no SHA-256, unless its folder needs one. */
  private void upload(String path, int length) {
    put(path, length);
    boolean joined = file(path).chunks().size() > 1 && state.dedupFolder(path).isEmpty();
    state.files.put(path, file(path).withChunksOf(file(path), !joined));
  }

  private void copyObject(String from, String to) {
    ModelVersion source = state.files.get(state.pathOf(from));
    require(source != null && !from.equals(to), Code.BAD_REQUEST);
    String path = replaceObject(to);
    written.add(path);
    write(
        path,
        stored(Objects.requireNonNull(source).bytes(), state.policy(path), List.of()),
        limit(path));
    if (source.form().equals(file(path).form())
        && (source.hashed() || state.dedupFolder(path).isEmpty())) {
      copied = source;
    }
  }

  /** A bucket with versions gets a marker, also for a key that has no object. */
  private void deleteObject(String key) {
    String at = state.pathOf(key);
    ModelVersion file = state.files.get(at);
    boolean marks = bucketFormat && limit(bucket) > 0 && limit(at) > 0;
    if (file == null && !marks) {
      return;
    }
    replaced = 0;
    dropNullVersion(key);
    if (file != null) {
      remove(at, false);
      removeNeedlessFolders(parent(at));
    }
    List<ModelVersion> older = state.olderOf(key);
    if (marks && (older.isEmpty() || older.get(0).id() != now)) {
      long number = file != null ? file.number() : older.isEmpty() ? 0 : older.get(0).number();
      older.add(0, ModelVersion.marker(now, number));
      state.setOlder(key, older);
    }
  }

  private String makeRoomFor(String key) {
    for (String at : upwards(parent(key))) {
      if (state.files.containsKey(at)) {
        state.files.put(at + SELF, state.files.remove(at));
      }
      state.folders.putIfAbsent(at, Settings.NONE);
    }
    return state.pathOf(key);
  }

  private void removeNeedlessFolders(String at) {
    boolean hasSelf = state.files.containsKey(at + SELF);
    if (!at.equals(bucket)
        && folder(at).equals(Settings.NONE)
        && state.countBelow(at) == (hasSelf ? 1 : 0)) {
      state.folders.remove(at);
      if (hasSelf) {
        state.files.put(at, state.files.remove(at + SELF));
      }
      removeNeedlessFolders(parent(at));
    }
  }

  /** Exactly one version or marker goes. The newest of the others is the object. */
  private void deleteVersion(String key, int position) {
    List<ModelVersion> all = new ArrayList<>(state.history(key));
    if (position >= all.size()) {
      return;
    }
    all.remove(position);
    String at = state.pathOf(key);
    boolean existed = state.files.remove(at) != null;
    if (!all.isEmpty() && !all.get(0).marker()) {
      at = makeRoomFor(key);
      state.files.put(at, all.remove(0));
    } else if (existed) {
      removeNeedlessFolders(parent(at));
    }
    state.setOlder(key, all);
    checkQuotas(at);
  }
}
