// SPDX-License-Identifier: Apache-2.0
// Keeps the progress for all pages of a site, which embed this one. Firefox gives each local file a storage of its own.
/* global stored */

addEventListener('message', ({data: {ids, progress}, source, origin, ports: [reply]}) => {
  // Only a local file can embed a local file.
  if (source !== parent || (origin !== location.origin && location.protocol !== 'file:')) return;
  reply.postMessage(ids.map((/** @type {string} */ id) => stored('localStorage', `lesson ${id}`, progress)));
});
