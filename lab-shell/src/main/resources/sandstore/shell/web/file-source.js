// SPDX-License-Identifier: Apache-2.0
// The frames of the recording in this file.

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
