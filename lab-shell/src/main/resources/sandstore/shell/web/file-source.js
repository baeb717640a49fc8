// SPDX-License-Identifier: Apache-2.0
// The frames of the recording in this file.

/** The lines of JSON in a compressed part. */
async function unpack(base64) {
  const packed = Uint8Array.from(atob(base64), c => c.charCodeAt(0));
  const stream = new Response(packed).body.pipeThrough(new DecompressionStream('gzip'));
  return parseLines(await new Response(stream).text());
}

class FileSource {
  #parts;

  constructor(data) {
    this.#parts = data.trim().split(/\s+/);
  }

  async open() {
    const [index] = await unpack(this.#parts[0]).catch(() => {
      throw new Error('This replay is damaged, or this browser is older than 2023.');
    });
    const {begin, marks, election, segments} = index;
    Object.assign(this, {begin, marks, election, segments, newest: index, end: index.t});
  }

  async segment(by, value) {
    const found = this.segments.findLastIndex(segment => segment[by] <= value);
    if (found < 0) throw new Error(GONE);
    return unpack(this.#parts[found + 1]);
  }
}
