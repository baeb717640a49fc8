// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.command;

import com.google.common.io.MoreFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import sandstore.lab.LabSettings;
import sandstore.lab.TrialFolder;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lessons.script.Lesson;

/**
 * The files of {@code lesson test --transcript}. The trials write them in the lab's home, and
 * {@link #close} copies them to the user's folder.
 */
record TranscriptFiles(OutputFolder folder, OutputKind kind, TrialFolder scratch)
    implements Closeable {
  /** Refuses unrelated and edited files that have the names of the transcripts. */
  static TranscriptFiles of(OutputFolder folder, List<Lesson> lessons, int times, LabSettings lab)
      throws IOException {
    OutputKind kind = OutputKind.of("lesson test --transcript", lab.home());
    for (Lesson lesson : lessons) {
      for (int run = 1; run <= times; run++) {
        folder.check(lesson.id() + "-" + run + ".txt", kind);
      }
    }
    Files.createDirectories(folder.path());
    return new TranscriptFiles(folder, kind, TrialFolder.create(lab, "transcripts"));
  }

  /** Where the trials write. */
  Path drafts() {
    return scratch.path();
  }

  @Override
  public void close() throws IOException {
    try (scratch) {
      for (Path draft : MoreFiles.listFiles(drafts())) {
        folder.file(String.valueOf(draft.getFileName()), kind).write(Files.readString(draft));
      }
    }
  }
}
