package sandstore.wire.chunk;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.proto.ChunkId;

/**
 * Identifies a chunk. Its bytes never change: a second attempt at the same position is another
 * chunk.
 *
 * @param upload 16 hexadecimal digits, unique, chosen by the client
 * @param index the position in the file, 0..65535
 * @param attempt 0..99999
 * @param fragment 1..14 for a fragment of a coded chunk; 0 for the whole chunk
 */
public record ChunkKey(String upload, int index, int attempt, int fragment)
    implements Comparable<ChunkKey> {
  /** The maximum number of chunks in a file. */
  public static final int MAX_CHUNKS = 65_536;

  private static final int UPLOAD_DIGITS = 16;
  private static final Pattern FILE_NAME =
      Pattern.compile("([0-9a-f]{16})-([0-9]{1,5})-([0-9]{1,5})(?:\\.([0-9]{1,2}))?");

  /** The highest number of a fragment. */
  public static final int MAX_FRAGMENT = Redundancy.MAX_DATA + Redundancy.MAX_PARITY;

  /**
   * @throws IllegalArgumentException if a part is out of range; the parts come from the network
   */
  public ChunkKey {
    if (!isUploadId(upload)) {
      throw new IllegalArgumentException("an upload id is 16 hexadecimal digits");
    }
    if (index < 0 || index >= MAX_CHUNKS || attempt < 0 || attempt > 99_999) {
      throw new IllegalArgumentException("chunk index or attempt out of range");
    }
    if (fragment < 0 || fragment > MAX_FRAGMENT) {
      throw new IllegalArgumentException("fragment out of range");
    }
  }

  /** The key of a whole chunk. */
  public ChunkKey(String upload, int index, int attempt) {
    this(upload, index, attempt, 0);
  }

  /** Whether the text has exactly 16 hexadecimal digits, in lower case. */
  public static boolean isUploadId(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c < '0' || c > '9') && (c < 'a' || c > 'f')) {
        return false;
      }
    }
    return text.length() == UPLOAD_DIGITS;
  }

  /** A fragment of the same chunk; for 0, the whole chunk. */
  public ChunkKey withFragment(int number) {
    return number == fragment ? this : new ChunkKey(upload, index, attempt, number);
  }

  public ChunkKey whole() {
    return withFragment(0);
  }

  public static ChunkKey of(ChunkId id) {
    return new ChunkKey(id.getUpload(), id.getIndex(), id.getAttempt(), id.getFragment());
  }

  /**
   * Parses the result of {@link #toString}.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static ChunkKey parse(String name) {
    Matcher m = FILE_NAME.matcher(name);
    if (!m.matches()) {
      throw new IllegalArgumentException("not a chunk name: " + name);
    }
    int fragment = m.group(4) == null ? 0 : Integer.parseInt(m.group(4));
    return new ChunkKey(
        m.group(1), Integer.parseInt(m.group(2)), Integer.parseInt(m.group(3)), fragment);
  }

  /** Whether the text has the form of a chunk name. */
  public static boolean isName(String name) {
    return FILE_NAME.matcher(name).matches();
  }

  public ChunkId toProto() {
    return ChunkId.newBuilder()
        .setUpload(upload)
        .setIndex(index)
        .setAttempt(attempt)
        .setFragment(fragment)
        .build();
  }

  @Override
  public int compareTo(ChunkKey other) {
    int c = upload.compareTo(other.upload);
    c = c != 0 ? c : Integer.compare(index, other.index);
    c = c != 0 ? c : Integer.compare(attempt, other.attempt);
    return c != 0 ? c : Integer.compare(fragment, other.fragment);
  }

  /**
   * Also the file name on disk: {@code 0123456789abcdef-7-0}, and {@code ..-7-0.2} for a fragment.
   */
  @Override
  public String toString() {
    return upload + "-" + index + "-" + attempt + (fragment == 0 ? "" : "." + fragment);
  }
}
