// SPDX-License-Identifier: Apache-2.0
package sandstore.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LogFileTest {
  private final Logger logger = LoggerFactory.getLogger("sandstore.node.Store");
  private Path file;

  @BeforeEach
  void chooseAPathThatIsNoValidPattern(@TempDir Path folder) {
    file = folder.resolve("100% (a[/node1.log");
  }

  @AfterEach
  void close() {
    ((LoggerContext) LoggerFactory.getILoggerFactory()).reset();
  }

  @Test
  void aLineHasTimeLevelThreadAndTheLoggersLastName() {
    open(true);
    logger.warn("{} is {}", "disk", "full");

    assertThat(file)
        .content()
        .matches(
            "\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3} WARN  \\[.+] Store: disk is full\n");
  }

  @Test
  void whatWasThrownFollows() {
    open(true);
    logger.error("oops", new IllegalStateException("broken"));

    assertThat(file)
        .content()
        .contains(
            "Store: oops\njava.lang.IllegalStateException: broken", "at sandstore.log.LogFileTest");
  }

  @Test
  void rotatesAFullFileAndKeepsTwo() {
    for (int i = 1; i <= 4; i++) {
      open(true); // the first line checks the size
      logger.info("line {}{}", i, " ".repeat(4 << 20));
    }

    assertThat(file).content().contains("line 4").doesNotContain("line 3");
    assertThat(Path.of(file + ".1")).content().contains("line 3");
    assertThat(Path.of(file + ".2")).content().contains("line 2");
    assertThat(file.getParent().toFile().list()).hasSize(3);
  }

  @Test
  void appendsOrTruncates() {
    open(true);
    logger.info("first");
    open(true);
    logger.info("second");
    assertThat(file).content().contains("first", "second");

    open(false);
    logger.info("third");
    assertThat(file).content().contains("third").doesNotContain("second");
  }

  @Test
  void ourProcessesReadNoOtherConfiguration() throws JoranException {
    LogConfigurator.startSilent();
    var context = new LoggerContext();
    new ContextInitializer(context).autoConfig();

    assertThat(context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders()).isExhausted();
  }

  private void open(boolean keep) {
    LogFile.open(file, keep, "INFO", Map.of());
  }
}
