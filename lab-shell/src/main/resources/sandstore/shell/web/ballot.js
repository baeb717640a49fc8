// SPDX-License-Identifier: Apache-2.0
// The anonymous vote of one browser in a class.
/* global stored */
/* exported Ballot */

class Ballot {
  /** @type {Record<string, string>} by poll, the answer of this browser */
  #chosen = JSON.parse(stored('localStorage', 'answer') ?? '{}');
  /** @type {Record<string, string>} by poll, why the vote was not taken */
  #problems = {};
  #voter = String(stored('localStorage', 'voter') ?? stored('localStorage', 'voter', crypto.getRandomValues(new Uint32Array(4)).join('-')));
  #source;
  /** Grows with each reply to a vote. */
  version = 0;

  /** @param {LabConnection} source */
  constructor(source) {
    this.#source = source;
  }

  /**
   * @param {string} poll the id of an open poll
   * @returns {CardReader}
   */
  reader(poll) {
    const chosen = this.#chosen[poll];
    if (chosen) return {chosen, advice: `Your answer is ${chosen}.`};
    return {choose: answer => this.#vote(poll, answer), advice: this.#problems[poll] ?? 'Your answer is anonymous.'};
  }

  /**
   * @param {string} poll
   * @param {string} choice
   */
  async #vote(poll, choice) {
    const {isConnected} = this.#source;
    try {
      if (!isConnected) throw new Error();
      await this.#source.call('answer', {poll, choice, voter: this.#voter}, {method: 'POST'});
      this.#chosen[poll] = choice;
      stored('localStorage', 'answer', JSON.stringify(Object.fromEntries(Object.entries(this.#chosen).slice(-5))));
    } catch (error) {
      const refusal = error instanceof Error && error.cause === 'refused' && error.message;
      this.#problems[poll] = refusal || `Your vote ${isConnected ? 'may not have been' : 'was not'} counted; tap again.`;
    }
    this.version++;
  }
}
