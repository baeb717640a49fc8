// SPDX-License-Identifier: Apache-2.0
// Checks the shown card of the site against its picture. SiteReader runs it in the page.
/* global $ */
/* exported checkCard */

const SMALLEST_FONT = 11;
/** The boxes of two texts may share this many pixels, because a box is larger than its letters. */
const SHARED_PIXELS = {x: 1, y: 4};

/** @typedef {{left: number, right: number, top: number, bottom: number}} Area */

/** @type {(a: Area, b: Area) => Area} */
const shared = (a, b) => ({left: Math.max(a.left, b.left), right: Math.min(a.right, b.right), top: Math.max(a.top, b.top), bottom: Math.min(a.bottom, b.bottom)});

/**
 * The part of an area that an element and its ancestors do not cut off.
 * @param {Area} area
 * @param {Element | null} element
 * @returns {Area}
 */
function uncut(area, element) {
  if (!element || element === document.body) return area;
  const {overflowY, clipPath} = getComputedStyle(element);
  if (clipPath === 'inset(50%)') return {...area, left: 0, right: 0};
  return uncut(overflowY === 'visible' ? area : shared(area, element.getBoundingClientRect()), element.parentElement);
}

/** @param {Element} element whether the window shows its whole height */
function isInView(element) {
  const box = element.getBoundingClientRect();
  const {left, right, top, bottom} = shared(uncut(box, element.parentElement), {left: 0, top: 0, right: innerWidth, bottom: innerHeight});
  return right > left && box.height > 0 && bottom - top > box.height - 3;
}

/** Each line of each text that is drawn. */
function drawnTexts() {
  const texts = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    const element = node.parentElement;
    const text = node.textContent?.trim();
    if (!text || !element?.checkVisibility({visibilityProperty: true})) continue;
    const range = new Range();
    range.selectNodeContents(node);
    const areas = [...range.getClientRects()].map(line => uncut(line, element));
    texts.push(...areas.filter(area => area.right > area.left && area.bottom > area.top).map(area => ({node, element, text, area})));
  }
  return texts;
}

function checkTexts() {
  const texts = drawnTexts();
  return texts.flatMap(({node, element, text, area}, i) => {
    const scale = element instanceof SVGGraphicsElement ? element.getScreenCTM()?.d ?? 1 : 1;
    const size = scale * parseFloat(getComputedStyle(element).fontSize);
    const overprinted = texts.slice(0, i).filter(other => {
      const {left, right, top, bottom} = shared(area, other.area);
      return other.node !== node && right - left > SHARED_PIXELS.x && bottom - top > SHARED_PIXELS.y;
    });
    // A table in the card's text holds sentences, which must wrap on a phone.
    const row = element.closest('[role=option], tr:not(#card-body tr)');
    const wraps = row && texts.slice(0, i).some(other => other.node === node && other.area.top < area.top - SHARED_PIXELS.y);
    return [
      size < SMALLEST_FONT - 0.01 && `too small (${size.toFixed(1)} px): ${text}`,
      wraps && `a row wraps: ${row.textContent}`,
      ...overprinted.map(other => `"${text}" overprints "${other.text}"`),
    ];
  });
}

/**
 * An open task may name what its move will make.
 * @param {Card} card
 */
function checkMarks({picture, kind}) {
  const mayLack = kind === 'task' && Boolean(document.querySelector('#moves.open, .notice > *'));
  return picture.marks.map(mark => {
    const all = [...document.querySelectorAll(selectorOf(mark))].filter(element => mark.kind === 'node' || !('path' in mark) || element.getAttribute('title')?.startsWith(`${mark.path} #`));
    if (!all.length) return !mayLack && `not marked: ${JSON.stringify(mark)}`;
    return !all.some(isInView) && `not in view: ${JSON.stringify(mark)}`;
  });
}

/** @param {CardMark} mark */
function selectorOf({kind, node, index, from, to}) {
  if (kind === 'node') return `#${node}.marked`;
  if (kind === 'message') return `#messages .marked:has([data-link~="${from}>${to}"])`;
  return kind === 'entry' ? `#logs [role=option].marked[data-key^="${index}/"]` : '#chunks [role=option].marked';
}

/**
 * What is wrong, and the place of the row of nodes; that is empty if the card has no picture of a cluster.
 * @param {Card} card
 * @param {{problem: string}} player
 */
function checkCard(card, player) {
  const box = $('nodes')?.getBoundingClientRect();
  const problems = [
    ...checkMarks(card),
    ...checkTexts(),
    ![...document.querySelectorAll('#picture h2')].every(isInView) && 'a heading is not in view',
    document.documentElement.scrollWidth > innerWidth && 'the page is too wide',
    ![...document.querySelectorAll('#card-back, #card .heading')].every(isInView) && 'the card is cut',
    $('problem').textContent,
    player.problem,
  ];
  return {problems: [...new Set(problems.filter(Boolean))], nodeRow: box ? [box.x, box.y, box.width, box.height].map(Math.round).join(' ') : ''};
}
