package sandstore.shell.line;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSession;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.attach.AttachedLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.shell.Sums;

/** A second person, at a screen of 80x24, in a lab that was there before. */
class AttachedPromptTest {
  @TempDir Path home;

  private Lab lab;
  private PromptDriver person;

  @BeforeEach
  void start() throws Exception {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
    new AttachServer(lab).open();
    person = new PromptDriver(AttachedLab.connect(home, home), home);
  }

  @AfterEach
  void stop() throws IOException {
    lab.close();
    person.close();
  }

  @Test
  void whatIsTypedRunsThereAndToLeaveEndsNothing() throws IOException {
    String host = "process " + ProcessHandle.current().pid();
    person.sees("attached to the lab of " + host + "; Ctrl-D leaves it");
    person.types("help doc\t\r");
    person.sees("Says what is wrong with this machine");
    person.types("\u0004");
    person.leaves();
    person.sees("left the lab of " + host);
    assertThat(lab.run("help", reply -> {})).isEqualTo(CommandResult.OK);
  }

  @Test
  void aLessonThatIsTakenThereIsSeenHere() throws IOException {
    Sums.in(home);
    assertThat(lab.run("lesson start sums.md", reply -> {})).isEqualTo(CommandResult.OK);
    person.sees("sums 1/4 ?");
    assertThat(lab.run("a", reply -> {})).isEqualTo(CommandResult.OK);
    person.sees("sums 2/4 > next");
    person.types("\t\r");
    person.sees("Do something.");
    person.sees("sums 3/4 > up raft");
    lab.broadcast(new Reply.Note("sent to all"));
    person.sees("sent to all");
    person.types("up r");
    person.sees("sums 3/4 > up raft");
  }

  @Test
  void aResultSteersBothScreensAlike() throws Exception {
    Sums.in(home);
    try (LabSession attached = AttachedLab.connect(home, home)) {
      for (String line :
          List.of(
              "watch log",
              "pwd",
              "clear",
              "help kill",
              "help quorum",
              "lesson list",
              "puzzle list",
              "lesson start sums.md; task; quit")) {
        assertThat(screenResults(lab, line))
            .as(line)
            .isEqualTo(screenResults(attached, line))
            .anyMatch(asked -> !(asked instanceof ScreenResult.PrintOnly));
      }
    }
  }

  private static List<ScreenResult> screenResults(LabSession session, String line) {
    List<ScreenResult> asked = new CopyOnWriteArrayList<>();
    assertThat(session.run(line, reply -> asked.add(ScreenResult.of(reply))))
        .isEqualTo(CommandResult.OK);
    return asked;
  }

  @Test
  void theEndOfTheLabEndsTheLineThatIsTyped() throws IOException {
    person.types("put somethi");
    person.sees("put somethi");
    lab.close();
    person.leaves();
    person.sees("the lab has ended, and its cluster with it");
  }
}
