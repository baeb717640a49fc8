package sandstore.node.disk;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Assumptions;

/** Names as a machine wrote them that has digits of its own. */
public final class ForeignDigits {
  private ForeignDigits() {}

  /** The same name with other digits, which follow this zero. */
  public static String in(String name, char zero) {
    StringBuilder foreign = new StringBuilder();
    name.chars().forEach(c -> foreign.append((char) (c >= '0' && c <= '9' ? c - '0' + zero : c)));
    return foreign.toString();
  }

  /** Skips the test where a file name can hold ASCII only. */
  public static void assumeInFileNames() {
    Charset names = Charset.forName(System.getProperty("sun.jnu.encoding"));
    Assumptions.assumeTrue(
        names.newEncoder().canEncode('\u06F0'),
        () -> "file names are written in " + names + " here; set LC_ALL to C.UTF-8");
  }
}
