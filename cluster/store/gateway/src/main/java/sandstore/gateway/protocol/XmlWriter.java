package sandstore.gateway.protocol;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes a document of S3. Unlike the JDK's writer, it keeps carriage returns, and writes control
 * characters as references, as S3 does.
 */
public final class XmlWriter {
  public static final String TYPE = "application/xml";
  public static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private final StringBuilder out = new StringBuilder();
  private final Deque<String> open = new ArrayDeque<>();

  private XmlWriter() {}

  /** Begins a document in S3's namespace. */
  public static XmlWriter of(String root) {
    return new XmlWriter().begin(root, " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"");
  }

  static XmlWriter error() {
    return new XmlWriter().begin("Error");
  }

  public XmlWriter begin(String name) {
    return begin(name, "");
  }

  /** Begins an element. Name and attributes are not escaped. */
  public XmlWriter begin(String name, String attributes) {
    out.append('<').append(name).append(attributes).append('>');
    open.push(name);
    return this;
  }

  public XmlWriter end() {
    out.append("</").append(open.pop()).append('>');
    return this;
  }

  /** Adds an element with text; nothing for null. */
  public XmlWriter add(String name, @Nullable Object value) {
    if (value == null) {
      return this;
    }
    begin(name);
    for (char c : value.toString().toCharArray()) {
      switch (c) {
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '&' -> out.append("&amp;");
        default -> {
          if (c < ' ' || c >= 0xfffe) {
            out.append("&#").append((int) c).append(';');
          } else {
            out.append(c);
          }
        }
      }
    }
    return end();
  }

  /** Adds a time in whole seconds, so that it equals the header {@code Last-Modified}. */
  public XmlWriter addTime(String name, long millis) {
    return add(name, TIME.format(Instant.ofEpochSecond(millis / 1000)));
  }

  /** Adds the one account that owns everything. */
  public XmlWriter addAccount(String name) {
    return begin(name).account().end();
  }

  public XmlWriter account() {
    return add("ID", "sandstore").add("DisplayName", "sandstore");
  }

  /** Ends all elements, and returns the document without its declaration. */
  public String finish() {
    while (!open.isEmpty()) {
      end();
    }
    return out.toString();
  }
}
