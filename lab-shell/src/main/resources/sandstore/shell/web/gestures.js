// SPDX-License-Identifier: Apache-2.0
// Drags in the picture: from node to node for a link, and across the picture for a partition.
/* global $ */
/* exported Gestures */

/** A shorter line, in units of the picture, is a click that has slipped. */
const SHORTEST_CUT = 82;

class Gestures {
  /**
   * The line that the pointer is drawing. `from` is the node at which it began.
   * @type {{from?: string, start: DOMPoint, to: DOMPoint} | undefined}
   */
  drag;
  #actions;

  /** @param {Actions} actions */
  constructor(actions) {
    this.#actions = actions;
    $('picture').onpointerdown = event => this.#begin(event);
    addEventListener('pointermove', event => this.drag && (this.drag.to = pointInPicture(event)));
    addEventListener('pointerup', event => this.#end(event));
    addEventListener('pointercancel', () => this.drag = undefined);
    // Or a finger scrolls the page: browsers ignore touch-action inside an SVG.
    $('picture').addEventListener('touchmove', event => this.drag && event.preventDefault(), {passive: false});
  }

  /** @param {PointerEvent} event */
  #begin(event) {
    if (event.button !== 0 || !(event.target instanceof Element) || !event.target.closest('.ring')) return;
    const node = event.target.closest('.node');
    const to = pointInPicture(event);
    if (node) this.drag = {from: node.id, start: centreOf(node), to};
    else if (event.pointerType !== 'touch') this.drag = {start: to, to};
  }

  /** @param {PointerEvent} event */
  #end(event) {
    const {drag} = this;
    if (!drag) return;
    this.drag = undefined;
    const other = document.elementFromPoint(event.x, event.y)?.closest('.node')?.id;
    if (!drag.from) this.#cut(drag.start, drag.to);
    else if (other && other !== drag.from) this.#actions.runOn(`link=${drag.from},${other}`, 'heal', 'cut');
  }

  /**
   * @param {DOMPoint} start
   * @param {DOMPoint} end
   */
  #cut(start, end) {
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const left = [...document.querySelectorAll('.node')].filter(node => dx * (centreOf(node).y - start.y) > dy * (centreOf(node).x - start.x));
    if (Math.hypot(dx, dy) > SHORTEST_CUT) this.#actions.runOn(`side=${left.map(node => node.id)}`, 'partition');
  }
}

/** @param {{x: number, y: number}} point in the window */
function pointInPicture({x, y}) {
  const layer = document.querySelector('#dots');
  return new DOMPoint(x, y).matrixTransform(layer instanceof SVGSVGElement ? layer.getScreenCTM()?.inverse() : undefined);
}

/** @param {Element} node */
function centreOf(node) {
  const {x, y, width, height} = node.getBoundingClientRect();
  return pointInPicture({x: x + width / 2, y: y + height / 2});
}
