// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpException;
import io.modelcontextprotocol.modern.McpSchema.CacheScope;
import io.modelcontextprotocol.modern.McpSchema.CallToolResult;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.modern.McpSchema.GetPromptResult;
import io.modelcontextprotocol.modern.McpSchema.Implementation;
import io.modelcontextprotocol.modern.McpSchema.Prompt;
import io.modelcontextprotocol.modern.McpSchema.PromptMessage;
import io.modelcontextprotocol.modern.McpSchema.ReadResourceResult;
import io.modelcontextprotocol.modern.McpSchema.Resource;
import io.modelcontextprotocol.modern.McpSchema.Role;
import io.modelcontextprotocol.modern.McpSchema.TextContent;
import io.modelcontextprotocol.modern.McpSchema.TextResourceContents;
import io.modelcontextprotocol.modern.McpSchema.Tool;
import io.modelcontextprotocol.modern.server.HmacRequestStateCodec;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.feature.McpSyncPrompt;
import io.modelcontextprotocol.modern.server.feature.McpSyncPromptRepository;
import io.modelcontextprotocol.modern.server.feature.McpSyncResource;
import io.modelcontextprotocol.modern.server.feature.McpSyncResourceRepository;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.PromptsFeature;
import io.modelcontextprotocol.modern.server.feature.PromptsPage;
import io.modelcontextprotocol.modern.server.feature.ResourcesFeature;
import io.modelcontextprotocol.modern.server.feature.ResourcesPage;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the catalog by the SDK's server for the revision 2026-07-28. Clients may cache nothing.
 */
final class StatelessRevision {
  static final String VERSION = "2026-07-28";

  private static final String CONNECTED = "connected";

  private final McpServer server;

  StatelessRevision(McpCatalog catalog, ToolRunner runner) {
    // No tool keeps state between requests, but the SDK warns if it has no key to sign such state.
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    server =
        McpServer.builder()
            .serverInfo(
                Implementation.builder(McpCatalog.SERVER_NAME, McpCatalog.read("version")).build())
            .instructions(McpCatalog.read("instructions"))
            .jsonMapper(McpJson.MAPPER)
            .requestStateCodec(
                HmacRequestStateCodec.builder().key(key).jsonMapper(McpJson.MAPPER).build())
            .feature(
                ToolsFeature.ofSync(
                    new Tools(catalog, runner),
                    McpJson.MAPPER,
                    McpJson.NO_VALIDATION,
                    0,
                    CacheScope.PRIVATE))
            .feature(
                ResourcesFeature.ofSync(
                    new Resources(catalog, runner), McpJson.MAPPER, 0, CacheScope.PRIVATE))
            .feature(PromptsFeature.ofSync(new Prompts(), McpJson.MAPPER, 0, CacheScope.PRIVATE))
            .build();
  }

  /** Runs on this thread. No feature streams, so there is one response. */
  JSONRPCResponse answer(JSONRPCRequest request, BooleanSupplier connected) {
    var transport = McpTransportContext.create(Map.of(CONNECTED, connected));
    McpTransportResponse response =
        server.handleBlocking(transport, request).blockOptional().orElseThrow();
    return response instanceof McpTransportResponse.Error error
        ? error.response()
        : ((McpTransportResponse.Result) response).response();
  }

  private static BooleanSupplier connected(McpRequestContext context) {
    return (BooleanSupplier) Objects.requireNonNull(context.transportContext().get(CONNECTED));
  }

  private record Tools(McpCatalog catalog, ToolRunner runner) implements McpSyncToolRepository {
    @Override
    public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
      return ToolsPage.of(catalog.tools().stream().map(Tools::definition).toList());
    }

    @Override
    public @Nullable McpSyncTool find(McpRequestContext context, String name) {
      return catalog.tool(name).map(this::handler).orElse(null);
    }

    private static Tool definition(McpTool tool) {
      return McpJson.MAPPER.convertValue(tool.definition(), Tool.class);
    }

    private McpSyncTool handler(McpTool tool) {
      return McpSyncTool.of(
          definition(tool),
          (context, request) -> {
            ToolAnswer answer = runner.call(tool, request.arguments(), connected(context));
            return McpSyncResponse.result(
                CallToolResult.builder()
                    .addContent(TextContent.builder(answer.text()).build())
                    .structuredContent(answer.fields())
                    .isError(answer.isError())
                    .build());
          });
    }
  }

  private record Resources(McpCatalog catalog, ToolRunner runner)
      implements McpSyncResourceRepository {
    @Override
    public ResourcesPage list(McpRequestContext context, @Nullable String cursor) {
      return ResourcesPage.of(
          catalog.resources().stream()
              .map(entry -> McpJson.MAPPER.convertValue(entry.definition(), Resource.class))
              .toList());
    }

    @Override
    public @Nullable McpSyncResource find(McpRequestContext context, String uri) {
      return catalog.resources().stream()
          .filter(entry -> entry.uri().equals(uri))
          .findFirst()
          .map(this::handler)
          .orElse(null);
    }

    private McpSyncResource handler(McpCatalog.ResourceEntry entry) {
      return McpSyncResource.of((context, request) -> {
        ToolAnswer answer = runner.call(entry.tool(), Map.of(), connected(context));
        if (answer.isError()) {
          throw new McpException(ErrorCodes.INTERNAL_ERROR, entry.failure(), answer.fields());
        }
        var contents =
            TextResourceContents.builder(entry.uri(), answer.text())
                .mimeType(McpJson.MEDIA_TYPE)
                .build();
        return McpSyncResponse.result(ReadResourceResult.builder(List.of(contents)).build());
      });
    }
  }

  private static final class Prompts implements McpSyncPromptRepository {
    @Override
    public PromptsPage list(McpRequestContext context, @Nullable String cursor) {
      return PromptsPage.of(McpCatalog.PROMPTS.stream().map(Prompts::definition).toList());
    }

    @Override
    public @Nullable McpSyncPrompt find(McpRequestContext context, String name) {
      return McpCatalog.PROMPTS.stream()
          .filter(entry -> entry.name().equals(name))
          .findFirst()
          .map(Prompts::handler)
          .orElse(null);
    }

    private static Prompt definition(McpCatalog.PromptEntry entry) {
      return Prompt.builder(entry.name()).description(entry.description()).build();
    }

    private static McpSyncPrompt handler(McpCatalog.PromptEntry entry) {
      var message = new PromptMessage(Role.USER, TextContent.builder(entry.text()).build());
      var result = GetPromptResult.builder(List.of(message)).build();
      return McpSyncPrompt.of(
          definition(entry), (context, request) -> McpSyncResponse.result(result));
    }
  }
}
