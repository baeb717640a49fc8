// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.work;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Locale;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.Style;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.Puzzle;

/**
 * The student to whom work belongs. The id is in each recording, and selects the variant of each
 * puzzle.
 *
 * @param id in lower case, as {@link #of} returns it; empty outside an assignment
 */
public record Student(String id) {
  /** A learner who has started no assignment. */
  public static final Student NONE = new Student("");

  private static final int MAX_LENGTH = 200;

  /** Blanks, invisible characters, and the dot that {@link #of} puts in place of some of them. */
  private static final CharMatcher AROUND =
      CharMatcher.whitespace()
          .or(CharMatcher.anyOf("\u00b7"))
          .or(CharMatcher.forPredicate(c -> Character.getType(c) == Character.FORMAT));

  /**
   * Removes what is invisible around an id, for a comparison with a roster. {@link #of} must keep
   * it, because it is part of the id that has selected the variants of a recording.
   */
  public static String trim(String id) {
    return AROUND.trimFrom(id);
  }

  /** Ids that differ only in case, in blanks or in the encoding of an accent are equal. */
  public static Student of(String typed) {
    String plain = Style.sanitize(Normalizer.normalize(typed, Normalizer.Form.NFKC));
    String id = CharMatcher.whitespace().trimAndCollapseFrom(plain, ' ').toLowerCase(Locale.ROOT);
    return new Student(Ascii.truncate(id, MAX_LENGTH, ""));
  }

  /** The student of this home. */
  public static Student in(Path home) {
    try {
      return Files.exists(file(home)) ? of(Files.readString(file(home)).strip()) : NONE;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path file(Path home) {
    return LabHome.privateFile(home, "student");
  }

  /** All later work in this home belongs to this student. */
  public void saveIn(Path home) throws IOException {
    LabHome.replace(file(home), (id + "\n").getBytes(UTF_8));
  }

  public boolean isKnown() {
    return !id.isEmpty();
  }

  /** A number from 1 to the limit that depends only on the id and the name. */
  public int variant(String name, int limit) {
    return 1 + Math.floorMod(Hashing.sha256().hashString(id + "\n" + name, UTF_8).asLong(), limit);
  }

  /** Whether this is the student's own variant. A lesson has only one. */
  public boolean hasVariant(Lesson lesson, int seed) {
    return !isKnown() || !lesson.isPuzzle() || seed == variant(lesson.id(), Puzzle.MAX_SEED);
  }

  /** The private folder of this student in a home. It need not exist. */
  Path folder(Path home) {
    String name = Hashing.sha256().hashString(id, UTF_8).toString().substring(0, 16);
    return LabHome.privateFile(home, "students").resolve(name);
  }
}
