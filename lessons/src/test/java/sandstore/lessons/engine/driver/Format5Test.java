// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.Learner;

/** A lesson whose commands take values, and whose task states its commands once. */
@Tag("slow")
final class Format5Test {
  private static final String LESSON =
      """
      ---
      format: 5
      id: values
      title: Values
      topology: raft
      concepts: [leader]
      sources: [Raft 5]
      ---
      ## One
      ```lab
      mkdir /led-by-{leader}
      ```
      ```ask id=count
      How many of three are a majority?
      a) One
      b) Two
      answer: b
      because: More than half.
      ```
      ```try id=alone
      Kill both followers, and try to write.
      check dead: nodes.filter(n, n.alive).size() == 1
      step dead: kill {nodes.filter(n, n.id != leader).map(n, n.id)}
      check tried: seen('OperationFailed', event.path == '/a') || seen('OperationUnknown', event.path == '/a')
      step tried: ! mkdir /a --at {leader} --timeout 1s
      ```
      """;

  @TempDir private Path home;

  @Test
  void itsStepsAreItsHintsAndItsSolution() throws IOException {
    Files.writeString(home.resolve("values.md"), LESSON);
    try (Lab lab = new LocalLab(TestNodes.withoutElections(home))) {
      Learner learner = new Learner(lab);
      assertThat(learner.types("lesson lint values.md")).isEqualTo("no mistakes");
      assertThat(learner.types("lesson start values.md --leader node2; b; hint"))
          .contains(
              "the lesson types  mkdir /led-by-node2",
              "Right. You said b) Two",
              "kill node1,node3");
      assertThat(learner.types("kill node1,node3; hint")).contains("mkdir /a --at node2");
      assertThat(learner.types("skip")).contains("the lesson has done it", "── done");
      assertThat(learner.types("lesson quit; lesson test values.md")).contains("1 of 1 path");
    }
  }

  @Test
  void aMisspeltValueIsAMistake() throws IOException {
    Files.writeString(home.resolve("values.md"), LESSON.replace("--at {leader}", "--at {laeder}"));
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      assertThat(new Learner(lab).types("lesson lint values.md"))
          .contains("values.md:25:1", "laeder");
    }
  }
}
