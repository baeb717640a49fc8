package sandstore.lab.command.file;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import sandstore.client.Range;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.syntax.UsageException;

/**
 * A part of a file, written as in HTTP (RFC 9110, section 14.1.2): {@code 0-99} are the first
 * hundred bytes, {@code 100-} the rest, {@code -100} the last hundred. Offsets may have units.
 */
final class ByteRange implements ITypeConverter<Range> {
  private static final Pattern FORM = Pattern.compile("([0-9][^-]*)?-([0-9][^-]*)?");

  @Override
  public Range convert(String value) {
    return Quantities.convert(value, ByteRange::parse);
  }

  private static Range parse(String value) {
    Matcher m = FORM.matcher(value);
    if (m.matches() && m.group(1) != null) {
      long first = Quantities.size(m.group(1));
      long last = m.group(2) == null ? Long.MAX_VALUE - 1 : Quantities.size(m.group(2));
      if (last >= first) {
        return new Range(first, last - first + 1);
      }
    } else if (m.matches() && m.group(2) != null) {
      return new Range(-Quantities.size(m.group(2)), Long.MAX_VALUE);
    }
    throw new UsageException(
        "'" + value + "' is not a range", "ranges look like 0-99, 1MiB- or -100");
  }
}
