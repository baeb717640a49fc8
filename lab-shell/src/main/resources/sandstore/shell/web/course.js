// SPDX-License-Identifier: Apache-2.0
// The course map: all lessons, puzzles, drills and exercises, with their progress.
/* global SIGNS, h, render */
/* exported CourseDialog */

/** @typedef {{id: string, title: string, state: keyof typeof COURSE_SIGNS, progress: string, about: string, line: string, local: boolean}} CourseItem */
/** @typedef {{sections: {title: string, progress: string, items: CourseItem[]}[], selected: string}} CourseMap */

const COURSE_SIGNS = {new: SIGNS.NONE, begun: SIGNS.OPEN, done: SIGNS.YES};

class CourseDialog {
  #dialog = document.body.appendChild(Object.assign(document.createElement('dialog'), {id: 'course', ariaLabel: 'The course'}));
  #presents = false;
  #listsAll = false;
  #source;
  #runner;

  /**
   * @param {LabConnection} source
   * @param {CommandRunner} runner
   */
  constructor(source, runner) {
    this.#source = source;
    this.#runner = runner;
    this.#dialog.onkeydown = event => this.#press(event);
  }

  /**
   * Opens the map, with the focus on the item to continue with.
   * @param {boolean} presents whether a class is watching
   */
  async open(presents) {
    /** @type {CourseMap} */
    let map;
    try {
      map = JSON.parse((await this.#source.execute('course --json'))[0].text);
    } catch {
      return this.#runner.print('The lab did not send the course map.');
    }
    this.#presents = presents;
    render(this.#dialog); // a checkbox would keep its old state
    this.#draw(map);
    if (!this.#dialog.open) this.#dialog.showModal();
  }

  /**
   * @param {CourseMap} map
   * @param {CourseItem} [pointed]
   */
  #draw(map, pointed) {
    const drawItem = (/** @type {CourseItem} */ item) => h('button', {
      class: `item ${item.state}`, autofocus: item.id === map.selected, 'aria-current': item.id === map.selected, 'aria-disabled': item.local,
      onfocus: () => this.#draw(map, item), onpointermove: () => item === pointed || this.#draw(map, item), onclick: () => this.#start(item),
    }, h('span', {}, item.title), h('b', {'aria-hidden': 'true'}, COURSE_SIGNS[item.state].glyph), h('small', {}, item.progress));
    const [first, ...others] = map.sections;
    const beginner = !this.#listsAll && first.items.some(item => item.id === map.selected)
      && others.flatMap(section => section.items).every(item => item.state === 'new' || item.id === 'review');
    const listAll = () => {
      this.#listsAll = true;
      this.#draw(map);
    };
    render(this.#dialog,
      h('div', {class: 'row'}, h('h2', {}, 'The course'),
        h('label', {}, h('input', {type: 'checkbox', checked: this.#presents, onchange: () => this.#presents = !this.#presents}), ' Present to a class'),
        h('button', {onclick: () => this.#dialog.close()}, 'Close')),
      h('div', {class: 'scroll'}, h('div', {class: 'sections'}, (beginner ? [first] : map.sections).map(({title, progress, items}) =>
        h('div', {}, h('h3', {}, title, h('small', {}, progress)), items.map(drawItem))))),
      beginner && h('button', {id: 'more-sections', onclick: listAll}, `${others.length} more sections`),
      h('p', {role: 'status'}, pointed?.about, pointed?.local && [' Start it in the terminal: ', h('code', {}, pointed.line)]));
  }

  /** @param {CourseItem} item */
  #start({line, local}) {
    if (local) return;
    this.#dialog.close();
    this.#runner.run(this.#presents && /^(lesson|drill)\b/.test(line) ? `${line} --present` : line);
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    event.stopPropagation(); // the keys of the picture must not act behind the map
    const step = {ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1}[event.key];
    if (!step) return;
    event.preventDefault();
    const items = /** @type {HTMLElement[]} */ ([...this.#dialog.querySelectorAll('.item')]);
    items.at((items.findIndex(item => item === event.target) + step) % items.length)?.focus();
  }
}
