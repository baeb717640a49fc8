package sandstore.node.disk;

import java.io.IOException;

/** An action that can fail with an I/O error. */
public interface IoAction {
  void run() throws IOException;
}
