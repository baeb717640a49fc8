// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.command;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import sandstore.lab.LabSettings;
import sandstore.lab.output.OutputFolder;
import sandstore.lessons.engine.trial.LessonTrial;
import sandstore.lessons.script.Lesson;

/**
 * Writes the folder of {@code lesson site}. Its files are the web page, so the shell implements
 * this. Found with {@link java.util.ServiceLoader}.
 */
public interface LessonSite {
  /**
   * Plays the lessons, and writes each one as soon as it is recorded. The map lists those that are
   * written, so the folder is a whole site at any time.
   *
   * @param atOnce how many lessons of three nodes are active at a time
   * @param each gets the result of each path; calls do not overlap
   */
  void write(
      LabSettings like,
      List<Lesson> lessons,
      int atOnce,
      OutputFolder folder,
      Consumer<LessonTrial.Result> each)
      throws IOException, InterruptedException;
}
