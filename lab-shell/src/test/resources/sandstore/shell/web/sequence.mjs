// SPDX-License-Identifier: Apache-2.0
// Prints what the page finds in each case of SequenceRulesTest, in the words of sequence.txt.
import {readFileSync} from 'node:fs';
import {runInNewContext} from 'node:vm';

const scripts = process.argv.slice(2).map(file => readFileSync(file, 'utf8')).join('\n');
const {CardMarks, relationsOf} = runInNewContext(`${scripts}; ({CardMarks, relationsOf})`);
/** @type {{rows: SequenceRow[], cases: {selected?: string, mark?: CardMark, onlyHeld?: boolean}[]}} */
const {rows, cases} = JSON.parse(readFileSync(0, 'utf8'));
const labels = (/** @type {(row: SequenceRow) => boolean} */ wanted) => rows.filter(wanted).map(row => row.label).join(', ');

for (const {selected, mark, onlyHeld} of cases) {
  if (mark) {
    const marked = new CardMarks({marks: [mark], named: ['messages']}).sequenceRows(rows, onlyHeld);
    console.log(labels(row => marked.has(row)));
  } else {
    const relations = relationsOf(rows.find(row => row.label === selected), rows);
    console.log(['cause', 'effect'].map(relation => labels(row => row.hops.some(hop => relations.get(hop) === relation))).join('|'));
  }
}
