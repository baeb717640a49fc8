// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.lessons.engine.trial.LessonTrial;

/** Plays and draws the lessons that {@link EveryCardTest} cannot play inside this JVM. */
@Tag("slow")
@OnProcesses
final class EveryCardOnProcessesTest {
  @TempDir static Path scratch;

  @TestFactory
  Stream<DynamicTest> lessonsThatNeedProcesses() {
    return EveryCardTest.play(
        scratch,
        1,
        lesson -> LessonTrial.needsProcesses(lesson) && !LessonTrial.needsIdleProcessors(lesson));
  }

  /** Their load must be the only one on the machine. */
  @TestFactory
  @Tag("alone")
  Stream<DynamicTest> lessonsWithLoad() {
    return EveryCardTest.play(scratch, 1, LessonTrial::needsIdleProcessors);
  }
}
