package sandstore.shell;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The standard streams and their encoding. */
final class Streams {
  private Streams() {}

  static PrintStream err() {
    return new PrintStream(new FileOutputStream(FileDescriptor.err), false, charset());
  }

  /**
   * The charset of the locale. ASCII is replaced by UTF-8, because systems without a locale report
   * ASCII.
   */
  static Charset charset() {
    Charset ofLocale = localeCharset();
    return ofLocale.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : ofLocale;
  }

  /** Java decodes arguments and file names with it. */
  static Charset localeCharset() {
    String name = System.getProperty("native.encoding", "UTF-8");
    return Charset.isSupported(name) ? Charset.forName(name) : StandardCharsets.UTF_8;
  }

  /** True if standard input and standard output are a terminal. */
  @SuppressWarnings("SystemConsoleNull") // the code below handles the change of Java 22
  static boolean terminal() {
    java.io.Console console = System.console();
    if (console == null) {
      return false;
    }
    try {
      // Since Java 22 a console may have no terminal.
      return (boolean) java.io.Console.class.getMethod("isTerminal").invoke(console);
    } catch (NoSuchMethodException olderJava) {
      return true;
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("Console.isTerminal failed", e);
    }
  }
}
