// SPDX-License-Identifier: Apache-2.0
// The close-up of the links: the nodes in a ring, and a dot for each message on its way. No word stands on a line.
/* global SIGNS, $, h, render, caption, showDetails, flights, isStill, calm, faultyLinks, drawPane, drawDetails, nodeTone, nodeButton, Columns */
/* exported drawRing, moveDots */

/** @typedef {{x: number, y: number}} RingPoint in percent of the ring's width and height */
/**
 * MessageSection.java describes the fields.
 * @typedef {{from: string, to: string, t: number, delay: number, took?: number, fate: string}} RingCall
 */

/** A real message takes about a millisecond, which the eye cannot follow. */
const FLIGHT_MILLIS = 300;
/**
 * How far a call with this fate was seen to get: 0 to 1 is the request's way, 1 to 2 the reply's.
 * @type {Record<string, number | undefined>}
 */
const REACH = {open: 0.9, arrived: 1, lost: 0.5, failed: 0.5, 'reply lost': 1.5};

/**
 * Places the client and the nodes on an ellipse. The sides of a partition are together.
 * @param {string[]} order of the nodes
 * @returns {(id: string) => RingPoint}
 */
const ringPlaces = order => id => {
  const angle = 2 * Math.PI * (order.indexOf(id) + 1) / (order.length + 1);
  return {x: 50 - 50 * Math.cos(angle), y: 50 - 50 * Math.sin(angle)};
};

/** @type {(a: RingPoint, b: RingPoint, part: number) => RingPoint} */
const between = (a, b, part) => ({x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part});
/** @type {(a: RingPoint, b: RingPoint, attributes: object) => Tree} */
const lineOf = (a, b, attributes) => h('line', {x1: `${a.x}%`, y1: `${a.y}%`, x2: `${b.x}%`, y2: `${b.y}%`, ...attributes});
/** @param {RingPoint} point */
const styleAt = ({x, y}) => ({left: `${x.toFixed(1)}%`, top: `${y.toFixed(1)}%`});

/** @param {Omit<PictureView, 'columns'>} state */
function drawRing(state) {
  const view = {...state, columns: new Columns(state)};
  const {cluster, actions, columns: {nodes}} = view;
  const at = ringPlaces(cluster.order);
  const faults = faultyLinks(cluster.links);
  const open = (/** @type {string} */ a, /** @type {string} */ b) => showDetails(`The link between ${a} and ${b}`, actions, `link=${a},${b}`);
  return [
    h('div', {class: 'ring'}, h('div', {},
      h('svg', {'aria-hidden': 'true'},
        h('marker', {id: 'one-way', viewBox: '0 0 8 8', refX: 4, refY: 4, markerWidth: 6, markerHeight: 6, orient: 'auto'}, h('path', {d: 'M0 0l8 4-8 4z'})),
        nodes.map((a, i) => nodes.slice(0, i).map(b =>
          h('g', {onclick: () => open(b.id, a.id)}, lineOf(at(a.id), at(b.id), {class: 'frame'}), lineOf(at(a.id), at(b.id), {class: 'handle'})))),
        faults.map(({from, to, both, tone}) => h('g', {class: `link ${tone}`},
          lineOf(at(from), at(to), {}), !both && lineOf(at(from), between(at(from), at(to), 0.6), {'marker-end': 'url(#one-way)'})))),
      h('div', {id: 'dots', 'aria-hidden': 'true'}),
      h('b', {class: 'box', style: styleAt(at('client'))}, 'client'),
      nodes.map(node => h('b', {id: node.id, class: `box node ${nodeTone(node)}`, style: styleAt(at(node.id)), ...nodeButton(node.id, actions)}, `${node.sign} ${node.id}`)))),
    drawPane('Faults', !faults.length && 'all links work', h('div', {class: 'text', tabindex: 0, role: 'group', 'aria-label': 'Faults of links'},
      faults.map(({from, to, both, fault, tone}) => h('span', {class: tone}, `${from} ${both ? '↔' : '→'} ${to}: ${fault}`)))),
    drawDetails(view),
    actions && caption('Click a link. Drag from node to node to cut or heal their link, or across the ring to cut a partition.'),
  ];
}

/**
 * The dots have their own layer, so the rest is not painted again.
 * @param {any} view
 * @param {{mode: string, time: number, speed: number}} player
 */
function moveDots(view, player) {
  const at = ringPlaces(view.cluster.order);
  const drawDot = (/** @type {{from: string, to: string, part: number, reply: boolean, lost?: boolean, routine: boolean}} */ {from, to, part, reply, lost, routine}, more = {}) =>
    h('i', {class: lost ? 'bad' : `dot ${reply ? 'reply' : ''} ${routine ? 'routine dim' : ''}`, style: styleAt(between(at(from), at(to), part)), ...more}, lost && SIGNS.LOST.glyph);
  const drawCalls = (/** @type {Record<string, RingCall>} */ calls = {}, /** @type {boolean} */ routine) => Object.values(calls).map(call => {
    const way = progress(call, player);
    if (way === undefined) return false;
    const lost = /lost|failed/.test(call.fate) && way === REACH[call.fate];
    return drawDot(way > 1 ? {from: call.to, to: call.from, part: way - 1, reply: true, lost, routine} : {...call, part: way, reply: false, lost, routine});
  });
  render($('dots'),
    // While the clock is stopped or slow, only the messages that wait for it are on their way.
    view.clock.state === 'running' && [drawCalls(view.heartbeats, true), drawCalls(view.messages, false)],
    flights(view, player.time, !isStill(player.mode) && !calm.matches).map(flight => drawDot({...flight, routine: !flight.word}, flight.id && {title: flight.text, ...view.actions?.onMessage(flight.id, flight.text)})));
}

/**
 * Where the dot of a call is; undefined if it has none now.
 * @param {RingCall} call
 * @param {{time: number, speed: number}} player
 */
function progress(call, {time, speed}) {
  const flight = FLIGHT_MILLIS * Math.min(1, speed);
  const age = time - call.t;
  const request = Math.max(flight, call.delay);
  const replyAge = age - Math.max(request, call.took ?? 0);
  if (replyAge >= flight || call.fate.endsWith('held')) return undefined;
  return Math.min(REACH[call.fate] ?? 2, Math.min(1, age / request) + Math.max(0, replyAge / flight));
}
