// SPDX-License-Identifier: Apache-2.0
// Draws a card of a lesson, a puzzle or a quiz, with its buttons.
/* global SIGNS, h, capital, count, codeWords, drawAnswerField, cardImages */
/* exported drawCard, drawCardButtons, fitCard */

/** @typedef {any[]} Prose the tree that MarkdownTree.java makes */
/** @typedef {{letter: string, text: Prose, chosen: boolean}} CardChoice */
/**
 * @typedef {object} CardPicture
 * @property {string} view
 * @property {string[]} parts empty if the card leaves the choice to the page
 * @property {string[]} named the parts without those that only a mark needs
 * @property {boolean} aboutChunks
 * @property {CardMark[]} marks
 * @property {{t: number, e: number}} [moment]
 * @property {Sketch} [sketch]
 */
/**
 * CardFields.java describes the fields.
 * @typedef {object} Card
 * @property {'text' | 'question' | 'task' | 'verdict' | 'end'} kind
 * @property {string} title
 * @property {number} number
 * @property {number} count
 * @property {Prose} text
 * @property {CardChoice[]} choices
 * @property {AnswerField} [field]
 * @property {{state: keyof typeof TICKS, label: Prose}[]} checklist
 * @property {{ruling: string, headline: Prose, evidence: Prose}} [verdict]
 * @property {{letter: string, text: Prose, votes: number, right: boolean}[]} tally
 * @property {Prose} notice
 * @property {Prose} situation
 * @property {string} suggestion
 * @property {string} practice
 * @property {boolean} asks
 * @property {boolean} earlier
 * @property {boolean} presented
 * @property {string} back
 * @property {{label: string, line: string}} forward
 * @property {string[]} help
 * @property {CardPicture} picture
 */
/**
 * What this browser adds to a card.
 * @typedef {object} CardReader
 * @property {(answer: string) => void} [choose] absent if it cannot answer now
 * @property {string} [chosen] its vote
 * @property {string} [advice]
 * @property {number} [votes] of the whole class, while the question is open
 * @property {boolean} [hasSelected] whether the user has selected a node on this card
 */

const TICKS = {ticked: [SIGNS.YES.glyph, 'done'], open: ['', 'open'], broken: [SIGNS.NO.glyph, 'must not happen']};
/** A long card may shrink its letters to this percentage of their size. */
const SMALLEST_PERCENT = 64;
/** Below this one, the votes lose the texts of their choices. */
const CROWDED_PERCENT = 76;

/** @type {(nodes: Prose) => Child[]} */
const prose = nodes => nodes.map(node => Array.isArray(node) ? proseElement(node) : node);

/** @param {Prose} element a tag, and its children */
function proseElement([tag, ...children]) {
  if (tag === 'img') return cardImages.draw(children[0], children[1]);
  if (tag === 'code') return h(tag, {}, codeWords(children.join('')));
  return typeof children[0] === 'number' ? h(tag, {start: children[0]}, prose(children.slice(1))) : h(tag, {}, prose(children));
}

/**
 * @param {Card} card
 * @param {CardReader} reader
 */
function drawCard(card, reader) {
  const {verdict, number} = card;
  const practised = card.practice === 'select' && reader.hasSelected;
  return [
    h('div', {class: 'heading'}, h('h2', {}, card.title), number > 0 && h('span', {}, card.earlier && '↶ ', number, card.count > 0 && ` of ${card.count}`)),
    h('progress', {value: card.count && number, max: card.count || 1, 'aria-hidden': 'true'}),
    h('div', {id: 'card-body', 'aria-live': 'polite'},
      verdict && h('div', {class: `ruling ${card.tally.length ? '' : verdict.ruling}`}, prose(verdict.headline)),
      verdict && h('div', {class: 'evidence'}, prose(verdict.evidence)),
      h('div', {class: 'situation'}, prose(card.situation)),
      h('div', {}, prose(card.text)),
      h('div', {class: 'choices'}, card.choices.map(choice => drawChoice(choice, reader)), card.field && drawAnswerField(card.field, reader)),
      h('ul', {class: 'checklist'}, card.checklist.map(({state, label}) => drawTick(practised ? 'ticked' : state, label))),
      h('div', {class: 'notice'}, prose(card.notice)),
      drawTally(card)),
    h('p', {id: 'ballots', role: 'status'}, reader.votes !== undefined && h('strong', {}, count(reader.votes, 'vote')), reader.advice),
  ];
}

/**
 * @param {CardChoice} choice
 * @param {CardReader} reader
 */
function drawChoice({letter, text, chosen}, reader) {
  return h('button', {'aria-pressed': String(reader.chosen ? reader.chosen === letter : chosen), disabled: !reader.choose, onclick: () => reader.choose?.(letter)},
    h('b', {}, `${letter}) `), h('span', {}, prose(text)));
}

/**
 * @param {keyof typeof TICKS} state
 * @param {Prose} label
 */
function drawTick(state, label) {
  const [sign, meaning] = TICKS[state];
  return h('li', {class: state}, h('b', {role: 'img', 'aria-label': meaning}, sign), h('span', {}, prose(label)));
}

/** @param {Card} card */
function drawTally({tally}) {
  const max = tally.reduce((sum, row) => sum + row.votes, 0);
  return max > 0 && h('div', {class: 'tally', role: 'group', 'aria-label': 'The votes of the class'}, tally.map(({letter, text, votes, right}) =>
    h('div', {class: right && 'right'}, h('progress', {value: votes, max, 'aria-hidden': 'true'}),
      h('b', {}, letter && `${letter}) `), h('span', {}, prose(text)), h('b', {}, right && ` ${SIGNS.YES.glyph}`, ` ${votes}`))));
}

/**
 * @param {Card} card
 * @param {{run: (line: string) => unknown, move: (line: string) => unknown, openCourse: () => unknown}} handlers
 */
function drawCardButtons({suggestion, help, back, forward, presented}, {run, move, openCourse}) {
  return [
    h('div', {class: 'row'}, !presented && suggestion && suggestion !== forward.line &&
      h('button', {id: 'suggestion', title: 'Runs this command', onclick: () => run(suggestion)}, h('code', {}, codeWords(suggestion)))),
    h('div', {class: 'row turn'},
      h('button', {id: 'card-back', disabled: !back, 'aria-keyshortcuts': 'PageUp', title: 'Left arrow or Page Up', onclick: () => move(back)}, 'Back'),
      h('button', {id: 'card-forward', disabled: !forward.line, 'aria-keyshortcuts': 'PageDown', title: 'Enter, right arrow or Page Down', onclick: () => move(forward.line)}, forward.label)),
    h('div', {class: 'row help'},
      help.map(line => h('button', {title: line, onclick: () => run(line)}, capital(line.replace(/^\w+ /, '')))),
      h('button', {onclick: openCourse}, 'Course')),
  ];
}

/**
 * Shrinks the letters until the text fits. Below the smallest size, the text scrolls.
 * @param {HTMLElement} body
 */
function fitCard(body) {
  body.removeAttribute('tabindex');
  for (let percent = 100; percent >= SMALLEST_PERCENT; percent -= 4) {
    body.classList.toggle('crowded', percent < CROWDED_PERCENT);
    body.style.fontSize = `max(14px, ${percent}%)`;
    body.querySelectorAll('pre').forEach(fitDiagram);
    if (body.scrollHeight <= body.clientHeight && body.scrollWidth <= body.clientWidth) return;
  }
  body.tabIndex = 0; // so that the keyboard can scroll it
}

/** @param {HTMLElement} diagram its lines cannot wrap, so it shrinks apart from the text */
function fitDiagram(diagram) {
  diagram.style.fontSize = '';
  const share = diagram.clientWidth / diagram.scrollWidth;
  if (share < 1) diagram.style.fontSize = `${Math.floor(2 * share * parseFloat(getComputedStyle(diagram).fontSize)) / 2}px`;
}
