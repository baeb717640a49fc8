// SPDX-License-Identifier: Apache-2.0
// The marks of the picture: the objects that a card names.
// CardMarks.java has the same rules for the terminal; CardMarksTest tests both.
/* global isArrow */
/* exported CardMarks */

/** @typedef {{kind: string, node?: string, index?: number, from?: string, to?: string, path?: string}} CardMark */
/** @typedef {{first: number, last: number}} RangeRow */
/** @typedef {RangeRow & {term: number, paths: string[], cells: Record<string, string>}} EntryRow */
/** @typedef {RangeRow & {file: string}} ChunkRow */

const ENTRIES_OF_A_FILE = 3;

/** A method that is named after an object returns the class of a marked one, or an empty string. */
class CardMarks {
  #marks;
  #named;

  /** @param {{marks: CardMark[], named: string[]}} picture of the card */
  constructor({marks, named} = {marks: [], named: []}) {
    this.#marks = marks;
    this.#named = named;
    this.isEmpty = !marks.length;
  }

  /**
   * Finds the objects of a selected file in all panes.
   * @param {string} path empty for none
   */
  static ofFile(path) {
    return new CardMarks({marks: path ? [{kind: 'file', path}] : [], named: ['messages', 'logs']});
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

  /** @param {string} path */
  file(path) {
    return this.#any('file', mark => mark.path === path);
  }

  /**
   * The rows of the sequence diagram that the card speaks of, by the rules of SequenceMarks.java.
   * @param {SequenceRow[]} rows oldest first
   * @param {boolean} [onlyHeld] whether an old message would look like the result of the open task
   */
  sequenceRows(rows, onlyHeld) {
    const named = this.#named.includes('messages');
    return new Set(this.#marks.flatMap(mark => mark.kind === 'message' ? [...rowsOfLink(rows, mark, onlyHeld), ...faultsOfLink(rows, mark)]
      : mark.kind === 'file' && named ? rowsOfFile(rows, mark) : []));
  }

  /** @param {{from: string, to: string}} message */
  message({from, to}) {
    return this.#any('message', mark => mark.from === from && mark.to === to);
  }

  /**
   * If the logs differ at an index, a mark on one node means that node's entry. If the node has none, it means the gap.
   * The mark of a file means its newest entries, if the card names the logs.
   * @param {EntryRow} row
   * @param {EntryRow[]} log from `entryRows`
   * @param {string} node empty for the whole row
   */
  entry(row, log, node = '') {
    const marked = this.#any('entry', mark => mark.node === node && mark.index === row.first);
    if (node) return marked && (node in row.cells || !log.some(other => other.first === row.first && node in other.cells)) ? marked : '';
    return marked || this.#any('file', ({path = ''}) => this.#named.includes('logs') && log.filter(other => other.paths.includes(path)).slice(0, ENTRIES_OF_A_FILE).includes(row));
  }

  /** @param {ChunkRow} row one of `chunkRows` */
  chunk(row) {
    return this.file(row.file) || this.#any('chunk', mark => mark.path === row.file && mark.index === row.first);
  }

  /**
   * Gives each marked entry a row of its own. The newest is first.
   * @param {EntryRow[]} rows
   */
  entryRows(rows) {
    const marks = this.#marks.filter(mark => mark.kind === 'entry');
    return rows.flatMap(row => splitAtMarks(row, marks)).sort((a, b) => b.first - a.first || b.term - a.term);
  }

  /**
   * Gives each marked chunk a row of its own.
   * @param {ChunkRow[]} rows
   */
  chunkRows(rows) {
    return rows.flatMap(row => splitAtMarks(row, this.#marks.filter(mark => mark.kind === 'chunk' && mark.path === row.file)));
  }
}

/**
 * The messages that are held on a link. Without any, its newest message that is no background, or else its heartbeats, or else its newest message.
 * @param {SequenceRow[]} rows
 * @param {CardMark} link
 * @param {boolean} [onlyHeld]
 */
function rowsOfLink(rows, {from, to}, onlyHeld) {
  const passing = rows.filter(row => isArrow(row) && row.hops.some(hop => hop.from === from && hop.to === to));
  const held = passing.filter(row => row.hops[0].held);
  if (held.length || onlyHeld) return held;
  const newestFirst = passing.filter(row => !row.standby).reverse();
  return [...newestFirst.filter(row => row.weight !== 'background'), ...passing.filter(row => row.standby), ...newestFirst].slice(0, 1);
}

/** @type {(rows: SequenceRow[], link: CardMark) => SequenceRow[]} in either direction */
const faultsOfLink = (rows, {from, to}) => rows.filter(row => row.kind === 'link' && row.hops.some(hop => [from, to].every(end => end === hop.from || end === hop.to)));

/**
 * The ways of a file's chunks since its last write, read or move began. A file without such rows has those of its log entry.
 * @param {SequenceRow[]} rows
 * @param {CardMark} file
 */
function rowsOfFile(rows, {path}) {
  const current = rows.filter(row => row.file === path && row.current);
  const chunks = current.filter(row => !row.entry);
  return chunks.length ? chunks : current;
}

/**
 * Divides a row before and after each marked index.
 * @template {RangeRow} Row
 * @param {Row} row
 * @param {CardMark[]} marks
 * @returns {(Row & {range: string, offset: number})[]} with `3` or `0..3`, and the distance from the start of the whole row
 */
function splitAtMarks(row, marks) {
  const cuts = marks.flatMap(({index = -1}) => [index, index + 1]).filter(index => row.first < index && index <= row.last);
  const starts = [...new Set([row.first, ...cuts])].sort((a, b) => a - b);
  return starts.map((first, i) => {
    const last = (starts[i + 1] ?? row.last + 1) - 1;
    return {...row, first, last, range: first === last ? `${first}` : `${first}..${last}`, offset: first - row.first};
  });
}
