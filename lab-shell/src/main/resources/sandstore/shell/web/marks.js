// SPDX-License-Identifier: Apache-2.0
// The marks of the picture: the objects that a card names, and the selected file.
/* exported selectFile, viewWithSelection */

/** @typedef {{kind: string, node?: string, index?: number, from?: string, to?: string, path?: string}} CardMark */
/** @typedef {{first: number, last: number, file?: string, cells?: Record<string, string>}} RangeRow */

/** The path whose entries, chunks and messages are marked; empty for none. */
let selectedFile = '';

/** @param {string} path */
function selectFile(path) {
  selectedFile = path;
}

/** Each method returns the class of a marked object, or an empty string. */
class CardMarks {
  #marks;

  /** @param {CardMark[]} marks */
  constructor(marks) {
    this.#marks = marks;
    this.links = marks.filter(mark => mark.kind === 'message');
  }

  /**
   * @param {string} kind
   * @param {(mark: CardMark) => boolean} matches
   */
  #any(kind, matches) {
    return this.#marks.some(mark => mark.kind === kind && matches(mark)) ? 'marked' : '';
  }

  /** @param {string} id */
  node(id) {
    return this.#any('node', mark => mark.node === id);
  }

  /** @param {string | undefined} path */
  file(path) {
    return this.#any('file', mark => mark.path === path);
  }

  /** @param {{from: string, to: string}} message */
  message({from, to}) {
    return this.#any('message', mark => mark.from === from && mark.to === to);
  }

  /**
   * @param {RangeRow} row
   * @param {string} node empty for the whole row
   */
  entry(row, node = '') {
    return this.#any('entry', mark => mark.node === node && hasIndex(row, mark) && (!node || Boolean(row.cells?.[node]))) || (node ? '' : this.file(row.file));
  }

  /** @param {RangeRow} row */
  chunk(row) {
    return this.file(row.file) || this.#any('chunk', mark => mark.path === row.file && hasIndex(row, mark));
  }
}

/** @type {(row: RangeRow, mark: CardMark) => boolean} */
const hasIndex = ({first, last}, {index = -1}) => first <= index && index <= last;

const selectionMarks = () => selectedFile ? [{kind: 'file', path: selectedFile}] : [];

/**
 * Without a card, only the selected file is marked.
 * @param {object} view
 */
function viewWithSelection(view) {
  return selectedFile ? {...view, marks: new CardMarks(selectionMarks())} : view;
}
