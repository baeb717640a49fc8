// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A JSON-RPC batch. Only one revision of MCP has batches, and that revision requires them. */
final class McpBatch {
  static final String REVISION = "2025-03-26";
  private static final int MAX_MESSAGES = 64;

  final List<JSONRPCMessage> messages = new ArrayList<>();

  /** The responses to the items that are not among the {@link #messages}. */
  final List<JSONRPCResponse> refusals = new ArrayList<>();

  static boolean isOne(byte[] json) {
    return new String(json, UTF_8).stripLeading().startsWith("[");
  }

  /**
   * Reads a batch from a client of this revision.
   *
   * @throws McpDispatcher.BadMessageException if the whole batch is refused
   */
  McpBatch(byte[] json, String revision) throws McpDispatcher.BadMessageException {
    JsonNode items;
    try {
      items = McpJson.JACKSON.readTree(json);
    } catch (JacksonException e) {
      throw new McpDispatcher.BadMessageException(
          null, ErrorCodes.PARSE_ERROR, "the message is not JSON in UTF-8");
    }
    if (!revision.equals(REVISION) || items.isEmpty() || items.size() > MAX_MESSAGES) {
      throw new McpDispatcher.BadMessageException(
          null,
          ErrorCodes.INVALID_REQUEST,
          "a batch needs the revision "
              + REVISION
              + ", and has 1 to "
              + MAX_MESSAGES
              + " messages");
    }
    items.forEach(this::add);
  }

  private void add(JsonNode item) {
    try {
      JSONRPCMessage message = McpDispatcher.parse(McpJson.write(item).getBytes(UTF_8));
      if (message instanceof JSONRPCRequest request
          && (request.method().equals("initialize") || !McpDispatcher.version(request).isEmpty())) {
        refusals.add(
            McpDispatcher.refusal(
                request.id(),
                ErrorCodes.INVALID_REQUEST,
                "this request must not be part of a batch"));
      } else {
        messages.add(message);
      }
    } catch (McpDispatcher.BadMessageException e) {
      refusals.add(e.response);
    }
  }
}
