package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;
import static sandstore.node.metadata.Results.failed;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Failure;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.SiteGroups;
import sandstore.wire.Withdrawal;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;

/**
 * Applies one operation in four steps: advance the time, check the session, run the operation, and
 * store its answer.
 */
final class OperationApplier {
  private final Operation operation;
  private final long index;
  private final long nowMillis;
  private final List<Namespace.Effect> effects = new ArrayList<>();
  private FolderTree tree;
  private VersionTable versions;
  private LaggingFiles lagging;
  private ChunkRecords chunks;
  private SessionTable sessions;
  private MemberTable members;
  private long nextInode;
  private @Nullable String overflowingFile;

  OperationApplier(Namespace before, Operation operation, long index) {
    this.operation = operation;
    this.index = index;
    this.nowMillis = Math.max(before.lastAtMillis(), operation.getAtMillis());
    this.tree = before.tree;
    this.versions = before.versions;
    this.lagging = before.lagging;
    this.chunks = before.chunks.at(nowMillis);
    this.sessions = before.sessions;
    this.members = before.members();
    this.nextInode = before.nextInode;
  }

  Namespace.Step run() {
    SessionTable.Expiry expiry = sessions.expire(nowMillis);
    sessions = expiry.next();
    expiry.expired().forEach(this::reportExpired);
    OperationResult result = operation.getSession() == 0 ? withoutSession() : inSession();
    return new Namespace.Step(
        new Namespace(
            tree, versions, lagging, chunks, sessions, members, nextInode, index, nowMillis),
        result,
        List.copyOf(effects));
  }

  /** See {@link Namespace#overflowingFile}. */
  Optional<String> overflowingFile() {
    var unused = perform();
    return Optional.ofNullable(overflowingFile);
  }

  private void reportExpired(long session) {
    effects.add(new Namespace.Effect.Expired(session, index));
  }

  /** Without a session, only operations that are safe to apply twice are allowed. */
  private OperationResult withoutSession() {
    return switch (operation.getKindCase()) {
      case OPEN_SESSION -> open();
      case MARK_GARBAGE, REPLACE_REPLICAS, SET_DRAINING, REGISTER_NODE, ADMIT_NODE, RETIRE_NODE ->
          perform();
      default -> {
        String problem = " needs a session, or a retry would apply it twice";
        yield failed(badRequest(operation.getKindCase() + problem));
      }
    };
  }

  private OperationResult open() {
    try {
      sessions = sessions.open(operation.getOpenSession(), index, nowMillis);
    } catch (DefiniteFailure e) {
      return failed(e);
    }
    effects.add(new Namespace.Effect.Opened(index, operation.getOpenSession().getClient(), index));
    return OperationResult.newBuilder().setSession(index).build();
  }

  private OperationResult inSession() {
    SessionTable.Admission admission;
    try {
      admission = sessions.admit(operation, nowMillis);
    } catch (DefiniteFailure e) {
      return failed(e);
    }
    sessions = admission.next();
    if (admission.earlier() != null) {
      return admission.earlier();
    }
    if (operation.getKindCase() == Operation.KindCase.CLOSE_SESSION) {
      end();
      return Results.DONE;
    }
    if (sessions.isWindowFull(operation.getSession())) {
      // End the session. If only this operation failed, a duplicate could succeed later.
      end();
      String problem =
          "the session left more than " + ClientSession.MAX_WINDOW + " answers unacknowledged";
      return failed(new DefiniteFailure(Failure.Code.SESSION_EXPIRED, problem));
    }
    OperationResult result = perform();
    sessions = sessions.remember(operation, result);
    return result;
  }

  private void end() {
    sessions = sessions.close(operation.getSession());
    reportExpired(operation.getSession());
  }

  /** A failure leaves tree, chunks and effects as they were. */
  private OperationResult perform() {
    NamespaceDraft draft =
        new NamespaceDraft(
            tree,
            versions,
            chunks,
            members,
            nextInode,
            index,
            nowMillis,
            operation.getFormat() == 0);
    draft.lagging = lagging;
    draft.hasBucketFormat = operation.getFormat() >= ObjectKeys.BUCKET_FORMAT;
    draft.hasExactVersions = operation.getFormat() >= StoragePolicy.EXACT_VERSIONS_FORMAT;
    draft.sites = new SiteGroups(operation.getSitesList());
    OperationResult result;
    try {
      result = dispatch(draft);
    } catch (DefiniteFailure e) {
      return failed(e);
    }
    tree = draft.tree;
    versions = draft.versions;
    lagging = draft.lagging;
    chunks = draft.chunks;
    members = draft.members;
    nextInode = draft.nextInode();
    overflowingFile = draft.overflowingFile;
    effects.addAll(draft.effects);
    return result;
  }

  private OperationResult dispatch(NamespaceDraft draft) {
    return switch (operation.getKindCase()) {
      case MAKE_FOLDER -> ApplyMakeFolder.apply(draft, operation.getMakeFolder());
      case COMMIT_FILE -> ApplyCommitFile.apply(draft, operation.getCommitFile());
      case REMOVE -> ApplyRemove.apply(draft, operation.getRemove());
      case RENAME -> ApplyRename.apply(draft, operation.getRename());
      case SET_QUOTA -> ApplySetQuota.apply(draft, operation.getSetQuota());
      case SET_POLICY -> ApplySetPolicy.apply(draft, operation.getSetPolicy());
      case COPY_FILE -> ApplyCopyFile.apply(draft, operation.getCopyFile());
      case RESTORE -> ApplyRestore.apply(draft, operation.getRestore());
      case REMOVE_VERSIONS -> ApplyRemoveVersions.apply(draft, operation.getRemoveVersions());
      case JOIN_FILES -> ApplyJoinFiles.apply(draft, operation.getJoinFiles());
      case REMOVE_OBJECTS -> ApplyRemoveObjects.apply(draft, operation.getRemoveObjects());
      case SET_BUCKET_ATTRIBUTE ->
          ApplySetBucketAttribute.apply(draft, operation.getSetBucketAttribute());
      case MARK_GARBAGE -> ApplyMarkGarbage.apply(draft, operation.getMarkGarbage());
      case REGISTER_NODE -> ApplyMembers.register(draft, operation.getRegisterNode());
      case ADMIT_NODE -> ApplyMembers.admit(draft, operation.getAdmitNode());
      case RETIRE_NODE -> ApplyMembers.retire(draft, operation.getRetireNode());
      case REPLACE_REPLICAS -> ApplyReplaceReplicas.apply(draft, operation.getReplaceReplicas());
      case SET_DRAINING -> ApplySetDraining.apply(draft, operation.getSetDraining());
      case OPEN_SESSION, CLOSE_SESSION, KIND_NOT_SET -> throw badRequest(Withdrawal.ANSWER);
    };
  }
}
