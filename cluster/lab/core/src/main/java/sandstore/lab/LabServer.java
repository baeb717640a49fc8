package sandstore.lab;

import java.util.List;
import java.util.Map;

/** The HTTP server of a lab. It outlives {@code down}, and ends with the lab. */
public interface LabServer extends AutoCloseable {
  /** The address of each interface that is on, by its name. No address has a key. */
  Map<String, String> addresses();

  /** Lines for {@code status}. */
  List<String> status();

  @Override
  void close();
}
