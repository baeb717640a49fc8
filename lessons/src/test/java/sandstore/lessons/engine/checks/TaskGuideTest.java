// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonReader;

class TaskGuideTest {
  private static final String DAMAGE =
      "check damaged: seen('BytesFlipped', event.node == 'node2')\nstep damaged: corrupt node1 /a; corrupt node2 /a";
  private static final String READ = "\ncheck read: seen('OperationOk', true)\nstep read: cat /a";
  private static final String TWO_DEAD =
      "check dead: !node('node4').alive && !node('node5').alive\ntype dead: kill node4 node5";
  private static final String CUT = "check cut: faults.size() > 0\ntype cut: cut node1 <-> node3";

  private static Story task(int format, String keys, String clauses) throws Exception {
    String text =
        "---\nformat: %s\nid: x\ntitle: X\ntopology: raft\n---\n## A\n\nText.\n\n## B\n\n```try id=t %s\nDo it.\n%s\n```\n"
            .formatted(format, keys, clauses);
    Lesson.Screen screen = LessonReader.read("x.md", text).screens().get(1);
    return Story.ofFive().plays(screen).reaches(screen.parts().get(0));
  }

  @Test
  void theLineLeavesOutWhatIsDone() throws Exception {
    Story story = task(3, "", TWO_DEAD + READ);
    assertThat(story.advises("t")).isEqualTo("kill node4 node5");
    assertThat(story.exits(4).advises("t")).isEqualTo("kill node5");
    assertThat(story.exits(5).advises("t")).isEqualTo("cat /a");
    assertThat(story.said).containsExactly("ticked dead");
  }

  @Test
  void aNodeThatIsCatchingUpIsNotStartedAgain() throws Exception {
    String steps =
        "check dead: !node('node4').alive\nstep dead: kill node4\ncheck back: files > 0\nstep back: start node4";
    Story story = task(3, "", steps).exits(4);
    assertThat(story.advises("t")).isEqualTo("start node4");
    assertThat(story.starts(4).advises("t")).isEmpty();
  }

  @Test
  void anotherDeadNodeIsReportedOnceAndHasARemedy() throws Exception {
    Story story = task(3, "", TWO_DEAD + READ).exits(2).exits(3);
    assertThat(story.said)
        .singleElement()
        .asString()
        .contains("needs only node4, node5 dead", "node2 was stopped");
    assertThat(story.advises("t")).isEqualTo("start node2 node3");
  }

  @Test
  void unnamedNodesAreCounted() throws Exception {
    Story story =
        task(3, "", "check dead: nodes.exists(n, !n.alive)\nstep dead: kill follower" + READ)
            .exits(4)
            .exits(2);
    assertThat(story.said).last().asString().contains("needs exactly 1 dead node");
  }

  @Test
  void aHealedFaultOfThePlanStaysADeadEnd() throws Exception {
    Story story = task(3, "", CUT + READ).cuts(1, 3).heals(1, 3).cuts(1, 3);
    assertThat(story.said).last().asString().contains("healed too early");
    assertThat(story.advises("t")).isEqualTo("retry");
    assertThat(story.reads("/a", true).said).endsWith("done t");
  }

  @Test
  void anUnaidedTaskAndOlderFormatsDoNotComment() throws Exception {
    assertThat(task(3, "aid=none", READ.strip()).exits(2).said).isEmpty();
    assertThat(task(2, "", TWO_DEAD).exits(2).said).isEmpty();
    assertThatThrownBy(() -> task(2, "", READ.strip())).hasMessageContaining("need format: 3");
  }

  @Test
  void aSolutionNamesOneVariantOfAStep() {
    List<String> steps = List.of("heal", "corrupt node2 /a; scrub now", "scrub now");
    assertThat(TaskHelp.oneVariant(steps, "")).containsExactly("heal", "scrub now");
    assertThat(TaskHelp.oneVariant(steps, steps.get(1))).containsExactly(steps.get(1));
  }

  @Test
  void anUndoneKillIsOpenUntilItIsRepeated() throws Exception {
    String dead = "check dead: nodes.exists(n, n.process == 'exited')\nstep dead: ";
    for (String line : List.of("kill node4", "kill follower")) {
      Story story = task(3, "", dead + line + READ).exits(4).starts(4);
      assertThat(story.ticks("t")).isEmpty();
      assertThat(story.advises("t")).isEqualTo(line);
      assertThat(story.exits(4).ticks("t")).containsExactly("dead");
    }
  }

  @Test
  void anUndoneSettingIsOpenUntilItIsRepeated() throws Exception {
    Story story =
        task(3, "", "check full: faults.size() > 0\nstep full: disk node1 full" + READ)
            .fillsDisk(1, true)
            .fillsDisk(1, false);
    assertThat(story.ticks("t")).isEmpty();
    assertThat(story.advises("t")).isEqualTo("disk node1 full");
    assertThat(story.fillsDisk(1, true).ticks("t")).containsExactly("full");
    assertThat(story.advises("t")).isEqualTo("cat /a");
  }

  @Test
  void aHealedCutKeepsItsTickOnlyIfThePlanHealsIt() throws Exception {
    assertThat(task(3, "", CUT + READ).cuts(1, 3).heals(1, 3).ticks("t")).isEmpty();
    String heal = "\ncheck healed: seen('FaultCleared', true)\nstep healed: heal";
    assertThat(task(3, "", CUT + heal + READ).cuts(1, 3).heals(1, 3).ticks("t"))
        .containsExactly("cut", "healed");
  }

  @Test
  void damageThatWasFlippedBackIsOpenUntilItIsRepeated() throws Exception {
    Story story = task(3, "", DAMAGE + READ).corrupts(1).corrupts(2).corrupts(2);
    assertThat(story.said).last().asString().contains("flipped the bytes back");
    assertThat(story.ticks("t")).isEmpty();
    assertThat(story.advises("t")).isEqualTo("corrupt node2 /a");
    assertThat(story.corrupts(2).ticks("t")).containsExactly("damaged");
    assertThat(story.advises("t")).isEqualTo("cat /a");
  }

  @Test
  void aHintDoesNotFlipBytesBack() throws Exception {
    assertThat(task(3, "", DAMAGE + READ).corrupts(1).advises("t")).isEqualTo("corrupt node2 /a");
  }

  @Test
  void unplannedOrNoticedDamageMayBeFlippedAgain() throws Exception {
    Story story = task(3, "", DAMAGE + READ).corrupts(3).corrupts(3);
    assertThat(story.corrupts(2).noticesDamage(2).corrupts(2).advises("t")).isEqualTo("cat /a");
  }

  @Test
  void anUnaidedTaskNeverAdvisesDamageThatCouldBeTooMuch() throws Exception {
    assertThat(task(3, "aid=none", DAMAGE + READ).corrupts(2).corrupts(2).advises("t"))
        .isEqualTo("retry");
  }
}
