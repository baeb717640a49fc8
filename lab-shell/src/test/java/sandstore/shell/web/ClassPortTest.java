// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A presenter in Chromium, and a student in Firefox on the class's port with TLS. */
@Tag("slow")
final class ClassPortTest {
  private static final String SERVE = "serve web --bind 127.0.0.1";

  @TempDir Path folder;

  @Test
  void aVoteCountsOnceAndOnlyItsButtonClosesIt() {
    try (Browser presenter = Browser.withReducedMotion();
        Browser student = Browser.firefox();
        WebLab web = new WebLab(folder)) {
      web.lab.showCards(true);
      web.ok("drill --seed 7 --present");
      String room = web.links(SERVE).get(0);
      assertThat(room).startsWith("https://127.0.0.1:");
      presenter.open(web.acting);
      student.open(room);
      student.awaitText("#ballots", "0 votes");

      presenter.find(".choices button:enabled").click();
      student.awaitText("#ballots", "1 vote", "anonymous");

      web.ok("serve stop");
      student.awaitText("#problem", "not live");
      student.find(".choices button:enabled").click();
      student.awaitText("#ballots", "Your vote was not counted; tap again.");
      web.ok("serve web; " + SERVE);
      student.awaitText("#problem", "connected again");
      student.press("b");
      student.awaitText("#ballots", "2 votes", "Your answer is b.");

      presenter.awaitText("#ballots", "2 votes");
      presenter.click("Reveal");
      student.find(".tally .right");
    }
  }
}
