// SPDX-License-Identifier: Apache-2.0
// A space-time diagram: a lane for each node, and time from top to bottom.

const EVENT_ROW = 15;
const CLOCK_WIDTH = 56;

function drawMessages(view) {
  // The events of two nodes can reach the lab in either order. The lines still go down.
  const calls = Object.entries(view.messages ?? {}).map(([first, call]) => {
    const arrives = Math.max(+first + 0.5, Math.min(call.received ?? 0, call.ended ?? Infinity));
    return {...call, leaves: +first, arrives, returns: Math.max(arrives + 0.25, call.ended ?? 0)};
  });
  const labels = Object.entries(view.labels ?? {}).filter(([order]) => calls.length < 40 || +order > calls[0].leaves);
  const lanes = [...new Set([...nodesOf(view).map(node => node.id), ...calls.flatMap(call => [call.from, call.to]), ...labels.map(([, [node]]) => node)])];
  const orders = [...new Set([...calls.flatMap(call => [call.leaves, call.arrives, call.returns]), ...labels.map(([order]) => +order)])].sort((a, b) => a - b);
  const width = Math.max($('picture').clientWidth, CLOCK_WIDTH + 70 * lanes.length);
  const height = EVENT_ROW * (orders.length + 2);
  const x = lane => CLOCK_WIDTH + (width - CLOCK_WIDTH) * (lanes.indexOf(lane) + 0.5) / lanes.length;
  const at = (lane, order) => ({x: x(lane), y: EVENT_ROW * (orders.indexOf(order) + 1.5)});
  return [
    h('div', {class: 'lanes'}, h('svg', {viewBox: `0 0 ${width} 26`}, lanes.map(lane => h('text', {x: x(lane), y: 22, 'font-weight': 'bold'}, lane)))),
    h('div', {class: 'scroll end', tabindex: 0, role: 'group', 'aria-label': 'Messages'}, h('svg', {viewBox: `0 0 ${width} ${height}`, role: 'group'},
      h('g', {}, lanes.map(lane => lineOf({x: x(lane), y: 0}, {x: x(lane), y: height}, 'faint'))),
      h('g', {}, calls.map(call => drawCall(call, at))),
      h('g', {}, labels.map(([order, [node, words]]) => h('text', {class: 'halo', 'font-weight': 'bold', dy: 4, ...at(node, +order)}, words))))),
    legend('time goes down, by the order of events and not to scale', 'solid arrow: request', 'dashed arrow: reply', 't2: term 2', '5..6: log entries',
      'PreVote: would you vote for me?', 'Report: a node lists its chunks',
      '◇ starts an election', 'for node2: its vote', '╳ struck out these entries', 'heartbeats are left out'),
  ];
}

function drawCall(call, at) {
  const [start, middle, end] = [at(call.from, call.leaves), at(call.to, call.arrives), at(call.from, call.returns)];
  const way = reach(call);
  const tip = way > 1 ? along(middle, end, Math.min(0.85, way - 1)) : along(start, middle, way);
  const label = `${seconds(call.t, 3)}: ${call.from} to ${call.to}, ${call.text}: ${call.fate}`;
  return h('g', {class: /lost|failed/.test(call.fate) ? 'bad' : MESSAGE_TONES[call.letter], role: 'img', 'aria-label': label},
    h('text', {class: 'dim', x: CLOCK_WIDTH / 2, y: start.y + 4}, seconds(call.t, 2)),
    arrow(start, along(start, middle, Math.min(1, way))),
    way > 1 && arrow(middle, along(middle, end, way - 1), 'dashed'),
    h('text', {class: `halo ${middle.x < start.x ? 'leftward' : 'rightward'}`, x: start.x + 6 * Math.sign(middle.x - start.x), y: start.y}, call.text),
    call.fate !== 'ok' && h('text', {class: 'halo', ...tip, dy: 4}, call.fate === 'open' ? 'no reply yet' : call.fate));
}

const along = (a, b, part) => ({x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part});

function arrow(a, b, style) {
  const degrees = Math.atan2(b.y - a.y, b.x - a.x) * 180 / Math.PI;
  return [lineOf(a, b, style), h('path', {class: 'solid', d: 'M0 0l-7 -3v6z', transform: `${translate(b)} rotate(${degrees})`})];
}
