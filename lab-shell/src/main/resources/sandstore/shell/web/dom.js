// SPDX-License-Identifier: Apache-2.0
// Draws trees of elements. A string always becomes text, never HTML.
/* exported stored, codeWords, legend, caption, scrolling, count, seconds, capital, keyHint, nodesOf, showDetails, bytes */

/** @typedef {{tag: string, attributes: Record<string, unknown>, children: Child[]}} Tree */
/** @typedef {Tree | string | number | false | undefined | Child[]} Child */

const SVG = 'http://www.w3.org/2000/svg';
/** @param {string} id */
const $ = id => /** @type {HTMLElement} */ (document.getElementById(id));
const menu = /** @type {HTMLDialogElement} */ ($('menu'));

/**
 * Describes an element. An attribute that begins with `on` is a handler; `false` leaves a child or an attribute out.
 * @type {(tag: string, attributes: Tree['attributes'], ...children: Child[]) => Tree}
 */
const h = (tag, attributes, ...children) => ({tag, attributes, children});

/**
 * Shows control characters and direction marks by their number, so that a name cannot reorder its line.
 * @param {unknown} text
 */
function visible(text) {
  // eslint-disable-next-line no-control-regex
  const hidden = /[\0-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;
  return String(text).replace(hidden, c => `<U+${c.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}>`);
}

/**
 * Gives an element these children. It keeps the elements that it can, so focus and scrolling stay.
 * @param {Element} parent
 * @param {Child[]} children
 */
function render(parent, ...children) {
  const wanted = /** @type {any[]} */ (children).flat(Infinity).filter(child => child || child === 0);
  /** @type {any} an element or a text, which remembers in `drawn` what it shows */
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
  while (parent.childNodes.length > wanted.length) parent.lastChild?.remove();
}

/**
 * @param {any} element
 * @param {Tree['attributes']} attributes
 */
function setAttributes(element, attributes) {
  for (const name in {...element.drawn, ...attributes}) {
    const value = attributes[name] ?? false;
    if (value === element.drawn?.[name]) continue;
    if (name.startsWith('on')) element[name] = value || null;
    else if (name === 'style') setStyle(element.style, value || {}, element.drawn?.style);
    else if (value === false) element.removeAttribute(name);
    else element.setAttribute(name, visible(value));
  }
  element.drawn = attributes;
}

/**
 * The security policy forbids the attribute `style`, so each property is set by itself.
 * @param {CSSStyleDeclaration} style
 * @param {object} wanted
 * @param {object} [before]
 */
function setStyle(style, wanted, before) {
  const [now, old] = /** @type {Record<string, string>[]} */ ([wanted, before || {}]);
  for (const name in {...old, ...now}) {
    if (now[name] !== old[name]) style.setProperty(name, now[name] ?? '');
  }
}

/**
 * Reads a stored value; with a value, writes it first. A browser may refuse both.
 * @param {'localStorage' | 'sessionStorage'} storage
 * @param {string} name
 * @param {string} [value]
 */
function stored(storage, name, value) {
  try {
    if (value !== undefined) window[storage].setItem(name, value);
    return window[storage].getItem(name) ?? undefined;
  } catch {
    return value;
  }
}

/**
 * Explains a view. An entry is a text, or a sign and its meaning. On a small screen, it opens on request.
 * @param {(string | string[] | false)[]} entries
 */
const legend = (...entries) => h('details', {class: 'legend', open: innerWidth >= 960 && innerHeight >= 900 && ''}, h('summary', {}, 'Legend'),
  entries.filter(Boolean).map(entry => [h('span', {}, Array.isArray(entry) ? [h('b', {}, entry[0]), `\u00a0${entry[1]}`] : entry), ' ']));
/** @param {string} text */
const caption = text => h('p', {class: 'legend'}, text);
/** @type {(label: string, ...children: Child[]) => Tree} */
const scrolling = (label, ...children) => h('div', {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': label}, children);
/** @type {(n: number, one: string, many?: string) => string} */
const count = (n, one, many = one + 's') => `${n} ${n === 1 ? one : many}`;
/** @param {number} millis */
const seconds = (millis, digits = 1) => `${(millis / 1000).toFixed(digits)} s`;
/** @param {string} text the name of a node keeps its small letter */
const capital = text => text.replace(/^(?!node\d)./, first => first.toUpperCase());
/** @param {string} key */
const keyHint = key => key.trim() && h('kbd', {'aria-hidden': 'true'}, key);
/** @param {string} code a line may break between its words, but not in an option */
const codeWords = code => code.split(/(?<=\s|^)(--?[\w-]+|<?->)/).map((part, i) => i % 2 ? h('span', {class: 'whole'}, part) : part);
/** @type {(a: string, b: string) => number} */
const byName = (a, b) => a.length - b.length || (a < b ? -1 : 1);
/** @param {{nodes?: Record<string, object>}} view */
const nodesOf = ({nodes = {}}) => Object.keys(nodes).sort(byName).map(id => ({id, ...nodes[id]}));

/**
 * Opens the dialog, or changes the open one.
 * @param {string} title
 * @param {Child} [choices]
 * @param {string} close the name of the button that only closes it
 */
function showMenu(title, choices, close = 'Close') {
  render(menu, h('form', {method: 'dialog'}, h('h2', {id: 'menu-title'}, title), h('div', {class: 'row'}, choices), h('button', {autofocus: true}, close)));
  if (!menu.open) menu.showModal();
}

/**
 * Opens the details of a clicked object. With the acting key, each of its actions is a button.
 * @param {string} details
 * @param {Actions | undefined} actions
 * @param {string} [object] see `Actions`
 */
const showDetails = (details, actions, object) => actions ? actions.open(details, object) : showMenu(details);

/** @param {number} n */
function bytes(n) {
  const unit = Math.min(3, Math.floor(Math.log2(Math.max(1, n)) / 10));
  return `${+(n / 1024 ** unit).toFixed(1)} ${['B', 'KiB', 'MiB', 'GiB'][unit]}`;
}
