// SPDX-License-Identifier: Apache-2.0
// The cluster's clock: its sign, its controls, and the list of what can happen next.
/* global clusterTime, SIGNS, $, h, render, capital, keyHint */
/* exported drawClockSign, drawClock, drawNextSteps, pickedMessage */

/**
 * ClockSection.java describes the fields.
 * @typedef {object} ClockState
 * @property {'running' | 'slow' | 'stopped'} state
 * @property {string} label
 * @property {string} words
 * @property {string} sentence
 * @property {boolean} reached
 * @property {boolean} bookkeeping whether steps and pictures include it
 * @property {{t: number, cluster: number, rate: number, limit?: number}} [since]
 */
/** @typedef {{text: string, due: number, routine: boolean}} PendingTimer */
/** @typedef {{messages: string[], more: number, timers: PendingTimer[], idle: boolean}} NextSteps */

const ICONS = {stop: 'M2 1h3v10H2zM7 1h3v10H7z', run: 'M2 1l9 5-9 5z', next: 'M1 1l7 5-7 5zM8 1h3v10H8z'};

/** @param {keyof typeof ICONS} name */
const icon = name => h('svg', {class: 'icon', viewBox: '0 0 12 12', 'aria-hidden': 'true'}, h('path', {class: 'solid', d: ICONS[name]}));

/**
 * For the top line and the prompt. A clock at normal speed has no sign, unless it has a breakpoint.
 * @param {ClockState | undefined} clock
 */
function drawClockSign(clock) {
  return clock?.label && h('strong', {class: 'sign'}, icon(clock.state === 'stopped' ? 'stop' : 'run'), clock.label);
}

/**
 * @param {ClockState} clock that of the shown moment
 * @param {Actions | undefined} actions
 * @param {boolean} past
 */
function drawClock(clock, actions, past) {
  const controls = (actions?.offered.controls ?? []).filter(action => action.id !== 'bookkeeping'); // that one stands beside the steps
  const stopped = clock.state === 'stopped';
  const normal = !clock.label;
  /** @type {Record<string, Child>} */
  const icons = {toggle: icon(actions?.offered.releases ? 'run' : 'stop'), next: icon('next')};
  $('clock').hidden = normal && !controls.length;
  render($('controls'), actions && controls.length > 0 && [
    controls.map(action => actions.button(past ? {...action, whyNot: 'you look at the past'} : action, icons[action.id])),
    h('button', {disabled: past || actions.offered.breakpoints.every(action => action.whyNot), title: 'Lets the clock run to a breakpoint', 'aria-keyshortcuts': 'Shift+U', onclick: () => actions.chooseBreakpoint()},
      'Until …', keyHint('U')),
  ]);
  const advice = stopped ? ' No timer fires, and messages wait.' : clock.state === 'slow' && actions && !past ? ' Click a message to catch it.' : '';
  render($('sentence'), !normal && (clock.sentence ? [h('span', {class: 'dim'}, clock.reached ? 'Breakpoint: ' : 'Last step: '), `${clock.sentence}.`] : `${capital(clock.words)}.${advice}`));
}

/**
 * @param {{clock: ClockState, next?: NextSteps, waiting?: Record<string, WaitingMessage>, marks?: CardMarks}} view
 * @param {number} time of the page, in milliseconds
 * @param {Actions | undefined} actions undefined if the user cannot pick a message
 */
function drawNextSteps({clock, next, waiting = {}, marks}, time, actions) {
  if (!next?.messages) return false;
  const now = clusterTime(clock, time);
  const picks = actions && clock.state !== 'slow' && next.messages.length > 0;
  const bookkeeping = actions?.offered.controls.find(action => action.id === 'bookkeeping');
  return [
    h('h2', {}, clock.state === 'running' ? 'Held messages' : 'What can happen next', bookkeeping && clock.state !== 'running' && actions?.button(bookkeeping)),
    h('ol', {tabindex: 0, 'aria-label': 'Messages and timers'},
      next.messages.map(id => drawNextMessage(id, waiting[id], clock, actions, marks?.message(waiting[id]))),
      next.more > 0 && h('li', {class: 'dim'}, `and ${next.more} more; the command "held" lists all`),
      next.idle && h('li', {}, clock.state === 'running' ? 'Their sender is paused.' : `Only heartbeats.${actions ? ' Write a file, or kill a node.' : ''}`),
      next.timers.map(({text, due, routine}) => h('li', {class: routine ? 'timer dim' : 'timer'}, h('span', {}, text), h('span', {}, `in ${duration(due - now)}`)))),
    picks && h('p', {class: 'legend keys'}, 'Click a message to deliver it. Keys: ↑ ↓ pick, d delivers, x drops.'),
  ];
}

/**
 * @param {string} id
 * @param {WaitingMessage} message
 * @param {ClockState} clock
 * @param {Actions | undefined} actions
 * @param {string} [mark] its class, if a card names it
 */
function drawNextMessage(id, {text}, clock, actions, mark) {
  const label = [mark && `${SIGNS.MARK.glyph} `, text];
  if (!actions) return h('li', {class: mark, 'data-message': id}, label);
  const object = `held=${id}`;
  // The rows of travelling messages change too quickly to aim at a button.
  const travels = clock.state === 'slow';
  const pick = travels ? actions.onMessage(id, text) : {title: `Deliver ${id}`, onclick: () => actions.runOn(object, 'deliver')};
  return h('li', {class: mark, 'data-message': id, 'data-object': object},
    h('button', {class: 'pick', ...pick}, label),
    !travels && h('button', {'aria-label': `Drop ${text}`, onclick: () => actions.runOn(object, 'drop')}, 'Drop'));
}

/** The id of the message that the user points at in the list. */
const pickedMessage = () => ($('next').querySelector('li:has(:focus-visible)') ?? $('next').querySelector('li:hover'))?.getAttribute('data-message');

/** @param {number} millis */
const duration = millis => millis <= 999 ? `${Math.max(0, Math.ceil(millis))} ms` : `${(millis / 1000).toFixed(1)} s`;
