// SPDX-License-Identifier: Apache-2.0
// The panes of a leaderless cluster: versions, the ring and the Merkle trees. RingSection.java writes their rows.
/* global h, drawPane, SIGNS */
/* exported drawReplicaPane, replicaParts */

/** @typedef {{texts: string[], tone: string}} ReplicaCell */
/** @typedef {{label: ReplicaCell, cells: Record<string, ReplicaCell>, strip: ReplicaCell[], rank: number}} ReplicaRow */
/** @typedef {{points: {at: number, label: string, replica: boolean}[], key: string, position: number, end: number}} RingCircle */

/** Beside other panes, rows of a higher rank are left out. */
const USUAL_RANK = {versions: 3, ring: 0, trees: 0};

/** The pixels between the texts of two nodes. A value that is too long even in its shortest wording wraps. */
const CELL_GAP = 8;

/** The items of a value such as `book,-tea`, so that it wraps after a comma. */
const listItems = (/** @type {string} */ text) => text.split(/(?<=,)(?=\S)/).map(item => h('span', {}, item));

/**
 * The panes below the messages.
 * @param {PictureView} view
 * @returns {('versions' | 'ring' | 'trees')[]}
 */
function replicaParts({parts}) {
  const all = /** @type {const} */ (['versions', 'ring', 'trees']);
  const named = all.filter(part => parts.includes(part));
  return named.length ? named : ['versions', 'ring'];
}

/**
 * @param {PictureView} view
 * @param {'versions' | 'ring' | 'trees'} part
 */
function drawReplicaPane({ring, columns, parts, isCloseUp}, part) {
  const {title, note, rows} = ring[part];
  const isSubject = isCloseUp || parts.includes(part);
  const draw = (/** @type {ReplicaCell | undefined} */ cell, /** @type {number} */ room) =>
    h('span', {class: `cell ${cell?.tone ?? ''}`, title: cell?.texts[0]}, cell && listItems(columns.fit(room, cell.texts)));
  const drawReplicaRow = (/** @type {ReplicaRow} */ {label, cells, strip}) => h('div', {class: 'columns'},
    h('span', {class: `label ${label.tone}`}, columns.fit(columns.label, label.texts)),
    strip.length
      ? h('span', {class: 'strip'}, strip.map(cell => draw(cell, 0.8 * columns.width * columns.nodes.length / strip.length)))
      : columns.nodes.map(({id}) => draw(cells[id], columns.width - CELL_GAP)));
  return drawPane(title.replace('Merkle t', 'T'), note,
    h('div', {class: 'scroll replicas', tabindex: 0, role: 'group', 'aria-label': title},
      rows.filter((/** @type {ReplicaRow} */ row) => isSubject || row.rank <= USUAL_RANK[part]).map(drawReplicaRow),
      part === 'ring' && isSubject && drawRingCircle(ring.circle)));
}

/** @param {RingCircle} circle */
function drawRingCircle({points, key, position, end}) {
  const place = (/** @type {number} */ at, radius = 80) =>
    [Math.sin(2 * Math.PI * at) * radius, -Math.cos(2 * Math.PI * at) * radius].map(Math.round);
  const drawPoint = (/** @type {RingCircle['points'][0]} */ {at, label, replica}) =>
    h('g', {class: replica && 'replica', transform: `translate(${place(at)})`},
      h('circle', {r: replica || points.length < 20 ? 9 : 2}), (replica || points.length < 20) && h('text', {}, label));
  const walked = (end - position + 1) % 1;
  return h('svg', {class: 'hash-ring', viewBox: '-95 -95 190 190', role: 'img', 'aria-label': `The ring${key && `, with the key ${key}`}`},
    h('circle', {r: 80}),
    key && [
      h('path', {d: `M${place(position, 64)} L${place(position)} A80 80 0 ${Number(walked > 0.5)} 1 ${place(end)}`}),
      h('text', {transform: `translate(${place(position, 60)})`}, SIGNS.COPY.glyph),
      h('text', {}, `${SIGNS.COPY.glyph} ${key.slice(0, 14)}`),
    ],
    points.map(drawPoint));
}
