// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Collects the errors that the shell logs during a test. */
public final class LoggedErrors extends AppenderBase<ILoggingEvent>
    implements BeforeEachCallback, AfterEachCallback {
  private final Logger shell = (Logger) LoggerFactory.getLogger("sandstore.shell");
  private final List<String> messages = new CopyOnWriteArrayList<>();

  @Override
  public void beforeEach(ExtensionContext test) {
    start();
    shell.addAppender(this);
  }

  @Override
  public void afterEach(ExtensionContext test) {
    shell.detachAppender(this);
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (event.getLevel().isGreaterOrEqual(Level.ERROR) && event.getThrowableProxy() != null) {
      messages.add(event.getFormattedMessage());
    }
  }

  /** Waits for an error that contains this text and has a stack trace. */
  public void expect(String text) {
    Awaitility.await()
        .untilAsserted(() -> assertThat(messages).anyMatch(message -> message.contains(text)));
  }
}
