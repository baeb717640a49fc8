package sandstore.lab.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.error.FileErrors;

/** The current specification and members of a cluster. Every change is written to the home. */
final class ClusterStateFile {
  private final Path file;
  private volatile StoredCluster stored;

  ClusterStateFile(Path file, StoredCluster stored) {
    this.file = file;
    this.stored = stored;
  }

  String cluster() {
    return stored.cluster();
  }

  /** Changes with the members. A later {@code up} must match it. */
  ClusterSpec spec() {
    return stored.spec();
  }

  NodeList nodeList() {
    return stored.nodeList();
  }

  /** Writes the file before it returns. */
  synchronized void change(UnaryOperator<NodeList> change) {
    StoredCluster next = stored.with(change.apply(stored.nodeList()));
    try {
      next.write(file);
    } catch (IOException e) {
      throw new DefiniteFailure(
          Failure.Code.INTERNAL, "the home cannot be written: " + FileErrors.describe(e), e);
    }
    stored = next;
  }
}
