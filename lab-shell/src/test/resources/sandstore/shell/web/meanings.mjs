// SPDX-License-Identifier: Apache-2.0
// Prints the likeness for each case of LineMeaningTest.
import {readFileSync} from 'node:fs';
import {runInNewContext} from 'node:vm';

const {likeness, commandsOf} = runInNewContext(`${readFileSync(process.argv[2], 'utf8')}; ({likeness, commandsOf})`);
const {words, cases} = JSON.parse(readFileSync(0, 'utf8'));

for (const [typed, recorded, card] of cases) {
  const commands = commandsOf(typed);
  console.log(commands.length === 1 ? String(likeness(commands[0], recorded, words, card)) : 'several commands');
}
