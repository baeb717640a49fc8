// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.shell.web.Browser.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a phone, no text of the live page is too small or covers another. */
@Tag("slow")
final class PhoneTextTest {
  @TempDir Path folder;

  @Test
  void eachViewOfNineNodesIsReadable() throws IOException {
    String check = Files.readString(SiteReader.CHECK) + "\nreturn checkTexts().filter(Boolean)";
    try (Browser browser = Browser.withReducedMotion();
        WebLab web = new WebLab(folder)) {
      web.ok("up raft --nodes 9 --pace slow; put --text hello /hello; kill follower");
      browser.resize(390, 844);
      browser.open(web.acting);
      browser.awaitText("#nodes", "✖");
      for (String view : List.of("Overview", "Logs", "Messages", "Chunks", "Metrics", "Links")) {
        browser.click(view);
        browser.awaitText("#tabs [aria-pressed=true]", view);
        eventually(() -> assertThat((List<?>) browser.run(check)).as(view).isEmpty());
      }
    }
  }
}
