// SPDX-License-Identifier: Apache-2.0
// A double click does one thing. After its first half, another button may be under the pointer.

addEventListener('click', event => {
  // The buttons of the past change nothing, and readers press them quickly.
  if (event.detail === 0 || event.detail % 2 === 1 || !(event.target instanceof Element) || !event.target.closest('button') || event.target.closest('#time')) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}, {capture: true});
