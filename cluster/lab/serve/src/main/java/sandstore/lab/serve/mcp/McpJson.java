// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson3.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.JsonSchemaValidator;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes the JSON of this package. */
final class McpJson {
  /** Threads of the lab have small stacks. */
  private static final int MAX_DEPTH = 64;

  static final String MEDIA_TYPE = "application/json";
  static final JsonMapper JACKSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
                  .build())
          .configureForJackson2()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();
  static final McpJsonMapper MAPPER = new JacksonMcpJsonMapper(JACKSON);

  /** {@link ToolParameter} checks arguments, so that all refusals have one form. */
  static final JsonSchemaValidator NO_VALIDATION =
      (schema, value) -> JsonSchemaValidator.ValidationResponse.asValid("");

  /** Invisible characters, such as right-to-left marks, and the start of a tag. */
  private static final Pattern ESCAPED =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]|<(?!->)");

  private McpJson() {}

  /** One line of JSON in which no string can hide text, reorder it, or look like markup. */
  static String write(Object value) {
    return ESCAPED
        .matcher(JACKSON.writeValueAsString(value))
        .replaceAll(found -> Matcher.quoteReplacement(escape(found.group())));
  }

  private static String escape(String text) {
    return text.chars()
        .mapToObj(c -> "\\u" + HexFormat.of().toHexDigits((char) c))
        .collect(Collectors.joining());
  }
}
