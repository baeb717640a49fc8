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
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses messages, and passes each request to the server for its revision. Thread-safe. */
final class McpDispatcher {
  static final int MAX_MESSAGE_BYTES = 128 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(McpDispatcher.class);

  private final McpCatalog catalog;
  private final Supplier<StatelessRevision> stateless;
  private final Supplier<HandshakeRevisions> handshake;

  /** A message that cannot be read, with the response to it. */
  static final class BadMessageException extends Exception {
    final transient JSONRPCResponse response;

    BadMessageException(@Nullable Object id, int code, String problem) {
      super(problem);
      response = refusal(id, code, problem);
    }
  }

  McpDispatcher(McpCatalog catalog, ToolRunner runner) {
    this.catalog = catalog;
    stateless = Suppliers.memoize(() -> new StatelessRevision(catalog, runner));
    handshake = Suppliers.memoize(() -> new HandshakeRevisions(catalog, runner));
  }

  static JSONRPCMessage parse(byte[] message) throws BadMessageException {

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
    return answer(request, () -> true);
  }

  /** The same. Only the stateless revision cancels a call whose client is no longer connected. */
  JSONRPCResponse answer(JSONRPCRequest request, BooleanSupplier connected) {
    if (request.method().equals("tools/call")
        && field(request.params(), "name") instanceof String name
        && catalog.tool(name).isEmpty()) {
      return refusal(
          request.id(),
          ErrorCodes.INVALID_PARAMS,
          "this server has no tool " + subject(request) + "; tools/list names its tools");
    }
    if (request.method().endsWith("/list")
        && field(request.params(), "cursor") instanceof String cursor
        && !cursor.isEmpty()) {
      return refusal(
          request.id(),
          ErrorCodes.INVALID_PARAMS,
          "the cursor is invalid, because each list has only one page");
    }
    try {
      return version(request).isEmpty() && !request.method().equals("server/discover")
          ? handshake.get().answer(request)
          : stateless.get().answer(request, connected);
    } catch (RuntimeException | Error e) {
      LOG.error("a request failed unexpectedly", e);
      return JSONRPCResponse.error(
          request.id(),
          new JSONRPCError(
              ErrorCodes.INTERNAL_ERROR,
              "internal error in " + subject(request) + "; it may have happened"));
    }
  }

  /** The tool that a request calls, or else its method. */
  static String subject(JSONRPCRequest request) {
    return field(request.params(), "name") instanceof String name && name.matches("[\\w-]{1,64}")
        ? name
        : request.method();
  }

  /** The response to a request that did not run. */
  static JSONRPCResponse refusal(@Nullable Object id, int code, String problem) {
    return JSONRPCResponse.error(id, new JSONRPCError(code, problem + "; nothing changed"));
  }
}
