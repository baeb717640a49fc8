// SPDX-License-Identifier: Apache-2.0
// Stands in for the lab on the site. It judges nothing: each line leads to a card that the lab has recorded.
/* global $, render, ReaderProgress, RecordedTask, CLOCK_STEP, drawMoves, drawMovesOn, scoreText, readAnswer, verdictOn */
/* exported RecordedRunner */

/** A longer step plays faster. */
const MOVE_MILLIS = 6000;
/** The reader can step back at least this far. */
const PAST_MILLIS = 3000;

/**
 * What the page shows follows from the place in the address and from the progress, so a reload changes nothing.
 * Only the reader's actions change the progress.
 */
class RecordedRunner {
  course = {open: () => location.assign('index.html')};
  #source;
  #player;
  #calm;
  #saved = new ReaderProgress();
  /** The place of the present card, from 0. */
  #place = 0;
  #run = -1;
  /** @type {RecordedTask | undefined} while the picture plays a step, the task before it */
  #playsFrom;
  #advice = '';
  /** A command that only observes, with its reply. */
  #look = '';
  #turns = Promise.resolve();
  #waiting = 0;

  /**
   * @param {RecordedSource} source
   * @param {any} player the Player
   * @param {MediaQueryList} calm whether the reader wants no motion
   */
  constructor(source, player, calm) {
    this.#source = source;
    this.#player = player;
    this.#calm = calm;
    document.title = `${source.lesson.title} · Sandstore Lab`;
    document.body.classList.add('site');
    // On a phone, the replies would be below the picture, and out of sight.
    if (innerWidth < 960) $('card').after($('output'));
    $('console').hidden = innerWidth < 960;
    $('signs').before(Object.assign(document.createElement('strong'), {id: 'recorded', textContent: 'Recorded run'}));
    addEventListener('pageshow', ({persisted}) => persisted && this.open(String(this.#place + 1)));
  }

  /** Whether the next card is not shown yet. */
  get isLoading() {
    return this.#waiting > 0;
  }

  get #cards() {
    return this.#source.lesson.cards;
  }

  get #progress() {
    return this.#ofThisEdition(this.#saved.of(this.#source.lesson.id));
  }

  /** @param {SiteProgress} progress */
  #ofThisEdition(progress) {
    const {edition} = this.#source.lesson;
    return progress.edition === edition ? progress : {edition, card: 0, answers: {}, moves: {}, done: progress.done};
  }

  /** Each card counts as a task; most have no steps. */
  get task() {
    return new RecordedTask(this.#cards[this.#place], this.#progress.moves[this.#place] ?? []);
  }

  /** The time at which the picture of the card before this one ended. */
  get since() {
    const {task} = this;
    const before = this.#cards[this.#place - 1];
    const at = task.lines.length ? task.placeAfter(0) : (before?.moves?.[0].steps.at(-1) ?? before)?.at;
    return at?.run === this.#run ? at.t : 0;
  }

  /** @param {string | null} number of a card, from the address; without one, the reader continues */
  open(number) {
    return this.#turn(async () => {
      await this.#saved.read([this.#source.lesson.id]);
      const wanted = parseInt(number ?? '', 10) - 1;
      this.#place = Math.max(0, Math.min(this.#cards.length - 1, Number.isNaN(wanted) ? this.#progress.card : wanted));
    });
  }

  /** @param {string} line of a card's button */
  turnCard(line) {
    const [command, ...words] = line.split(' ');
    if (command === 'finish') return this.#player.seek(this.#source.end);
    return this.#turn(async () => {
      const {task} = this;
      switch (command) {
        case 'undo': return this.#saveSteps(task.hasFailed ? task.rightLines : task.lines.slice(0, -1));
        case 'retry': return this.#saveSteps([]);
        case 'retake': return this.#saved.retake(this.#source.lesson.id).then(() => this.#place = 0);
        case 'resume': return this.#place = this.#progress.card;
        case 'back': return this.#place--;
        default: return this.#leaveCard(words.join(' '));
      }
    });
  }

  /** @param {string} line of a small button */
  run(line) {
    return this.turnCard(line);
  }

  clearOldReplies() {}

  /** The key N. Where the lab's clock makes no step, it goes to the next event of the picture. */
  async step() {
    await this.#turns;
    if (this.task.offered.includes(CLOCK_STEP)) return this.#takeSteps(task => task.after(CLOCK_STEP));
    return this.task.isOpen && document.body.dataset.time === 'stopped' ? this.#type(CLOCK_STEP) : this.#player.step(1);
  }

  drawMoves() {
    return drawMoves(this.task, {choose: line => this.#takeSteps(task => task.offered.includes(line) ? task.after(line) : task), type: line => this.#type(line)});
  }

  /** @param {string} object see `Actions` */
  buttonsOn(object) {
    return drawMovesOn(this.task, object, line => this.#type(line));
  }

  /** Shows the replies that the picture has reached, and the ticks when the step has ended. */
  follow() {
    if (this.isLoading) return;
    if (this.#playsFrom && this.#player.time >= this.#source.end) {
      this.#playsFrom = undefined;
      this.#player.speed = 1;
      this.#showCard();
    }
    const {steps, shown} = this.task;
    const reached = (steps.length ? steps : [shown]).flatMap(step => step.output).filter(({t}) => !this.#playsFrom || t <= this.#player.time);
    const text = [...reached.map(part => part.text), this.#look].join('\n').trim();
    if (text === $('output').dataset.text) return;
    $('output').dataset.text = text;
    render($('output'), text);
    $('output').scrollTop = $('output').scrollHeight;
  }

  /**
   * The saved place moves only when the reader leaves that card, so a look ahead does not move it.
   * @param {string} words the answer, if the card asks; empty skips the question
   */
  async #leaveCard(words) {
    const {card: {asks, field}, question = ''} = this.#cards[this.#place];
    const read = readAnswer(field, words);
    if (read.problem !== undefined) {
      this.#advice = read.problem;
      return;
    }
    const [from, last] = [this.#place, this.#cards.length - 1];
    this.#place = Math.min(last, from + 1);
    await this.#change(saved => {
      const answers = asks ? {[question]: read.answer, ...saved.answers} : saved.answers;
      const card = saved.card === from ? this.#place : saved.card;
      const rulings = this.#cards.flatMap(one => one.verdicts && !one.verdicts.noted ? [verdictOn(one, answers[one.question ?? ''])?.ruling] : []);
      return {answers, card, done: saved.done || card === last, score: {right: rulings.filter(ruling => ruling === 'right').length, all: rulings.length}};
    });
  }

  /** @param {(saved: SiteProgress) => Partial<SiteProgress>} changes */
  #change(changes) {
    return this.#saved.change(this.#source.lesson.id, saved => ({score: undefined, ...this.#ofThisEdition(saved), ...changes(this.#ofThisEdition(saved))}));
  }

  /** @param {string[]} lines */
  #saveSteps(lines) {
    return this.#change(({moves}) => ({moves: {...moves, [this.#place]: lines}}));
  }

  /** @param {string} typed */
  #type(typed) {
    return this.#takeSteps(task => {
      const next = task.afterTyping(typed);
      const reply = task.replyTo(typed);
      if (next) return next;
      if (reply === undefined) this.#advice = `Nothing ran: the recording has only the ${task.isOpen ? 'steps' : 'commands'} below. In the live lab, you can type any line.`;
      else this.#look = `› ${typed}\n${reply}`;
      return task;
    });
  }

  /** @param {(task: RecordedTask) => RecordedTask} take */
  #takeSteps(take) {
    return this.#turn(async () => {
      const before = this.task;
      const {lines} = take(before);
      if (lines.length === before.lines.length) return;
      await this.#saveSteps(lines);
      // While the clock is stopped, nothing moves.
      if (!this.#calm.matches && lines.at(-1) !== CLOCK_STEP) this.#playsFrom = before;
    });
  }

  /**
   * Runs the reader's actions one after another, and shows the state after each.
   * @param {() => Promise<unknown>} action
   */
  #turn(action) {
    this.#waiting++;
    this.#turns = this.#turns.then(async () => {
      [this.#playsFrom, this.#advice, this.#look] = [undefined, '', ''];
      await action();
      history.replaceState(null, '', `#card=${this.#place + 1}`);
      await this.#showPicture();
      this.#showCard();
      this.#source.problem = this.#saved.problem;
      this.#waiting--;
    });
    return this.#turns;
  }

  async #showPicture() {
    const {task} = this;
    const {at, card: {picture: {moment}}} = task.shown;
    await this.#player.forget();
    if (at.run !== this.#run) await this.#source.turnTo(this.#run = at.run);
    const timeOf = (/** @type {RecordedPlace} */ place) => place.run === at.run ? place.t : 0;
    // A card explains what the cards before it did, so the reader can step back to the last task.
    const earlier = this.#cards.slice(0, this.#place).filter(one => one.moves && one.at.run === at.run).at(-1);
    this.#source.limit(task.lines.length ? timeOf(task.placeAfter(0)) : Math.min(earlier?.at.t ?? 0, (moment ?? at).t - PAST_MILLIS), at);
    const from = this.#playsFrom ? Math.max(this.#source.begin, timeOf(task.placeAfter(this.#playsFrom.lines.length))) : at.t;
    await (moment && !task.lines.length ? this.#player.seekEvent(moment) : this.#player.seek(from));
    this.#player.speed = Math.max(1, (at.t - from) / MOVE_MILLIS);
    if (from < at.t) this.#player.togglePause();
  }

  #showCard() {
    const {task} = this;
    const {question = '', verdicts} = this.#cards[this.#place];
    const {card} = (this.#playsFrom ?? task).shown;
    const progress = this.#progress;
    const answer = /** @type {string | undefined} */ (progress.answers[question]);
    const asks = card.asks && answer === undefined;
    const isAhead = this.#place > progress.card;
    const isLast = card.kind === 'end';
    this.#source.show({
      ...card, asks, number: this.#place + 1, count: this.#cards.length,
      forward: isLast ? {label: 'All lessons', line: 'course'}
        : this.#playsFrom ? {label: 'Skip to the result', line: 'finish'}
          : task.hasFailed ? {label: 'Try another move', line: 'undo'} : {label: 'Continue', line: asks || task.isOpen ? '' : 'next'},
      back: this.#place ? 'back' : '',
      help: [asks && 'skip', task.lines.length > 0 && (task.isOpen ? 'undo' : 'retry'), isAhead && 'resume go to your place', isLast && !isAhead && 'retake'].flatMap(line => line || []),
      choices: card.choices.map(choice => ({...choice, chosen: choice.letter === answer})),
      verdict: !verdicts ? card.verdict : answer === undefined ? unanswered(verdicts) : verdictOn(this.#cards[this.#place], answer),
    }, this.#advice || (isAhead ? `You look ahead. Your place is card ${progress.card + 1}.`
      : isLast ? scoreText(progress) && `Your first answers: ${scoreText(progress)}.`
        : card.asks && !asks ? answer ? 'Your first answer counts.' : 'You skipped this question.' : ''));
  }
}

/** @param {NonNullable<RecordedCard['verdicts']>} verdicts */
const unanswered = verdicts => ({ruling: 'ungraded', headline: [['p', 'You have not answered this question yet.']], evidence: verdicts['']?.evidence ?? []});
