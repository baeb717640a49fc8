// SPDX-License-Identifier: Apache-2.0
// What the acting key can do. Each action is a line of the lab, and the output shows that line.

const OUTPUT_CHARACTERS = 20000;
/** Each running line keeps one of the browser's six connections. */
const MAX_RUNNING = 3;

class Actions {
  /** The line that the pointer is drawing from a node. */
  drag;
  #source;
  #player;
  #output = '';
  #running = 0;
  #history = [];
  #recalled = 0;

  constructor(source, player) {
    this.#source = source;
    this.#player = player;
    $('console').hidden = false;
    $('command').onsubmit = event => {
      event.preventDefault();
      const line = $('line').value.trim();
      if (line) this.run(line);
      this.#type('');
    };
    $('line').oninput = () => this.#offer();
    $('line').onkeydown = event => this.#press(event);
    addEventListener('pointerup', event => this.#endDrag(event));
    addEventListener('pointercancel', () => this.drag = undefined);
    // Or a finger scrolls the page: browsers ignore touch-action inside an SVG.
    $('picture').addEventListener('touchmove', event => this.drag && event.preventDefault(), {passive: false});
    addEventListener('pointermove', event => this.drag && (this.drag.to = this.#point(event)));
  }

  async run(line) {
    this.#recalled = this.#history.push(line);
    this.#print(`› ${line}`);
    if (this.#running === MAX_RUNNING) return this.#print(`It did not run: ${MAX_RUNNING} commands are still running.`);
    this.#player.goLive();
    this.#running++;
    this.#print();
    let texts;
    try {
      const response = await this.#source.fetch('run', {method: 'POST', body: JSON.stringify({line})});
      // The lesson's own text stands in its panel.
      texts = parseLines(await response.text()).filter(reply => reply.kind !== 'lesson').flatMap(reply => [reply.text, reply.message && `${reply.outcome}: ${reply.message}`, reply.hint && `  ${reply.hint}`]);
    } catch {
      texts = ['The lab did not answer. The command may have happened.'];
    }
    this.#running--;
    if (line === 'clear') this.#output = '';
    this.#print(...texts);
  }

  /** Offers the lessons of the course. */
  async choose(kind) {
    let lessons;
    try {
      const response = await this.#source.fetch('run', {method: 'POST', body: `${kind} list --json`});
      lessons = JSON.parse(parseLines(await response.text())[0].text)[`${kind}s`];
    } catch {
      return this.#print(`The lab did not list its ${kind}s.`);
    }
    const button = ({id, title, minutes, done, next}) => h('button', {autofocus: next, onclick: () => this.run(`${kind} start ${id}`)},
      `${done ? '✔ ' : ''}${title} (${minutes} min${next ? ', next' : ''})`);
    render($('menu'), h('form', {method: 'dialog'},
      h('h2', {id: 'menu-title'}, `Choose a ${kind}`),
      [...new Set(lessons.map(lesson => lesson.path))].flatMap(path =>
        [path && h('h3', {}, path), h('p', {class: 'course'}, lessons.filter(lesson => lesson.path === path).map(button))]),
      h('button', {}, 'Close')));
    $('menu').showModal();
  }

  #print(...texts) {
    this.#output = [this.#output, ...texts].filter(Boolean).join('\n').slice(-OUTPUT_CHARACTERS);
    render($('output'), this.#output, this.#running > 0 && '\nrunning …');
    $('output').scrollTop = $('output').scrollHeight;
  }

  #type(line) {
    $('line').value = line;
    $('line').focus();
    this.#offer();
  }

  /** Shows and returns the completions of the line; none if it has changed meanwhile. */
  async #offer() {
    const line = $('line').value;
    const offers = line ? await this.#source.call('complete', {line}).then(response => response.json(), () => []) : [];
    if (line !== $('line').value) return [];
    render($('offers'), offers.map(offer => h('button', {title: offer.about, onclick: () => this.#type(offer.line)}, offer.word)));
    return offers;
  }

  async #press(event) {
    const direction = {ArrowUp: -1, ArrowDown: 1}[event.key];
    if (direction) {
      event.preventDefault();
      this.#recalled = Math.max(0, Math.min(this.#history.length, this.#recalled + direction));
      this.#type(this.#history[this.#recalled] ?? '');
    } else if (event.key === 'Tab' && !event.shiftKey && $('line').value) {
      event.preventDefault();
      const line = $('line').value;
      const offers = await this.#offer();
      if (offers.length === 1) this.#type(offers[0].line);
      else if (line === $('line').value) ($('offers').firstChild ?? $('line').nextElementSibling).focus();
    }
  }

  /**
   * A button of the dialog. A command that destroys data asks first.
   * @param {string} line
   */
  button(line) {
    const ask = (/** @type {Event} */ event) => {
      event.preventDefault();
      render($('menu'), h('form', {method: 'dialog'},
        h('h2', {id: 'menu-title'}, 'This destroys data. If no intact copy is left, the file is lost.'),
        h('p', {class: 'row'}, h('button', {}, 'No'), h('button', {onclick: () => this.run(line)}, `Yes, ${line}`))));
    };
    return h('button', {onclick: line.startsWith('corrupt') ? ask : () => this.run(line)}, line);
  }

  /** The buttons that need no selected object. */
  toolbar() {
    const {holds, held, links, voters} = this.#source.newest.view.cluster;
    const button = (/** @type {string} */ name, /** @type {() => string} */ line, possible = true) => h('button', {disabled: !possible, onclick: () => this.run(line())}, name);
    return [
      button('Write a file', () => `put --text hello ${this.#freeName('/file')} --if-etag none &`),
      holds ? button('Release', () => 'heal holds') : button('Hold Raft', () => 'hold raft', voters.length > 0),
      button('Deliver next', () => 'step', held.length > 0),
      button('Heal all', () => 'heal', links.length > 0),
    ];
  }

  /** @param {string} prefix */
  #freeName(prefix) {
    const {chunks = {}, entries = {}} = this.#source.newest.view;
    const taken = [...Object.values(chunks).map(row => row.file), ...Object.values(entries).map(row => row.label), ...this.#history].flatMap(text => text.split(' '));
    let number = 1;
    while (taken.includes(prefix + number)) number++;
    return prefix + number;
  }

  /** The attributes that make a node a button. */
  onNode(id) {
    return {
      role: 'button',
      tabindex: 0,
      onclick: () => this.#openMenu(id),
      onpointerdown: event => event.button === 0 && (this.drag = {from: id, to: this.#point(event)}),
      onkeydown: event => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        this.#openMenu(id);
      },
    };
  }

  /**
   * A drag that begins beside the nodes cuts the network along its line.
   * @param {PointerEvent} event
   */
  beginCut(event) {
    if (event.button === 0 && event.pointerType !== 'touch' && !this.drag) this.drag = {start: this.#point(event), to: this.#point(event)};
  }

  /** @param {{start: DOMPoint, to: DOMPoint}} line */
  #cut({start, to}) {
    const {view} = this.#player.moment;
    const {at} = ringLayout(view);
    const isLeft = (/** @type {string} */ id) => (to.x - start.x) * (at(id).y - start.y) > (to.y - start.y) * (at(id).x - start.x);
    const sides = [true, false].map(left => nodesOf(view).map(node => node.id).filter(id => isLeft(id) === left));
    if (Math.hypot(to.x - start.x, to.y - start.y) > BOX.height && sides.every(side => side.length)) this.run(`partition ${sides.join(' | ')}`);
  }

  #point(event) {
    return new DOMPoint(event.clientX, event.clientY).matrixTransform($('dots')?.getScreenCTM().inverse());
  }

  #endDrag(event) {
    if (this.drag?.start) this.#cut(this.drag);
    const from = this.drag?.from;
    const to = document.elementFromPoint(event.clientX, event.clientY)?.closest('.node')?.id;
    this.drag = undefined;
    if (from && to && from !== to) this.run(this.#linkCommand(from, to));
  }

  #linkCommand(a, b) {
    const faulty = this.#source.newest.view.cluster.links.some(({from, to}) => (from === a && to === b) || (from === b && to === a));
    return `${faulty ? 'heal' : 'cut'} ${a} <-> ${b}`;
  }

  /** Offers what is possible now, also while the picture shows the past. */
  #openMenu(id) {
    const {view} = this.#source.newest;
    const state = view.nodes[id]?.state ?? 'gone';
    const verbs = {dead: ['start'], paused: ['resume', 'kill'], gone: []}[state] ?? ['kill', 'pause', 'isolate'];
    const others = nodesOf(view).map(node => node.id).filter(other => other !== id);
    const mkdir = `mkdir ${this.#freeName('/dir')} --at ${id} &`;
    showDetails(`${id} now: ${state}`, this, [
      ...[...verbs, 'heal'].map(verb => `${verb} ${id}`),
      state === 'follower' && `elect ${id}`,
      verbs.includes('pause') && mkdir,
      view.nodes[id]?.leads && `isolate ${id}; ${mkdir}`,
      ...others.map(other => this.#linkCommand(id, other)),
    ].filter(Boolean));
  }
}
