package sandstore.shell;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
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
  @SuppressWarnings("SystemConsoleNull") // since Java 25, it is null again without a terminal
  static boolean terminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }
}
