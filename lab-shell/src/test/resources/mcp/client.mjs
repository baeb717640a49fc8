// SPDX-License-Identifier: Apache-2.0
// Uses tools, resources and prompts. Arguments: ERA COMMAND WORD.., or ERA URL KEY.
import assert from 'node:assert/strict';
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';

const [era, server, ...args] = process.argv.slice(2);
const mode = era === 'modern' ? 'auto' : 'legacy';
const client = new Client({ name: 'test', version: '1' }, { versionNegotiation: { mode } });
const requestInit = { headers: { Authorization: `Bearer ${args[0]}` } };
await client.connect(
  server.startsWith('http')
    ? new StreamableHTTPClientTransport(new URL(server), { requestInit })
    : new StdioClientTransport({ command: server, args, env: process.env }),
);
try {
  assert.equal(client.getNegotiatedProtocolVersion(), era === 'modern' ? '2026-07-28' : '2025-11-25');
  assert.equal((await client.listTools()).tools.length, 27);
  const put = await client.callTool({ name: 'put', arguments: { remote: '/greeting', text: `hello ${era}` } });
  assert.equal(put.structuredContent.outcome, 'ok');
  assert.ok((await client.callTool({ name: 'cat', arguments: { remote: '/none' } })).isError);

  const { resources } = await client.listResources();
  assert.equal(resources.length, 3);
  for (const { uri } of resources) {
    assert.equal(JSON.parse((await client.readResource({ uri })).contents[0].text).outcome, 'ok');
  }
  const { prompts } = await client.listPrompts();
  assert.equal(prompts.length, 3);
  for (const { name } of prompts) {
    assert.match((await client.getPrompt({ name })).messages[0].content.text, /event id/);
  }
} finally {
  await client.close();
}
