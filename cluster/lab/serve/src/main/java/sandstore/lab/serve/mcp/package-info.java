// SPDX-License-Identifier: Apache-2.0
/**
 * Serves a lab to assistants by the Model Context Protocol (MCP).
 *
 * <p><b>Tools.</b> {@code McpCatalog} names the commands that are tools. No tool takes a line:
 * {@code CommandTool} builds one command from checked arguments. The lab runs it with the limits of
 * {@code RemoteLimits}. {@code ToolAnswer} keeps the server's own words apart from the cluster's
 * data.
 *
 * <p><b>Exercises.</b> The lab keeps a hidden fault out of its events and its view, and tools read
 * only what the learner can read. {@code LessonScreen} leaves out hints, verdicts and suggested
 * lines.
 *
 * <p><b>Protocol.</b> The SDK has one server for the revisions that begin with {@code initialize},
 * and one for the stateless revision 2026-07-28. {@code McpDispatcher} chooses one for each
 * request. The transports are {@code McpStdio} and {@code McpEndpoint}, because those of the SDK
 * serve one of the two servers each, and need servlets for HTTP.
 *
 * <p><b>Left out.</b> Subscriptions and progress. The server only answers requests.
 */
@NullMarked
package sandstore.lab.serve.mcp;

import org.jspecify.annotations.NullMarked;
