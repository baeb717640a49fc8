// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.work;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.record.Recording;

/**
 * What a student has done, as the notes of a recording. There they share its checksums, so an
 * editor cannot change them. A program can.
 *
 * @param lines each begins with a word that says what it is
 */
public record WorkNotes(Student student, List<String> lines) {
  private static final String TITLE = "sandstore work 2";

  /**
   * Reads the notes of a recording.
   *
   * @throws UngradableException if it has none, or those of a newer lab
   */
  public static WorkNotes of(Recording recording) throws UngradableException {
    List<String> notes = recording.notes();
    if (notes.size() < 2 || !notes.getFirst().equals(TITLE)) {
      throw new UngradableException(ScreenPass.NO_WORK);
    }
    return new WorkNotes(Student.of(notes.get(1)), notes.subList(2, notes.size()));
  }

  /** The file of the same recording with these notes. */
  byte[] addTo(Recording recording) throws IOException {
    return recording.withNotes(
        Stream.concat(Stream.of(TITLE, student.id()), lines.stream()).toList());
  }

  /** The file of a recording with these notes and no event, for work without a cluster. */
  public byte[] toBytes() throws IOException {
    return addTo(Recording.empty());
  }

  /** The rest of each line that begins with this word. */
  public List<String> all(String word) {
    return lines.stream()
        .filter(line -> line.startsWith(word + " "))
        .map(line -> line.substring(word.length() + 1))
        .toList();
  }
}
