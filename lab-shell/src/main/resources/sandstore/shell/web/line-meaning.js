// SPDX-License-Identifier: Apache-2.0
// Decides whether a typed command means the same as a recorded one. Pure; meanings.txt has the cases.
/* exported commandsOf, likeness, heldIds */

/**
 * ClusterWords.java describes the fields.
 * @typedef {{groups: Record<string, string[]>, held: {id: string, from: string, to: string, kind: string, reply: boolean}[]}} ClusterWords
 */
/** @typedef {{name: string, operands: string[], options: Record<string, string>}} ParsedCommand */

/** These options have no value. */
const FLAGS = ['--quiet', '--stale', '--force', '--confirm', '--parity', '--compress', '--learner', '--all', '--json'];
/** They change how long a command waits or what it prints, but not the move. */
const INCIDENTAL = ['--timeout', '--quiet'];
const NODE_LIST = /^(node\d+|s3|client|follower)(,|$)/;

/** @param {string} line */
const plainCharacters = line => line.replace(/[‘’]/g, "'").replace(/[“”]/g, '"').replace(/[–—](?=[a-z])/g, '--').replace(/→/g, '->').replace(/↔/g, '<->');

/** @param {string} line */
const commandsOf = line => (plainCharacters(line).match(/('[^']*'|"[^"]*"|[^;])+/g) ?? []).map(command => command.trim()).filter(Boolean);

/**
 * @param {string} command
 * @returns {ParsedCommand}
 */
function parseCommand(command) {
  const spaced = command.replace(/\s*&$/, '').replace(/('[^']*'|"[^"]*")|\s*(\||<?->)\s*|\s*,\s*|(--[\w-]+)=/g,
    (all, quoted, sign, option) => quoted ?? (sign ? ` ${sign} ` : option ? `${option} ` : ','));
  const [name = '', ...rest] = (spaced.match(/'[^']*'|"[^"]*"|\S+/g) ?? []).map(word => word.replace(/^(['"])(.*)\1$/, '$2'));
  /** @type {ParsedCommand} */
  const parsed = {name: name.toLowerCase(), operands: [], options: {}};
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word.startsWith('--')) parsed.options[word] = FLAGS.includes(word) ? '' : rest.shift() ?? '';
    else parsed.operands.push(word);
  }
  return parsed;
}

/**
 * Puts the names of the nodes in place of a word such as `leader`.
 * @param {string} word
 * @param {Record<string, string[]>} groups
 */
function withNames(word, groups) {
  const names = word.toLowerCase().split(',').flatMap(part => Object.hasOwn(groups, part) ? groups[part] : part.replace(/^n(?=\d+$)/, 'node'));
  return NODE_LIST.test(names.join()) ? names.sort().join() : word;
}

/**
 * The held messages that `deliver` or `drop` names; undefined for other commands.
 * @param {string} command
 * @param {ClusterWords} words
 */
function heldIds(command, {groups, held}) {
  const {name, operands, options} = parseCommand(command);
  if ((name !== 'deliver' && name !== 'drop') || '--until' in options) return undefined;
  const arrow = operands.indexOf('->');
  const ends = arrow > 0 ? [operands[arrow - 1], operands[arrow + 1] ?? ''].map(end => withNames(end, groups).split(',')) : undefined;
  const filters = (ends ? operands.slice(0, arrow - 1) : operands.length ? operands : ['first']).map(word => word.toLowerCase().split(','));
  return held.filter(({id, from, to, kind, reply}, i) => (!ends || (ends[0].includes(from) && ends[1].includes(to)))
    && filters.every(any => any.some(word => [id, kind.toLowerCase(), reply ? 'reply' : 'request', 'all', i === 0 && 'first'].includes(word))))
    .map(({id}) => id);
}

/**
 * One spelling for all ways to write a command.
 * @param {string} command
 * @param {ClusterWords} words
 * @returns {ParsedCommand}
 */
function meaningOf(command, words) {
  const {name, operands, options} = parseCommand(command);
  const {alive = [], dead = []} = words.groups;
  const groups = {...words.groups, all: name === 'start' ? dead : alive};
  const ids = heldIds(command, words);
  const named = operands.map(word => withNames(word, groups)).join(' ').replace(/\b(node\d+) (?=node\d)/g, '$1,').split(' ').map(word => withNames(word, groups));
  const kept = Object.fromEntries(Object.entries(options).filter(([option]) => !INCIDENTAL.includes(option))
    .map(([option, value]) => [option, option === '--text' ? value.trim() : withNames(value, groups)]).sort());
  if (ids?.length) return {name, operands: ids, options: kept};
  if (name === 'isolate') {
    const rest = [...alive, ...dead].filter(node => !named[0].split(',').includes(node));
    return {name: 'partition', operands: [named[0], rest.sort().join()].sort(), options: kept};
  }
  const sides = named.includes('|') || named.includes('<->') ? named.filter(word => word !== '|').sort() : named;
  return {name, operands: sides.filter(Boolean), options: kept};
}

/**
 * Leaves out of both commands what the reader may choose, because the card does not name it.
 * @param {ParsedCommand} command
 * @param {ParsedCommand} recorded
 * @param {string[]} followers any of them will do; empty if the card asks for a certain node
 * @param {string} text of the card
 */
function withoutChoices({name, operands, options}, recorded, followers, text) {
  const isFree = (/** @type {string | undefined} */ word) => word !== undefined && !` ${text} `.replace(/[^\w/]+/g, ' ').includes(` ${word.replace(/[^\w/]+/g, ' ')} `);
  const optional = {get: 1, scrub: 1, heal: 0}[name];
  const required = optional !== undefined && isFree(recorded.operands[optional]) && (name === 'get' || operands.length === optional || operands === recorded.operands);
  return {
    name,
    operands: (required ? operands.slice(0, optional) : operands).map(word => followers.includes(word) ? 'follower' : word),
    options: '--text' in options && isFree(recorded.options['--text']) ? {...options, '--text': ''} : options,
  };
}

/**
 * 3 for the same words, 2 for the same effect, 1 if they differ only in what the card leaves to the reader, and otherwise 0.
 * @param {string} typed
 * @param {string} recorded
 * @param {ClusterWords} words
 * @param {string} text of the card
 * @returns {number}
 */
function likeness(typed, recorded, words, text) {
  const same = (/** @type {unknown} */ one, /** @type {unknown} */ other) => JSON.stringify(one) === JSON.stringify(other);
  if (same(parseCommand(typed), parseCommand(recorded))) return 3;
  const [mine, theirs] = [meaningOf(typed, words), meaningOf(recorded, words)];
  if (same(mine, theirs)) return 2;
  const followers = [...mine.operands, ...theirs.operands].includes('follower') ? words.groups.followers : [];
  return same(withoutChoices(mine, theirs, followers, text), withoutChoices(theirs, theirs, followers, text)) ? 1 : 0;
}
