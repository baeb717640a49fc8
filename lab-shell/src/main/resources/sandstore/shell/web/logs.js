// SPDX-License-Identifier: Apache-2.0
// The logs side by side: a column for each node, a row for each entry.

const nodeHeading = (node, ...more) => h('th', {scope: 'col'}, node.id, [node.state, ...more].map(text => h('div', {class: 'legend'}, text)));

/** @param {{id: string}} node */
const shortHeading = node => h('th', {scope: 'col', 'aria-label': node.id}, node.id.replace('node', 'n'));

function drawLogs(view, actions) {
  return [
    drawLogTable(view, actions, node => nodeHeading(node, `applied ${node.appliedIndex}`)),
    legend(['t2', 'written in term 2'], ['filled', 'the node knows that it is committed'], ['dashed', 'it does not know that'], signEntry(SIGNS.DIFFERS),
      [SIGNS.LOST.glyph, 'struck out: a newer leader had another entry'], ['applied', 'the node has made the changes up to this entry'], 'The newest entry is first.'),
  ];
}

/**
 * @param {any} view
 * @param {Actions | undefined} actions
 * @param {(node: any) => object} heading draws the head of a node's column
 */
function drawLogTable(view, actions, heading) {
  const nodes = nodesOf(view);
  const rows = view.marks.entryRows(Object.values(view.entries ?? {}));
  const brief = !view.clock.bookkeeping && (view.parts || view.clock.state !== 'running');
  return scrolling('Logs', h('table', {id: 'logs', class: 'grid'},
    h('tr', {}, h('th', {scope: 'col'}, 'log entry'), nodes.map(heading)),
    rows.map(row => h('tr', {class: `${row.diverges ? 'diverges warn' : row.user ? '' : 'bookkeeping dim'} ${view.marks.entry(row, rows)}`, onclick: () => showEntry(row, actions)},
      h('td', {}, h('button', {class: 'bare'}, `${row.range}${row.diverges ? ` ${SIGNS.DIFFERS.glyph}` : ''} ${brief ? row.brief : row.label} ${row.effect}`.trim())),
      nodes.map(node => h('td', {class: view.marks.entry(row, rows, node.id)}, drawEntry(row.term, row.cells[node.id])))))));
}

/**
 * @param {{first: number, file: string, details: string}} row
 * @param {Actions | undefined} actions
 */
function showEntry(row, actions) {
  selectFile(row.file);
  showDetails(row.details, actions, `entry=${row.first}`);
}

/**
 * @param {number} term
 * @param {'committed' | 'written' | 'removed' | 'compacted' | undefined} state
 */
function drawEntry(term, state) {
  if (state === 'compacted') return h('span', {class: 'legend'}, 'snapshot');
  if (state === 'removed') return h('span', {class: 'bad struck'}, SIGNS.LOST.glyph, h('del', {}, `t${term}`));
  const label = `term ${term}, ${state === 'committed' ? '' : 'not known to be '}committed`;
  return state && h('span', {class: `entry ${termTone(term)} ${state}`, role: 'img', 'aria-label': label}, h('b', {}, `t${term}`));
}
