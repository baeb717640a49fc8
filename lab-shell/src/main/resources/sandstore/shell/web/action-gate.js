// SPDX-License-Identifier: Apache-2.0
// Decides whether the page may act on the cluster. Keys, buttons and gestures all ask here.
/* exported ActionGate */

class ActionGate {
  #source;
  #player;

  /**
   * @param {LabConnection} source
   * @param {{mode: string}} player
   */
  constructor(source, player) {
    this.#source = source;
    this.#player = player;
  }

  /** Why no line can run; empty if it can. A typed line and a card's button belong to the present, whatever the picture shows. */
  get whyNoLine() {
    return this.#source.isConnected ? '' : 'the page has no connection to the lab';
  }

  /** Why nothing can be done in the picture; empty if it can. */
  get whyNoAction() {
    return this.whyNoLine || (this.#player.mode === 'live' ? '' : 'you look at the past; the key l goes back to now');
  }
}
