// SPDX-License-Identifier: Apache-2.0
// Prints what the page marks in each case of CardMarksTest, in the words of marks.txt.
import {readFileSync} from 'node:fs';
import {runInNewContext} from 'node:vm';

const CardMarks = runInNewContext(`${readFileSync(process.argv[2], 'utf8')}; CardMarks`);
const {view, cases} = JSON.parse(readFileSync(0, 'utf8'));
const nodes = ['node1', 'node2', 'node3'];

for (const {card, selected} of cases) {
  const related = CardMarks.ofFile(selected);
  const marks = new CardMarks(card.picture);
  const marked = nodes.filter(node => marks.node(node));
  const log = marks.entryRows(Object.values(view.entries));
  for (const row of log) {
    marked.push(...['', ...nodes].filter(node => marks.entry(row, log, node) || related.entry(row, log, node)).map(node => `${row.range}/t${row.term} ${node}`.trim()));
  }
  for (const row of marks.chunkRows(Object.values(view.chunks))) {
    if (marks.chunk(row) || related.chunk(row)) marked.push(`${row.file} #${row.range}`);
  }
  console.log(marked.join(', '));
}
