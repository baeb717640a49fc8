// SPDX-License-Identifier: Apache-2.0
// The signs and the themes, which the page shares with the terminal. PageDesign fills in the tables.
/* global stored */
/* exported SIGNS, termTone, signEntry, applyTheme */

/** @typedef {{glyph: string, tone: string, meaning: string}} Sign its tone is the class that gives it its colour */

/** @type {Record<string, Sign>} by the names of the enum Sign */
const SIGNS = {/* @SIGNS@ */};
/** @type {string[]} */
const TERM_TONES = [/* @TERMS@ */];

/** @param {number} term */
const termTone = term => TERM_TONES[term % TERM_TONES.length];

/** @param {Sign} sign as an entry of `legend` */
const signEntry = ({glyph, meaning}) => [glyph, meaning];

/** @param {string} [chosen] the theme that the reader has just chosen */
function applyTheme(chosen) {
  const theme = stored('localStorage', 'theme', chosen);
  const {classList} = document.documentElement;
  classList.toggle('dark', theme === 'dark' || (theme !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches));
  classList.toggle('colour-blind', theme === 'colour-blind');
}
