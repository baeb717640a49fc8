// SPDX-License-Identifier: Apache-2.0
// The logs side by side: a column for each node, a row for each entry.

const entryKey = row => `${row.first}/${row.term}`;
const entryRows = view => view.marks.entryRows(Object.values(view.entries ?? {}));

/** @param {PictureView} view */
function drawLogs(view) {
  const {marks, related, columns} = view;
  const rows = entryRows(view);
  const brief = !view.clock.bookkeeping && (view.isCard || view.clock.state !== 'running');
  const isMarked = row => ['', ...columns.nodes.map(({id}) => id)].some(id => marks.entry(row, rows, id));
  const drawLogRow = row => {
    const label = `${row.diverges ? `${SIGNS.DIFFERS.glyph} ` : ''}${brief ? row.brief : row.label} ${row.effect}`.trim();
    const cells = columns.nodes.map(({id}) => marks.entry(row, rows, id));
    const classes = [row.diverges ? 'warn' : !row.user && 'bookkeeping dim', related.entry(row, rows) && 'related'];
    return drawRow({kind: 'entry', key: entryKey(row), file: row.file}, {classes, marked: isMarked(row), title: label},
      [h('span', {class: 'index'}, row.range), ' ', h('span', {}, label)],
      columns.nodes.map(({id}, i) => h('span', {class: `cell ${cells[i]}`}, drawEntry(row.term, row.cells[id], columns))));
  };
  return drawPane('Logs', rows.length ? 'filled: committed' : 'no entry yet', drawList('Logs', true, drawBetweenMarks([...rows].reverse(), isMarked, drawLogRow, view)));
}

/**
 * @param {PictureView} view
 * @param {Subject} subject
 * @returns {Description | undefined}
 */
function describeEntry(view, {key}) {
  const row = entryRows(view).find(one => entryKey(one) === key);
  return row && {text: row.details, object: `entry=${row.first}`};
}

/**
 * @param {number} term
 * @param {'committed' | 'written' | 'removed' | 'compacted' | undefined} state
 * @param {Columns} columns
 */
function drawEntry(term, state, columns) {
  if (state === 'compacted') return h('span', {class: 'dim'}, columns.fit(columns.width, ['snapshot', SIGNS.FOLDED.glyph]));
  if (state === 'removed') return h('span', {class: 'bad'}, SIGNS.LOST.glyph, h('del', {}, `t${term}`));
  const label = `term ${term}, ${state === 'committed' ? '' : 'not known to be '}committed`;
  return state && h('span', {class: `entry ${termTone(term)} ${state}`, role: 'img', 'aria-label': label}, h('b', {}, `t${term}`));
}
