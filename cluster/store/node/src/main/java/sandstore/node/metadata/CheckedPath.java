package sandstore.node.metadata;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.object.ObjectKeys;

/**
 * A validated path: the names from the root down. The root has no names.
 *
 * <p>A path is only a key in the namespace and never reaches the operating system. Its form is
 * still restricted, so that terminals can show it and people can type it.
 *
 * @param names in NFC, each 1..255 bytes of UTF-8
 */
record CheckedPath(List<String> names) {
  static final int MAX_NAME_BYTES = 255;
  static final int MAX_PATH_BYTES = 4096;
  static final int MAX_DEPTH = 128;
  static final CheckedPath ROOT = new CheckedPath(List.of());

  /**
   * @throws DefiniteFailure BAD_PATH, saying what is wrong
   */
  static CheckedPath parse(String text) {
    if (!text.startsWith("/")) {
      throw badPath("a path starts with /", text);
    }
    if (text.length() > MAX_PATH_BYTES) {
      throw badPath("a path has at most " + MAX_PATH_BYTES + " bytes", text);
    }
    String path = normalise(text);
    List<String> names = new ArrayList<>();
    int bytes = 0;
    for (int from = 1; path.length() > 1 && from <= path.length(); ) {
      int slash = path.indexOf('/', from);
      int to = slash < 0 ? path.length() : slash;
      bytes += 1 + checkName(path, from, to);
      names.add(path.substring(from, to));
      from = to + 1;
    }
    if (bytes > MAX_PATH_BYTES) {
      throw badPath("a path has at most " + MAX_PATH_BYTES + " bytes", path);
    }
    if (names.size() > MAX_DEPTH) {
      throw badPath("a path has at most " + MAX_DEPTH + " names", path);
    }
    return new CheckedPath(List.copyOf(names));
  }

  /** Splits a path whose names were checked before. It may be too long after a rename. */
  static CheckedPath trusted(String text) {
    return text.equals("/") ? ROOT : new CheckedPath(List.of(text.substring(1).split("/", -1)));
  }

  private static String normalise(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= 0x80) {
        // Unicode promises that this never changes for characters that are assigned already.
        return Normalizer.normalize(text, Normalizer.Form.NFC);
      }
    }
    return text;
  }

  /** Validates the name at [from, to) and returns its length in UTF-8 bytes. */
  private static int checkName(String path, int from, int to) {
    String name = path.substring(from, to);
    if (name.isEmpty()) {
      throw badPath("a path has no empty names", path);
    }
    if (name.equals(".") || name.equals("..")) {
      throw badPath("a path has no . or ..", path);
    }
    for (int at = 0; at < name.length(); ) {
      int c = name.codePointAt(at);
      if (!ObjectKeys.isAllowedInName(c)) {
        throw badPath("a name has no control characters", path);
      }
      at += Character.charCount(c);
    }
    int bytes = utf8Bytes(name);
    if (bytes > MAX_NAME_BYTES) {
      throw badPath("a name has at most " + MAX_NAME_BYTES + " bytes", path);
    }
    return bytes;
  }

  private static DefiniteFailure badPath(String rule, String path) {
    return new DefiniteFailure(Failure.Code.BAD_PATH, rule + ": " + printable(path));
  }

  /** Shortens a path for a message, and replaces control characters. */
  private static String printable(String path) {
    StringBuilder out = new StringBuilder();
    path.codePoints()
        .limit(60)
        .forEach(c ->
            out.appendCodePoint(ObjectKeys.isAllowedInName(c) && Character.isDefined(c) ? c : '?'));
    return path.codePointCount(0, path.length()) > 60 ? out + ".." : out.toString();
  }

  boolean isRoot() {
    return names.isEmpty();
  }

  int depth() {
    return names.size();
  }

  /** The last name. The path must not be the root. */
  String name() {
    return names.get(names.size() - 1);
  }

  CheckedPath parent() {
    return prefix(names.size() - 1);
  }

  CheckedPath prefix(int depth) {
    return new CheckedPath(names.subList(0, depth));
  }

  /** Some path whose parent is this one. */
  CheckedPath inside() {
    return resolve("");
  }

  /** The path of an entry of this folder. It does not check the name. */
  CheckedPath resolve(String name) {
    List<String> more = new ArrayList<>(names);
    more.add(name);
    return new CheckedPath(List.copyOf(more));
  }

  /** Whether this is {@code other} or lies below it. */
  boolean isWithin(CheckedPath other) {
    return depth() >= other.depth() && names.subList(0, other.depth()).equals(other.names);
  }

  /** The path of something in this folder. */
  String child(String name) {
    return isRoot() ? "/" + name : this + "/" + name;
  }

  static int utf8Bytes(String name) {
    int bytes = 0;
    for (int at = 0; at < name.length(); ) {
      int c = name.codePointAt(at);
      bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
      at += Character.charCount(c);
    }
    return bytes;
  }

  int bytes() {
    return names.stream().mapToInt(n -> 1 + utf8Bytes(n)).sum();
  }

  @Override
  public String toString() {
    return "/" + String.join("/", names);
  }
}
