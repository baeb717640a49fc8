// SPDX-License-Identifier: Apache-2.0
// The text and the checks of a lesson, and the questions for a class.

const CHECKS = {ticked: ['✔ done:', 'good'], open: ['☐ open:', 'dim'], broken: ['✘ must not happen:', 'bad'], typed: ['›', 'dim']};

/** The title that Quiz.java gives its panel. */
const QUIZ_TITLE = 'Play a node';

/** Draws the tree that MarkdownTree.java makes. */
const prose = nodes => nodes.map(node => Array.isArray(node) ? h(node[0], {}, prose(node.slice(1))) : node);

function drawLesson(lesson, actions) {
  if (!lesson?.title) return false;
  const asked = lesson.polls.some(poll => !poll.counts) && lesson.pieces.findLast(([kind]) => kind === 'question');
  return [
    h('h2', {}, `${lesson.position} · ${lesson.title}`),
    lesson.pieces.filter(piece => piece !== asked && (piece[0] !== 'onward' || (actions && !lesson.asks))).map(([kind, text]) =>
      h('div', {class: CHECKS[kind] ? `row ${CHECKS[kind][1]}` : kind}, CHECKS[kind]?.[0], prose(text))),
    !actions && caption('You watch this lesson; your key cannot answer it.'),
  ];
}

/**
 * The buttons of the acting key: the lessons to choose from, or what the present step allows.
 * @param {{position?: string, title: string, asks: boolean, suggestion: string, pieces: [string, any[]][]} | undefined} lesson
 * @param {Actions} actions
 */
function drawLessonButtons(lesson, actions) {
  const button = (line) => h('button', {onclick: () => actions.run(line)}, line);
  const choose = [
    h('button', {onclick: () => actions.choose('lesson')}, 'Lessons'),
    h('button', {onclick: () => actions.choose('puzzle')}, 'Puzzles'),
    h('button', {onclick: () => actions.run('drill')}, 'Drill'),
  ];
  if (!lesson?.position) return choose;
  if (lesson.position.endsWith(' done')) return [...choose, button('lesson quit')];
  if (lesson.position.endsWith(' goal')) {
    return [...lesson.suggestion === 'next' ? ['next'] : ['hint', 'solution', 'undo', 'retry'], 'puzzle reset', 'puzzle quit'].map(line => button(line));
  }
  const kinds = lesson.pieces.map(([kind]) => kind);
  const question = lesson.asks ? lesson.pieces[kinds.lastIndexOf('question')]?.[1] ?? [] : [];
  const letters = question.filter(block => block[1]?.[0] === 'strong' && /^[a-e]$/.test(block[1][1])).map(block => block[1][1]);
  const inTask = !lesson.asks && lesson.suggestion !== 'next' && (kinds.includes('open') || kinds.includes('broken'));
  const lines = lesson.title === QUIZ_TITLE ? ['drill quit'] : [
    lesson.suggestion, inTask && 'hint', inTask && lesson.position.endsWith(' final') && 'solution',
    inTask && 'undo', inTask && 'retry', inTask || lesson.asks ? 'skip' : 'next', 'lesson reset', 'lesson quit',
  ];
  return [letters.map(letter => button(`answer ${letter}`)), [...new Set(lines.filter(Boolean))].map(line => button(line))];
}

class Polls {
  #source;
  /** By poll: the letter that this browser chose, and why an answer was not taken. */
  #chosen = JSON.parse(stored('localStorage', 'answer') ?? '{}');
  #problems = {};
  #asked;
  #voter = stored('localStorage', 'voter') ?? stored('localStorage', 'voter', crypto.getRandomValues(new Uint32Array(4)).join('-'));

  constructor(source) {
    this.#source = source;
  }

  /** Draws the newest questions first, also while the picture shows the past. */
  draw() {
    const polls = [...this.#source.newest.view.lesson?.polls ?? []].reverse();
    render($('polls'), polls.map(poll => h('div', {}, h('h2', {}, prose(poll.question)), this.#choices(poll), h('p', {role: 'status', class: 'legend'}, this.#state(poll)))));
    // A phone may be scrolled down to the lesson's text when the next question opens.
    const open = polls.find(poll => !poll.counts)?.id;
    if (open && open !== this.#asked) $('polls').firstChild.scrollIntoView({block: 'nearest'});
    this.#asked = open;
  }

  #choices(poll) {
    const chosen = this.#chosen[poll.id];
    const all = Object.values(poll.counts ?? {}).reduce((sum, n) => sum + n, 0);
    const share = (value = 0) => h('span', {class: 'share'}, h('progress', {value, max: all || 1, 'aria-hidden': 'true'}), h('b', {}, ` ${value} of ${all}`));
    return Object.entries(poll.choices).map(([letter, text]) => h('button',
      {'aria-pressed': String(chosen === letter), disabled: Boolean(chosen || poll.counts), onclick: () => this.#answer(poll.id, letter)},
      h('b', {}, `${letter}) `), prose(text), poll.counts && share(poll.counts[letter])));
  }

  #state({id, counts, answers}) {
    if (counts) return 'This question is closed.';
    const own = this.#chosen[id] ? `Your answer is ${this.#chosen[id]}.` : this.#problems[id] ?? 'Choose one. Your answer is anonymous.';
    return `${own} ${count(answers, 'answer')} so far.`;
  }

  async #answer(poll, choice) {
    try {
      await this.#source.call('answer', {poll, choice, voter: this.#voter}, {method: 'POST'});
      this.#chosen[poll] = choice;
      stored('localStorage', 'answer', JSON.stringify(Object.fromEntries(Object.entries(this.#chosen).slice(-5))));
    } catch (error) {
      this.#problems[poll] = error.message;
    }
    this.draw();
  }
}
