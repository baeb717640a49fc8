// SPDX-License-Identifier: Apache-2.0
// The panes below the nodes: their headings, their rows, and where their lists scroll to.
/* global SIGNS, h, count, select, isSelected */
/* exported drawPane, drawList, drawRow, drawBetweenMarks, placeLists */

/** Scrolling is not exact to a pixel. */
const SCROLL_SLACK = 3;
/** A longer run of rows between two marked ones is folded. */
const ROWS_BETWEEN_MARKS = 4;
const LISTS = '.pane .scroll, #next ol';

/** The lists that the reader may have scrolled. A browser also moves a list by itself, when its size changes. */
const touchedLists = new WeakSet();
for (const type of ['wheel', 'pointerdown', 'keydown']) {
  addEventListener(type, ({target}) => touchedLists.add((target instanceof Element && target.closest(LISTS)) || document), {passive: true, capture: true});
}

/**
 * @param {string} title
 * @param {Child} note at the right end of the heading
 * @param {Child[]} content
 */
function drawPane(title, note, ...content) {
  return h('div', {id: title.toLowerCase(), class: 'pane'}, h('h2', {}, h('span', {}, title), h('small', {}, note)), content);
}

/**
 * A list is one stop of the Tab key. The arrow keys then select its rows.
 * @param {string} title
 * @param {boolean} follows whether it shows its end, where new rows appear
 * @param {Child[]} rows
 */
function drawList(title, follows, ...rows) {
  return h('div', {class: follows ? 'scroll follows' : 'scroll', tabindex: 0, role: 'listbox', 'aria-label': title, onkeydown: moveSelection}, rows);
}

/**
 * Draws the rows of a table, and folds those between two marks that are far apart, so that its pane can show both.
 * @template Row
 * @param {Row[]} rows
 * @param {(row: Row) => unknown} isMarked
 * @param {(row: Row) => Child} draw
 * @param {PictureView} view a close-up keeps all rows
 */
function drawBetweenMarks(rows, isMarked, draw, {isCloseUp}) {
  const drawn = rows.map(draw);
  const marked = rows.flatMap((row, i) => !isCloseUp && isMarked(row) ? [i] : []);
  for (let i = marked.length - 1; i > 0; i--) {
    const between = marked[i] - marked[i - 1] - 1;
    if (between <= ROWS_BETWEEN_MARKS) continue;
    const label = h('span', {class: 'label'}, h('b', {}), `${SIGNS.FOLDED.glyph} ${count(between - 1, 'row')}`);
    drawn.splice(marked[i - 1] + 1, between - 1, h('div', {class: 'columns dim', 'aria-hidden': 'true'}, label));
  }
  return drawn;
}

/** @param {KeyboardEvent} event */
function moveSelection(event) {
  const list = /** @type {HTMLElement} */ (event.currentTarget);
  const across = event.key === 'ArrowLeft' || event.key === 'ArrowRight';
  const all = /** @type {HTMLElement[]} */ ([...list.querySelectorAll(across ? '.selected .copy' : '[role=option]')]);
  if (!event.key.startsWith('Arrow') || !all.length) return;
  event.preventDefault();
  const direction = event.key === 'ArrowUp' || event.key === 'ArrowLeft' ? -1 : 1;
  const at = all.findIndex(element => element.matches('.selected'));
  const next = at < 0 ? all.at(Math.min(0, direction)) : all[at + direction];
  next?.click();
  next?.scrollIntoView({block: 'nearest'});
}

/**
 * @param {Subject} subject what a click selects; a second click clears the selection
 * @param {{classes: (string | false | undefined)[], marked: unknown, title: string, style?: object}} look
 * @param {Child} label
 * @param {Child[]} cells
 */
function drawRow(subject, {classes, marked, title, style}, label, ...cells) {
  const selected = isSelected(subject);
  return h('div', {
      class: ['columns', ...classes, marked && 'marked', selected && 'selected'].filter(Boolean).join(' '), title, style,
      role: 'option', 'data-key': subject.key, 'aria-selected': String(selected), onclick: () => select(selected ? undefined : subject),
    },
    h('span', {class: 'label'}, h('b', {class: marked ? 'mark' : 'accent'}, marked ? SIGNS.MARK.glyph : selected && SIGNS.NEXT.glyph), label),
    cells);
}

/**
 * Scrolls each list to its marked rows, or else to its newest row. A list stays where the reader has scrolled it, and at a selected row.
 * @param {boolean} [afresh] whether the reader's scrolling is forgotten, as on a new card
 */
function placeLists(afresh) {
  for (const list of /** @type {NodeListOf<HTMLElement & {placedAt?: number, endAt?: number, heightWas?: number}>} */ (document.querySelectorAll(LISTS))) {
    const end = list.scrollHeight - list.clientHeight;
    const isAt = (/** @type {number | undefined} */ place) => place === undefined || Math.abs(list.scrollTop - Math.min(place, end)) < SCROLL_SLACK;
    const follows = list.matches('.follows');
    const backAtEnd = follows && isAt(list.endAt) && !list.querySelector('.marked');
    const selected = list.querySelector('.selected');
    if (selected && list.clientHeight !== list.heightWas) selected.scrollIntoView({block: 'nearest'});
    Object.assign(list, {endAt: end, heightWas: list.clientHeight});
    if (afresh) touchedLists.delete(list);
    else if (selected || (touchedLists.has(list) && !isAt(list.placedAt) && !backAtEnd)) continue;
    const rows = [...list.children].filter(row => row.matches('.marked, :has(.marked)')).map(row => row.getBoundingClientRect());
    const origin = list.getBoundingClientRect().top - list.scrollTop;
    const first = rows.length ? rows[0].top - origin : end;
    const last = rows.length ? rows[rows.length - 1].bottom - origin - list.clientHeight + (follows ? 2 * SCROLL_SLACK : 0) : 0;
    list.scrollTop = follows ? Math.max(first, last) : Math.min(first, last);
    list.placedAt = list.scrollTop;
  }
}
