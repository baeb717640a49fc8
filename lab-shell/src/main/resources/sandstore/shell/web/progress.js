// SPDX-License-Identifier: Apache-2.0
// The one owner of what a reader of the site has done. It stays in the browser.
/* global stored, keepProgress */
/* exported ReaderProgress, scoreText */

/**
 * @typedef {object} SiteProgress
 * @property {string} [edition] of the lesson; all but `done` belongs to it
 * @property {number} card the place of the last card that the reader has reached by reading, from 0
 * @property {Record<string, string>} answers by question, the first answer; empty if it was skipped
 * @property {Record<number, string[]>} moves by the place of a task, the lines of its steps so far
 * @property {{right: number, all: number}} [score]
 * @property {boolean} done
 */

/** A keeper that has not answered by then is missing. */
const KEEPER_MILLIS = 5000;

/** @param {SiteProgress} progress */
const scoreText = ({score}) => score?.all ? `${score.right} of ${score.all} right` : '';

class ReaderProgress {
  /** Empty while the progress is saved. */
  problem = '';
  /** @type {Record<string, SiteProgress>} */
  #known = {};
  #keeper = Object.assign(document.createElement('iframe'), {src: 'progress.html', hidden: true});
  #loaded = new Promise(resolve => this.#keeper.addEventListener('load', resolve));

  constructor() {
    if (location.protocol === 'file:') document.body.append(this.#keeper);
  }

  /**
   * As it was at the last `read` or `change`.
   * @param {string} id of a lesson
   * @returns {SiteProgress}
   */
  of(id) {
    return this.#known[id] ?? unread();
  }

  /** @param {string[]} ids */
  async read(ids) {
    (await this.#ask({ids})).forEach((saved, i) => {
      // Released sites saved the progress in the storage of the lesson's own page.
      this.#known[ids[i]] = parseProgress(saved ?? stored('localStorage', `lesson ${ids[i]}`)) ?? this.of(ids[i]);
    });
  }

  /**
   * Reads first, because another tab may have the same lesson.
   * @param {string} id
   * @param {(progress: SiteProgress) => Partial<SiteProgress>} changes
   */
  async change(id, changes) {
    await this.read([id]);
    this.#known[id] = {...this.of(id), ...changes(this.of(id))};
    await this.#ask({ids: [id], progress: JSON.stringify(this.#known[id])});
  }

  /**
   * Forgets the answers, the moves and the place.
   * @param {string} id
   */
  retake(id) {
    return this.change(id, () => ({...unread(), score: undefined}));
  }

  /**
   * @param {{ids: string[], progress?: string}} request
   * @returns {Promise<(string | undefined)[]>} what is saved for each lesson
   */
  async #ask(request) {
    if (!this.#keeper.isConnected) return keepProgress(request);
    if (this.problem) return [];
    await this.#loaded;
    const {port1, port2} = new MessageChannel();
    this.#keeper.contentWindow?.postMessage(request, '*', [port2]);
    return new Promise(resolve => {
      const timer = setTimeout(() => {
        this.problem = 'Your progress is not saved, because progress.html is not in the folder of this page.';
        resolve([]);
      }, KEEPER_MILLIS);
      port1.onmessage = ({data}) => {
        clearTimeout(timer);
        port1.close();
        resolve(data);
      };
    });
  }
}

/** @returns {SiteProgress} */
const unread = () => ({card: 0, answers: {}, moves: {}, done: false});

/**
 * @param {string | undefined} json
 * @returns {SiteProgress | undefined}
 */
function parseProgress(json) {
  try {
    return json === undefined ? undefined : {...unread(), ...JSON.parse(json)};
  } catch {
    return undefined;
  }
}
