// SPDX-License-Identifier: Apache-2.0
// Stands in for the lab on the site. It judges nothing: each line leads to a card that the lab has recorded.
/* global $, h, render, count, progressOf, saveProgress */
/* exported RecordedRunner */

/** A longer move plays faster. */
const MOVE_MILLIS = 8000;
/** The reader can step back at least this far. */
const PAST_MILLIS = 3000;

/** @param {string} text */
const normalLine = text => text.trim().toLowerCase().replace(/[‘’“”"]/g, "'").replace(/\s+/g, ' ').replace(/ ?; ?/g, '; ');

class RecordedRunner {
  course = {open: () => location.assign('index.html')};
  #source;
  #player;
  #calm;
  #progress;
  /** The place of the present card, from 0. */
  #place = 0;
  /** @type {RecordedMove | undefined} */
  #move;
  #run = -1;
  /** Whether the picture still plays the move. */
  #plays = false;
  #problem = '';
  #turns = Promise.resolve();
  /** Whether the next card is not shown yet. */
  isLoading = false;

  /**
   * @param {RecordedSource} source
   * @param {any} player the Player
   * @param {MediaQueryList} calm whether the reader wants no motion
   */
  constructor(source, player, calm) {
    this.#source = source;
    this.#player = player;
    this.#calm = calm;
    const {id, edition, title} = source.lesson;
    const saved = progressOf(id);
    this.#progress = saved.edition === edition ? saved : {edition, card: 0, answers: {}, done: saved.done};
    document.title = `${title} · Sandstore Lab`;
    document.body.classList.add('site');
    // On a phone, the replies would be below the picture, and out of sight.
    if (innerWidth < 960) $('card').after($('output'));
    $('console').hidden = innerWidth < 960;
    $('signs').before(Object.assign(document.createElement('strong'), {id: 'recorded', textContent: 'Recorded run'}));
  }

  get #cards() {
    return this.#source.lesson.cards;
  }

  /** The recorded card whose picture is shown. */
  get #shown() {
    return this.#move?.result ?? this.#cards[this.#place];
  }

  /** The time at which the picture of the card before this one ended. */
  get since() {
    const before = this.#cards[this.#place - 1];
    const at = this.#move?.from ?? (before?.moves?.find(move => move.right)?.result ?? before)?.at;
    return at?.run === this.#run ? at.t : 0;
  }

  /** @param {string | null} number of a card, from the address; without one, the reader continues */
  open(number) {
    const last = this.#cards.length - 1;
    const wanted = parseInt(number ?? '', 10) - 1;
    const saved = this.#progress.card < last ? this.#progress.card : 0;
    return this.#go(Number.isNaN(wanted) ? saved : Math.max(0, Math.min(last, wanted)));
  }

  /** @param {string} line of a card's button */
  turnCard(line) {
    const [command, letter] = line.split(' ');
    const {question} = this.#cards[this.#place];
    if (command === 'answer' && question) this.#progress.answers[question] = letter;
    if (command === 'finish') return this.#player.seek(this.#source.end);
    if (command === 'undo') return this.#go(this.#place);
    return this.#go(this.#place + (command === 'back' ? -1 : 1));
  }

  /** @param {string} line of a small button */
  run(line) {
    return this.turnCard(line);
  }

  clearOldReplies() {}

  /** The key N, which steps the clock in the lab. At the end of a move, it begins again. */
  async step() {
    if (this.#player.time >= this.#source.end) await this.#player.seek(this.#source.begin);
    return this.#player.step(1);
  }

  /** Shows the replies that the picture has reached, and the ticks when the move has ended. */
  follow() {
    if (this.isLoading) return;
    if (this.#plays && this.#player.time >= this.#source.end) {
      this.#plays = false;
      this.#player.speed = 1;
      this.#showCard();
    }
    const reached = this.#shown.output.filter(({t}) => !this.#plays || t <= this.#player.time);
    const text = reached.map(part => part.text).join('\n');
    if (text === $('output').dataset.text) return;
    $('output').dataset.text = text;
    render($('output'), text);
    $('output').scrollTop = $('output').scrollHeight;
  }

  /**
   * @param {number} place
   * @param {RecordedMove} [move]
   */
  #go(place, move) {
    this.#turns = this.#turns.then(async () => {
      this.isLoading = true;
      this.#place = place;
      this.#move = move;
      this.#problem = '';
      this.#progress.card = place;
      this.#progress.done ||= place === this.#cards.length - 1;
      saveProgress(this.#source.lesson.id, this.#progress);
      history.replaceState(null, '', `#card=${place + 1}`);
      await this.#showPicture();
      this.#showCard();
      this.isLoading = false;
    });
    return this.#turns;
  }

  async #showPicture() {
    const {at, card} = this.#shown;
    await this.#player.forget();
    if (at.run !== this.#run) await this.#source.turnTo(this.#run = at.run);
    const {moment} = card.picture;
    const from = this.#move?.from.run === at.run ? this.#move.from.t : undefined;
    // A card explains what the cards before it did, so the reader can step back to the last task.
    const task = this.#cards.slice(0, this.#place).filter(earlier => earlier.moves && earlier.at.run === at.run).at(-1);
    this.#source.limit(from ?? Math.min(task?.at.t ?? 0, (moment ?? at).t - PAST_MILLIS), at);
    this.#plays = from !== undefined && !this.#calm.matches;
    await (moment && !this.#move ? this.#player.seekEvent(moment) : this.#player.seek(this.#plays ? from : at.t));
    this.#player.speed = this.#plays ? Math.max(1, (at.t - this.#source.begin) / MOVE_MILLIS) : 1;
    if (this.#plays) this.#player.togglePause();
  }

  #showCard() {
    const {question = '', verdicts, moves, card: before} = this.#cards[this.#place];
    const card = this.#plays ? before : this.#shown.card;
    const answer = this.#progress.answers[question] ?? '';
    const ends = card.kind === 'end';
    const waits = card.asks ? !answer : moves && !this.#move;
    const forward = ends ? {label: 'All lessons', line: 'course'}
      : this.#plays ? {label: 'Skip to the result', line: 'finish'}
        : this.#move?.right === false ? {label: 'Try another move', line: 'undo'} : {label: 'Continue', line: waits ? '' : 'next'};
    this.#source.show({
      ...card, forward, number: this.#place + 1, count: this.#cards.length,
      back: this.#move ? 'undo' : this.#place ? 'back' : '',
      help: card.asks && !answer ? ['skip'] : [],
      choices: card.choices.map(choice => ({...choice, chosen: choice.letter === answer})),
      verdict: verdicts?.[answer] ?? card.verdict,
    }, ends ? this.#score() : this.#problem || (this.#plays ? 'The move plays in the picture.' : ''));
  }

  #score() {
    const rulings = this.#cards.flatMap(({question = '', verdicts}) => verdicts?.[this.#progress.answers[question]]?.ruling ?? []);
    return rulings.length ? `${rulings.filter(ruling => ruling === 'right').length} of ${count(rulings.length, 'answer')} right.` : '';
  }

  /** The moves of an open task, in an order that does not tell which one is right. */
  drawMoves() {
    const {moves} = this.#cards[this.#place];
    if (!moves || this.#move) return false;
    const label = (/** @type {RecordedMove} */ move) => move.lines.join('; ');
    const choose = (/** @type {RecordedMove} */ move) => {
      /** @type {HTMLElement | null} */ (document.activeElement)?.blur();
      return this.#go(this.#place, move);
    };
    const type = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      const typed = normalLine(/** @type {HTMLInputElement} */ ($('move')).value);
      const commands = (/** @type {RecordedMove} */ one) => `; ${normalLine(label(one))};`;
      const move = moves.find(one => commands(one) === `; ${typed};`) ?? moves.find(one => commands(one).startsWith(`; ${typed};`))
        ?? moves.find(one => commands(one).includes(`; ${typed};`));
      if (move) return choose(move);
      this.#problem = 'Nothing ran: the recording has only the moves below. In the live lab, you can type any line.';
      return this.#showCard();
    };
    return h('div', {id: 'moves', role: 'group', 'aria-label': 'Your move'},
      [...moves].sort((one, other) => label(one).localeCompare(label(other))).map(move =>
        h('button', {onclick: () => choose(move)}, move.lines.length ? h('code', {}, label(move)) : 'Only wait')),
      h('form', {onsubmit: type}, h('input', {
        id: 'move', 'aria-label': 'Type a move', placeholder: 'or type the move', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false',
      })));
  }
}
