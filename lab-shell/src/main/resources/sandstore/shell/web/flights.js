// SPDX-License-Identifier: Apache-2.0
// Computes where the messages are that wait, or that travel in slow motion.
/* exported clusterTime, flights, partAt */

/**
 * WaitingSection.java describes the fields.
 * @typedef {object} WaitingMessage
 * @property {string} from
 * @property {string} to
 * @property {string} text
 * @property {string} word empty for a heartbeat
 * @property {boolean} reply
 * @property {number} [sent]
 * @property {number} [due]
 */
/** @typedef {WaitingMessage & {t: number, lost: boolean}} ReleasedMessage */
/**
 * A message on its link. `part` goes from 0 at the sender to 1 at the receiver.
 * @typedef {WaitingMessage & {id?: string, part: number, lost?: boolean}} Flight
 */

/** A message waits a little outside its sender's box. */
const FIRST_PART = 0.18;
const ARRIVAL_MILLIS = 350;
const LOSS_MILLIS = 1200;

/**
 * The time of the cluster's clock at a time of the page, both in milliseconds.
 * @param {ClockState} clock
 * @param {number} time
 */
function clusterTime({since}, time) {
  return since ? Math.min(since.limit ?? Infinity, since.cluster + Math.max(0, time - since.t) * since.rate) : time;
}

/**
 * @param {{clock: ClockState, waiting?: Record<string, WaitingMessage>, released?: Record<string, ReleasedMessage>}} view
 * @param {number} time of the page, in milliseconds
 * @param {boolean} moving whether a delivered message glides to its receiver
 */
function flights({clock, waiting = {}, released = {}}, time, moving) {
  const now = clusterTime(clock, time);
  /** @type {Flight[]} */
  const all = Object.entries(waiting).map(([id, message]) => ({...message, id, part: partAt(message, now)}));
  for (const message of Object.values(released)) {
    const age = Math.max(0, time - message.t);
    const part = partAt(message, clusterTime(clock, message.t));
    if (message.lost && age < LOSS_MILLIS) all.push({...message, part});
    else if (moving && age < ARRIVAL_MILLIS && part < 1) all.push({...message, part: part + (1 - part) * age / ARRIVAL_MILLIS});
  }
  return all;
}

/**
 * @param {WaitingMessage} message
 * @param {number} now cluster time
 */
function partAt({sent = 0, due = 0}, now) {
  const travelled = due > sent ? Math.max(0, Math.min(1, (now - sent) / (due - sent))) : 0;
  return FIRST_PART + (1 - FIRST_PART) * travelled;
}
