// SPDX-License-Identifier: Apache-2.0
// The storage of the progress. Firefox gives each local file its own, so the pages of a site on a disk all embed progress.html, and ask it.
/* global stored */
/* exported keepProgress */

/**
 * Returns what is saved for each lesson. With a progress, it saves that first.
 * @param {{ids: string[], progress?: string}} request
 */
const keepProgress = ({ids, progress}) => ids.map(id => stored('localStorage', `lesson ${id}`, progress));

// Only a local file can embed a local file.
if (location.protocol === 'file:' && parent !== window) {
  addEventListener('message', ({data, source, ports: [reply]}) => source === parent && reply.postMessage(keepProgress(data)));
}
