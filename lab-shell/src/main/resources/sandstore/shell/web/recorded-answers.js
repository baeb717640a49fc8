// SPDX-License-Identifier: Apache-2.0
// Reads a number or a sentence on the site, and picks its recorded verdict. Pure.
/* exported readAnswer, verdictOn */

/**
 * The site takes only the plain spelling of a number, which has one meaning in each country.
 * @param {AnswerField | undefined} field
 * @param {string} words of the command `answer`
 * @returns {{answer: string, problem?: undefined} | {problem: string}}
 */
function readAnswer(field, words) {
  if (!field || !words) return {answer: words};
  const text = String(JSON.parse(words.replace('-- ', '')));
  if (!field.takesNumber) return {answer: text};
  const digits = (text.toLowerCase().endsWith(field.unit.toLowerCase()) ? text.slice(0, text.length - field.unit.length) : text).trim().replace(/^[−–]/, '-');
  if (/^[-+]?[1-9]\d{0,2}\.\d\d0$/.test(digits)) return {problem: `${digits} has two meanings; type ${digits.replace('.', '')} or ${Number(digits)}.`};
  return /^[-+]?\d*\.?\d+$/.test(digits) ? {answer: digits} : {problem: 'Type only the number, with a point before its decimals: 1200, -3 or 0.5.'};
}

/**
 * @param {RecordedCard} card
 * @param {string | undefined} answer empty if the question was skipped
 */
function verdictOn({verdicts, range}, answer) {
  if (!verdicts || answer === undefined) return undefined;
  if (!answer || !(range || verdicts.noted)) return verdicts[answer];
  const verdict = verdicts[!range ? 'noted' : Number(range[0]) <= Number(answer) && Number(answer) <= Number(range[1]) ? 'right' : 'wrong'];
  return verdict && {...verdict, headline: [...verdict.headline, ['p', `You ${range ? 'said' : 'wrote:'} ${answer}${range ? '.' : ''}`]]};
}
