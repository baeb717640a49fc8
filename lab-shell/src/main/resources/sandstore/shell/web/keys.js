// SPDX-License-Identifier: Apache-2.0
// The one place that reads keys outside the command line. A typed word goes to the command line, and never acts as keys.
/* global menu */
/* exported Keys */

/** A letter acts only if no other letter follows within this time. */
const WORD_MILLIS = 400;

/**
 * What each arrow key moves through, and in which direction.
 * @type {Record<string, [string, number] | undefined>}
 */
const ARROWS = {ArrowLeft: ['.node', -1], ArrowRight: ['.node', 1], ArrowUp: ['#next .pick', -1], ArrowDown: ['#next .pick', 1]};

class Keys {
  /**
   * The letter that is either a key or the start of a word, with the actions of the object that was selected.
   * @type {{key: string, timer: number, selected?: Promise<LabAction[]>} | undefined}
   */
  #letter;
  /** Keys act in their order, although a letter may have to wait for the actions of its object. */
  #acted = Promise.resolve();
  #looking;
  #acting;

  /**
   * @param {Record<string, (() => void) | undefined>} looking the keys that change only what the page shows
   * @param {{actions: Actions, line: CommandLine, isAsked: () => boolean}} [acting] only with the acting key
   */
  constructor(looking, acting) {
    this.#looking = looking;
    this.#acting = acting;
    addEventListener('keydown', event => {
      const {target} = event;
      if (event.ctrlKey || event.metaKey || event.altKey || event.key === 'Shift' || !(target instanceof Element) || target.closest('#line, #move, .answer-field, select')) return;
      if (!event.defaultPrevented && this.#press(event, target)) event.preventDefault();
    });
  }

  /**
   * Returns whether it has used the key.
   * @param {KeyboardEvent} event
   * @param {Element} target
   */
  #press({key, repeat}, target) {
    if (this.#acting && /^[a-z]$/.test(key)) {
      if (!repeat) this.#pressLetter(key);
      return true;
    }
    if (this.#letter && /^[\d ]$/.test(key)) {
      this.#type(this.#takeLetter()?.key + key);
      return true;
    }
    if (key === 'Escape' || key === 'Backspace') this.#takeLetter();
    const afterLetter = Boolean(this.#letter);
    this.#actOnLetter();
    if ((menu.open && !afterLetter) || (key === ' ' && target.closest('button, summary, [role=button]'))) return false;
    if (this.#acting && key === ':') {
      this.#type('');
      return true;
    }
    const meaning = this.#meaning(key);
    // A key that is held down steps only as fast as the lab answers.
    if (meaning && !(repeat && !this.#looking[key] && (key !== 'N' || this.#acting?.actions.pending))) this.#acted = this.#acted.then(meaning);
    return Boolean(meaning) || this.#moveFocus(key, target);
  }

  /** @param {string} key */
  #pressLetter(key) {
    if (this.#letter && this.#letter.key !== key) return this.#type(this.#takeLetter()?.key + key);
    this.#actOnLetter();
    const selected = this.#acting?.actions.selected();
    const answers = !menu.open && key <= 'e' && this.#acting?.isAsked();
    if (!answers && (selected || this.#meaning(key))) this.#letter = {key, selected, timer: window.setTimeout(() => this.#actOnLetter(), WORD_MILLIS)};
    else this.#type(key);
  }

  #takeLetter() {
    const letter = this.#letter;
    clearTimeout(letter?.timer);
    this.#letter = undefined;
    return letter;
  }

  #actOnLetter() {
    const letter = this.#takeLetter();
    if (!letter) return;
    this.#acted = this.#acted.then(async () => {
      const action = (await letter.selected)?.find(one => one.key === letter.key);
      const meaning = !menu.open && this.#meaning(letter.key);
      if (action) this.#acting?.actions.select(action);
      else if (meaning) meaning();
      else this.#type(letter.key);
    });
  }

  /**
   * What a key does without a selected object.
   * @param {string} key
   * @returns {(() => void) | undefined}
   */
  #meaning(key) {
    if (this.#looking[key] || !this.#acting) return this.#looking[key];
    const {actions} = this.#acting;
    const {general, controls, breakpoints} = actions.offered;
    if (key === 'U' && breakpoints.length) return () => actions.chooseBreakpoint();
    const action = [...general, ...controls].find(one => one.key === key);
    return action && (() => actions.press(action.id));
  }

  /** @param {string} text */
  #type(text) {
    menu.close();
    this.#acting?.line.append(text);
  }

  /**
   * Selects the next node or message, unless the arrow scrolls a list or moves the slider.
   * @param {string} key
   * @param {Element} target
   */
  #moveFocus(key, target) {
    const arrow = ARROWS[key];
    if (!arrow || !this.#acting || target.closest('#marks, #slider, #card-body, #steps, .scroll, aside')) return false;
    const [selector, direction] = arrow;
    const all = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);
    const at = all.findIndex(element => element === target);
    all.at(at < 0 ? Math.min(0, direction) : (at + direction) % all.length)?.focus();
    return all.length > 0;
  }
}
