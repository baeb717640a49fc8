// SPDX-License-Identifier: Apache-2.0
// The present faults of links, as rows below the past of the sequence diagram.
/* global SIGNS, count */
/* exported faultyLinks, linkRows */

/** More rows would push the messages out of view. */
const MAX_LINK_ROWS = 3;

/**
 * The same fault in both directions is one link.
 * @param {{from: string, to: string, fault: string, blocks: boolean}[]} links
 */
function faultyLinks(links) {
  return links
    .map(link => ({
      ...link, tone: link.blocks ? 'bad' : 'warn',
      both: links.some(other => other.from === link.to && other.to === link.from && other.fault === link.fault),
    }))
    .filter(({from, to, both}) => !both || from < to);
}

/**
 * The links that no wall of a partition shows. Those of one node share a row.
 * @param {PictureView} view
 * @returns {SequenceRow[]}
 */
function linkRows({cluster, nodes}) {
  const sideOf = (/** @type {string} */ id) => cluster.sides.findIndex((/** @type {any} */ side) => side.processes.includes(id));
  const links = faultyLinks(cluster.links).filter(({from, to}) => !(from in nodes && to in nodes) || sideOf(from) === sideOf(to));
  const senders = [...new Set(links.map(link => link.from))];
  const groups = senders.length > MAX_LINK_ROWS ? [links] : senders.map(from => links.filter(link => link.from === from));
  return groups.map(group => {
    const names = group.map(({from, to, both}) => `${from} ${both ? '↔' : '→'} ${to}`);
    const shared = group.every(link => link.from === group[0].from);
    return {
      id: `links of ${group[0].from}`, n: Infinity, kind: shared ? 'link' : 'cluster', weight: 'main',
      label: `${SIGNS.FAULT.glyph} ${group.length === 1 ? names[0] : shared ? `links of ${group[0].from}` : count(group.length, 'faulty link')}`,
      sentence: group.map((link, i) => `${names[i]}: ${link.fault}`).join('; '),
      hops: group.map(({from, to, fault, tone}) => ({from, to, tone, word: fault, fate: 'arrived'})),
    };
  });
}
