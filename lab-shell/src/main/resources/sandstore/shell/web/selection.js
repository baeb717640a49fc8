// SPDX-License-Identifier: Apache-2.0
// The selected object of the picture.
/* global CardMarks */
/* exported selection, select, isSelected, selectionMarks */

/**
 * An object of the picture. The selection holds only its name, so the details follow the shown moment.
 * @typedef {object} Subject
 * @property {'node' | 'message' | 'entry' | 'chunk'} kind
 * @property {string} key
 * @property {string} [node] whose copy of the chunk is meant
 * @property {string} [file] to which it belongs
 */

/** @type {Subject | undefined} */
let selection;

/** @param {Subject | undefined} subject */
function select(subject) {
  selection = subject;
}

/** @param {Subject} subject */
const isSelected = ({kind, key}) => selection?.kind === kind && selection.key === key;

/** Finds the entries, chunks and messages of the selected object's file. */
const selectionMarks = () => CardMarks.ofFile(selection?.file ?? '');
