// SPDX-License-Identifier: Apache-2.0
// The field of a card in which the reader writes a number or a sentence.
/* global h */
/* exported drawAnswerField, answerLine */

/** @typedef {{takesNumber: boolean, unit: string}} AnswerField */

const LONGEST_SENTENCE = 1000;

/**
 * @param {AnswerField} field
 * @param {CardReader} reader
 */
function drawAnswerField({takesNumber, unit}, {choose}) {
  if (!choose) return false;
  /** @param {SubmitEvent} event */
  const onsubmit = event => {
    event.preventDefault();
    const text = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('answer')).replace(/[\s\p{Cc}]+/gu, ' ').trim();
    if (text) choose(text);
  };
  return h('form', {class: `answer-field ${takesNumber ? 'number' : 'sentence'}`, onsubmit},
    h('input', {id: 'answer', name: 'answer', autocomplete: 'off', required: true, maxlength: LONGEST_SENTENCE,
      'aria-label': takesNumber ? `Your number${unit && `, in ${unit}`}` : 'Your sentence', placeholder: takesNumber ? 'a number' : 'your sentence'}),
    unit && h('span', {}, unit), h('button', {}, 'Answer'));
}

/**
 * The command that gives an answer. In double quotes, the lab reads `\"` and `\\` as JSON does.
 * @param {Card} card
 * @param {string} answer
 */
const answerLine = ({field}, answer) => `answer ${field ? `-- ${JSON.stringify(answer)}` : answer}`;
