// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import sandstore.lab.CommandContext;
import sandstore.lessons.work.Student;
import sandstore.lessons.work.WorkNotes;

/** A submission while the items add their files. It has no local path. */
public final class SubmissionDraft {
  private final CommandContext context;
  private final Student student;
  private final Submission.Cover cover;
  private final Set<String> lines = new LinkedHashSet<>();
  private final SortedMap<String, byte[]> files = new TreeMap<>();

  private SubmissionDraft(CommandContext context, Submission.Cover cover) {
    this.cover = cover;
    this.context = context;
    student = Student.in(context.lab().home());
    lines.add(Submission.TITLE);
    if (student.isKnown()) {
      lines.add(Submission.STUDENT + student.id());
    }
    lines.addAll(cover.lines());
  }

  /** The work on these items, from the lab's home and its working folder. */
  public static SubmissionDraft of(
      CommandContext context, List<? extends Item> items, Submission.Cover cover)
      throws IOException {
    SubmissionDraft draft = new SubmissionDraft(context, cover);
    for (Item item : items) {
      item.collect(draft);
    }
    draft.add(Submission.NAME, (String.join("\n", draft.lines) + "\n").getBytes(UTF_8));
    return draft;
  }

  public CommandContext context() {
    return context;
  }

  public Student student() {
    return student;
  }

  void add(String name, byte[] bytes) {
    files.put(name, bytes);
  }

  /** Adds a line to {@code submission.txt}, for a reader. The grader ignores it. */
  void describe(String line) {
    lines.add(line);
  }

  /** Adds the notes of an item that has no recording of its own. */
  public void addNotes(Item item, List<String> notes) throws IOException {
    add(Submission.notesOf(item), new WorkNotes(student, notes).toBytes());
  }

  /** The size of each file, by its name. */
  public SortedMap<String, Integer> sizes() {
    return Maps.transformValues(files, bytes -> bytes.length);
  }

  /** The submission as a grader will find it. */
  public HandIn asHandIn() {
    return HandIn.of(
        List.of(""), new Submission(FileTree.of(files), "", student, Optional.empty(), cover));
  }

  /** Writes the zip file, and closes the stream. */
  public void writeTo(OutputStream out) throws IOException {
    FileTree.writeZip(files, out);
  }
}
