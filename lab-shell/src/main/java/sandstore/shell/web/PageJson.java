// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;
import sandstore.lab.output.PathRedactor;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Writes the JSON of the page. */
final class PageJson {
  private static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults().build();

  private PageJson() {}

  /** One line, with its line end, in UTF-8. */
  static byte[] line(Object value) {
    return (MAPPER.writeValueAsString(value) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  static byte[] gzip(byte[] bytes) {
    var packed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }

  /** The compressed line in Base64, so that no text in it can end an element of HTML. */
  static String packed(Object value) {
    return Base64.getEncoder().encodeToString(gzip(line(value)));
  }

  /** The same without local paths. */
  static String packed(Object value, PathRedactor paths) {
    String json = paths.removeFrom(new String(line(value), StandardCharsets.UTF_8));
    return Base64.getEncoder().encodeToString(gzip(json.getBytes(StandardCharsets.UTF_8)));
  }
}
