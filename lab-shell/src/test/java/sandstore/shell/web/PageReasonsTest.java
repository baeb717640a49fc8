// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page and a replay show why a node answered a message as it did. */
@Tag("slow")
final class PageReasonsTest {
  private static final String REASON = "node3 votes for node2";

  @Test
  void aClickOnAMessageShowsItsReason(@TempDir Path folder) {
    try (Browser browser = new Browser();
        WebLab web = new WebLab(folder)) {
      web.ok(
          "up raft --pace manual; kill node1; elect node2; wait held.size() == 1 within 30s; step");
      browser.open(web.acting);
      clickTheVote(browser);
      web.ok("export run.html"); // step returns before the vote, but the page has shown it now

      browser.open(folder.resolve("run.html").toUri().toString());
      browser.find("input[type=range]").sendKeys(Keys.END);
      clickTheVote(browser);
    }
  }

  private static void clickTheVote(Browser browser) {
    browser.click("Messages");
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(() -> browser.find("#messages [title*='" + REASON + "']").click());
    browser.awaitText("#details", REASON, "Raft 5.4.1");
  }
}
