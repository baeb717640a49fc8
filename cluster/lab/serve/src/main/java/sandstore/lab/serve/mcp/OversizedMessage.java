// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import com.google.common.io.ByteStreams;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Refuses a message that is too large. It reads on for the id and the tool, which can come last,
 * and keeps nothing else.
 */
final class OversizedMessage {
  private static final long MAX_SEARCHED_BYTES = 64L << 20;
  private static final int MAX_NAME = 64;
  private @Nullable Object id;
  private String tool = "";

  private OversizedMessage() {}

  /** Reads {@code start}, and then {@code rest}, which it does not close. */
  static JSONRPCResponse refusal(byte[] start, InputStream rest) {
    OversizedMessage message = new OversizedMessage();
    InputStream kept =
        new FilterInputStream(ByteStreams.limit(rest, MAX_SEARCHED_BYTES)) {
          @Override
          public void close() {}
        };
    try (JsonParser parser =
        McpJson.JACKSON.createParser(
            new SequenceInputStream(new ByteArrayInputStream(start), kept))) {
      parser.nextToken();
      message.readObject(parser, true);
    } catch (JacksonException e) {
      LoggerFactory.getLogger(OversizedMessage.class)
          .debug("the rest of the message is unreadable", e);
    }
    String call =
        message.tool.matches("[\\w-]{1," + MAX_NAME + "}")
            ? "the call of " + message.tool + " is too large: "
            : "";
    return McpDispatcher.refusal(
        message.id, ErrorCodes.INVALID_REQUEST, call + "a message has at most 128 KiB");
  }

  private void readObject(JsonParser parser, boolean top) {
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      JsonToken token = parser.nextToken();
      if (top && name.equals("id") && token.isScalarValue()) {
        id = token.isNumeric() ? (Object) parser.getLongValue() : parser.getValueAsString();
      } else if (top && name.equals("params") && token == JsonToken.START_OBJECT) {
        readObject(parser, false);
      } else if (!top && name.equals("name") && token == JsonToken.VALUE_STRING) {
        tool = parser.getString();
      } else {
        parser.skipChildren();
      }
    }
  }
}
