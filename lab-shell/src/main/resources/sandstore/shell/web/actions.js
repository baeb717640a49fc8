// SPDX-License-Identifier: Apache-2.0
// Shows and runs the actions that the lab offers. The page decides neither their lines nor when they are possible.
/* global h, capital, keyHint, showMenu, menu */
/* exported Actions */

/** @typedef {{id: string, key: string, label: string, line: string, whyNot: string, destroys: boolean}} LabAction */
/** @typedef {{general: LabAction[], controls: LabAction[], breakpoints: LabAction[], releases?: boolean}} GeneralActions */

/** These controls never wait for a step or for another command. */
const RATE_CONTROLS = ['toggle', 'slower', 'faster'];

/** An object of the picture is named by a query such as `node=node1`; PageActions.java lists them. */
class Actions {
  /** How many presses have not finished. */
  pending = 0;
  /** @type {Promise<LabAction[]>} */
  #inMenu = Promise.resolve([]);
  /** @type {Promise<unknown>} */
  #rateChanges = Promise.resolve();
  /** @type {Promise<unknown>} */
  #others = Promise.resolve();
  /** @type {{object: string, inputs: unknown[], actions: LabAction[]}} the actions of the selected object, and the state for which they were asked */
  listed = {object: '', inputs: [], actions: []};
  #asks = false;
  #source;
  #runner;
  #gate;

  /**
   * @param {LabConnection} source
   * @param {CommandRunner} runner
   * @param {ActionGate} gate
   */
  constructor(source, runner, gate) {
    this.#gate = gate;
    this.#source = source;
    this.#runner = runner;
  }

  /** @returns {GeneralActions} */
  get offered() {
    return this.#source.newest.view.actions ?? {general: [], controls: [], breakpoints: []};
  }

  /**
   * Runs a line at once. While the clock is stopped, the next step waits for it.
   * @param {string} line
   */
  #run(line) {
    const done = this.#runner.run(line);
    if (this.#source.newest.view.clock?.state === 'stopped') this.#others = Promise.allSettled([this.#others, done]);
    return done;
  }

  /**
   * The actions on an object in its present state; without an object, the general ones and the controls of the clock.
   * @param {string} object
   * @returns {Promise<LabAction[]>}
   */
  async on(object) {
    try {
      return await (await this.#source.call('actions', Object.fromEntries(new URLSearchParams(object)))).json();
    } catch (error) {
      this.#runner.print(`${error instanceof Error ? error.message : error} Nothing ran.`);
      return [];
    }
  }

  /** The actions of the open menu, or else of the object that has the focus; undefined if there is neither. */
  selected() {
    const object = document.activeElement?.closest('[data-object]')?.getAttribute('data-object');
    return menu.open ? this.#inMenu : object ? this.on(object) : undefined;
  }

  /**
   * Runs the first possible one of these actions.
   * @param {string} object
   * @param {string[]} ids
   */
  async runOn(object, ...ids) {
    const all = await this.on(object);
    const wanted = ids.flatMap(id => all.filter(action => action.id === id));
    if (wanted.length) await this.perform(wanted.find(action => !action.whyNot) ?? wanted[0]);
  }

  /**
   * Runs a general action or a control. Quick presses run in their order, and each gets the line that fits the state after the one before.
   * @param {string} id
   */
  press(id) {
    this.pending++;
    const run = () => this.runOn('', id).finally(() => this.pending--);
    if (RATE_CONTROLS.includes(id)) {
      this.#rateChanges = this.#rateChanges.then(run);
      return;
    }
    // A step that is still queued would stop the clock that the user has just started.
    const rateChanges = this.#rateChanges;
    this.#others = Promise.allSettled([this.#others, rateChanges]).then(async () => id === 'next' && rateChanges !== this.#rateChanges ? this.pending-- : run());
  }

  /**
   * Runs an action, or says why it is not possible. An action that destroys data asks first.
   * @param {LabAction} action
   */
  async perform(action) {
    const whyNot = this.#gate.whyNoAction || action.whyNot;
    if (whyNot) {
      this.#runner.print(`"${capital(action.label)}" is not possible: ${whyNot}.`);
    } else if (action.destroys) {
      const confirmed = {...action, key: 'y', destroys: false};
      this.#inMenu = Promise.resolve([confirmed]);
      menu.close(); // so the focus begins on "No"
      showMenu('This destroys data. If no intact copy is left, the file is lost.', this.#menuButton(confirmed, `Yes, ${action.line}`), 'No');
    } else {
      await this.#run(action.line);
    }
  }

  /**
   * Closes the menu, and runs one of its actions.
   * @param {LabAction} action
   */
  select(action) {
    menu.close();
    this.perform(action);
  }

  /**
   * The button of a general action or a control.
   * @param {LabAction} action
   * @param {Child} [icon]
   */
  button({id, key, label, line, whyNot}, icon) {
    const shortcut = key === '+' ? 'Plus' : /[A-Z]/.test(key) ? `Shift+${key}` : key;
    return h('button', {id: `do-${id}`, disabled: Boolean(whyNot), title: capital(whyNot) || line, 'aria-keyshortcuts': shortcut, onclick: () => this.press(id)},
      icon, capital(label), keyHint(key));
  }

  /**
   * The buttons of the selected object. It asks the lab again when an input has changed; then `listed` changes.
   * @param {string} object
   * @param {unknown[]} inputs
   */
  buttonsOn(object, ...inputs) {
    const {listed} = this;
    if (!this.#asks && (listed.object !== object || inputs.some((input, i) => input !== listed.inputs[i]))) {
      this.#asks = true;
      this.on(object).then(actions => {
        this.listed = {object, inputs, actions};
        this.#asks = false;
      });
    }
    return listed.object === object && listed.actions.map(action => this.#menuButton(action, action.line));
  }

  /**
   * Opens the menu of an object.
   * @param {string} title
   * @param {string} [object]
   */
  open(title, object) {
    return this.#open(title, object ? this.on(object) : Promise.resolve([]));
  }

  chooseBreakpoint() {
    return this.#open('Run the clock until …', Promise.resolve(this.offered.breakpoints), action => action.label);
  }

  /**
   * The attributes that open the menu of a waiting message. A travelling message is caught first: the clock stops.
   * @param {string} id
   * @param {string} text
   */
  onMessage(id, text) {
    const open = () => {
      const travels = this.#source.newest.view.clock?.state === 'slow';
      const actions = Promise.resolve(travels && this.perform({id: 'stop', key: '', label: 'stop the clock', line: 'clock stop', whyNot: '', destroys: false})).then(() => this.on(`held=${id}`));
      this.#open(`${id}: ${text}`, actions, action => `${action.label} ${id}`, 'This message no longer waits.');
    };
    return {
      // At the end of a click, the message is no longer under the pointer.
      onpointerdown: (/** @type {PointerEvent} */ event) => {
        if (event.button !== 0) return;
        event.preventDefault();
        event.stopPropagation();
        // Or the lifted finger clicks into the menu.
        event.target?.addEventListener('touchend', end => end.cancelable && end.preventDefault(), {once: true});
        open();
      },
      onclick: () => menu.open || open(),
    };
  }

  /**
   * @param {string} title
   * @param {Promise<LabAction[]>} actions
   * @param {(action: LabAction) => string} name
   * @param {string} otherwise what the menu says if there is no action
   */
  async #open(title, actions, name = action => action.line, otherwise = '') {
    this.#inMenu = actions;
    showMenu(title);
    const buttons = (await actions).map(action => this.#menuButton(action, name(action)));
    if (menu.open && this.#inMenu === actions) showMenu(title, buttons.length ? buttons : otherwise);
  }

  /**
   * @param {LabAction} action
   * @param {string} name
   */
  #menuButton(action, name) {
    return h('button', {type: 'button', disabled: Boolean(action.whyNot), title: capital(action.whyNot || action.label), onclick: () => this.select(action)}, name, keyHint(action.key));
  }
}
