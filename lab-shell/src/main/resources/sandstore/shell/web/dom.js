// SPDX-License-Identifier: Apache-2.0
// Draws trees of elements. A string always becomes text, never HTML.

const SVG = 'http://www.w3.org/2000/svg';
const $ = id => document.getElementById(id);

/** Describes an element. An attribute that begins with `on` is a handler; `false` leaves a child or an attribute out. */
const h = (tag, attributes, ...children) => ({tag, attributes, children});

/** Shows control characters and direction marks by their number, so that a name cannot reorder its line. */
function visible(text) {
  const hidden = /[\0-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;
  return String(text).replace(hidden, c => `<U+${c.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}>`);
}

/** Gives an element these children. It keeps the elements that it can, so focus and scrolling stay. */
function render(parent, ...children) {
  const wanted = children.flat(Infinity).filter(child => child || child === 0);
  let node = parent.firstChild;
  for (const child of wanted) {
    if (node?.nodeName.toLowerCase() !== (child.tag ?? '#text')) {
      const space = child.tag === 'svg' ? SVG : parent.namespaceURI;
      const fresh = child.tag ? document.createElementNS(space, child.tag) : new Text();
      if (node) node.replaceWith(fresh);
      else parent.append(fresh);
      node = fresh;
    }
    if (child.tag) {
      setAttributes(node, child.attributes);
      render(node, child.children);
    } else if (node.drawn !== child) {
      node.drawn = child;
      node.data = visible(child);
    }
    node = node.nextSibling;
  }
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

function setAttributes(element, attributes) {
  for (const name in {...element.drawn, ...attributes}) {
    const value = attributes[name] ?? false;
    if (value === element.drawn?.[name]) continue;
    if (name.startsWith('on')) element[name] = value || null;
    else if (name === 'left') element.style.left = value; // the security policy forbids style attributes
    else if (value === false) element.removeAttribute(name);
    else element.setAttribute(name, visible(value));
  }
  element.drawn = attributes;
}

/** Reads a stored value; with a value, writes it first. A browser may refuse both. */
function stored(storage, name, value) {
  try {
    if (value !== undefined) window[storage].setItem(name, value);
    return window[storage].getItem(name) ?? undefined;
  } catch {
    return value;
  }
}

/** Explains a view. An entry is a text, or a sign and its meaning. On a small screen, it opens on request. */
const legend = (...entries) => h('details', {class: 'legend', open: innerWidth >= 960 && innerHeight >= 900 && ''}, h('summary', {}, 'Legend'),
  entries.filter(Boolean).map(entry => [h('span', {}, Array.isArray(entry) ? [h('b', {}, entry[0]), `\u00a0${entry[1]}`] : entry), ' ']));
const caption = text => h('p', {class: 'legend'}, text);
const scrolling = (label, ...children) => h('div', {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': label}, children);
const count = (n, one, many = one + 's') => `${n} ${n === 1 ? one : many}`;
const seconds = (millis, digits = 1) => `${(millis / 1000).toFixed(digits)} s`;
const byName = (a, b) => a.length - b.length || (a < b ? -1 : 1);
const nodesOf = view => Object.keys(view.nodes ?? {}).sort(byName).map(id => ({id, ...view.nodes[id]}));

/**
 * Opens the details of a clicked object. With the acting key, each command is a button.
 * @param {string} details
 * @param {Actions | undefined} actions
 * @param {string[]} lines
 */
function showDetails(details, actions, lines) {
  render($('menu'), h('form', {method: 'dialog'},
    h('h2', {id: 'menu-title'}, details),
    actions && h('p', {class: 'row'}, lines.map(line => actions.button(line))),
    h('button', {autofocus: true}, 'Close')));
  $('menu').showModal();
}

function bytes(n) {
  const unit = Math.min(3, Math.floor(Math.log2(Math.max(1, n)) / 10));
  return `${+(n / 1024 ** unit).toFixed(1)} ${['B', 'KiB', 'MiB', 'GiB'][unit]}`;
}
