// SPDX-License-Identifier: Apache-2.0
package sandstore.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** The log of a process that has no folder. Its platform collects the standard error. */
public final class ConsoleLog {
  private ConsoleLog() {}

  /** Writes warnings and errors to the standard error, also those of java.util.logging. */
  public static void open() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      LogLine format = new LogLine();
      var appender =
          new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
              System.err.writeBytes(format.of(event));
            }
          };
      context.reset();
      appender.setContext(context);
      appender.start();
      context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    }
    LogFile.level("", "WARN");
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }
}
