// SPDX-License-Identifier: Apache-2.0
// Draws the steps that a reader of the site can take, and the field for typing them.
/* global $, h, keyHint, codeWords, CLOCK_STEP */
/* exported drawMoves, drawMovesOn */

/** @typedef {{choose: (line: string) => unknown, type: (line: string) => unknown}} MoveHandlers */

/** The commands that the details of an object can offer. */
const OBJECT_COMMANDS = {held: ['deliver', 'drop'], node: ['kill', 'start', 'pause', 'resume', 'isolate', 'elect']};

/**
 * The order of the buttons does not tell which step is right.
 * @param {RecordedTask} task
 * @param {MoveHandlers} handlers
 */
function drawMoves(task, {choose, type}) {
  const looks = Object.keys(task.shown.looks);
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ ($('move'));
    if (field.value.trim()) type(field.value.trim());
    field.value = '';
  };
  return (task.isOpen || looks.length > 0) && h('div', {id: 'moves', class: task.isOpen && 'open', role: 'group', 'aria-label': 'Your move'},
    h('div', {}, [...task.offered].sort().map(line => h('button', {'data-line': line, onclick: () => choose(line)},
      line ? h('code', {}, codeWords(line)) : task.lines.length ? 'Do nothing more' : 'Only wait', line === CLOCK_STEP && keyHint('N'))),
    !task.isOpen && looks.map(line => h('button', {class: 'look', onclick: () => type(line)}, h('code', {}, codeWords(line))))),
    h('form', {onsubmit: submit}, h('input', {
      id: 'move', 'aria-label': 'Type a command', placeholder: task.isOpen ? 'or type the next step' : 'or type it', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
    })));
}

/**
 * The steps that act on a selected object.
 * @param {RecordedTask} task
 * @param {string} object such as `held=node1.3`
 * @param {MoveHandlers['type']} type
 */
function drawMovesOn(task, object, type) {
  const [kind, name] = object.split('=');
  const lines = (OBJECT_COMMANDS[/** @type {keyof typeof OBJECT_COMMANDS} */ (kind)] ?? []).map(command => `${command} ${name}`);
  return lines.filter(line => task.meant(line) !== undefined).map(line => h('button', {type: 'button', onclick: () => type(line)}, line));
}
