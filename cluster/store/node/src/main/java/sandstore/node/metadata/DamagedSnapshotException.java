package sandstore.node.metadata;

import java.io.IOException;

/** The bytes are not a valid snapshot of the namespace. */
public final class DamagedSnapshotException extends IOException {
  public DamagedSnapshotException(String message) {
    super(message);
  }

  public DamagedSnapshotException(String message, Throwable cause) {
    super(message, cause);
  }
}
