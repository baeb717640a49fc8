// SPDX-License-Identifier: Apache-2.0
package sandstore.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;

/** The log of a process that has no folder. Its platform collects the standard error. */
public final class ConsoleLog {
  private ConsoleLog() {}

  /** Writes warnings and errors to the standard error, also those of java.util.logging. */
  public static void open() {
    var console = new ConsoleAppender<ILoggingEvent>();
    console.setTarget("System.err");
    LogConfigurator.install(context -> console, "WARN");
  }
}
