package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Failure;
import sandstore.proto.OperationResult;
import sandstore.proto.Rename;
import sandstore.wire.DefiniteFailure;

/**
 * Moves a file or folder atomically. Only the two parent folders change, and no chunk moves. If a
 * folder's path gets longer, the paths below it are checked against the limits.
 */
final class ApplyRename {
  private ApplyRename() {}

  static OperationResult apply(NamespaceDraft draft, Rename request) {
    CheckedPath from = CheckedPath.parse(request.getFrom());
    CheckedPath to = CheckedPath.parse(request.getTo());
    if (from.isRoot() || to.isRoot()) {
      throw badRequest("the root folder keeps its name");
    }
    Inode moving = draft.tree.require(from);
    draft.tree.requireFolder(to.parent());
    Inode target = draft.tree.find(to);
    if (target != null && !request.getReplace()) {
      throw new DefiniteFailure(Failure.Code.ALREADY_EXISTS, "already exists: " + to);
    }
    if (!from.equals(to)) {
      move(draft, from, to, moving, target);
    }
    return OperationResult.newBuilder().setFile(draft.tree.require(to).info(to.toString())).build();
  }

  private static void move(
      NamespaceDraft draft,
      CheckedPath from,
      CheckedPath to,
      Inode moving,
      @Nullable Inode target) {
    if (to.isWithin(from)) {
      throw badRequest("cannot move " + from + " into itself: " + to);
    }
    if (to.depth() > from.depth() || to.bytes() > from.bytes()) {
      checkBelow(to, to.depth(), to.bytes(), moving);
    }
    if (moving instanceof Folder) {
      draft.refuseReservedName(to);
    }
    new SiteRules(draft).checkMove(from, to, moving);
    long filesBefore = draft.tree.files();
    if (target != null) {
      checkReplaceable(to, moving, target);
      if (moving instanceof Inode.FileVersion file) {
        new SiteRules(draft).replace((Inode.FileVersion) target, file);
      }
      var unused = SubtreeRemoval.remove(draft, to, true);
    }
    draft.tree = draft.tree.moved(from, to);
    Map<String, Long> renumbered = new TreeMap<>();
    new VersionRename(draft, from, to, renumbered).apply();
    draft.checkQuotas(to);
    long replaced = filesBefore - draft.tree.files();
    draft.effects.add(
        new Namespace.Effect.Renamed(
            from.toString(), to.toString(), replaced, renumbered, draft.index));
  }

  private static void checkReplaceable(CheckedPath to, Inode moving, Inode target) {
    if (target instanceof Folder folder) {
      if (!(moving instanceof Folder)) {
        throw new DefiniteFailure(Failure.Code.IS_A_FOLDER, "is a folder: " + to);
      }
      if (!folder.entries().isEmpty()) {
        throw new DefiniteFailure(Failure.Code.NOT_EMPTY, "folder " + to + " is not empty");
      }
    } else if (moving instanceof Folder) {
      throw FolderTree.notAFolder(to);
    }
  }

  private static void checkBelow(CheckedPath to, int depth, int bytes, Inode inode) {
    if (depth > CheckedPath.MAX_DEPTH || bytes > CheckedPath.MAX_PATH_BYTES) {
      throw new DefiniteFailure(
          Failure.Code.BAD_PATH, "a path below " + to + " would become too long");
    }
    if (inode instanceof Folder folder) {
      for (var entry : folder.entries()) {
        checkBelow(
            to, depth + 1, bytes + 1 + CheckedPath.utf8Bytes(entry.getKey()), entry.getValue());
      }
    }
  }
}
