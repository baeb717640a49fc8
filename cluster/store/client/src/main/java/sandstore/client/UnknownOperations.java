package sandstore.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Operation;
import sandstore.wire.UnknownOutcome;

/** The newest {@value #KEPT} operations with an unknown outcome, with their ids. Thread-safe. */
final class UnknownOperations {
  private static final int KEPT = 64;

  private final Map<StoreClient.OpenQuestion, SentWrite> open = new LinkedHashMap<>();

  synchronized void add(Operation stamped, SentWrite write, UnknownOutcome why) {
    if (open.size() == KEPT) {
      open.remove(open.keySet().iterator().next());
    }
    open.put(new StoreClient.OpenQuestion(stamped, why.failure().getMessage()), write);
  }

  synchronized List<StoreClient.OpenQuestion> all() {
    return List.copyOf(open.keySet());
  }

  /** Returns null if the question is not listed. */
  synchronized @Nullable SentWrite write(StoreClient.OpenQuestion question) {
    return open.get(question);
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
