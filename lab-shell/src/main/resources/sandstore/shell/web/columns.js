// SPDX-License-Identifier: Apache-2.0
// The columns that all panes of the picture share: the client with the names of the rows, and then the nodes.
/* global $, nodesOf */
/* exported Columns */

/** The names of the rows take between these shares of the width. */
const LABEL_SHARES = [0.3, 0.4];
/** In letters' heights: a column of this width has room for all facts of a node. */
const WIDE_COLUMN = 8.5;
/** The room of a scroll bar, in pixels. */
const GUTTER = 10;

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));

/** @param {string} text */
const shortNames = text => text.replace(/\bnode(?=\d)/g, 'n');

/** A place is the number of a lifeline: 0 for the client, then the S3 server if it is in use, and then the nodes. Neighbours are `width` pixels apart. */
class Columns {
  /** @param {any} view */
  constructor(view, shares = LABEL_SHARES) {
    const {fontSize, fontFamily} = getComputedStyle($('picture'));
    const all = $('picture').clientWidth - GUTTER;
    /** @type {any[]} */
    const nodes = nodesOf(view);
    this.nodes = nodes.sort((a, b) => view.cluster.order.indexOf(a.id) - view.cluster.order.indexOf(b.id));
    /** The processes that have a lifeline, by their places. */
    this.lifelines = [{id: 'client'}, ...view.story?.s3 ? [{id: 's3'}] : [], ...nodes];
    this.last = this.lifelines.length - 1;
    this.firstNode = this.lifelines.length - nodes.length;
    const lanes = this.last + 0.5;
    this.font = `${fontSize} ${fontFamily}`;
    this.label = Math.round(Math.max(shares[0] * all, Math.min(shares[1] * all, all - lanes * WIDE_COLUMN * parseFloat(fontSize))));
    this.width = (all - this.label) / lanes;
    const sideOf = (/** @type {{id: string}} */ {id}) => view.cluster.sides.findIndex((/** @type {any} */ side) => side.processes.includes(id));
    /** The places of the walls of a partition, each between two lifelines. */
    this.walls = nodes.flatMap((node, i) => i > 0 && sideOf(node) !== sideOf(nodes[i - 1]) ? [this.firstNode + i - 0.5] : []);
  }

  /** The variables that the style sheet needs. */
  get style() {
    return {'--label': `${this.label}px`, '--lanes': this.last, '--first-node': this.firstNode + 2};
  }

  /**
   * A node that has left the cluster has no lifeline.
   * @param {string} id
   */
  placeOf(id) {
    const place = Math.max(0, this.lifelines.findIndex(line => line.id === id));
    return place === 0 && /^node\d/.test(id) ? undefined : place;
  }

  /**
   * The style of an element that reaches from one place to another.
   * @param {number} from
   * @param {number} to
   */
  span(from, to = from) {
    const percent = (/** @type {number} */ place) => `${(100 * place / (this.last + 0.5)).toFixed(3)}%`;
    return {left: percent(Math.min(from, to)), width: percent(Math.abs(to - from))};
  }

  /**
   * The first text that fits, perhaps with short names of the nodes; or else the last one.
   * @param {number} room in pixels
   * @param {string[]} texts
   */
  fit(room, texts, bold = false) {
    const all = texts.flatMap(text => [text, shortNames(text)]);
    return all.find(text => this.measure(text, bold) <= room) ?? all[all.length - 1];
  }

  /**
   * The same for all nodes at once, so that their boxes use the same wording.
   * @param {number} room
   * @param {(node: any) => string[]} wordings equally many for each node
   */
  fitAll(room, wordings, bold = false) {
    const all = this.nodes.map(node => wordings(node).flatMap(text => [text, shortNames(text)]));
    const fitting = all[0].findIndex((_, i) => all.every(texts => this.measure(texts[i], bold) <= room));
    return all.map(texts => texts.at(fitting));
  }

  /** @param {string} text */
  measure(text, bold = false) {
    ruler.font = `${bold ? 'bold ' : ''}${this.font}`;
    return ruler.measureText(text).width;
  }
}
