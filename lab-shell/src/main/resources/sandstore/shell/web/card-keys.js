// SPDX-License-Identifier: Apache-2.0
// The keys that turn cards. A presenter's remote sends Page Up and Page Down, or arrows.
/* exported cardKeyLine, answerKey */

/**
 * The line that a key runs on a card: empty if the key does nothing now, and undefined if it belongs to another part of the page.
 * @param {KeyboardEvent} event
 * @param {Card} card
 */
function cardKeyLine({key, target, ctrlKey, metaKey, altKey, shiftKey}, {back, forward, presented}) {
  if (ctrlKey || metaKey || altKey || shiftKey || !(target instanceof Element) || document.querySelector('dialog[open]')) return undefined;
  const within = (/** @type {string} */ selector) => Boolean(target.closest(selector));
  const types = target instanceof HTMLInputElement && target.value !== '';
  const scrolls = !presented && within('.scroll, .acting .node, #time, #output, #events, select');
  const presses = types || within('button:enabled, summary, select, [role=button]');
  switch (key) {
    case 'PageDown': return scrolls ? undefined : forward.line;
    case 'PageUp': return scrolls ? undefined : back;
    case 'ArrowRight': return scrolls || types ? undefined : forward.line;
    case 'ArrowLeft': return scrolls || types ? undefined : back;
    case 'Enter': return presses ? undefined : forward.line;
    case ' ': return presses || !presented ? undefined : forward.line;
    case '.': return types || !presented ? undefined : ''; // a remote's button for a black screen
    default: return undefined;
  }
}

/**
 * The letter of the choice that a key picks.
 * @param {KeyboardEvent} event
 * @param {Card} card
 */
function answerKey({key, target, ctrlKey, metaKey, altKey}, {asks, choices}) {
  const isFree = asks && !ctrlKey && !metaKey && !altKey && target instanceof Element && !target.closest('input, select, dialog');
  return isFree ? choices.find(({letter}) => letter === key.toLowerCase())?.letter : undefined;
}
