package sandstore.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import sandstore.proto.Operation;
import sandstore.wire.UnknownOutcome;

/** The newest {@value #KEPT} operations with an unknown outcome, with their ids. Thread-safe. */
final class UnknownOperations {
  private static final int KEPT = 64;

  private final Deque<StoreClient.OpenQuestion> open = new ArrayDeque<>();

  synchronized void add(Operation stamped, UnknownOutcome why) {
    if (open.size() == KEPT) {
      open.removeFirst();
    }
    open.addLast(new StoreClient.OpenQuestion(stamped, why.failure().getMessage()));
  }

  synchronized List<StoreClient.OpenQuestion> all() {
    return List.copyOf(open);
  }

  /** Returns the path of an operation; empty if it has none. */
  static String path(Operation operation) {
    return switch (operation.getKindCase()) {
      case COMMIT_FILE -> operation.getCommitFile().getPath();
      case MAKE_FOLDER -> operation.getMakeFolder().getPath();
      case REMOVE -> operation.getRemove().getPath();
      case RENAME -> operation.getRename().getFrom();
      case SET_QUOTA -> operation.getSetQuota().getPath();
      case SET_POLICY -> operation.getSetPolicy().getPath();
      case COPY_FILE -> operation.getCopyFile().getTo();
      case RESTORE -> operation.getRestore().getPath();
      case REMOVE_VERSIONS -> operation.getRemoveVersions().getPath();
      default -> "";
    };
  }

  synchronized void remove(StoreClient.OpenQuestion settled) {
    open.remove(settled);
  }
}
