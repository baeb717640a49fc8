// SPDX-License-Identifier: Apache-2.0
// Places the sites on a ring, and the nodes of each site in its frame.
/* exported siteLayout */

/**
 * @param {{title: string, processes: string[]}[]} sites each with its nodes and clients
 * @param {{width: number, height: number}} box the size of a node
 */
function siteLayout(sites, box) {
  const [gap, label] = [24, 16];
  const [cellWidth, cellHeight] = [box.width + gap, box.height + gap];
  const nodes = sites.map(site => site.processes.filter(id => id.startsWith('node')));
  const most = Math.max(1, ...nodes.map(ids => ids.length));
  const columns = Math.ceil(most / 3); // in a row, messages would fly over the neighbours
  const [width, height] = [columns * cellWidth, Math.ceil(most / columns) * cellHeight + 2 * label];
  const radius = [0.65, 0.8, 0.95, 1.25][sites.length - 2];
  /** @type {Map<string, {x: number, y: number}>} */
  const places = new Map();
  const frames = sites.map(({title, processes}, i) => {
    const angle = 2 * Math.PI * (i - 0.5) / sites.length;
    const [x, y] = [2.2 * radius * width * Math.sin(angle), -0.85 * radius * height * Math.cos(angle)];
    const left = x + (width - Math.min(columns, nodes[i].length) * cellWidth) / 2;
    nodes[i].forEach((id, n) => places.set(id, {x: left + (n % columns + 0.5) * cellWidth, y: y + label + (Math.floor(n / columns) + 0.5) * cellHeight}));
    const clients = processes.filter(id => !nodes[i].includes(id));
    clients.forEach(id => places.set(id, {x: x + width / 2, y: y + height - label}));
    return {title, clients, x, y, width, height};
  });
  const [xs, ys] = [frames.map(frame => frame.x), frames.map(frame => frame.y)];
  const [left, top] = [Math.min(...xs) - 4, Math.min(...ys) - 4];
  const viewBox = [left, top, Math.max(...xs) + width + 4 - left, Math.max(...ys) + height + 4 - top].join(' ');
  return {viewBox, frames, at: (/** @type {string} */ id) => places.get(id) ?? {x: width / 2, y: height / 2}};
}
