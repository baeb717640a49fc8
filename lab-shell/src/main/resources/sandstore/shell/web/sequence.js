// SPDX-License-Identifier: Apache-2.0
// The sequence diagram: a lifeline below each box, and one level row for each message. Time runs down.
/* global SIGNS, h, seconds, count, clusterTime, partAt, relationsOf, linkRows, isSelected, drawPane, drawList, drawRow */
/* exported drawSequence, describeMessage, moveArrows */

/**
 * SequenceSection.java describes the fields.
 * @typedef {{from: string, to: string, word?: string, tone: string, fate: 'arrived' | 'lost' | 'held' | 'open', left?: number, came?: number, held?: string}} Hop
 * @typedef {object} SequenceRow
 * @property {string} id its key in the section
 * @property {number} n
 * @property {'request' | 'reply' | 'data' | 'note' | 'choice' | 'cluster' | 'fold' | 'link'} kind
 * @property {'main' | 'minor' | 'background'} weight
 * @property {string} [label]
 * @property {string} [sentence]
 * @property {string} [file]
 * @property {number} [entry]
 * @property {number} [repeats]
 * @property {boolean} [old]
 * @property {boolean} [current]
 * @property {boolean} [walled]
 * @property {boolean} [sampled]
 * @property {boolean} [standby]
 * @property {Hop[]} hops
 * @property {Record<string, string>} [lines]
 */

/** The padding of a word beside an arrow's head, in pixels. */
const WORD_PADDING = 18;
/** The heading speaks of so many rows. */
const NEWEST_ROWS = 20;

/**
 * The past, and then the present: the faults of links, and the messages that wait.
 * @param {PictureView} view
 */
function sequenceRows(view) {
  const rows = Object.entries(view.sequence ?? {}).map(([id, row]) => ({...row, id})).sort((a, b) => a.n - b.n);
  return [...rows.filter(isPast), ...linkRows(view), ...rows.filter(row => !isPast(row))];
}

/** @param {SequenceRow} row */
const isPast = ({n, standby, hops}) => n < Infinity && !standby && !hops[0].held;

/** @param {PictureView} view */
function drawSequence(view) {
  const {columns, marks, related, clock} = view;
  const all = sequenceRows(view);
  const [marked, ofFile] = [marks.sequenceRows(all, view.onlyHeld), related.sequenceRows(all)];
  const rows = all.filter(row => !row.standby || marked.has(row));
  const selected = rows.find(row => isSelected({kind: 'message', key: row.id}));
  const relations = selected && relationsOf(selected, rows);
  const relationOf = (/** @type {SequenceRow} */ row) => ['cause', 'effect'].find(relation => row.hops.some(hop => relations?.get(hop) === relation));
  const classesOf = (/** @type {SequenceRow} */ row) => relations ? [row !== selected && (relationOf(row) ?? 'unrelated')]
    : [!marked.has(row) && (row.old || row.weight === 'background') && 'old', ofFile.has(row) && 'related'];
  const total = (/** @type {string} */ relation) => count(rows.filter(row => relationOf(row) === relation).length, relation);
  // In slow motion, the travelling messages have their rows ready, so the past stands still.
  const spare = clock.state === 'slow' ? Math.max(0, columns.nodes.length - 1 - rows.filter(row => row.hops[0].held).length) : 0;
  return drawPane('Messages', relations ? `${total('cause')} above, ${total('effect')} below`
    : rows.filter(isPast).slice(-NEWEST_ROWS).some(row => row.sampled) ? 'a sample: too many messages to report' : 'time runs down',
    drawList('Messages', true, rows.map(row => drawSequenceRow(row, classesOf(row), marked.has(row), relations, view)),
      h('div', {class: 'columns now', 'aria-hidden': 'true', style: {'--spare': spare}}, h('span', {class: 'lanes'}, drawLifelines(undefined, columns)))));
}

/**
 * @param {SequenceRow} row
 * @param {(string | false)[]} classes
 * @param {boolean} marked
 * @param {Map<Hop, string> | undefined} relations to the selected row
 * @param {PictureView} view
 */
function drawSequenceRow(row, classes, marked, relations, view) {
  const {columns} = view;
  const {kind, repeats, sentence = '', hops: [{tone}]} = row;
  // The label of a reply is that of its request, which would read like a second request.
  const answers = kind === 'reply' ? [...new Set(row.hops.flatMap(({word}) => word ?? []))].join(', ') : '';
  const label = answers || (row.label ?? '');
  const across = kind === 'cluster' || kind === 'fold';
  // A long label may use the room at the left of the row's first arrow or note.
  const first = across ? columns.last : Math.min(...row.hops.flatMap(({from, to}) => [from, to].map(id => (columns.placeOf(id) ?? 0) - (from === to ? 1 : 0))));
  const free = Math.round(Math.max(0, first) * columns.width);
  // One arrow of a row can be a cause, and another not.
  const isApart = (/** @type {Hop} */ hop) => relations && !relations.has(hop) && row.hops.some(other => relations.has(other));
  const {drawn, said} = across ? {drawn: h('i', {class: `across ${tone}`})} : drawHops(row.hops.map(hop => isApart(hop) ? {...hop, tone: 'dim apart'} : hop), row.walled ? columns.walls : [], view);
  const isSaid = !repeats && !marked && said?.includes(label);
  return drawRow({kind: 'message', key: row.id, file: row.file}, {classes: [kind, ...classes], marked, title: sentence, style: {'--free': `${free}px`}},
    !isSaid && h('span', {class: !marked && (across || kind === 'link' ? tone : kind === 'reply' && 'dim')},
      columns.fit(columns.label + free - WORD_PADDING, [repeats ? `${label} ×${repeats}` : label], marked)),
    h('span', {class: 'lanes'}, drawLifelines(isPast(row) ? row : undefined, columns), drawn));
}

/**
 * @param {SequenceRow | undefined} row undefined for the present
 * @param {Columns} columns
 */
function drawLifelines(row, columns) {
  /** @type {Record<string, string>} */
  const present = {[SIGNS.LEADER.glyph]: 'leads', [SIGNS.CANDIDATE.glyph]: 'campaigns', [SIGNS.WAITS.glyph]: 'paused', [SIGNS.UNKNOWN.glyph]: 'paused', [SIGNS.DEAD.glyph]: 'gone'};
  return [
    columns.lifelines.map(({id, sign}, place) => h('i', {class: `life ${(row ? row.lines?.[id] : present[sign]) ?? ''}`, style: columns.span(place)})),
    (!row || row.walled) && columns.walls.map(place => h('i', {class: 'wall', style: columns.span(place)})),
  ];
}

/**
 * Each gap between two lifelines has at most one word, so no word covers another.
 * @param {Hop[]} all
 * @param {number[]} walls a lost message between two nodes ends at the first one on its way
 * @param {PictureView} view
 * @returns {{drawn: Child, said?: Child[]}} with the texts of the notes, which the row's label need not repeat
 */
function drawHops(all, walls, view) {
  const {columns} = view;
  const hops = all.flatMap(hop => {
    const [from, to] = [columns.placeOf(hop.from), columns.placeOf(hop.to)];
    return from === undefined || to === undefined ? [] : [{hop, from, to}];
  });
  const arrows = hops.filter(({from, to}) => from !== to).sort((a, b) => Math.abs(b.to - b.from) - Math.abs(a.to - a.from));
  const fansIn = new Set(arrows.map(({from}) => from)).size > new Set(arrows.map(({to}) => to)).size;
  const notes = new Map(hops.filter(({hop, from, to}) => from === to && hop.word).map(({hop, from}) => [from, hop]));
  /** @type {Map<number, Child>} by the middle of a gap */
  const words = new Map();
  const lines = arrows.map(({hop, from, to}) => {
    const half = Math.sign(to - from) / 2;
    const stops = hop.fate === 'lost' && Math.min(from, to) >= columns.firstNode ? walls.filter(wall => (wall - from) * (wall - to) < 0) : [];
    const gap = stops.at(half > 0 ? 0 : -1) ?? (fansIn ? from + half : to - half);
    const travels = view.clock.state === 'slow' && Boolean(view.waiting?.[hop.held ?? '']?.due);
    if (!travels && (hop.fate !== 'arrived' || (hop.word && !words.has(gap)))) words.set(gap, drawWord(hop, gap, (half > 0) !== fansIn, hops.length === 1, view));
    return h('i', {
      class: `hop ${hop.tone} ${travels ? 'travels' : hop.fate} ${half < 0 ? 'leftward' : ''} ${hop.held && hop.held === view.picked ? 'picked' : ''}`,
      style: columns.span(from, travels || hop.fate === 'arrived' ? to : gap), 'data-link': `${hop.from}>${hop.to}`, 'data-message': travels && hop.held,
      ...travels && hop.held && view.actions?.onMessage(hop.held, view.waiting?.[hop.held].text ?? ''),
    }, h('i', {}));
  });
  const taken = [...notes.keys(), ...words.keys()];
  const remarks = [...notes].map(([place, hop]) => drawRemark(hop, place, taken, columns));
  return {drawn: [lines, [...words.values()], remarks], said: remarks.flatMap(remark => remark.children)};
}

/**
 * The word of an arrow that has arrived stands above it. Each other arrow ends in the gap, with a sign.
 * @param {Hop} hop
 * @param {number} gap
 * @param {boolean} atRight at which end of the gap the word stands
 * @param {boolean} alone whether a long word may reach into other gaps
 * @param {PictureView} view
 */
function drawWord({word = '', tone, fate, held}, gap, atRight, alone, {columns, actions, waiting}) {
  const style = columns.span(gap - 0.5, gap + 0.5);
  if (fate === 'arrived') {
    const roomy = columns.fit(columns.width - WORD_PADDING, [word, '']);
    const [width, end] = [(columns.measure(word) + WORD_PADDING) / columns.width, columns.last + 0.5];
    const left = Math.min(gap - 0.5, end - width);
    if (!roomy && alone && left >= gap - 1) return h('span', {class: `word ${tone}`, style: columns.span(Math.max(0, left), end)}, h('span', {}, word));
    return h('span', {class: `word ${tone} ${!roomy ? 'tight' : atRight ? 'rightward' : ''}`, style}, roomy || shortened(word, columns.width - 2, columns));
  }
  const sign = {lost: SIGNS.LOST, held: SIGNS.WAITS, open: SIGNS.OPEN}[fate];
  return h('span', {class: `end ${sign.tone}`, style, ...held && actions?.onMessage(held, waiting?.[held]?.text ?? '')},
    h('span', {}, columns.fit(columns.width - WORD_PADDING, [`${sign.glyph} ${word}`.trim(), sign.glyph], true)));
}

/**
 * A note stands on its lifeline, and may reach halfway to the next word.
 * @param {Hop} hop
 * @param {number} place
 * @param {number[]} taken the places of all words of the row
 * @param {Columns} columns
 */
function drawRemark({word = '', tone}, place, taken, columns) {
  const reach = Math.min(...taken.filter(other => other !== place).map(other => Math.min(Math.abs(other - place) / 2, Math.abs(other - place) - 0.5)));
  const [left, right] = [Math.max(0, place - Math.min(1, reach)), Math.min(columns.last + 0.5, place + reach)];
  const text = shortened(word, (right - left) * columns.width - 4, columns);
  const half = Math.min(right - left, (columns.measure(text) + 3) / columns.width) / 2;
  const middle = Math.max(left + half, Math.min(right - half, place));
  return h('span', {class: `remark ${tone}`, style: columns.span(middle - half, middle + half)}, text);
}

/**
 * If a word is too long, its sign and its numbers are what matters: `✔ rank 1` becomes `✔1`, and `acks: 2 of 3` becomes `2/3`.
 * @param {string} word
 * @param {number} room
 * @param {Columns} columns
 */
function shortened(word, room, columns) {
  const sign = Object.values(SIGNS).find(({glyph}) => word.startsWith(`${glyph} `))?.glyph ?? '';
  const number = word.match(/\b(\d+ of \d+|t?\d+)$/)?.[0].replace(' of ', '/') ?? '';
  return columns.fit(room, [word, sign + number, sign]);
}

/**
 * @param {PictureView} view
 * @param {Subject} subject
 * @returns {Description | undefined}
 */
function describeMessage(view, {key}) {
  const row = sequenceRows(view).find(one => one.id === key);
  if (!row) return undefined;
  const [{from, to, held}] = row.hops;
  const object = held ? `held=${held}` : row.kind === 'link' && row.hops.length === 1 ? `link=${from},${to}` : undefined;
  return {text: `${isPast(row) ? `At ${seconds(row.n, 3)}: ` : ''}${row.sentence ?? row.label}`, object};
}

/**
 * In slow motion, an arrow grows as its message travels.
 * @param {PictureView} view
 * @param {number} time of the page
 */
function moveArrows({waiting = {}, clock}, time) {
  for (const arrow of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.hop.travels'))) {
    const message = waiting[arrow.dataset.message ?? ''];
    if (message) arrow.style.setProperty('--part', partAt(message, clusterTime(clock, time)).toFixed(3));
  }
}
