package sandstore.node.journal;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;

/**
 * Renames files whose names have digits other than 0 to 9.
 *
 * <p>The first release used the digits of the machine's locale in file names. About eighty locales
 * have their own digits, for example Persian, Arabic and Bengali. A folder can mix several scripts.
 */
public final class LocaleDigits {
  private static final char UNREADABLE = '\uFFFD';
  private static final int BUFFER_BYTES = 64 << 10;

  private LocaleDigits() {}

  /**
   * Renames the files in numeric order, and forces the folder. After a crash, the next call renames
   * the rest.
   *
   * <p>If a file exists under both names, one must be a prefix of the other. The longer one is
   * kept, because these files only grow.
   *
   * @param what the part to name in a {@link QuarantinedException}
   * @param isName selects the files, by their new names
   * @throws QuarantinedException if neither of two such files is a prefix of the other; both stay
   * @throws IOException also if the machine's character set cannot express a name in the folder
   */
  public static void replace(Disk disk, Path folder, String what, Predicate<String> isName)
      throws IOException {
    List<String> names = disk.list(folder);
    for (String name : names) {
      if (name.indexOf(UNREADABLE) >= 0) {
        throw new IOException(
            "the folder %s has a file name that needs UTF-8; nothing was changed.".formatted(folder)
                + " Set the environment variable LC_ALL to C.UTF-8 and start again");
      }
    }
    List<String> foreign =
        names.stream()
            .filter(name -> !latin(name).equals(name) && isName.test(latin(name)))
            .sorted(
                Comparator.comparing((String name) -> latin(name).length())
                    .thenComparing(LocaleDigits::latin))
            .toList();
    for (String name : foreign) {
      rename(disk, folder.resolve(name), folder.resolve(latin(name)), what);
    }
    if (!foreign.isEmpty()) {
      disk.forceFolder(folder);
    }
  }

  /** The same name with each decimal digit, of whatever script, as one of 0 to 9. */
  static String latin(String name) {
    StringBuilder latin = new StringBuilder(name.length());
    for (int c : name.codePoints().toArray()) {
      latin.appendCodePoint(Character.isDigit(c) ? '0' + Character.digit(c, 10) : c);
    }
    return latin.toString();
  }

  private static void rename(Disk disk, Path from, Path to, String what) throws IOException {
    if (disk.exists(to)) {
      if (!haveEqualPrefix(disk, from, to)) {
        throw new QuarantinedException(
            what,
            "the files %s and %s have the same number and other contents; move the wrong one away"
                .formatted(from.getFileName(), to.getFileName()));
      }
      if (disk.size(from) <= disk.size(to)) {
        disk.delete(from);
        return;
      }
    }
    disk.rename(from, to);
  }

  /** Whether the files are equal up to the end of the shorter one. */
  private static boolean haveEqualPrefix(Disk disk, Path one, Path other) throws IOException {
    long common = Math.min(disk.size(one), disk.size(other));
    try (DiskFile a = disk.open(one, Disk.Mode.READ);
        DiskFile b = disk.open(other, Disk.Mode.READ);
        InputStream left = new BufferedInputStream(a.input(), BUFFER_BYTES);
        InputStream right = new BufferedInputStream(b.input(), BUFFER_BYTES)) {
      for (long i = 0; i < common; i++) {
        if (left.read() != right.read()) {
          return false;
        }
      }
      return true;
    }
  }
}
