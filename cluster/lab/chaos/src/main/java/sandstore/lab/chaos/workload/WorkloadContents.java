package sandstore.lab.chaos.workload;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.lab.history.HistoryValue;

/**
 * Creates the contents that the clients of one workload write, and remembers their hashes. No two
 * contents are equal. Thread-safe.
 */
final class WorkloadContents {
  private final Map<String, HistoryValue> bySha256 = new ConcurrentHashMap<>();
  private final AtomicLong created = new AtomicLong();
  private final String folder;

  /**
   * @param folder the load's folder: contents of two loads differ
   */
  WorkloadContents(String folder) {
    this.folder = folder;
    register(new byte[0], "an empty file");
  }

  /** Bytes, and their value in the history. */
  record Content(byte[] bytes, HistoryValue value) {}

  /** New content of at least this many bytes. All its lines differ. */
  Content fresh(int bytes) {
    long number = created.incrementAndGet();
    StringBuilder text = new StringBuilder("v" + number + " " + folder + "\n");
    for (int line = 1; text.length() < bytes; line++) {
      text.append("v").append(number).append(" line ").append(line).append('\n');
    }
    byte[] all = text.toString().getBytes(StandardCharsets.UTF_8);
    return new Content(all, register(all, "v" + number));
  }

  /** The content of a file after an append. */
  Content extended(Content before, byte[] addition) {
    byte[] all = Bytes.concat(before.bytes(), addition);
    return new Content(all, register(all, "v" + created.incrementAndGet()));
  }

  Content empty() {
    return new Content(new byte[0], known(hex(new byte[0])).orElseThrow());
  }

  private HistoryValue register(byte[] bytes, String label) {
    String sha = hex(bytes);
    HistoryValue value = HistoryValue.content(sha).shownAs(label);
    bySha256.put(sha, value);
    return value;
  }

  /** The value with this SHA-256, if a client tried to write it. */
  Optional<HistoryValue> known(String sha256) {
    return Optional.ofNullable(bySha256.get(sha256));
  }

  static String hex(byte[] bytes) {
    return Hashing.sha256().hashBytes(bytes).toString();
  }
}
