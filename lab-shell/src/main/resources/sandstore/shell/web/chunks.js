// SPDX-License-Identifier: Apache-2.0
// Which node has which copy of each chunk.

const COPIES = [SIGNS.COPY, SIGNS.OPEN, SIGNS.DAMAGED, SIGNS.UNAVAILABLE, SIGNS.LOST, SIGNS.TRASH, SIGNS.NONE, SIGNS.UNKNOWN];

/**
 * A frame has only the first rows. These are the later ones that the user has turned to.
 * @type {{from: number, rows?: object, changed?: number}}
 */
let chunkPage = {from: 0};

/**
 * @param {number} from the first row, from 0
 * @param {number} changed the time of the last change of any row
 */
async function turnChunkPage(from, changed) {
  const asked = chunkPage = {from, changed, rows: from === chunkPage.from ? chunkPage.rows : {}};
  const rows = await source.call('chunks', {from}).then(response => response.json(), () => ({}));
  if (chunkPage === asked) chunkPage = {from, changed, rows};
}

const turnsChunkPages = ({chunkRows}) => player.mode === 'live' && shownView === 'Chunks' && chunkRows?.all > chunkRows?.page;
const firstChunkRow = view => turnsChunkPages(view) && chunkPage.from < view.chunkRows.all ? chunkPage.from : 0;
const chunkKey = row => `${row.chunk} ${row.offset} ${row.file}`;

/** The least safe files are first. */
function shownChunkRows(view) {
  const rows = firstChunkRow(view) > 0 ? chunkPage.rows : view.chunks;
  return view.marks.chunkRows(Object.values(rows ?? {}).sort((a, b) => a.rank - b.rank));
}

/**
 * @param {PictureView} view
 * @param {Child[]} more below the rows
 */
function drawChunks(view, ...more) {
  const {marks, related, columns, asks} = view;
  const rows = shownChunkRows(view);
  const drawChunkRow = row => {
    const subject = {kind: 'chunk', key: chunkKey(row), file: row.file};
    const room = columns.label + columns.width / 2 - columns.measure(`${SIGNS.MARK.glyph} ${row.file} #${row.range}   `, Boolean(marks.chunk(row)));
    return drawRow(subject, {classes: [row.tone, related.chunk(row) && 'related'], marked: marks.chunk(row), title: `${row.file} #${row.range}${asks ? '' : `: ${row.summary}`}`},
      [h('span', {}, row.file), ' ', h('span', {class: 'index'}, `#${row.range}`), ' ', h('small', {}, columns.fit(room, [row.summary, row.summary.replace(/,.*/, ''), '']))],
      columns.nodes.map(({id}) => drawCopy(row, {...subject, node: id})));
  };
  const marked = [...new Set(rows.filter(row => marks.chunk(row)).map(row => row.summary))];
  const note = !rows.length ? 'nothing is stored yet' : marked.length === 1 && !asks ? `${SIGNS.MARK.glyph} ${marked[0]}` : !view.isCard && chunkTotals(view.cluster);
  return drawPane('Chunks', note, drawList('Chunks', false, drawBetweenMarks(rows, row => marks.chunk(row), drawChunkRow, view)), more);
}

function chunkTotals({files, chunks, underReplicated}) {
  return files === undefined ? 'the leader has not counted the files yet' : [count(files, 'file'),
    chunks !== undefined && `, ${count(chunks, 'chunk')}`, underReplicated !== undefined && `, ${underReplicated} under-replicated`];
}

/** The close-up also says which losses the data survives, and turns to further rows. */
function drawAllChunks(view) {
  const {all = 0, page = 0, changed} = view.chunkRows ?? {};
  const from = firstChunkRow(view);
  if (from > 0 && chunkPage.changed !== changed) turnChunkPage(from, changed);
  const turn = (name, to) => h('button', {disabled: to < 0 || to >= all || to === from, onclick: () => turnChunkPage(to, changed)}, name);
  return drawChunks(view,
    !view.asks && view.cluster.safety?.map(line => h('p', {}, line)),
    all > page && h('p', {class: 'row'}, `Rows ${from + 1} to ${Math.min(all, from + page)} of ${all}`,
      turnsChunkPages(view) && [turn('First rows', 0), turn('Previous rows', from - page), turn('Next rows', from + page), turn('Last rows', page * Math.floor((all - 1) / page))]));
}

/** @returns {Sign} */
function copySign(row, node) {
  const glyph = row.copies[node] ?? SIGNS.NONE.glyph;
  return COPIES.find(sign => sign.glyph === glyph) ?? {...SIGNS.COPY, glyph, meaning: `fragment ${glyph}`};
}

/**
 * @param {ChunkRow} row
 * @param {Subject} subject
 */
function drawCopy(row, subject) {
  const {glyph, meaning, tone} = copySign(row, subject.node);
  const selected = isSelected(subject) && selection.node === subject.node;
  const onclick = event => {
    event.stopPropagation();
    select(subject);
  };
  return h('span', {class: `cell copy ${tone} ${selected ? 'selected' : ''}`, role: 'img', 'aria-label': `${subject.node}: ${meaning}`, title: meaning, onclick}, glyph);
}

/**
 * @param {PictureView} view
 * @param {Subject} subject
 * @returns {Description | undefined}
 */
function describeChunk(view, {key, node}) {
  const row = shownChunkRows(view).find(one => chunkKey(one) === key);
  if (!row) return undefined;
  const nodes = node ? [node] : view.columns.nodes.map(({id}) => id).filter(id => copySign(row, id) !== SIGNS.NONE);
  return {
    text: [`Chunk ${row.range} of ${row.file}: ${row.summary}.`, ...nodes.map(id => `On ${id}: ${copySign(row, id).meaning}.`)].join(' '),
    object: node && `copy=${node},${row.chunk},${row.offset}`,
  };
}
