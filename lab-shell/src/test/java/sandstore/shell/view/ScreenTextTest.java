package sandstore.shell.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.Frame;

/** A screen says what happened, and cuts nothing that a learner needs. */
class ScreenTextTest {
  private static String draw(String view, String size, Scene scene) {
    ViewOptions options = ViewOptions.of(view, Theme.DARK);
    return String.join("\n", Frame.draw(FrameSize.of(size), scene.now(), options, 0).lines());
  }

  @Test
  void anEntryAnswersTheWriteAndNotALaterRead() {
    Scene scene = Stories.calm().succeeded("put", "/a.txt", 5).succeeded("get", "/b", 5);
    assertThat(draw("log", "120x40", scene)).contains("client's put /a.txt").doesNotContain("/b");
  }

  @Test
  void aCallOfTheClientHasItsName() {
    Scene scene = Scene.five().received(7, "client", "node1", "CommitFile");
    assertThat(draw("messages", "80x24", scene)).contains("commit the file");
  }

  @Test
  void deadNodesAreFaults() {
    Scene scene = Scene.five().killed("node4").killed("node5");
    assertThat(draw("overview", "80x24", scene)).contains("2 dead").doesNotContain("no faults");
  }
}
