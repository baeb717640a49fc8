// SPDX-License-Identifier: Apache-2.0
// The frames of a running lab.

class LabSource {
  isLive = true;
  newest = {n: 0, t: 0, e: 0, view: {}};
  begin = 0;
  marks = [];
  election = [];
  problem = '';
  #key;
  #clockOffset = 0;

  constructor(key) {
    this.#key = key;
  }

  fetch(path, options) {
    return fetch(`${WEB}/${path}`, {...options, headers: {authorization: `Bearer ${this.#key}`}});
  }

  /** Like `fetch`, but a refusal is an error. */
  async call(path, query, method = 'GET') {
    const search = new URLSearchParams(query).toString().replaceAll('+', '%20');
    const response = await this.fetch(`${path}?${search}`, {method}).catch(() => {
      throw new Error('The lab does not answer.');
    });
    if (response.ok) return response;
    throw new Error(response.status === 410 ? GONE : `The lab refused: ${(await response.json()).message}.`);
  }

  async open() {
    this.mayAct = (await (await this.call('access', {})).json()).act;
    const receive = message => this.#receive(message);
    const port = window.SharedWorker && new SharedWorker(`${WEB}/worker.js`).port;
    if (port) port.onmessage = event => receive(event.data);
    let stop;
    // A hidden tab reads nothing. So many tabs also work in a browser without shared workers.
    document.onvisibilitychange = () => {
      stop?.();
      if (port) port.postMessage(document.hidden ? null : this.#key);
      else if (!document.hidden) stop = followFrames(this.#key, receive);
    };
    document.onvisibilitychange();
  }

  #receive({lines = [], problem}) {
    this.problem = problem ? `This picture is not live: ${problem}. The page tries again.` : '';
    for (const frame of lines.map(line => JSON.parse(line))) {
      for (const field of ['run', 'begin', 'marks', 'election']) this[field] = frame[field] ?? this[field];
      if (frame.mark) this.marks = [...this.marks.slice(-999), frame.mark];
      if ('now' in frame) this.#clockOffset = frame.now - performance.now();
      if (frame.n) this.newest = momentAfter(this.newest, frame);
    }
  }

  /** The newest time, in milliseconds. */
  get end() {
    const runs = this.newest.view.cluster?.topology && !this.problem;
    return Math.max(this.newest.t, runs ? performance.now() + this.#clockOffset : 0);
  }

  /** The frames of the segment with a time (`t`) or a frame number (`n`). */
  async segment(by, value) {
    return parseLines(await (await this.call('past', {run: this.run, [by]: Math.floor(value)})).text());
  }
}
