package sandstore.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** The log file and the log levels of this process. */
public final class LogFile {
  private static final String APPENDER = "sandstore";
  private static final long MAX_BYTES = 4 << 20;

  private static volatile @Nullable LogFile current;

  private final Path file;
  private final boolean keep;
  private final Map<String, String> levels;

  private LogFile(Path file, boolean keep, Map<String, String> levels) {
    this.file = file;
    this.keep = keep;
    this.levels = levels;
  }

  /**
   * Sets up logging, also for java.util.logging. Call it before the first logger is created.
   *
   * @param keep true appends to the file and keeps two older files of 4 MiB; false truncates it
   * @param root the lowest level that is written, such as {@code INFO}
   * @param others levels by prefix of the logger name
   */
  public static void open(Path file, boolean keep, String root, Map<String, String> others) {
    Map<String, String> levels = new TreeMap<>(others);
    levels.put(org.slf4j.Logger.ROOT_LOGGER_NAME, root);
    LogFile configured = new LogFile(file, keep, levels);
    boolean again = current != null;
    current = configured;
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
        && (again
            || context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).getAppender(APPENDER)
                == null)) {
      context.reset(); // ends the earlier file, or a configuration that Logback has found itself
      configured.configure(context);
    }
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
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

  /** Returns the configuration from {@link #open}; null before that call. */
  static @Nullable LogFile configured() {
    return current;
  }

  void configure(LoggerContext context) {
    AppendOnlyAppender appender = new AppendOnlyAppender(file, keep, MAX_BYTES);
    appender.setContext(context);
    appender.setName(APPENDER);
    appender.start();
    levels.forEach((name, level) -> context.getLogger(name).setLevel(Level.toLevel(level)));
    context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).addAppender(appender);
  }
}
