// SPDX-License-Identifier: Apache-2.0
// Drags in the picture: from node to node for a link, and between the nodes for a partition.
/* global $ */
/* exported Gestures */

/** @typedef {{x: number, y: number}} WindowPoint */

/** A shorter line, in pixels, is a click that has slipped. */
const SHORTEST_CUT = 70;

class Gestures {
  /**
   * The line that the pointer is drawing. `from` is the node at which it began.
   * @type {{from?: string, start: WindowPoint} | undefined}
   */
  #drag;
  #line = document.body.appendChild(Object.assign(document.createElement('i'), {id: 'drag', hidden: true}));
  #actions;

  /** @param {Actions} actions */
  constructor(actions) {
    this.#actions = actions;
    $('picture').onpointerdown = event => this.#begin(event);
    addEventListener('pointermove', event => this.#drag && this.#draw(this.#drag.start, event));
    addEventListener('pointerup', event => this.#end(event));
    addEventListener('pointercancel', () => this.#take());
  }

  /** @param {PointerEvent} event */
  #begin(event) {
    if (event.button !== 0 || !(event.target instanceof Element) || !event.target.closest('.ring, #nodes, #messages .columns')) return;
    const node = event.target.closest('.node');
    if (node) this.#drag = {from: node.id, start: centreOf(node)};
    else if (event.pointerType !== 'touch') this.#drag = {start: event};
  }

  /**
   * @param {WindowPoint} start
   * @param {WindowPoint} end
   */
  #draw(start, end) {
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    Object.assign(this.#line.style, {left: `${start.x}px`, top: `${start.y}px`, width: `${Math.hypot(dx, dy)}px`, rotate: `${Math.atan2(dy, dx)}rad`});
    this.#line.hidden = false;
  }

  #take() {
    const drag = this.#drag;
    this.#drag = undefined;
    this.#line.hidden = true;
    return drag;
  }

  /** @param {PointerEvent} event */
  #end(event) {
    const drag = this.#take();
    if (!drag) return;
    const other = document.elementFromPoint(event.x, event.y)?.closest('.node')?.id;
    if (!drag.from) this.#cut(drag.start, event);
    else if (other && other !== drag.from) this.#actions.runOn(`link=${drag.from},${other}`, 'heal', 'cut');
  }

  /**
   * In the ring, the line divides the nodes. Among the lifelines, it must stay between the same two.
   * @param {WindowPoint} start
   * @param {WindowPoint} end
   */
  #cut(start, end) {
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const nodes = [...document.querySelectorAll('.node')].map(node => ({id: node.id, ...centreOf(node)}));
    const leftOf = (/** @type {WindowPoint} */ {x}) => nodes.filter(node => node.x < x);
    const side = $('dots') ? nodes.filter(({x, y}) => dx * (y - start.y) > dy * (x - start.x))
      : Math.abs(dy) > SHORTEST_CUT && leftOf(start).length === leftOf(end).length ? leftOf(start) : [];
    if (Math.hypot(dx, dy) > SHORTEST_CUT && side.length) this.#actions.runOn(`side=${side.map(node => node.id)}`, 'partition');
  }
}

/** @param {Element} node */
function centreOf(node) {
  const {x, y, width, height} = node.getBoundingClientRect();
  return {x: x + width / 2, y: y + height / 2};
}
