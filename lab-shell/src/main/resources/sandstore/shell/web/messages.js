// SPDX-License-Identifier: Apache-2.0
// A space-time diagram: a lane for each node, and time from top to bottom.

const EVENT_ROW = 15;
const CLOCK_WIDTH = 56;

/** The events of two nodes can reach the lab in either order. The lines still go down. */
function orderCalls(view) {
  const labels = Object.entries(view.labels ?? {});
  return Object.entries(view.messages ?? {}).map(([first, call]) => {
    const arrives = Math.max(+first + 0.5, Math.min(call.received ?? 0, call.ended ?? Infinity));
    const returns = Math.max(arrives + 0.25, call.ended ?? 0);
    // No event says when a reply leaves. But a node votes before it answers yes.
    const vote = call.letter === 'V' && labels.find(([order, [node, words]]) =>
      node === call.to && words === `for ${call.from}` && +order > arrives && +order < returns);
    return {...call, leaves: +first, arrives, replies: vote ? +vote[0] : arrives, returns};
  });
}

function drawMessages(view, actions) {
  const calls = orderCalls(view);
  const labels = Object.entries(view.labels ?? {}).filter(([order]) => calls.length < 40 || +order > calls[0].leaves);
  const lanes = [...new Set([...nodesOf(view).map(node => node.id), ...calls.flatMap(call => [call.from, call.to]), ...labels.map(([, [node]]) => node)])];
  const orders = [...new Set([...calls.flatMap(call => [call.leaves, call.arrives, call.returns]), ...labels.map(([order]) => +order)])].sort((a, b) => a - b);
  const width = Math.max($('picture').clientWidth, CLOCK_WIDTH + 70 * lanes.length);
  const height = EVENT_ROW * (orders.length + 2);
  const x = lane => CLOCK_WIDTH + (width - CLOCK_WIDTH) * (lanes.indexOf(lane) + 0.5) / lanes.length;
  const at = (lane, order) => ({x: x(lane), y: EVENT_ROW * (orders.indexOf(order) + 1.5)});
  return [
    h('div', {class: 'lanes'}, h('svg', {viewBox: `0 0 ${width} 36`}, lanes.map(lane => [
      h('text', {x: x(lane), y: 18, 'font-weight': 'bold'}, lane),
      h('text', {x: x(lane), y: 33, class: NODE_TONES[view.nodes[lane]?.state] ?? 'dim'}, view.nodes[lane]?.state)]))),
    h('div', {class: 'scroll end', tabindex: 0, role: 'group', 'aria-label': 'Messages'}, h('svg', {viewBox: `0 0 ${width} ${height}`, role: 'group'},
      h('g', {}, lanes.map(lane => lineOf({x: x(lane), y: 0}, {x: x(lane), y: height}, 'faint'))),
      h('g', {}, calls.map(call => drawCall(call, at, actions))),
      h('g', {}, labels.map(([order, [node, words]]) => h('text', {class: 'halo', 'font-weight': 'bold', dy: 4, ...at(node, +order)}, words))))),
    legend(['⟶', 'request'], ['⇢', 'reply'], ['t2', 'term 2'], ['5..6', 'log entries'], [view.cluster.topology === 'raft' ? 'AppendEntries' : 'Replicate', 'the leader sends its log'],
      ['PreVote', 'would you vote for me?'], ['Propose', 'a client asks for a change'], ['Report', 'a node lists its chunks'],
      ['◇', 'starts an election'], ['★', 'leads'], ['for node2', 'its vote'], ['╳', 'struck out these entries'], ['✖', 'the node ended'],
      'Time goes down, not to scale. Heartbeats are left out.'),
  ];
}

function drawCall(call, at, actions) {
  const [start, middle, end] = [at(call.from, call.leaves), at(call.to, call.arrives), at(call.from, call.returns)];
  const answer = at(call.to, call.replies);
  const way = reach(call);
  const tip = way > 1 ? along(answer, end, Math.min(0.85, way - 1)) : along(start, middle, way);
  // The arrow of a held request is too short for a word at its tip, and to show its receiver.
  const held = call.fate === 'held';
  const label = `${seconds(call.t, 3)}: ${call.from} to ${call.to}, ${call.text}: ${call.fate}${call.reason ? `. ${call.reason}` : ''}`;
  const failed = /lost|failed/.test(call.fate) || (call.letter === 'C' && call.fate === 'refused');
  return h('g', {class: failed ? 'bad' : MESSAGE_TONES[call.letter], role: 'img', 'aria-label': label, onclick: () => showCall(call, actions)},
    h('text', {class: 'dim', x: CLOCK_WIDTH / 2, y: start.y + 4}, seconds(call.t, 2)),
    arrow(start, along(start, middle, Math.min(1, way))),
    way > 1 && arrow(answer, along(answer, end, way - 1), 'dashed'),
    h('text', {class: `halo ${middle.x < start.x ? 'leftward' : 'rightward'}`, x: start.x + 6 * Math.sign(middle.x - start.x), y: start.y}, call.text, held && ` to ${call.to}: held`),
    call.fate !== 'ok' && call.fate !== 'arrived' && !held && h('text', {class: 'halo', ...tip, dy: way > 1 ? 4 : 14}, call.fate === 'open' ? 'no reply yet' : call.fate));
}

const along = (a, b, part) => ({x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part});

function arrow(a, b, style) {
  return [lineOf(a, b, style), h('path', {class: 'solid', d: 'M0 0l-7 -3v6z', transform: `${translate(b)} rotate(${degrees(a, b)})`})];
}
