// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import com.google.common.base.Strings;
import com.google.common.base.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.james.mime4j.MimeException;
import org.apache.james.mime4j.MimeIOException;
import org.apache.james.mime4j.stream.EntityState;
import org.apache.james.mime4j.stream.MimeConfig;
import org.apache.james.mime4j.stream.MimeTokenStream;
import org.apache.james.mime4j.stream.NameValuePair;
import org.apache.james.mime4j.stream.RawField;
import org.apache.james.mime4j.stream.RawFieldParser;
import org.apache.james.mime4j.stream.RecursionMode;

/**
 * A body of the type {@code multipart/form-data} (RFC 7578), read up to its field {@code file}.
 * Later fields are ignored.
 *
 * @param fields those before the file, by their names in lower case
 * @param fileName without its folders; may be empty
 * @param file its reads fail if the body ends before the boundary
 */
public record MultipartForm(Map<String, String> fields, String fileName, InputStream file) {
  public static final String TYPE = "multipart/form-data";
  private static final int MAX_FIELD_BYTES = 64 << 10;
  private static final Pattern NAME = Pattern.compile("[a-z0-9!#$%&'*+.^_`|~-]+");

  /**
   * Reads the fields.
   *
   * @param type the header {@code Content-Type}
   * @throws IllegalArgumentException with a sentence, if the form is malformed or has no file
   */
  public static MultipartForm read(String type, InputStream body) throws IOException {
    var config =
        MimeConfig.custom()
            .setStrictParsing(true)
            .setMaxContentLen(-1)
            .setMaxLineLen(MAX_FIELD_BYTES)
            .setMaxHeaderLen(MAX_FIELD_BYTES);
    MimeTokenStream parts = new MimeTokenStream(config.build());
    LimitedInput limited = new LimitedInput(body);
    try {
      parts.parseHeadless(limited, type);
      MultipartForm form = readFields(parts);
      limited.left = Long.MAX_VALUE;
      return form;
    } catch (MimeException | MimeIOException e) {
      throw new IllegalArgumentException("The body is not well-formed " + TYPE + ".", e);
    }
  }

  private static MultipartForm readFields(MimeTokenStream parts) throws IOException, MimeException {
    Map<String, String> fields = new TreeMap<>();
    Map<String, String> disposition = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (EntityState state = parts.getState();
        state != EntityState.T_END_OF_STREAM;
        state = parts.next()) {
      if (state == EntityState.T_START_BODYPART) {
        disposition.clear();
        parts.setRecursionMode(RecursionMode.M_FLAT); // a file can be a mail with parts of its own
      } else if (state == EntityState.T_FIELD
          && parts.getField().getName().equalsIgnoreCase("content-disposition")) {
        RawField field = new RawField(parts.getField().getName(), parts.getField().getBody());
        for (NameValuePair pair : RawFieldParser.DEFAULT.parseRawBody(field).getParams()) {
          disposition.put(pair.getName(), Strings.nullToEmpty(pair.getValue()));
        }
      } else if (state == EntityState.T_BODY) {
        String name = disposition.getOrDefault("name", "").toLowerCase(Locale.ROOT);
        if (name.equals("file")) {
          return new MultipartForm(
              fields,
              disposition.getOrDefault("filename", "").replaceFirst("(?s).*[/\\\\]", ""),
              parts.getInputStream());
        }
        byte[] value = parts.getInputStream().readAllBytes();
        Preconditions.checkArgument(
            NAME.matcher(name).matches() && Utf8.isWellFormed(value),
            "Each field needs a plain name, and text in UTF-8.");
        Preconditions.checkArgument(
            fields.put(name, new String(value, UTF_8)) == null, "The field %s occurs twice.", name);
      }
    }
    throw new IllegalArgumentException("The form needs a field named file, after all others.");
  }

  /** The signature is among the fields, so any sender can make the server read them. */
  private static final class LimitedInput extends BulkInput {
    private final InputStream in;
    private long left = MAX_FIELD_BYTES;

    LimitedInput(InputStream in) {
      this.in = in;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      Preconditions.checkArgument(left > 0, "The fields before the file have more than 64 KiB.");
      int n = in.read(to, offset, length);
      left -= Math.max(0, n);
      return n;
    }
  }
}
