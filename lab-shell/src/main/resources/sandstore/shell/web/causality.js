// SPDX-License-Identifier: Apache-2.0
// What happened before a row of the sequence diagram, and what happened after it (Lamport 1978).
// Causality.java has the same rules for the terminal; SequenceRulesTest tests both.
/* exported relationsOf, isArrow */

/** @param {SequenceRow} row */
const isArrow = ({kind}) => kind === 'request' || kind === 'reply' || kind === 'data';
/** @param {SequenceRow} row whether its hops have happened on their lines */
const isOnLines = row => isArrow(row) || row.kind === 'note';

/**
 * It uses only times that events prove. So a link can be missing, but none is invented.
 * @param {SequenceRow} selected
 * @param {SequenceRow[]} rows
 * @returns {Map<Hop, 'cause' | 'effect'>} without the hops that no observed link connects with the selected row
 */
function relationsOf(selected, rows) {
  const others = isOnLines(selected) ? rows.filter(row => row !== selected && isOnLines(row)).flatMap(row => row.hops) : [];
  const precedes = (/** @type {Hop} */ first, /** @type {Hop} */ second) => first.to === second.from && (first.came ?? Infinity) <= (second.left ?? -Infinity);
  const reached = (/** @type {(known: Hop, other: Hop) => boolean} */ isLinked) => {
    const found = new Set(selected.hops);
    for (const known of found) others.filter(other => isLinked(known, other)).forEach(other => found.add(other));
    return others.filter(other => found.has(other));
  };
  const relations = new Map();
  reached(precedes).forEach(hop => relations.set(hop, 'effect'));
  reached((known, other) => precedes(other, known)).forEach(hop => relations.set(hop, 'cause'));
  return relations;
}
