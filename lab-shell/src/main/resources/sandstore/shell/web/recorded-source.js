// SPDX-License-Identifier: Apache-2.0
// The frames and the cards of a lesson of the site. SiteLesson.java describes them.
/* global unpack */
/* exported RecordedSource */

/** @typedef {{run: number, n: number, t: number, election: number[]}} RecordedPlace */
/** @typedef {{right: boolean, from: RecordedPlace, steps: (RecordedCard & {line: string})[]}} RecordedMove */
/**
 * @typedef {object} RecordedCard
 * @property {Card} card
 * @property {RecordedPlace} at
 * @property {{t: number, text: string}[]} output
 * @property {ClusterWords} words
 * @property {Record<string, string>} looks
 * @property {string} [question]
 * @property {Record<string, Card['verdict']>} [verdicts]
 * @property {string[]} [range]
 * @property {RecordedMove[]} [moves]
 */

/** To the player, it is a replay that ends at the present card. So the picture never shows what comes later. */
class RecordedSource {
  /** @type {{id: string, title: string, edition: string, images: Record<string, string>, cards: RecordedCard[]}} */
  lesson = {id: '', title: '', edition: '', images: {}, cards: []};
  begin = 0;
  problem = '';
  end = 0;
  /** @type {{t: number}[]} */
  marks = [];
  /** @type {number[]} */
  election = [];
  /** @type {{n: number, e: number, view: {lesson?: {card: Card, polls: [], advice: string}}}} */
  newest = {n: 0, e: 0, view: {}};
  #parts;
  #sourceOf;
  /** @type {any} the FileSource of the shown cluster */
  #frames;

  /**
   * @param {string} data
   * @param {(part: string) => any} sourceOf makes the FileSource of one recorded cluster
   */
  constructor(data, sourceOf) {
    this.#parts = data.split('!');
    this.#sourceOf = sourceOf;
  }

  async open() {
    [this.lesson] = await unpack(this.#parts[0].trim()).catch(() => {
      throw new Error('This lesson is damaged, or this browser is older than 2023.');
    });
  }

  /** @param {string} name of an image of the lesson */
  async image(name) {
    return Object.hasOwn(this.lesson.images, name) ? this.lesson.images[name] : '';
  }

  /** @param {number} run the number of a recorded cluster */
  async turnTo(run) {
    this.#frames = this.#sourceOf(this.#parts[run + 1]);
    await this.#frames.open();
  }

  /**
   * @param {number} begin in milliseconds
   * @param {RecordedPlace} end
   */
  limit(begin, end) {
    const {marks, begin: first} = this.#frames;
    this.begin = Math.min(end.t, Math.max(first, begin));
    this.end = end.t;
    this.marks = marks.filter((/** @type {{t: number}} */ mark) => mark.t <= end.t);
    this.election = end.election;
    this.newest = {...this.newest, n: end.n};
  }

  /**
   * @param {Card} card
   * @param {string} advice a line below the card
   */
  show(card, advice) {
    this.newest = {...this.newest, view: {lesson: {card, polls: [], advice}}};
  }

  /**
   * Frames of the next card can have the same millisecond as the last one of this card, so their number decides.
   * @param {string} by
   * @param {number} value
   */
  async segment(by, value) {
    const {n} = this.newest;
    const frames = await (by === 't' && value >= this.end ? this.#frames.segment('n', n) : this.#frames.segment(by, value));
    return frames.filter((/** @type {{n: number}} */ frame) => frame.n <= n);
  }
}
