// SPDX-License-Identifier: Apache-2.0
// The command line, with its history and completions. Neither a key nor a command waits for completions.
/* global $, h, render */
/* exported CommandLine */

/** @typedef {{line: string, word: string, about: string}} Offer */

/** The page asks for completions when the user has not typed for this long. */
const OFFER_MILLIS = 120;

class CommandLine {
  #input = /** @type {HTMLInputElement} */ ($('line'));
  #source;
  #runner;
  /** How many lines the arrow keys have gone back. */
  #recalled = 0;
  #timer = 0;
  #request = new AbortController();

  /**
   * @param {LabConnection} source
   * @param {CommandRunner} runner
   */
  constructor(source, runner) {
    this.#source = source;
    this.#runner = runner;
    $('console').hidden = false;
    $('command').onsubmit = event => {
      event.preventDefault();
      const line = this.#input.value.trim();
      this.#recalled = 0;
      this.#type('');
      if (line) runner.run(line);
    };
    this.#input.oninput = () => this.#offerSoon();
    this.#input.onkeydown = event => this.#press(event);
  }

  /**
   * Takes the focus, and what the user has begun to type elsewhere on the page.
   * @param {string} text
   */
  append(text) {
    this.#type(this.#input.value + text);
  }

  /** @param {string} line */
  #type(line) {
    this.#input.value = line;
    this.#input.focus();
    this.#offerSoon();
  }

  #offerSoon() {
    this.#cancel();
    if (this.#input.value) this.#timer = window.setTimeout(() => this.#offer(), OFFER_MILLIS);
    else render($('offers'));
  }

  /** Frees the connection, so completions never use more than one. */
  #cancel() {
    clearTimeout(this.#timer);
    this.#request.abort();
  }

  /** Shows and returns the completions of the line; undefined if it has changed meanwhile. */
  async #offer() {
    this.#cancel();
    const {signal} = this.#request = new AbortController();
    /** @type {Offer[]} */
    const offers = await this.#source.call('complete', {line: this.#input.value}, {signal}).then(response => response.json()).catch(() => []);
    if (signal.aborted) return undefined;
    render($('offers'), offers.map(offer => h('button', {title: offer.about, onclick: () => this.#type(offer.line)}, offer.word)));
    return offers;
  }

  /** @param {KeyboardEvent} event */
  async #press(event) {
    const back = {ArrowUp: 1, ArrowDown: -1}[event.key];
    if (back) {
      event.preventDefault();
      const {history} = this.#runner;
      this.#recalled = Math.max(0, Math.min(history.length, this.#recalled + back));
      this.#type(history[history.length - this.#recalled] ?? '');
    } else if (event.key === 'Escape') {
      this.#input.blur();
    } else if (event.key === 'Tab' && !event.shiftKey && this.#input.value) {
      event.preventDefault();
      const offers = await this.#offer();
      if (offers?.length === 1) this.#type(offers[0].line);
      else if (offers) ($('offers').querySelector('button') ?? $('run')).focus();
    }
  }
}
