// SPDX-License-Identifier: Apache-2.0
// The frames of a running lab.

/** By this much in a second, the browser's clock may run ahead of the lab's. */
const DRIFT_MILLIS = 5;
const NEWS_MILLIS = 8000;

class LabSource {
  isLive = true;
  newest = {n: 0, t: 0, e: 0, view: {}};
  begin = 0;
  marks = [];
  election = [];
  isConnected = true;
  /** It names one run of a cluster, from `up` to `down`; empty if none is up. */
  cluster = '';
  #trouble = '';
  #news = {text: '', until: 0};
  jobReplies = 0;
  #key;
  #clockOffset = 0;

  constructor(key) {
    this.#key = key;
  }

  fetch(path, options) {
    return fetch(`${WEB}/${path}`, {...options, headers: {authorization: `Bearer ${this.#key}`}});
  }

  /** Like `fetch`, but a refusal is an error. */
  async call(path, query, options) {
    const search = new URLSearchParams(query).toString().replaceAll('+', '%20');
    const response = await this.fetch(`${path}?${search}`, options).catch(() => {
      throw new Error('The lab does not answer.');
    });
    if (response.ok) return response;
    throw new Error(response.status === 410 ? GONE : `The lab refused: ${(await response.json()).message}.`, {cause: 'refused'});
  }

  /**
   * Runs a command line, and returns its replies.
   * @param {string} line
   */
  async execute(line) {
    return parseLines(await (await this.fetch('run', {method: 'POST', body: JSON.stringify({line})})).text());
  }

  /** @param {string} name of an image of the lesson */
  async image(name) {
    return (await this.call('image', {name})).json();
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

  /** The banner above the page. */
  get problem() {
    const advice = 'If the lab or its server has ended, type "serve web" at the prompt of the lab.';
    if (!this.isConnected) return `This picture is not live: ${this.#trouble}. Nothing that you do here reaches the lab. The page tries again. ${advice}`;
    return performance.now() < this.#news.until ? this.#news.text : '';
  }

  #receive({lines = [], problem}) {
    const [wasConnected, cluster] = [this.isConnected, this.cluster];
    this.isConnected = !problem;
    this.#trouble = problem;
    for (const frame of lines.map(line => JSON.parse(line))) {
      for (const field of ['run', 'cluster', 'begin', 'marks', 'election', 'jobReplies']) this[field] = frame[field] ?? this[field];
      if (frame.mark) this.marks = [...this.marks.slice(-999), frame.mark];
      if ('now' in frame) this.#setClock(frame);
      if (frame.n) this.newest = momentAfter(this.newest, frame);
    }
    if (wasConnected || problem) return;
    const state = !this.cluster ? 'No cluster is up.' : this.cluster === cluster ? 'It is the same cluster.' : 'The cluster was started again meanwhile.';
    this.#news = {text: `The page is connected again. ${state}`, until: performance.now() + NEWS_MILLIS};
  }

  /**
   * A frame that arrives late must not set the time back, or a travelling message would jump.
   * @param {{now: number, run?: string}} frame
   */
  #setClock({now, run}) {
    this.#clockOffset = Math.max(now - performance.now(), run ? -Infinity : this.#clockOffset - DRIFT_MILLIS);
  }

  /** The newest time, in milliseconds. */
  get end() {
    const runs = this.newest.view.cluster?.topology && this.isConnected;
    return Math.max(this.newest.t, runs ? performance.now() + this.#clockOffset : 0);
  }

  /** The frames of the segment with a time (`t`) or a frame number (`n`). */
  async segment(by, value) {
    return parseLines(await (await this.call('past', {run: this.run, [by]: Math.floor(value)})).text());
  }
}
