// SPDX-License-Identifier: Apache-2.0
// Chooses the moment that the page shows: now, or one in the past.

const WALK_STEP_MILLIS = 2000;

class Player {
  /** `live`, `paused`, `playing`, or `walking` through an election. */
  mode;
  speed = 1;
  time = 0;
  moment;
  problem = '';
  /** The frames of the election that is being shown; empty at other times. */
  walk = [];
  #source;
  #run;
  #cluster;
  #frames = [];
  #moves = Promise.resolve();
  #waiting = 0;
  #wantedTime;
  #stepShownAt = 0;

  constructor(source) {
    this.#source = source;
    this.mode = source.isLive ? 'live' : 'paused';
    this.moment = {n: 0, t: 0, e: 0, view: {}};
  }

  /** Lets time pass. */
  advance(millis) {
    const source = this.#source;
    if (this.#waiting) return;
    if (this.#run !== source.run) {
      const [wasLookingBack, isSame] = [this.mode !== 'live', this.#cluster === source.cluster];
      [this.#run, this.#cluster, this.#frames] = [source.run, source.cluster, []];
      // A new server numbers the frames of the same cluster differently, but their times stay.
      if (wasLookingBack && isSame && source.cluster) return void this.seek(this.time);
      this.goLive();
      if (wasLookingBack) this.problem = 'That run of the cluster has ended, and its moments are gone.';
    }
    if (this.mode === 'playing' && this.time + millis * this.speed >= source.end) {
      if (source.isLive) this.goLive();
      else this.seek(source.end);
    }
    if (this.mode === 'live') {
      this.moment = source.newest;
      this.time = source.end;
    } else if (this.mode === 'playing') {
      this.#move(() => this.#playTo(this.time + millis * this.speed));
    } else if (this.mode === 'walking' && performance.now() - this.#stepShownAt > WALK_STEP_MILLIS) {
      this.#move(() => this.#step(1));
    }
  }

  /** Drops the loaded frames, because the source has turned to another recorded card. */
  forget() {
    this.mode = 'paused';
    return this.#move(() => this.#frames = []);
  }

  goLive() {
    if (this.#source.isLive) Object.assign(this, {mode: 'live', walk: [], speed: 1, problem: ''});
  }

  togglePause() {
    if (this.mode !== 'paused') {
      this.mode = 'paused';
      return;
    }
    if (!this.#source.isLive && this.time >= this.#source.end) this.seek(this.#source.begin);
    if (this.walk.at(-1) === this.moment.n) this.walk = [];
    this.mode = this.walk.length ? 'walking' : 'playing';
  }

  /** Pauses at a time. During a drag, only the newest time is loaded. */
  seek(time) {
    Object.assign(this, {mode: 'paused', walk: []});
    this.#wantedTime = time;
    return this.#move(async () => {
      if (this.#wantedTime !== time) return;
      const {begin, end} = this.#source;
      await this.#show('t', Math.max(begin, Math.min(time, end)));
      if (time < begin) this.problem = GONE;
      if (time > end) this.problem = `The events end at ${seconds(end)}.`;
    });
  }

  /**
   * Pauses at the first frame that contains an event.
   * @param {{t: number, e: number}} event its time and its order
   */
  seekEvent({t, e}) {
    Object.assign(this, {mode: 'paused', walk: []});
    return this.#move(async () => {
      await this.#show('t', Math.max(this.#source.begin, t - 1));
      while (this.moment.e < e && this.moment.n < this.#source.newest.n) await this.#show('n', this.moment.n + 1);
    });
  }

  /** Pauses one event earlier (-1) or later (1). It skips heartbeats. */
  step(direction) {
    this.mode = 'paused';
    return this.#move(() => this.#step(direction));
  }

  walkThroughElection() {
    const walk = this.#source.election;
    if (!walk.length) return;
    Object.assign(this, {mode: 'walking', walk});
    this.#move(() => this.#show('n', walk[0]));
  }

  /** Runs moves one after the other, because each may have to load a segment. */
  #move(action) {
    this.#waiting++;
    this.problem = '';
    this.#moves = this.#moves.then(action)
      .catch(error => Object.assign(this, {mode: 'paused', walk: [], problem: error.message}))
      .finally(() => this.#waiting--);
    return this.#moves;
  }

  async #step(direction) {
    if (this.walk.length) {
      const next = this.walk[this.walk.indexOf(this.moment.n) + direction];
      if (next) await this.#show('n', next);
      else Object.assign(this, {mode: 'paused', problem: direction > 0 ? 'That was the last step of the election.' : ''});
      return;
    }
    const last = this.#source.newest.n;
    for (let n = this.moment.n + direction; n >= 1 && n <= last; n += direction) {
      await this.#load('n', n);
      if (this.#frames[n - this.#frames[0].n].says) return this.#show('n', n);
    }
    this.problem = `There is no ${direction < 0 ? 'earlier' : 'later'} event, apart from heartbeats.`;
  }

  /** Goes forward frame by frame, so that playing loads each segment once. */
  async #playTo(time) {
    while (this.moment.n < this.#source.newest.n) {
      await this.#load('n', this.moment.n + 1);
      const next = this.#frames[this.moment.n + 1 - this.#frames[0].n];
      if (next.t > time) break;
      this.moment = momentAfter(this.moment, next);
    }
    this.time = time;
  }

  async #load(by, value) {
    // The next segment may have more frames of the same millisecond.
    const has = this.#frames[0]?.[by] <= value && value < this.#frames.at(-1)[by] + (by === 'n' ? 1 : 0);
    if (!has) this.#frames = await this.#source.segment(by, value);
  }

  async #show(by, value) {
    await this.#load(by, value);
    this.moment = this.#frames.filter(frame => frame[by] <= value).reduce(momentAfter);
    this.time = by === 't' ? value : this.moment.t;
    this.#stepShownAt = performance.now();
  }
}
