// SPDX-License-Identifier: Apache-2.0
// What a reader of the site has done. It stays in the browser.
/* global stored */
/* exported progressOf, saveProgress */

/**
 * @typedef {object} SiteProgress
 * @property {string} [edition] of the lesson; the card and the answers belong to it
 * @property {number} card the place of the last card that was read, from 0
 * @property {Record<string, string>} answers by question, the chosen letter
 * @property {boolean} done
 */

/**
 * @param {string} id of the lesson
 * @returns {SiteProgress}
 */
function progressOf(id) {
  const none = {card: 0, answers: {}, done: false};
  try {
    return {...none, ...JSON.parse(stored('localStorage', `lesson ${id}`) ?? '{}')};
  } catch {
    return none;
  }
}

/** @type {(id: string, progress: SiteProgress) => unknown} */
const saveProgress = (id, progress) => stored('localStorage', `lesson ${id}`, JSON.stringify(progress));
