// SPDX-License-Identifier: Apache-2.0
// The images of the present card. They are shown only in an `img`, in which an SVG runs no script.
/* global h */
/* exported cardImages */

const cardImages = {
  /** Grows when an image has arrived, so that the card is drawn and fitted again. */
  version: 0,
  /** @type {(name: string) => Promise<string>} gets the data address of an image; empty if the lesson has none of that name */
  load: async () => '',
  /** @type {Map<string, string | undefined>} by name; undefined while it loads */
  known: new Map(),

  /** The next card may be of another lesson, with other images of the same names. */
  forget() {
    this.known = new Map();
  },

  /**
   * @param {string} name
   * @param {string} caption
   */
  draw(name, caption) {
    const {known} = this;
    if (!known.has(name)) {
      known.set(name, undefined);
      this.load(name).catch(() => '').then(address => {
        known.set(name, address);
        this.version++;
      });
    }
    const src = known.get(name);
    return h('span', {class: 'figure'}, src && h('img', {src, alt: caption, onload: () => this.version++}),
      h('small', {'aria-hidden': Boolean(src) && 'true'}, src === '' ? `[image: ${caption} (${name})]` : caption));
  },
};
