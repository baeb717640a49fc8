// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.reflect.Reflection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.jline.reader.LineReaderBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.Lab;
import sandstore.lab.LabSession;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.shell.keyboard.InputTokens;
import sandstore.shell.view.Selection;
import sandstore.shell.view.Stories;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;

/**
 * Types into a picture of three nodes. Its lab only records the commands, and the test sets the
 * time.
 */
@Tag("slow")
final class ViewInputTest {
  @TempDir Path home;
  private final List<String> ran = new CopyOnWriteArrayList<>();
  private final List<String> scrollback = new CopyOnWriteArrayList<>();

  /** The commands {@code wait} and {@code clock next} wait for it. */
  private final CountDownLatch release = new CountDownLatch(1);

  private Lab lab;
  private CommandBar bar;
  private ViewSession session;
  private long millis;

  @BeforeEach
  void open() {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
    LabSession recording =
        Reflection.newProxy(
            LabSession.class,
            (proxy, method, arguments) ->
                method.getName().equals("run")
                    ? run((String) arguments[0])
                    : method.invoke(lab, arguments));
    bar =
        new CommandBar(
            recording,
            "xterm",
            terminal -> LineReaderBuilder.builder().terminal(terminal).build(),
            scrollback::add);
    session =
        new ViewSession(Stories.calm()::now, bar, ViewOptions.of("all", Theme.DARK), () -> millis);
  }

  @AfterEach
  void close() {
    release.countDown();
    bar.close();
    lab.close();
  }

  private CommandResult run(String line) throws InterruptedException {
    ran.add(line);
    if (line.equals("wait") || line.equals("clock step")) {
      release.await();
    }
    return line.equals("wait") ? new CommandResult(1, "it gave up", "") : CommandResult.OK;
  }

  private void type(String keys, long gapMillis) {
    InputTokens.of(keys)
        .forEach(token -> {
          session.accept(KeyReader.read(token));
          pass(gapMillis);
        });
  }

  private void pass(long time) {
    millis += time;
    session.idle();
  }

  private void until(BooleanSupplier condition) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> {
          pass(1_000);
          return condition.getAsBoolean();
        });
  }

  private boolean shows(String text) {
    return String.join("\n", session.draw(new FrameSize(80, 24), session.advance()).lines())
        .contains(text);
  }

  @ParameterizedTest
  @CsvSource({"0,''", "150,''", "450,''", "0,n", "150,n", "450,n", "150,l"})
  void noCommandActsAsKeys(long gapMillis, String selects) {
    for (String command : lab.commands()) {
      if (command.matches("[a-pr-z].+")) { // q leaves
        type(selects, 5_000);
        Selection selected = session.options().selection();
        type(command + " ", gapMillis);
        pass(5_000);
        assertThat(bar.editor().begun()).isEqualTo(command + " ");
        assertThat(session.options().selection()).isEqualTo(selected);
        type("\033", 5_000);
      }
    }
    assertThat(scrollback).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"what if", "name it", "find", "node1", "ok fine", "df -h", "kil\033[Il"})
  void otherWordsDoNotActEither(String text) {
    type("n", 5_000);
    type(text, 120);
    pass(5_000);
    assertThat(scrollback).isEmpty();
    assertThat(bar.editor().begun()).isEqualTo(text.replace("\033[I", ""));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 300, 700})
  void quickKeysStillAct(long gapMillis) {
    type("nk", gapMillis);
    until(() -> !session.isBusy());
    assertThat(ran).containsExactly("kill node1");
  }

  @Test
  void aWriteFollowsTheStopOfTheClock() {
    type("Hf", 0);
    until(() -> !session.isBusy());
    assertThat(ran).map(line -> line.substring(0, 10)).containsExactly("clock stop", "put --text");
  }

  @Test
  void aWordThatArrivesWithEscapeBeginsThePromptsLine() {
    type("\033st", 0);
    assertThat(session.options().mode()).isEqualTo(ViewOptions.Mode.LEAVING);
    assertThat(session.leave()).isEqualTo("st");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n", ":", "/", "?"})
  void aKeyWithoutAMeaningChangesNothing(String before) {
    type(before, 5_000);
    ViewOptions options = session.options();
    for (String code : InputTokens.keysWithoutMeaningInViews()) {
      type(code, 5_000);
      assertThat(session.options()).as(code.replace('\033', '^')).isEqualTo(options);
      assertThat(bar.editor().begun()).isEmpty();
    }
    assertThat(scrollback).isEmpty();
  }

  @Test
  void eachCommandThatArrivesWithEscapeReachesTheLine() {
    type(":", 0);
    for (String command : lab.commands()) {
      if (command.length() > 1) {
        type("\033" + command, 600);
        assertThat(bar.editor().begun()).isEqualTo(command);
      }
    }
    assertThat(scrollback).isEmpty();
  }

  @Test
  void aCommandAfterEscapeReturnsToTheLine() {
    type(":rm\033status\r", 100);
    until(() -> !ran.isEmpty());
    assertThat(ran).containsExactly("status");
  }

  @Test
  void typingIsShownWhileACommandRuns() {
    type(":wait\r\rlog\r\tstat", 0);
    until(() -> shows(": stat") && shows("then: log"));
    assertThat(ran).doesNotContain("log");
    release.countDown();
    until(() -> ran.equals(List.of("wait", "log")));
    assertThat(shows("it gave up")).isTrue();
  }

  @Test
  void aCommandThatEndsAfterTheViewIsReportedAtThePrompt() {
    type(":wait\rlog\r", 0);
    until(() -> shows("then: log"));
    bar.close();
    release.countDown();
    await().until(() -> scrollback.toString().contains("it gave up"));
    assertThat(scrollback).contains("not run: log");
  }

  @Test
  void eachStepCountsInItsOrder() {
    List<String> lines = new ArrayList<>(Collections.nCopies(30, "clock step"));
    lines.add(10, "kill node1");
    lines.forEach(bar.actions()::run);
    release.countDown();
    until(() -> !session.isBusy());
    assertThat(ran).isEqualTo(lines);
  }

  @Test
  void aControlOvertakesAWaitingActionAndDropsTheSteps() {
    List.of("wait", "clock step", "heal", "clock run").forEach(bar.actions()::run);
    until(() -> ran.contains("clock run"));
    release.countDown();
    until(() -> !session.isBusy());
    assertThat(ran).containsExactlyInAnyOrder("wait", "clock run", "heal");
  }
}
