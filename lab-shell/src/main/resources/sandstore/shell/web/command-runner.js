// SPDX-License-Identifier: Apache-2.0
// Sends command lines to the lab, and shows each line with its replies.
/* global $, render */
/* exported CommandRunner */

/**
 * The part of `LabSource` that commands need.
 * @typedef {object} LabConnection
 * @property {(path: string, query: Record<string, string>, options?: RequestInit) => Promise<Response>} call
 * @property {(line: string) => Promise<Record<string, string>[]>} execute
 * @property {{view: {actions?: GeneralActions, clock?: ClockState}}} newest
 * @property {boolean} isConnected
 * @property {number} jobReplies how many replies the jobs of all pages have given
 */

const OUTPUT_CHARACTERS = 20000;
/** A browser opens six connections. The frames, the completions and the clock need one each. */
const MAX_RUNNING = 3;
/** A card reaches the page at most this long after the replies that belong to it. */
const CARD_DELAY_MILLIS = 1500;

class CommandRunner {
  /** @type {string[]} */
  history = [];
  /** A class sees only the last line and its replies, and none of the clock, which say what happens next. */
  presents = false;
  /** Shows the course map in place of its text. */
  onCourse = () => {};
  #repliedAt = 0;
  #source;
  #gate;
  #onRun;
  #output = '';
  #running = 0;
  /** @type {number | undefined} */
  #jobRepliesRead;
  #readsJobs = false;

  /**
   * @param {LabConnection} source
   * @param {ActionGate} gate
   * @param {() => void} onRun is called before each line is sent
   */
  constructor(source, gate, onRun) {
    this.#gate = gate;
    this.#source = source;
    this.#onRun = onRun;
  }

  /**
   * Runs a line at once.
   * @param {string} line
   */
  async run(line) {
    if (line !== this.history.at(-1)) this.history.push(line);
    // The running commands may be waiting for the clock, so they must not keep it from starting.
    if (this.#running >= MAX_RUNNING + (/^clock\b/.test(line) ? 2 : 0)) {
      this.print(`› ${line}`, `It did not run: ${this.#running} commands are still running.`);
      return;
    }
    this.#onRun();
    await this.#send(line, `› ${line}`);
  }

  /**
   * Runs the line of a card's button, without showing it. The replies to the last card go.
   * @param {string} line
   */
  turnCard(line) {
    this.#output = '';
    return this.#send(line, '');
  }

  /** Removes the replies when another interface has turned the card. */
  clearOldReplies() {
    if (this.#running > 0 || performance.now() - this.#repliedAt < CARD_DELAY_MILLIS) return;
    this.#output = '';
    this.print();
  }

  /**
   * @param {string} line
   * @param {string} echo
   */
  async #send(line, echo) {
    if (this.#gate.whyNoLine) return this.print(echo, `Nothing ran: ${this.#gate.whyNoLine}.`);
    this.#jobRepliesRead ??= this.#source.jobReplies;
    this.#running++;
    if (this.presents || line.includes('--present')) this.#output = '';
    this.print(echo);
    /** @type {Record<string, string>[]} */
    const replies = await this.#source.execute(line).catch(() => [{outcome: 'unknown', message: 'The lab did not answer. The command may have happened.'}]);
    this.#running--;
    if (line === 'clear') this.#output = '';
    this.#repliedAt = performance.now();
    const map = !line.includes('--json') && replies.find(reply => reply.kind === 'course');
    if (map) this.onCourse();
    const shown = replies.filter(reply => !reply.onCard && reply !== map && !(this.presents && reply.kind?.startsWith('clock')));
    this.print(...shown.flatMap(reply => [reply.text, reply.message && `${reply.outcome}: ${reply.message}`, reply.hint && `  ${reply.hint}`]));
  }

  /** Prints the replies that jobs have given since the last call. */
  async follow() {
    const [from, to] = [this.#jobRepliesRead, this.#source.jobReplies];
    if (from === undefined || from === to || this.#readsJobs) return;
    this.#readsJobs = true;
    this.#jobRepliesRead = to;
    this.print(...await this.#source.call('jobs', {from: String(from), to: String(to)}).then(response => response.json())
      .catch(() => ['The reply of a job did not arrive. The command "jobs" shows its result.']));
    this.#readsJobs = false;
  }

  /** @param {string[]} texts */
  print(...texts) {
    this.#output = [this.#output, ...texts].filter(Boolean).join('\n').slice(-OUTPUT_CHARACTERS);
    render($('output'), this.#output, this.#running > 0 && this.#output && '\nrunning …');
    $('output').ariaBusy = String(this.#running > 0);
    $('output').scrollTop = $('output').scrollHeight;
  }
}
