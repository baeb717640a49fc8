// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/**
 * What the state machine promises in a cluster with sites. A file <i>lags</i> if the listed
 * replicas of a chunk do not survive the loss of some site.
 *
 * <ul>
 *   <li>No write brings a lagging file into a synchronous folder, whatever client sends it.
 *   <li>While a file lags, the newest version that did not is kept: its <i>safe version</i>.
 * </ul>
 */
record SiteRules(NamespaceDraft draft) {
  /**
   * Whether this content may be written to a path. A conversion releases the old chunks, so it
   * never may lag.
   */
  boolean allows(CheckedPath path, FileVersion file, boolean conversion) {
    return nextLagging(file, 0) < 0 || (!conversion && draft.tree.isAsync(path));
  }

  /** Throws INSUFFICIENT_REPLICAS unless {@link #allows}. */
  void check(CheckedPath path, FileVersion file, boolean conversion) {
    if (!allows(path, file, conversion)) {
      throw refusal(path);
    }
  }

  private static DefiniteFailure refusal(CheckedPath path) {
    return new DefiniteFailure(
        Failure.Code.INSUFFICIENT_REPLICAS,
        path
            + " would not survive the loss of a site yet; try again when a second site has its chunks, or use a folder with --async; nothing has changed");
  }

  /**
   * Refuses to move a lagging file from an asynchronous folder into a synchronous one, or over a
   * file in a synchronous one.
   */
  void checkMove(CheckedPath from, CheckedPath to, Inode moving) {
    if (draft.hasExactVersions
        && moving instanceof FileVersion file
        && draft.tree.find(to) != null) {
      check(to, file, false);
    }
    if (!draft.lagging.byId().isEmpty()
        && draft.tree.isAsync(from.parent())
        && !draft.tree.isAsync(to.parent())) {
      refuseLagging(to, moving);
    }
  }

  private void refuseLagging(CheckedPath path, Inode inode) {
    if (draft.lagging.byId().containsKey(inode.id())) {
      throw refusal(path);
    }
    if (inode instanceof Inode.Folder folder && folder.policy() == null) {
      folder
          .entries()
          .forEach(entry -> refuseLagging(path.resolve(entry.getKey()), entry.getValue()));
    }
  }

  /**
   * Records a new current version. Call it while {@code before} still owns its chunks. After a
   * rename, the two have different ids.
   */
  void replace(@Nullable FileVersion before, FileVersion after) {
    if (draft.sites.isEmpty()) {
      return;
    }
    int position = nextLagging(after, 0);
    LaggingFiles.Entry own = draft.lagging.byId().get(after.id());
    FileVersion safe =
        before != null && draft.lagging.byId().containsKey(before.id())
            ? draft.lagging.safe(before.id())
            : before;
    safe = safe == null ? draft.lagging.safe(after.id()) : safe;
    if (position >= 0 && safe != null) {
      draft.share(safe);
    }
    forget(after);
    if (position >= 0) {
      draft.lagging =
          draft.lagging.plus(
              new LaggingFiles.Entry(
                  FileVersion.unpacked(after.packed()),
                  safe == null ? null : OlderVersion.of(safe),
                  position,
                  own == null ? draft.nowMillis : own.sinceMillis()));
    }
  }

  /** Gives the safe version of a lagging file another number. */
  void renumberSafe(FileVersion file, long number) {
    LaggingFiles.Entry entry = Objects.requireNonNull(draft.lagging.byId().get(file.id()));
    FileVersion safe = Objects.requireNonNull(entry.safe()).file();
    OlderVersion renumbered =
        OlderVersion.of(safe.as(safe.id(), number, safe.etag(), safe.modifiedMillis()));
    draft.lagging =
        draft
            .lagging
            .minus(entry)
            .plus(
                new LaggingFiles.Entry(
                    entry.current(), renumbered, entry.position(), entry.sinceMillis()));
  }

  /** Releases the safe version of a file that has left the tree, or has caught up. */
  void forget(FileVersion file) {
    LaggingFiles.Entry entry = draft.lagging.byId().get(file.id());
    if (entry != null) {
      draft.lagging = draft.lagging.minus(entry);
      if (entry.safe() != null) {
        draft.release(entry.safe().file());
      }
    }
  }

  /** Lets the files that wait for this chunk go on to their next lagging one. */
  void replicasChanged(ChunkName chunk) {
    if (draft.sites.isEmpty()) {
      return;
    }
    for (long id : draft.lagging.waitingFor(chunk)) {
      LaggingFiles.Entry entry = Objects.requireNonNull(draft.lagging.byId().get(id));
      int position = nextLagging(entry.current(), entry.position());
      if (position < 0) {
        forget(entry.current());
      } else {
        draft.lagging =
            draft
                .lagging
                .minus(entry)
                .plus(
                    new LaggingFiles.Entry(
                        entry.current(), entry.safe(), position, entry.sinceMillis()));
      }
    }
    draft.reportReleased();
  }

  /** Searches all chunks in a circle; -1 if none lags. */
  private int nextLagging(FileVersion file, int start) {
    int count = draft.sites.isEmpty() ? 0 : file.chunks().size();
    for (int i = 0; i < count; i++) {
      int position = (start + i) % count;
      if (draft.chunks.current(file.chunks().get(position)).list().lags(draft.sites)) {
        return position;
      }
    }
    return -1;
  }
}
