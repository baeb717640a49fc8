// SPDX-License-Identifier: Apache-2.0
package sandstore.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Ends Logback's search for a configuration in the processes of Sandstore. Logback finds this class
 * as a service. In any other program, it does nothing.
 */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
  private static volatile boolean ownProcess;

  @Override
  public ExecutionStatus configure(LoggerContext loggers) {
    if (!ownProcess) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    loggers.getStatusManager().add(new NopStatusListener()); // or Logback prints its warnings
    loggers.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /** Starts Logback without any output. Call it before the first logger is created. */
  public static void startSilent() {
    ownProcess = true;
    var unused = LoggerFactory.getILoggerFactory();
  }

  /** Sends all log lines to one new appender, also those of java.util.logging. */
  static void install(
      Function<LoggerContext, OutputStreamAppender<ILoggingEvent>> factory, String rootLevel) {
    startSilent();
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers) {
      loggers.reset();
      var root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
      root.setLevel(Level.toLevel(rootLevel));
      OutputStreamAppender<ILoggingEvent> appender = factory.apply(loggers);
      appender.setContext(loggers);
      appender.setName("sandstore");
      appender.setEncoder(new LogLine());
      appender.start();
      root.addAppender(appender);
    }
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }
}
