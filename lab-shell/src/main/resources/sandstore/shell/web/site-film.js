// SPDX-License-Identifier: Apache-2.0
// The moving picture of the site's first page: a recorded failover, one row after another. FailoverFilm.java records it.
/* global SIGNS, $, h, render, capital, placeLists, Columns, CardMarks, drawNodeRow, drawSequence */
/* exported SiteFilm */

/** The film has no client, so its labels need less of the width. */
const FILM_LABEL_SHARES = [0.18, 0.18];
const SCENE_MILLIS = 1000;
/** The first scene, the death and the last scene stand for longer. */
const HELD_SCENE_MILLIS = 2000;

class SiteFilm {
  /** @type {PictureView[]} */
  #scenes;
  #at = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {PictureView[]} frames the first one is from before the leader's death */
  constructor(frames) {
    const [before, after] = [frames[0], frames[frames.length - 1]];
    const story = electionRows(before, after);
    const rows = [...heartbeatRow(before, 0), ...story, ...heartbeatRow(after, Infinity)];
    // The nodes are shown as they were when the row appeared.
    let at = 0;
    this.#scenes = rows.map((row, i) => {
      if (story.includes(row)) at = Math.max(at, frames.findIndex(frame => frame.sequence?.[row.id]));
      return {...frames[at], sequence: Object.fromEntries(rows.slice(0, i + 1).map(shown => [shown.id, shown]))};
    });
  }

  /** A reader who wants no motion sees the last scene, until they press the button. */
  start() {
    $('film').hidden = false;
    $('motion').onclick = () => this.#show(this.#at, !this.#timer);
    addEventListener('resize', () => this.#draw());
    const moves = !matchMedia('(prefers-reduced-motion: reduce)').matches;
    this.#show(moves ? 0 : this.#scenes.length - 1, moves);
  }

  /**
   * @param {number} at
   * @param {boolean} moves whether the next scene follows
   */
  #show(at, moves) {
    clearTimeout(this.#timer);
    const next = (at + 1) % this.#scenes.length;
    this.#at = at;
    this.#timer = moves ? setTimeout(() => this.#show(next, true), next === 0 ? 2 * HELD_SCENE_MILLIS : at < 2 ? HELD_SCENE_MILLIS : SCENE_MILLIS) : undefined;
    $('film').classList.toggle('moving', moves);
    render($('motion'), moves ? 'Pause' : 'Play');
    this.#draw();
  }

  #draw() {
    const scene = this.#scenes[this.#at];
    const view = {...scene, columns: new Columns(scene, FILM_LABEL_SHARES), marks: new CardMarks(), related: new CardMarks()};
    render($('picture'), h('div', {id: 'panes', style: view.columns.style},
      drawNodeRow(view), drawSequence(view), h('p', {id: 'question'}, h('b', {}, 'The leader dies.'), ' Who takes over?')));
    render($('caption'), capital(scene.story.state));
    placeLists(true);
  }
}

/**
 * The death, the timeout that begins the election, and the messages between the nodes from then until the win.
 * @param {PictureView} before
 * @param {PictureView} after
 * @returns {SequenceRow[]}
 */
function electionRows(before, after) {
  const rows = Object.entries(after.sequence ?? {}).map(([id, row]) => ({...row, id, old: false})).sort((a, b) => a.n - b.n)
    .filter(({id, weight, hops}) => !before.sequence?.[id] && weight !== 'background' && hops.every(({from, to}) => from in after.nodes && to in after.nodes));
  const death = rows.findIndex(({lines = {}}) => Object.values(lines).includes('gone'));
  const [begin, end] = ['campaigns', 'leads'].map(state => rows.findIndex(({lines = {}}, i) => i > death && Object.values(lines).includes(state)));
  const timeout = rows.slice(death + 1, begin).filter(row => row.kind === 'note' && row.hops.some(({from}) => rows[begin]?.lines?.[from] === 'campaigns')).slice(-1);
  return death < 0 || begin < 0 || end < 0 ? rows : [rows[death], ...timeout, ...rows.slice(begin, end + 1)];
}

/**
 * The last heartbeats that the leader of a frame has delivered, as one row; none if the frame has none.
 * @param {PictureView} frame
 * @param {number} n the place of the row
 * @returns {SequenceRow[]}
 */
function heartbeatRow({nodes, sequence = {}}, n) {
  const beats = Object.values(sequence).filter(({standby, kind, hops: [{from, fate, tone}]}) =>
    standby && kind === 'request' && fate === 'arrived' && tone !== SIGNS.LOST.tone && nodes[from]?.leads);
  const lines = Object.fromEntries(Object.entries(nodes).map(([id, {leads, sign}]) => [id, leads ? 'leads' : sign === SIGNS.DEAD.glyph ? 'gone' : '']));
  return beats.slice(0, 1).map(row => ({...row, id: `heartbeats ${n}`, n, standby: false, weight: 'main', lines, hops: beats.flatMap(({hops}) => hops)}));
}
