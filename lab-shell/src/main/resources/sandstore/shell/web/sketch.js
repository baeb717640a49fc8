// SPDX-License-Identifier: Apache-2.0
// The situation of a drill: two nodes, the messages between them, and their logs.
/* global h */
/* exported drawSketch */

/** @typedef {{name: string, role: string, term: number, facts: string[]}} SketchActor */
/** @typedef {{label: string, first: number, terms: number[], committed: number}} SketchLog */
/**
 * CardSketch.java describes the fields.
 * @typedef {object} Sketch
 * @property {SketchActor} you
 * @property {SketchActor} other
 * @property {{incoming: boolean, label: string, detail: string}[]} messages
 * @property {SketchLog[]} logs
 * @property {number[]} indexes
 */

/** @param {Sketch} sketch */
function drawSketch({you, other, messages, logs, indexes}) {
  return h('div', {id: 'sketch'},
    h('div', {class: 'actors'},
      drawActor(you, true),
      h('div', {class: 'exchanges'}, messages.map(({incoming, label, detail}) =>
        h('div', {class: incoming ? 'incoming' : 'dim'}, h('b', {}, label), h('div', {class: 'arrow', role: 'img', 'aria-label': incoming ? 'to you' : 'from you'}), detail))),
      drawActor(other, false)),
    logs.length > 0 && h('table', {},
      indexes.length > 0 && h('tr', {class: 'dim'}, h('th', {scope: 'row'}, 'index'), indexes.map(index => h('td', {}, index))),
      logs.map(log => h('tr', {}, h('th', {scope: 'row'}, log.label),
        log.terms.length ? indexes.map(index => h('td', {}, drawSketchEntry(log, index))) : h('td', {class: 'dim'}, 'empty')))),
    indexes.length > 0 && h('p', {class: 'legend'}, 't2 is an entry of term 2. A filled entry is committed.'));
}

/**
 * @param {SketchActor} actor
 * @param {boolean} isYou
 */
function drawActor({name, role, term, facts}, isYou) {
  return h('div', {class: `actor ${role} ${isYou ? 'you' : ''}`}, h('b', {}, isYou && 'You: ', name),
    [[role, term > 0 && `term ${term}`].filter(Boolean).join(', '), ...facts].map(fact => h('div', {}, fact)));
}

/**
 * @param {SketchLog} log
 * @param {number} index
 */
function drawSketchEntry({first, terms, committed}, index) {
  const term = terms[index - first];
  if (term === 0) return h('span', {class: 'legend'}, 'snapshot');
  return term && h('span', {class: `entry ${['good', 'accent', 'warn'][term % 3]} ${index <= committed ? 'committed' : ''}`}, h('b', {}, `t${term}`));
}
