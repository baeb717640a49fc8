// SPDX-License-Identifier: Apache-2.0
// Keeps the card, the layout and the picture's moment in step with the lab's lesson. A replay does not contain this file.

/** The tabs for the terminal's views that a card can name. */
const CARD_VIEWS = {log: 'Logs', messages: 'Messages', chunks: 'Chunks', ring: 'Ring', trees: 'Trees', metrics: 'Metrics'};

/** The next card may reach the page this long after the reply to its line. */
const TURN_MILLIS = 3000;

class LessonPage {
  #source;
  #player;
  #runner;
  #ballot;
  #course;
  #hasSelected = false;
  #moves = false;
  /** The card that was turned last, and when its line ended. */
  #turned = {};
  #showsMoment = false;
  /** The page's time at which the reader left the card before this one. Without a press in this page, it is when that card appeared. */
  #since = 0;
  #leftAt = 0;

  /**
   * @param {LabSource | RecordedSource} source
   * @param {Player} player
   * @param {CommandRunner | RecordedRunner | undefined} runner only with the acting key
   * @param {{open: (presented: boolean) => void} | undefined} course the course map; only with a runner
   */
  constructor(source, player, runner, course) {
    this.#source = source;
    this.#player = player;
    this.#runner = runner;
    this.#ballot = new Ballot(source);
    cardImages.load = name => source.image(name);
    new ResizeObserver(() => $('card-body') && fitCard($('card-body'))).observe($('card'));
    addEventListener('keydown', event => this.#press(event), {capture: true});
    menu.addEventListener('close', () => this.focusCard());
    if (!runner) return;
    this.#course = course;
    runner.onCourse = () => this.#openCourse();
    for (const type of ['click', 'focusin']) $('picture').addEventListener(type, event => this.#hasSelected ||= Boolean(event.target.closest('.node')));
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const {card} = this;
    if (!card) return;
    // A card may name this key right after a typed command.
    if (event.key === 'N' && event.target.value === '' && document.body.dataset.time === 'stopped' && event.target.matches('#line, #move')) {
      event.preventDefault();
      return this.#runner.step ? this.#runner.step() : $('do-next')?.click();
    }
    // With a command line, a letter may begin a word.
    const letter = !document.body.classList.contains('acting') && answerKey(event, card);
    const line = this.#runner ? cardKeyLine(event, card) : undefined;
    if (!letter && line === undefined) return;
    event.preventDefault();
    if (event.repeat) return;
    if (letter) this.#reader(card).choose?.(letter);
    else this.#move(line);
  }

  /** Gives the keys back to the card, unless the reader is typing. */
  focusCard() {
    if (this.card && !document.activeElement?.matches('input[id=line], input[id=answer], dialog[open] *')) $('card').focus({preventScroll: true});
  }

  /**
   * The present card, also while the picture shows the past.
   * @returns {Card | undefined}
   */
  get card() {
    return this.#source.newest.view.lesson?.card;
  }

  /** Draws what has changed. */
  draw() {
    const {card} = this;
    if (changed('turn', card?.title, card?.number, card?.kind)) this.#turn(card);
    if (changed('card view', card?.number, card?.picture.view) && card) shownView = CARD_VIEWS[card.picture.view] ?? 'Overview';
    // A card can arrive before the frame of its moment.
    const moment = card?.picture.moment?.e <= this.#source.newest.e ? card.picture.moment : undefined;
    if (changed('moment', card?.number, moment?.e, this.#source.run)) this.#showMoment(moment);
    if (changed('card', this.#source.newest.view.lesson, this.#ballot.version, cardImages.version, this.#hasSelected)) this.#drawCard(card);
  }

  /** @param {Card | undefined} card */
  #turn(card) {
    this.#hasSelected = false;
    cardImages.forget();
    select(undefined);
    [this.#since, this.#leftAt] = [Math.min(this.#leftAt, this.#source.end), this.#source.end];
    // Or Enter would press the last card's button again.
    if (document.activeElement?.closest('#lesson, #stage')) this.focusCard();
    if (card?.presented) this.#runner?.clearOldReplies();
    if (card) scrollTo(0, 0);
  }

  /** @param {{t: number, e: number} | undefined} moment */
  #showMoment(moment) {
    if (!this.#source.isLive) return; // the runner of a recording moves the picture
    if (moment) this.#player.seekEvent(moment);
    else if (this.#showsMoment || this.card) this.#player.goLive();
    this.#showsMoment = Boolean(moment);
  }

  /** @param {Card | undefined} card */
  #drawCard(card) {
    const modes = {learning: card, presenting: card?.presented, asking: card?.asks, working: card?.kind === 'task', sketching: card?.picture.sketch, guided: card?.picture.parts.length};
    for (const mode in modes) document.body.classList.toggle(mode, Boolean(modes[mode]));
    $('lesson').hidden = !card && !this.#runner;
    render($('card'), card && drawCard(card, this.#reader(card)));
    if (this.#runner) {
      const openCourse = () => this.#openCourse();
      this.#runner.presents = Boolean(card?.presented);
      render($('steps'), this.#runner.drawMoves?.(), card ? drawCardButtons(card, {run: line => this.#run(line), move: line => this.#move(line), openCourse})
        : h('div', {class: 'row'}, h('button', {onclick: openCourse}, 'Course'), caption('Lessons, puzzles and the drill')));
    }
    if (card) fitCard($('card-body'));
    if (document.activeElement === document.body) this.focusCard();
  }

  /**
   * @param {Card} card
   * @returns {CardReader}
   */
  #reader(card) {
    const poll = card.asks ? this.#source.newest.view.lesson.polls.find(one => !one.counts) : undefined;
    // Only its own button closes the vote of a class, so the presenter's click is a vote.
    if (this.#runner && !(card.presented && poll)) return {votes: poll?.answers, hasSelected: this.#hasSelected, advice: this.#source.newest.view.lesson.advice, choose: card.asks ? answer => this.#move(answerLine(card, answer)) : undefined};
    if (poll) return {votes: poll.answers, ...this.#ballot.reader(poll.id)};
    if (card.asks && card.presented) return {advice: 'The class discusses this question.'};
    return {advice: card.asks ? 'You watch this lesson; your key cannot answer it.' : undefined};
  }

  #openCourse() {
    this.#course.open(Boolean(this.card?.presented));
  }

  /** @param {string} line of a button, which gives up the focus so that Enter continues */
  #run(line) {
    this.focusCard();
    this.#runner.run(line);
  }

  /**
   * Turns the card. A second press meanwhile would pass a card unseen, so it does nothing.
   * @param {string} line
   */
  async #move(line) {
    if (line === 'course') return this.#openCourse();
    const {card} = this;
    const stale = line !== 'show' && card === this.#turned.card && performance.now() - this.#turned.at < TURN_MILLIS;
    if (!line || this.#moves || stale) return;
    if (document.activeElement?.closest('#lesson')) this.focusCard();
    this.#moves = true;
    this.#leftAt = this.#source.end;
    await this.#runner.turnCard(line);
    // The reader may correct a refused number at once.
    this.#turned = card?.field && line.startsWith('answer -- ') ? {} : {card, at: performance.now()};
    this.#moves = false;
  }

  /**
   * What the present card adds to a `PictureView`.
   * @param {any} state of the shown moment
   */
  needs({chunks = {}, cluster}) {
    const {picture, asks, kind, checklist} = this.card;
    const onlyHeld = kind === 'task' && cluster?.holds && checklist[0]?.state === 'open';
    const parts = picture.parts.length ? picture.parts : [...asks ? [] : ['messages'], 'logs', ...Object.keys(chunks).length ? ['chunks'] : []];
    // The outcome of a task is the evidence for the verdict after it, and a card with a moment speaks of the past.
    const since = kind === 'verdict' || picture.moment ? 0 : this.#runner?.since ?? this.#since;
    return {isCard: true, asks, parts, onlyHeld, marks: new CardMarks(picture), aboutChunks: picture.aboutChunks, since};
  }

  /**
   * The card's own picture; false if the page draws its usual one.
   * @param {PictureView} view
   */
  drawPicture(view) {
    const {sketch} = this.card.picture;
    return sketch ? drawSketch(sketch) : !nodesOf(view).length && h('div', {id: 'no-picture'});
  }
}
