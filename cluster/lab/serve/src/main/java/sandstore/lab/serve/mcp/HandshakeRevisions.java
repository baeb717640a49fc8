// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse.JSONRPCError;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncPromptSpecification;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncResourceSpecification;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpError;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.GetPromptResult;
import io.modelcontextprotocol.spec.McpSchema.Prompt;
import io.modelcontextprotocol.spec.McpSchema.PromptMessage;
import io.modelcontextprotocol.spec.McpSchema.ReadResourceResult;
import io.modelcontextprotocol.spec.McpSchema.Resource;
import io.modelcontextprotocol.spec.McpSchema.Role;
import io.modelcontextprotocol.spec.McpSchema.ServerCapabilities;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import io.modelcontextprotocol.spec.McpSchema.TextResourceContents;
import io.modelcontextprotocol.spec.McpSchema.Tool;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Serves the catalog by the SDK's server for the revisions that begin with {@code initialize}. It
 * keeps no session.
 */
final class HandshakeRevisions {
  static final List<String> VERSIONS =
      List.of("2024-11-05", "2025-03-26", "2025-06-18", "2025-11-25");

  private final McpStatelessServerHandler handler;

  HandshakeRevisions(McpCatalog catalog, ToolRunner runner) {
    HandlerSlot slot = new HandlerSlot();
    McpServer.sync(slot)
        .serverInfo(McpCatalog.SERVER_NAME, McpCatalog.read("version"))
        .instructions(McpCatalog.read("instructions"))
        .jsonMapper(McpJson.MAPPER)
        .jsonSchemaValidator(McpJson.NO_VALIDATION)
        .immediateExecution(true)
        .capabilities(
            ServerCapabilities.builder()
                .tools(false)
                .resources(false, false)
                .prompts(false)
                .build())
        .tools(catalog.tools().stream().map(tool -> tool(tool, runner)).toList())
        .resources(catalog.resources().stream().map(entry -> resource(entry, runner)).toList())
        .prompts(McpCatalog.PROMPTS.stream().map(HandshakeRevisions::prompt).toList())
        .build();
    handler = Objects.requireNonNull(slot.handler);
  }

  /** Runs on this thread. */
  JSONRPCResponse answer(JSONRPCRequest request) {
    Object params = Objects.requireNonNullElse(request.params(), Map.of());
    var converted =
        new McpSchema.JSONRPCRequest(request.jsonrpc(), request.method(), request.id(), params);
    Mono<McpSchema.JSONRPCResponse> response;
    try {
      response = handler.handleRequest(McpTransportContext.EMPTY, converted);
    } catch (IllegalArgumentException e) { // the SDK decodes the parameters at once
      return JSONRPCResponse.error(
          request.id(),
          new JSONRPCError(ErrorCodes.INVALID_PARAMS, "params is malformed; nothing changed"));
    }
    return McpJson.MAPPER.convertValue(
        response.blockOptional().orElseThrow(), JSONRPCResponse.class);
  }

  private static SyncToolSpecification tool(McpTool tool, ToolRunner runner) {
    return new SyncToolSpecification(
        McpJson.MAPPER.convertValue(tool.definition(), Tool.class),
        (context, request) -> {
          ToolAnswer answer = runner.call(tool, request.arguments());
          return CallToolResult.builder()
              .addTextContent(answer.text())
              .structuredContent(answer.fields())
              .isError(answer.isError())
              .build();
        });
  }

  private static SyncResourceSpecification resource(
      McpCatalog.ResourceEntry entry, ToolRunner runner) {
    return new SyncResourceSpecification(
        McpJson.MAPPER.convertValue(entry.definition(), Resource.class),
        (context, request) -> {
          ToolAnswer answer = runner.call(entry.tool(), Map.of());
          if (answer.isError()) {
            throw McpError.builder(ErrorCodes.INTERNAL_ERROR)
                .message(entry.failure())
                .data(answer.fields())
                .build();
          }
          var contents =
              TextResourceContents.builder(entry.uri(), answer.text())
                  .mimeType(McpJson.MEDIA_TYPE)
                  .build();
          return ReadResourceResult.builder(List.of(contents)).build();
        });
  }

  private static SyncPromptSpecification prompt(McpCatalog.PromptEntry entry) {
    var message = new PromptMessage(Role.USER, TextContent.builder(entry.text()).build());
    return new SyncPromptSpecification(
        Prompt.builder(entry.name()).description(entry.description()).build(),
        (context, request) -> GetPromptResult.builder(List.of(message)).build());
  }

  /** The SDK gives its handler only to a transport. */
  private static final class HandlerSlot implements McpStatelessServerTransport {
    private @Nullable McpStatelessServerHandler handler;

    @Override
    public void setMcpHandler(McpStatelessServerHandler built) {
      handler = built;
    }

    @Override
    public List<String> protocolVersions() {
      return VERSIONS;
    }

    @Override
    public Mono<Void> closeGracefully() {
      return Mono.empty();
    }
  }
}
