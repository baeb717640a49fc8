// SPDX-License-Identifier: Apache-2.0
// Reads lines of JSON, which are the format of all data of the page.
/* exported unpack */

/** @type {(text: string) => any[]} */
const parseLines = text => text.split('\n').filter(Boolean).map(line => JSON.parse(line));

/** @param {string} base64 lines of JSON, compressed with gzip */
async function unpack(base64) {
  const packed = new Blob([Uint8Array.from(atob(base64), c => c.charCodeAt(0))]);
  return parseLines(await new Response(packed.stream().pipeThrough(new DecompressionStream('gzip'))).text());
}
