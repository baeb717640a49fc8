package sandstore.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** The log file and the log levels of this process. */
public final class LogFile {
  private static final long MAX_BYTES = 4 << 20;

  private LogFile() {}

  /**
   * Sets up logging, also for java.util.logging. Call it before the first logger is created.
   *
   * @param keep true appends to the file and keeps two older files of about 4 MiB; false truncates
   *     it
   * @param root the lowest level that is written, such as {@code INFO}
   * @param others levels by prefix of the logger name
   */
  public static void open(Path file, boolean keep, String root, Map<String, String> others) {
    LogConfigurator.install(
        context -> {
          FileAppender<ILoggingEvent> appender =
              keep ? new RollingFileAppender<>() : new FileAppender<>();
          appender.setFile(file.toString());
          appender.setAppend(keep);
          if (appender instanceof RollingFileAppender<ILoggingEvent> rolling) {
            rotateWhenFull(rolling, context);
          }
          return appender;
        },
        root);
    others.forEach(LogFile::level);
  }

  /** Like {@link #open(Path, boolean, String, Map)}, for a stream. */
  public static void open(OutputStream out, String root, Map<String, String> others) {
    LogConfigurator.install(
        context -> {
          OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
          appender.setContext(context);
          appender.setOutputStream(out);
          return appender;
        },
        root);
    others.forEach(LogFile::level);
  }

  private static void rotateWhenFull(
      RollingFileAppender<ILoggingEvent> appender, LoggerContext context) {
    var rotation = new LogRotation();
    rotation.setParent(appender);
    rotation.start();
    appender.setRollingPolicy(rotation);
    var full = new SizeBasedTriggeringPolicy<ILoggingEvent>();
    full.setContext(context);
    full.setMaxFileSize(new FileSize(MAX_BYTES));
    full.setCheckIncrement(Duration.buildBySeconds(1));
    full.start();
    appender.setTriggeringPolicy(full);
  }

  /**
   * Sets the level of a logger and of its descendants.
   *
   * @param logger empty for the root logger
   * @param level such as {@code DEBUG}
   * @return the previous level; empty if the process does not use Logback
   */
  public static String level(String logger, String level) {
    if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      return "";
    }
    ch.qos.logback.classic.Logger found =
        context.getLogger(logger.isEmpty() ? org.slf4j.Logger.ROOT_LOGGER_NAME : logger);
    String before = found.getEffectiveLevel().toString();
    found.setLevel(Level.toLevel(level));
    return before;
  }
}
