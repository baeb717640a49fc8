package sandstore.lab.text;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** File types that users often pass instead of a text file. A pattern matches their first bytes. */
enum FileKind {
  GZIP("\u001f\u008b", "is compressed with gzip", "unpack it first: gzip -dc %1$s > NEW-FILE"),
  ZSTD("\\(\u00b5/\u00fd", "is compressed with zstd", "unpack it first: zstd -dc %1$s > NEW-FILE"),
  XZ("\u00fd7zXZ", "is compressed with xz", "unpack it first: xz -dc %1$s > NEW-FILE"),
  BZIP2("BZh.1AY&", "is compressed with bzip2", "unpack it first: bzip2 -dc %1$s > NEW-FILE"),
  ZIP(
      "PK\u0003\u0004",
      "is a zip archive or an office document",
      "unpack it, or save the document as plain text"),
  PDF("%PDF-", "is a PDF", "copy its text into a plain text file"),
  RTF("\\{\\\\rtf", "is rich text (RTF), not plain text", "save it again as plain text"),
  WEB_PAGE(
      "<!doctype html",
      "is a web page, not the file that the page shows",
      "download the raw file instead");

  private static final int MAGIC_BYTES = 16;

  private final Pattern magic;
  private final String problem;
  private final String hint;

  FileKind(String magic, String problem, String hint) {
    this.magic = Pattern.compile(magic, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    this.problem = problem;
    this.hint = hint;
  }

  /**
   * @throws BadTextException if it is one of these
   */
  static void requireText(String name, byte[] bytes) {
    int length = Math.min(MAGIC_BYTES, bytes.length);
    String first = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    for (FileKind kind : values()) {
      if (kind.magic.matcher(first).lookingAt()) {
        throw new BadTextException(name, kind.problem, kind.hint.formatted(quoted(name)));
      }
    }
  }

  /** Quotes a file name for a shell. */
  static String quoted(String name) {
    return name.matches("[\\w./-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
  }
}
