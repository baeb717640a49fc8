// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.Frame;

class NodeFaultPictureTest {
  private static String picture(Scene scene) {
    ViewOptions options = ViewOptions.of("all", Theme.DARK);
    return String.join("\n", Frame.draw(new FrameSize(120, 30), scene.now(), options, 0).lines());
  }

  private static Scene limitedDisks(int nodes) {
    Scene scene = Scene.five();
    for (int i = 1; i <= nodes; i++) {
      scene.reports("lab", "fault_set { node_rule { node: 'node" + i + "' disk_limit: 10 } }");
    }
    return scene;
  }

  @Test
  void aLimitedDiskShowsItsLimit() {
    assertThat(picture(limitedDisks(1))).contains("node1 disk 10/s").doesNotContain("disk slow");
  }

  @Test
  void aFaultOfSeveralNodesIsStatedOnce() {
    assertThat(picture(limitedDisks(3)))
        .contains("disk 10/s on 3 nodes", "10 chunks/s (also node2 and node3)");
    assertThat(picture(limitedDisks(5))).contains("each disk has a limit of 10 chunks/s");
  }

  @Test
  void differentClocksAreNotMerged() {
    Scene scene = Scene.five();
    scene.reports("lab", "fault_set { node_rule { node: 'node2' skew_millis: 600000 } }");
    scene.reports("lab", "fault_set { node_rule { node: 'node3' skew_millis: 3600000 } }");
    assertThat(picture(scene)).contains("node2: its clock is 10 min ahead").doesNotContain("(also");
  }

  @Test
  void aStateOfSeveralNodesIsInThePlural() {
    Scene scene = Scene.five();
    scene.reports("node1", "draining_set { index: 100 node: 'node2' on: true }");
    scene.reports("node1", "draining_set { index: 101 node: 'node3' on: true }");
    assertThat(picture(scene)).contains("node2 and node3 are draining");
  }

  @Test
  void aNodeThatReachesOthersIsNotCutOff() {
    Scene scene = Scene.five().cut("node1", "node3").cut("node3", "node1");
    assertThat(picture(scene)).contains("link cut").doesNotContain("cut off");
  }
}
