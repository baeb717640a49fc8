// SPDX-License-Identifier: Apache-2.0
// The picture beside a card: only the parts that it needs, with its objects marked.
/* global h, scrolling, flowRows, shownFlows, CardMarks, drawLoadCharts */
/* exported viewForCard, drawCardPicture, scrollToMarks */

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
/** @typedef {{from: string, to: string, t: number, kind: string, text: string, fate: string}} ListedCall */

const LISTED_CALLS = 4;
const LOOKUPS = /^(Stat|Conduit|Probe|Report)/;

/**
 * Adds the card's marks to a state. While a question is open, the sides of a partition do not say which has a quorum.
 * @param {any} view
 * @param {Card} card
 */
function viewForCard(view, {picture, asks}) {
  const parts = picture.parts.length ? picture.parts : ['nodes', 'logs', ...Object.keys(view.chunks ?? {}).length ? ['chunks'] : []];
  const cluster = asks && view.cluster ? {...view.cluster, sides: view.cluster.sides.map((/** @type {object} */ side) => ({...side, title: '', tone: 'dim'}))} : view.cluster;
  return {...view, cluster, parts, marks: new CardMarks(picture), unmarked: !picture.marks.length, aboutChunks: picture.aboutChunks, flat: innerWidth >= 960 && (parts.includes('logs') || parts.includes('chunks'))};
}

/**
 * @param {any} view see `viewForCard`
 * @param {Actions | undefined} actions
 * @param {Record<string, (...inputs: any[]) => Child>} overview the functions that draw the parts of the overview
 */
function drawCardPicture(view, actions, {drawRing, drawSiteLinks, drawLogTable, drawChunkTable}) {
  const shows = (/** @type {string} */ part) => view.parts.includes(part);
  const ring = shows('nodes') || shows('messages');
  const narrow = innerWidth < 640 || (ring && shows('logs') && shows('chunks'));
  const heading = (/** @type {{id: string, sign: string, state: string}} */ {id, sign, state}) =>
    h('th', {scope: 'col', class: !ring && view.marks.node(id)}, narrow ? id.replace('node', 'n') : id,
      !ring && [`${sign} ${state}`, ...view.cluster.nodeLabels?.[id] ?? []].map(text => h('div', {class: 'legend'}, text)));
  return [
    ring && drawRing(view, actions),
    drawLoadCharts(view, view.unmarked),
    shows('messages') && drawLastCalls(view),
    h('div', {class: 'parts'},
      shows('logs') && drawLogTable(view, actions, heading),
      shows('chunks') && drawChunkTable(view, view.chunks, actions, heading)),
    drawSiteLinks(view.cluster),
  ];
}

/**
 * The last call of each marked link, whether heartbeats have followed it, and its last lost call. Without such marks, the ways of the marked file, or else the last calls.
 * @param {{messages?: Record<string, ListedCall>, heartbeats?: Record<string, ListedCall>, marks: CardMarks, clock: ClockState, aboutChunks: boolean}} view
 */
function drawLastCalls(view) {
  const {messages = {}, heartbeats = {}, marks} = view;
  if (view.aboutChunks && !marks.links.length) {
    const rows = flowRows(shownFlows(view), marks);
    return h('div', {id: 'calls'}, rows.length > 0 && scrolling('The ways of the chunks', h('table', {class: 'grid'}, rows)));
  }
  const calls = Object.values(messages).filter(call => call.from !== 'lab' && (view.clock.bookkeeping || !LOOKUPS.test(call.kind))).reverse();
  const marked = marks.links.flatMap(({from, to}) => {
    const sent = (/** @type {ListedCall} */ call) => call.from === from && call.to === to;
    const answered = (/** @type {ListedCall} */ call) => call.from === to && call.to === from;
    const last = calls.find(sent) ?? calls.find(answered);
    const beat = Object.values(heartbeats).find(call => sent(call) && call.t > (last?.t ?? 0));
    const lost = calls.find(call => call.fate === 'lost' ? sent(call) : call.fate === 'reply lost' && answered(call));
    return [beat && {...beat, text: 'heartbeats', fate: ''}, last, lost].flatMap(call => call ?? []);
  });
  const listed = marks.links.length ? [...new Set(marked)] : calls.slice(0, LISTED_CALLS);
  return h('div', {id: 'calls'}, listed.length > 0 && scrolling('The last messages', h('table', {class: 'grid'}, listed.map(({from, to, text, fate}) =>
    h('tr', {class: marked.length > 0 && 'marked'}, [`${from} → ${to}`, text, fate === 'open' ? 'no reply yet' : fate].map(cell => h('td', {}, cell)))))));
}

/** Scrolls each list to its marked rows, if they have moved. Otherwise the reader's own scrolling stays. */
function scrollToMarks() {
  for (const list of /** @type {NodeListOf<HTMLElement & {marksAt?: string}>} */ (document.querySelectorAll('#picture .scroll, #next ol'))) {
    const rows = [...list.querySelectorAll('.marked:not(th)')].map(row => row.getBoundingClientRect());
    const origin = list.getBoundingClientRect().top - list.scrollTop;
    const head = list.querySelector('th')?.offsetHeight ?? 0;
    const top = rows.length && Math.round(Math.min(rows[0].top - head, rows[rows.length - 1].bottom + 4 - list.clientHeight) - origin);
    const marksAt = rows.length ? `${top} ${rows.length}` : undefined;
    if (marksAt !== list.marksAt) list.scrollTop = top;
    list.marksAt = marksAt;
  }
}
