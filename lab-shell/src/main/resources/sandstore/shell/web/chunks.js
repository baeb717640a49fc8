// SPDX-License-Identifier: Apache-2.0
// Which node has which copy of the newest chunks.

const COPIES = {
  '●': ['stored', 'good'], '~': ['being written', 'warn'], '!': ['damaged', 'bad'],
  x: ['on a node that does not run', 'bad'], '○': ['in the trash', 'dim'], '–': ['no copy', 'dim'], '?': ['not in the saved events', 'dim'],
};

function drawChunks(view) {
  const sites = view.cluster.sites?.map(site => ({...site, nodes: nodesOf(view).filter(node => site.processes.includes(node.id))}));
  const nodes = sites?.flatMap(site => site.nodes) ?? nodesOf(view);
  const {files, chunks, underReplicated, safety} = view.cluster;
  const rows = Object.values(view.chunks ?? {}).sort((a, b) => a.old - b.old || a.margin - b.margin || a.file.localeCompare(b.file) || a.first - b.first);
  return [
    h('p', {}, files === undefined ? 'The number of files is not known now.' : [count(files, 'file'),
      chunks !== undefined && `, ${count(chunks, 'chunk')}`, underReplicated !== undefined && `, ${underReplicated} with too few copies by the leader’s count`]),
    safety && h('ul', {}, safety.map(line => h('li', {}, line))),
    scrolling('Chunks', h('table', {class: 'grid'},
      sites && h('tr', {}, h('td', {colspan: 2}), sites.map(site => site.nodes.length > 0 && h('th', {class: 'site', scope: 'col', colspan: site.nodes.length}, site.title))),
      h('tr', {}, ['file', 'chunk'].map(name => h('th', {scope: 'col'}, name)),
        nodes.map(node => nodeHeading(node, count(node.chunks, 'chunk'), bytes(node.chunkBytes))), h('th', {scope: 'col'}, 'live copies')),
      rows.map(row => h('tr', {class: row.old && 'dim'},
        h('td', {}, row.file || '(no known file)'),
        h('td', {}, row.first === row.last ? row.first : `${row.first} to ${row.last}`),
        nodes.map(node => drawCopy(row.copies[node.id] ?? '–')),
        h('td', {}, Object.values(row.copies).includes('?') && 'at least ', row.code || row.live, row.remark && `, ${row.remark}`))))),
    legend(...Object.entries(COPIES).map(([sign, [meaning]]) => `${sign} ${meaning}`), rows.some(row => row.code) && '1 2 3 data fragments, P Q parities; 4 of 3+2: four are live, and any three give the chunk',
      'the table has the newest uploads, the least safe chunks first'),
  ];
}

function drawCopy(sign) {
  const [meaning, tone] = COPIES[sign] ?? [`fragment ${sign}`, 'good'];
  return h('td', {}, h('b', {class: tone, role: 'img', title: meaning, 'aria-label': meaning}, sign));
}
