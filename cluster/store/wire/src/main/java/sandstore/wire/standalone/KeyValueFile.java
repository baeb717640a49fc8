// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A small file of lines such as {@code key = value}, which people may edit. Keys ignore case, and a
 * value may have quotes. A {@code #} begins a comment at the start of a line, or after a blank.
 * UTF-8 and UTF-16 with a byte order mark work, too.
 */
public final class KeyValueFile {
  private static final int MAX_BYTES = 1 << 18;
  private static final Pattern QUOTED_OR_COMMENT = Pattern.compile("\"[^\"]*\"|'[^']*'|(\\h#.*)");

  private final Path file;
  private final Map<String, String> values = new TreeMap<>();
  private final Set<String> unread = new TreeSet<>();

  /**
   * Reads the file.
   *
   * @throws IOException with one line that names the file and the problem
   */
  public KeyValueFile(Path file) throws IOException {
    this.file = file;
    List<String> lines = decode(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = CharMatcher.whitespace().trimFrom(lines.get(i));
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      int sign = line.indexOf('=');
      if (sign < 1 || CharMatcher.javaIsoControl().matchesAnyOf(line.replace('\t', ' '))) {
        throw problem("line " + (i + 1) + " is not like key = value");
      }
      String key =
          CharMatcher.whitespace().trimFrom(line.substring(0, sign)).toLowerCase(Locale.ROOT);
      String value = CharMatcher.whitespace().trimFrom(withoutComment(line.substring(sign + 1)));
      if (values.put(key, unquote(value)) != null) {
        throw problem("line " + (i + 1) + " sets " + key + " a second time");
      }
    }
    unread.addAll(values.keySet());
  }

  private static String withoutComment(String value) {
    return QUOTED_OR_COMMENT.matcher(value).replaceAll(part -> part.group(1) == null ? "$0" : "");
  }

  /** Single quotes around a blank stay, because a shell line may need them. */
  private static String unquote(String value) {
    return value.matches("\"[^\"]*\"|'[^' ]*'") ? value.substring(1, value.length() - 1) : value;
  }

  private String decode(Path path) throws IOException {
    if (!Files.isRegularFile(path)) {
      throw new IOException("there is no file " + path);
    }
    if (Files.size(path) > MAX_BYTES) {
      throw problem("it has more than 256 KiB");
    }
    byte[] bytes = Files.readAllBytes(path);
    boolean wide = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
    try {
      Charset charset = wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
      String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new IOException(path + " is not UTF-8; save it with that encoding", e);
    }
  }

  /** All keys, in lower case and in order. */
  public Set<String> keys() {
    return Collections.unmodifiableSet(values.keySet());
  }

  /** The value, or {@code otherwise} if the key is missing. */
  public String text(String key, String otherwise) {
    unread.remove(key);
    return values.getOrDefault(key, otherwise);
  }

  /**
   * A value that must match a pattern.
   *
   * @param example a correct value, for the error
   */
  public String text(String key, String otherwise, String pattern, String example)
      throws IOException {
    String value = text(key, otherwise);
    if (!value.matches(pattern)) {
      throw problem("it needs a line like " + key + " = " + example);
    }
    return value;
  }

  /** A whole number from {@code min} to {@code max}. */
  public int number(String key, int otherwise, int min, int max) throws IOException {
    String text = text(key, Integer.toString(otherwise));
    Integer value = Ints.tryParse(text);
    if (value == null || value < min || value > max) {
      throw problem(key + " must be a number from " + min + " to " + max + ", not \"" + text + '"');
    }
    return value;
  }

  /** Refuses a key that no method has asked for, because it is probably misspelt. */
  public void requireAllRead() throws IOException {
    if (!unread.isEmpty()) {
      throw problem("this version knows no key " + unread.iterator().next());
    }
  }

  /** An error that names the file. */
  public IOException problem(String what) {
    return new IOException(file + ": " + what);
  }
}
