// SPDX-License-Identifier: Apache-2.0
// A task of the site after some steps: what it shows, and which steps can follow. Pure.
/* global commandsOf, likeness, heldIds */
/* exported RecordedTask, CLOCK_STEP */

const CLOCK_STEP = 'clock step';

/** @type {(node: any) => string} */
const plainText = node => Array.isArray(node) ? node.map(plainText).join(' ') : String(node);

/** The moves share their first steps like the branches of a tree. While the right move is still possible, its recording is shown. */
class RecordedTask {
  #open;
  /** Those that begin with the steps so far; the right one is first. */
  #moves;

  /**
   * @param {RecordedCard} open the card before any step
   * @param {string[]} lines the steps so far. Those of another recording do not count
   */
  constructor(open, lines) {
    const all = (open.moves ?? []).map((move, _, moves) => withEnd(move, moves));
    const possible = all.filter(move => beginsWith(move, lines));
    this.#open = open;
    this.#moves = possible.length ? possible : all;
    this.lines = possible.length ? lines : [];
  }

  /** @returns {RecordedCard} */
  get shown() {
    return this.#moves[0]?.steps[this.lines.length - 1] ?? this.#open;
  }

  /** The steps so far, in the shown recording. */
  get steps() {
    return this.#moves[0]?.steps.slice(0, this.lines.length) ?? [];
  }

  /**
   * The frame from which the steps after so many play.
   * @param {number} steps
   */
  placeAfter(steps) {
    return this.#moves[0].steps[steps - 1]?.at ?? this.#moves[0].from;
  }

  get isOpen() {
    return this.lines.length < (this.#moves[0]?.steps.length ?? 0);
  }

  get hasFailed() {
    return !this.isOpen && this.#moves[0]?.right === false;
  }

  /** The lines up to the first wrong step. */
  get rightLines() {
    const wrong = this.lines.findIndex((line, i) => line !== this.#open.moves?.[0].steps[i]?.line);
    return wrong < 0 ? this.lines : this.lines.slice(0, wrong);
  }

  /** The lines that can follow; that of the right move is first. */
  get offered() {
    const next = this.isOpen ? this.#moves.flatMap(move => move.steps[this.lines.length]?.line ?? []) : [];
    return [...new Set(next.includes(CLOCK_STEP) ? [...next, 'clock run'] : next)];
  }

  /** @param {string} line one of `offered` */
  after(line) {
    let task = new RecordedTask(this.#open, [...this.lines, line]);
    if (line === 'clock run' && this.offered.includes(CLOCK_STEP)) {
      task = this.after(CLOCK_STEP);
      while (task.offered.includes(CLOCK_STEP)) task = task.after(CLOCK_STEP);
    }
    return task;
  }

  /**
   * The offered line that a command means.
   * @param {string} command
   */
  meant(command) {
    const scores = this.offered.map(line => likeness(command, line, this.shown.words, plainText(this.#open.card.text)));
    const best = Math.max(0, ...scores);
    return best > 0 ? this.offered[scores.indexOf(best)] : undefined;
  }

  /**
   * The task after all commands of a line; undefined if one of them is no step.
   * @param {string} typed
   * @returns {RecordedTask | undefined}
   */
  afterTyping(typed) {
    const [command, ...rest] = commandsOf(typed);
    if (command === undefined) return this;
    const line = this.meant(command);
    if (line !== undefined) return this.after(line).afterTyping(rest.join(';'));
    // The recording may deliver one message at a time.
    const singles = (heldIds(command, this.shown.words) ?? []).map(id => `${command.split(/\s/)[0]} ${id}`);
    return singles.length > 1 ? this.afterTyping([...singles, ...rest].join(';')) : undefined;
  }

  /**
   * The recorded reply of a command that only observes.
   * @param {string} typed
   */
  replyTo(typed) {
    const {looks, words} = this.shown;
    return Object.entries(looks).find(([line]) => likeness(commandsOf(typed).join(';'), line, words, line) > 0)?.[1];
  }
}

/** @type {(move: RecordedMove, lines: string[]) => boolean} */
const beginsWith = ({steps}, lines) => lines.every((line, i) => steps[i]?.line === line);

/**
 * A move that is only the beginning of another one ends when the reader chooses to do no more.
 * @param {RecordedMove} move
 * @param {RecordedMove[]} all
 */
function withEnd(move, all) {
  const lines = move.steps.map(step => step.line);
  const goesOn = !move.right && all.some(other => other.steps.length > lines.length && beginsWith(other, lines));
  return goesOn ? {...move, steps: [...move.steps, {...move.steps[lines.length - 1], line: '', output: []}]} : move;
}
