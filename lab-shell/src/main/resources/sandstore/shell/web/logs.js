// SPDX-License-Identifier: Apache-2.0
// The logs side by side: a column for each node, a row for each index.

const LOG_ROWS = 30;
const TERM_TONES = ['good', 'accent', 'warn'];

function termAt(log, index) {
  if (log && index >= log.firstIndex && index <= log.lastIndex) return log.terms.findLast(([first]) => first <= index)?.[1] ?? 0;
}

const nodeHeading = (node, ...more) => h('th', {scope: 'col'}, node.id, [node.state, ...more].map(text => h('div', {class: 'legend'}, text)));

function drawLogs(view) {
  const nodes = nodesOf(view);
  // The end of each log is shown, also if that log is far behind.
  const ends = [...nodes, ...Object.values(view.struck ?? {})].map(log => log.lastIndex);
  const last = Math.max(0, ...ends);
  const newest = Array.from({length: LOG_ROWS}, (_, i) => last - i);
  const indexes = [...new Set([...newest, ...ends])].filter(index => index > 0).sort((a, b) => b - a);
  return [
    scrolling('Logs', h('table', {class: 'grid'},
      h('tr', {}, h('th', {scope: 'col'}, 'entry'), nodes.map(node => nodeHeading(node, `applied ${node.appliedIndex}`)), h('th', {scope: 'col'}, 'change')),
      indexes.map(index => h('tr', {}, h('td', {}, index),
        nodes.map(node => h('td', {}, drawEntry(node, index), drawStruck(termAt(view.struck?.[node.id], index)))),
        h('td', {class: 'legend'}, changesAt(view, nodes, index)))))),
    legend(['t2', 'written in term 2'], ['filled', 'the node knows that it is committed'], ['dashed', 'it does not know that'],
      ['✖', 'struck out: a newer leader had another entry'], ['applied', 'the node has made the changes up to this entry'], 'The newest entry is first.'),
  ];
}

function drawEntry(node, index) {
  const term = termAt(node, index);
  if (term === undefined) return index <= node.snapshotIndex && h('span', {class: 'legend'}, 'in snapshot');
  const committed = index <= node.commitIndex;
  const label = `term ${term}, ${committed ? '' : 'not known to be '}committed`;
  return h('span', {class: `entry ${TERM_TONES[term % 3]} ${committed ? 'committed' : ''}`, role: 'img', 'aria-label': label}, h('b', {}, `t${term}`));
}

const drawStruck = term => term !== undefined && h('span', {class: 'bad struck'}, '✖', h('del', {}, `t${term}`));

function changesAt(view, nodes, index) {
  const terms = [...new Set([...nodes, ...Object.values(view.struck ?? {})].map(log => termAt(log, index)))].filter(term => term !== undefined);
  const change = term => view.entries?.[`${index}/${term}`];
  return terms.filter(change).map(term => (terms.length > 1 ? `t${term}: ` : '') + change(term)).join('; ');
}
