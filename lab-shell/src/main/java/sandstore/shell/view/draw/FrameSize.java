package sandstore.shell.view.draw;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** The size of a frame, in cells. */
public record FrameSize(int columns, int rows) {
  private static final Pattern FORM = Pattern.compile("(\\d{1,3})x(\\d{1,3})");

  /**
   * Reads a size.
   *
   * @throws UsageException if the text is not like {@code 120x40}
   */
  public static FrameSize of(String typed) {
    Matcher m = FORM.matcher(typed);
    if (!m.matches()) {
      throw new UsageException(
          Style.sanitize(typed) + " is not a size", "give columns x rows, as in 120x40");
    }
    return new FrameSize(Integer.parseInt(m.group(1)), Integer.parseInt(m.group(2)));
  }
}
