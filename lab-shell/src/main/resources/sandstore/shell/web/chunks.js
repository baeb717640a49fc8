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

function drawChunks(view, actions) {
  const {files, chunks, underReplicated, safety} = view.cluster;
  const {all = 0, page = 0, changed} = view.chunkRows ?? {};
  const turns = player.mode === 'live' && all > page;
  const from = turns && chunkPage.from < all ? chunkPage.from : 0;
  if (from > 0 && chunkPage.changed !== changed) turnChunkPage(from, changed);
  const turn = (name, to) => h('button', {disabled: to < 0 || to >= all || to === from, onclick: () => turnChunkPage(to, changed)}, name);
  return [
    h('p', {}, files === undefined ? 'The leader has not counted the files yet.' : [count(files, 'file'),
      chunks !== undefined && `, ${count(chunks, 'chunk')}`, underReplicated !== undefined && `, ${underReplicated} under-replicated`]),
    h('ul', {}, safety?.map(line => h('li', {}, line))), // always there, so the table below keeps its scroll position
    drawChunkTable(view, from > 0 ? chunkPage.rows : view.chunks, actions, node => nodeHeading(node, count(node.chunks, 'chunk'), bytes(node.chunkBytes))),
    all > page && h('p', {class: 'row'}, `Rows ${from + 1} to ${Math.min(all, from + page)} of ${all}`,
      turns && [turn('First rows', 0), turn('Previous rows', from - page), turn('Next rows', from + page), turn('Last rows', page * Math.floor((all - 1) / page))]),
    legend(...COPIES.map(signEntry), '1, 2, 3: data fragments. P, Q: parity fragments.',
      'The least safe files are first.'),
  ];
}

/**
 * @param {any} view
 * @param {object | undefined} rows
 * @param {Actions | undefined} actions
 * @param {(node: any) => object} heading draws the head of a node's column
 */
function drawChunkTable(view, rows, actions, heading) {
  const sites = view.cluster.sites?.map(site => ({...site, nodes: nodesOf(view).filter(node => site.processes.includes(node.id))}));
  const nodes = sites?.flatMap(site => site.nodes) ?? nodesOf(view);
  return scrolling('Chunks', h('table', {id: 'chunks', class: 'grid'},
    sites && h('tr', {}, h('td', {}), sites.map(site => site.nodes.length > 0 && h('th', {class: 'site', scope: 'col', colspan: site.nodes.length}, site.title))),
    h('tr', {}, h('th', {scope: 'col'}, 'chunk'), nodes.map(heading)),
    view.marks.chunkRows(Object.values(rows ?? {}).sort((a, b) => a.rank - b.rank)).map(row => h('tr', {class: `${row.tone} ${view.marks.chunk(row)}`},
      h('td', {onclick: () => selectFile(selectedFile === row.file ? '' : row.file)}, `${row.file} #${row.range} `, h('span', {class: 'legend'}, row.summary)),
      nodes.map(node => drawCopy(row, node.id, actions))))));
}

/**
 * @param {{file: string, chunk: string, first: number, offset: number, summary: string, copies: Record<string, string>}} row
 * @param {string} node
 * @param {Actions | undefined} actions
 */
function drawCopy(row, node, actions) {
  const sign = row.copies[node] ?? SIGNS.NONE.glyph;
  const {meaning, tone} = COPIES.find(({glyph}) => glyph === sign) ?? {...SIGNS.COPY, meaning: `fragment ${sign}`};
  const details = `Chunk ${row.first} of ${row.file}: ${row.summary}. On ${node}: ${meaning}.`;
  const open = () => {
    selectFile(row.file);
    showDetails(details, actions, `copy=${node},${row.chunk},${row.offset}`);
  };
  return h('td', {}, h('button', {class: `bare copy ${tone}`, title: meaning, 'aria-label': `${node}: ${meaning}`, onclick: open}, sign));
}
