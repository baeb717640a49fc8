// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import com.google.common.base.Suppliers;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse.JSONRPCError;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.modern.McpSchema.MetaKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses messages, and passes each request to the server for its revision. Thread-safe. */
final class McpDispatcher {
  static final int MAX_MESSAGE_BYTES = 128 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(McpDispatcher.class);

  private final Supplier<StatelessRevision> stateless;
  private final Supplier<HandshakeRevisions> handshake;

  /** A message that cannot be read, with the response to it. */
  static final class BadMessageException extends Exception {
    final transient JSONRPCResponse response;

    private BadMessageException(@Nullable Object id, int code, String problem) {
      super(problem);
      response = refusal(id, code, problem);
    }
  }

  McpDispatcher(McpCatalog catalog, ToolRunner runner) {
    stateless = Suppliers.memoize(() -> new StatelessRevision(catalog, runner));
    handshake = Suppliers.memoize(() -> new HandshakeRevisions(catalog, runner));
  }

  static JSONRPCMessage parse(byte[] message) throws BadMessageException {
    if (message.length > MAX_MESSAGE_BYTES) {
      throw new BadMessageException(
          idOf(message), ErrorCodes.INVALID_REQUEST, "a message has at most 128 KiB");
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(message)).toString();
      return JsonRpc.deserializeMessage(McpJson.MAPPER, text);
    } catch (IOException e) {
      throw new BadMessageException(
          null, ErrorCodes.PARSE_ERROR, "the message is not JSON in UTF-8");
    } catch (JsonRpc.InvalidMessageException e) {
      throw new BadMessageException(
          e.id(), ErrorCodes.INVALID_REQUEST, "send one message of JSON-RPC 2.0");
    }
  }

  /** The id in the first part of a message; null if it comes later. */
  private static @Nullable Object idOf(byte[] start) {
    try (var parser = McpJson.JACKSON.createParser(start)) {
      parser.nextToken();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        var token = parser.nextToken();
        if (name.equals("id")) {
          return token.isNumeric() ? (Object) parser.getLongValue() : parser.getValueAsString();
        }
        parser.skipChildren();
      }
      return null;
    } catch (IOException cutOff) {
      return null;
    }
  }

  /** The revision that a request names; empty for those with a handshake. */
  static String version(JSONRPCRequest request) {
    return field(field(request.params(), "_meta"), MetaKeys.PROTOCOL_VERSION)
            instanceof String version
        ? version
        : "";
  }

  /** Null if the value is not an object, or lacks the field. */
  static @Nullable Object field(@Nullable Object value, String name) {
    return value instanceof Map<?, ?> object ? object.get(name) : null;
  }

  /** Runs the request on this thread. Errors are in the response. */
  JSONRPCResponse answer(JSONRPCRequest request) {
    try {
      return version(request).isEmpty() && !request.method().equals("server/discover")
          ? handshake.get().answer(request)
          : stateless.get().answer(request);
    } catch (RuntimeException | Error e) {
      LOG.error("a request failed unexpectedly", e);
      return JSONRPCResponse.error(
          request.id(),
          new JSONRPCError(ErrorCodes.INTERNAL_ERROR, "internal error; it may have happened"));
    }
  }

  /** The response to a request that did not run. */
  static JSONRPCResponse refusal(@Nullable Object id, int code, String problem) {
    return JSONRPCResponse.error(id, new JSONRPCError(code, problem + "; nothing changed"));
  }
}
