package sandstore.lab.command.shared;

import java.util.stream.Collectors;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.proto.Operation;
import sandstore.proto.ReplaceReplicas;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.text.English;

/** Describes operations of the Raft log. */
public final class OperationText {
  private OperationText() {}

  /** What the operation changes: a path, two paths, a node, a client. */
  public static String subject(Operation o) {
    String subject =
        switch (o.getKindCase()) {
          case MAKE_FOLDER -> o.getMakeFolder().getPath();
          case COMMIT_FILE -> {
            String length = ByteSizes.of(o.getCommitFile().getLength());
            yield o.getCommitFile().getPath() + " (" + length + ")";
          }
          case REMOVE -> o.getRemove().getPath();
          case SET_QUOTA -> o.getSetQuota().getPath();
          case SET_POLICY -> o.getSetPolicy().getPath();
          case COPY_FILE -> o.getCopyFile().getFrom() + " -> " + o.getCopyFile().getTo();
          case JOIN_FILES ->
              o.getJoinFiles().getPath()
                  + " ("
                  + English.count(o.getJoinFiles().getSourcesCount(), "source")
                  + ")";
          case REMOVE_OBJECTS -> English.count(o.getRemoveObjects().getRemovalsCount(), "key");
          case SET_BUCKET_ATTRIBUTE ->
              o.getSetBucketAttribute().getPath()
                  + " "
                  + o.getSetBucketAttribute().getAttribute().getName();
          case RESTORE -> o.getRestore().getPath();
          case REMOVE_VERSIONS -> o.getRemoveVersions().getPath();
          case RENAME -> o.getRename().getFrom() + " -> " + o.getRename().getTo();
          case OPEN_SESSION -> o.getOpenSession().getClient();
          case REGISTER_NODE ->
              o.getRegisterNode().getRegistrationsList().stream()
                  .map(r ->
                      r.getNode()
                          + (r.getDurableIndex() == 0
                              ? " has started"
                              : " has entries up to " + r.getDurableIndex()))
                  .collect(Collectors.joining(", "));
          case ADMIT_NODE -> peer(o.getAdmitNode().getNode(), o.getAdmitNode().getGeneration());
          case RETIRE_NODE -> peer(o.getRetireNode().getNode(), o.getRetireNode().getGeneration());
          case MARK_GARBAGE -> English.count(o.getMarkGarbage().getIdsCount(), "chunk");
          case REPLACE_REPLICAS -> replicas(o.getReplaceReplicas());
          case SET_DRAINING ->
              o.getSetDraining().getNode() + (o.getSetDraining().getOn() ? "" : " off");
          default -> "";
        };
    return Style.sanitize(subject);
  }

  private static String peer(String node, long generation) {
    return node + ", generation " + generation;
  }

  /** {@code 7-0-0 + node4 - node2}. */
  private static String replicas(ReplaceReplicas r) {
    return ChunkKey.of(r.getId())
        + (r.getAddCount() == 0 ? "" : " + " + String.join(" ", r.getAddList()))
        + (r.getRemoveCount() == 0 ? "" : " - " + String.join(" ", r.getRemoveList()));
  }
}
