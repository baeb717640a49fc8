// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.modern.server.transport.McpHeaderDecoder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.gateway.http.Exchange;
import sandstore.lab.Lab;
import sandstore.lab.attach.LocalConfinedSession;

/**
 * MCP over HTTP: a POST has one message or a batch, and gets JSON. The caller has checked host,
 * origin and key.
 */
public final class McpEndpoint implements AutoCloseable {
  private final ToolRunner runner;
  private final McpDispatcher looking;
  private final McpDispatcher acting;

  public McpEndpoint(Lab lab) {
    runner = new ToolRunner(() -> new LocalConfinedSession(lab), ToolRunner.TIME_LIMIT);
    looking = new McpDispatcher(McpCatalog.of(lab::spec, false), runner);
    acting = new McpDispatcher(McpCatalog.of(lab::spec, true), runner);
  }

  /**
   * Answers one request.
   *
   * @param act whether its key may change the cluster
   */
  public void handle(Exchange exchange, boolean act) throws IOException {
    exchange.set("cache-control", "no-store");
    exchange.onSilence(408, McpJson.MEDIA_TYPE, () -> bytes(invalid("the client stopped sending")));
    if (!exchange.method().equals("POST")) {
      send(exchange.set("allow", "POST"), 405, invalid("send each message by POST"));
      return;
    }
    if (!exchange.header("content-type").matches("(?i)application/json *(;.*)?")) {
      send(exchange, 415, invalid("send the header Content-Type: application/json"));
      return;
    }
    byte[] body = exchange.body().readNBytes(McpDispatcher.MAX_MESSAGE_BYTES + 1);
    if (body.length > McpDispatcher.MAX_MESSAGE_BYTES) {
      send(exchange, 413, OversizedMessage.refusal(body, exchange.body()));
      return;
    }
    // Clients of later revisions must send the header.
    String revision = exchange.headers().getOrDefault("mcp-protocol-version", McpBatch.REVISION);
    try {
      if (McpBatch.isOne(body)) {
        answerAll(exchange, new McpBatch(body, revision), act ? acting : looking);
      } else if (McpDispatcher.parse(body) instanceof JSONRPCRequest request) {
        answer(exchange, request, act ? acting : looking);
      } else if (!HandshakeRevisions.VERSIONS.contains(revision)
          && !revision.equals(StatelessRevision.VERSION)) {
        send(exchange, 400, invalid("this server does not support that revision"));
      } else {
        exchange.send(202, McpJson.MEDIA_TYPE, new byte[0]);
      }
    } catch (McpDispatcher.BadMessageException e) {
      send(exchange, 400, e.response);
    }
  }

  private static void answerAll(Exchange exchange, McpBatch batch, McpDispatcher dispatcher)
      throws IOException {
    List<JSONRPCResponse> responses = new ArrayList<>(batch.refusals);
    for (JSONRPCMessage message : batch.messages) {
      if (message instanceof JSONRPCRequest request) {
        responses.add(dispatcher.answer(request));
      }
    }
    exchange.send(
        responses.isEmpty() ? 202 : 200,
        McpJson.MEDIA_TYPE,
        responses.isEmpty() ? new byte[0] : bytes(responses));
  }

  private static void answer(Exchange exchange, JSONRPCRequest request, McpDispatcher dispatcher)
      throws IOException {
    Optional<String> wrong = wrongHeader(exchange, request);
    if (wrong.isPresent()) {
      String problem = "the header " + wrong.get() + " is missing, or does not fit the body";
      send(exchange, 400, McpDispatcher.refusal(request.id(), ErrorCodes.HEADER_MISMATCH, problem));
      return;
    }
    OutputStream early = exchange.beginLater(200, Map.of("content-type", McpJson.MEDIA_TYPE), -1);
    JSONRPCResponse response = dispatcher.answer(request, () -> sendSpace(early));
    if (exchange.status() != 0) {
      early.write(bytes(response));
      return;
    }
    // Only the stateless revision shows errors in the status.
    boolean ok = response.error() == null || McpDispatcher.version(request).isEmpty();
    send(exchange, ok ? 200 : status(response.error().code()), response);
  }

  /** Returns false after a disconnect, which only a write detects. JSON may begin with spaces. */
  private static boolean sendSpace(OutputStream body) {
    try {
      body.write(' ');
      body.flush();
      return true;
    } catch (IOException disconnected) {
      return false;
    }
  }

  /** The stateless revision repeats parts of the body in headers, for proxies. */
  private static Optional<String> wrongHeader(Exchange exchange, JSONRPCRequest request) {
    String version = McpDispatcher.version(request);
    String announced = exchange.header("mcp-protocol-version");
    if (version.isEmpty()
        && (announced.isEmpty() || HandshakeRevisions.VERSIONS.contains(announced))) {
      return Optional.empty();
    }
    Map<String, Object> expected = new LinkedHashMap<>();
    expected.put("mcp-protocol-version", version);
    expected.put("mcp-method", request.method());
    Object name =
        McpDispatcher.field(
            request.params(), request.method().equals("resources/read") ? "uri" : "name");
    if (name != null) {
      expected.put("mcp-name", name);
    }
    return expected.entrySet().stream()
        .filter(header ->
            !header
                .getValue()
                .equals(McpHeaderDecoder.decodeValue(exchange.header(header.getKey()))))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static int status(int errorCode) {
    return switch (errorCode) {
      case ErrorCodes.METHOD_NOT_FOUND -> 404;
      case ErrorCodes.INTERNAL_ERROR -> 200; // a client might repeat the call after a 500
      default -> 400;
    };
  }

  private static JSONRPCResponse invalid(String problem) {
    return McpDispatcher.refusal(null, ErrorCodes.INVALID_REQUEST, problem);
  }

  private static void send(Exchange exchange, int status, JSONRPCResponse response)
      throws IOException {
    exchange.send(status, McpJson.MEDIA_TYPE, bytes(response));
  }

  private static byte[] bytes(Object response) {
    return McpJson.write(response).getBytes(StandardCharsets.UTF_8);
  }

  /** Stops the commands that run. */
  @Override
  public void close() {
    runner.close();
  }
}
