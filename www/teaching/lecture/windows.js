// A window of a lecture, with a room or without: the projector, or the presenter's window with a small copy of it.
//
// This class has what is the same in both kinds of lecture: the keys, the presenter's panel, the clock, the pen and the
// black screen. The last three concern only the windows of one browser, so they go directly from one to the other. What
// the lecture shows is the business of the host: present.js, or addons/room/screen.js.

import { html, nothing, render } from 'lit-html';
import { FORMATS, isNewer } from '../../core/model/formats.js';
import { button } from '../../views/story/controls.js';
import { pageTexts } from '../../core/texts/page.js';
import { pageUrl } from '../../core/widgets/address.js';
import { focusContextOf } from '../../core/widgets/focus-context.js';
import { shortcutKey } from '../../core/widgets/keys.js';
import { openMenu } from '../../core/widgets/menu.js';
import { readPreference } from '../../core/widgets/preferences.js';
import { toggleBlackScreen, toggleFullScreen } from '../../core/widgets/projector.js';
import { keyName, partActions } from './actions.js';
import { Pen } from './pen.js';
import { actionButton, clockTemplate, notesTemplate } from './presenter.js';
import { lectureTexts } from './texts/lecture.js';

/** @import { Action, Talk, TalkCommand } from './actions.js' */

/** The share of the presenter's window that the copy of the projector may take, above the tools. */
const COPY = { width: 0.61, height: 0.62 };

/**
 * What the windows tell each other.
 *
 * @typedef {object} Signal
 * @property {import('./pen.js').PenSignal} [pen]
 * @property {true} [isNew] the sender has just opened, and needs the rest
 * @property {[width: number, height: number]} [size] of the projector's page
 * @property {boolean} [isBlack]
 * @property {number} [start] when the lecture began
 * @property {any} [own] of the host
 */

/**
 * What a window shows now.
 *
 * @template Command
 * @typedef {object} Shown
 * @property {Talk} talk
 * @property {import('./presenter.js').Notes} [notes] unless the window only watches
 * @property {Action<Command>[]} actions
 * @property {string} [forward] what the forward key does, if anything
 * @property {unknown} [tools] of the host, above the actions
 */

/**
 * @template Command
 * @typedef {object} Host
 * @property {import('../../core/texts/languages.js').Language} language
 * @property {() => Shown<Command> | undefined} shown nothing while the window shows no lecture
 * @property {(direction: '→' | '←') => unknown} step
 * @property {(command: Command | TalkCommand) => unknown} send
 * @property {Record<string, () => unknown>} locals what the host's own actions do
 * @property {(text: string) => unknown} say why something cannot be done
 * @property {Record<string, string>} other the address of the other window
 * @property {string} frontPage its URL, relative to this window
 * @property {(own: any) => void} [receive] gets what a host has shared
 * @property {() => unknown} [state] what the host of a new window must receive
 */

/**
 * The channel between the windows of a lecture.
 *
 * @param {string} id
 */
export function openChannel(id) {
  try {
    return new BroadcastChannel(`raft-playground lecture ${id}`);
  } catch {
    // Firefox can forbid it together with the storage.
    return undefined;
  }
}

/**
 * What this tab keeps over a reload.
 *
 * @param {'lecture' | 'lecture-place' | 'lecture-clock'} name
 * @param {string} [text] takes its place
 */
export function stored(name, text) {
  try {
    if (text !== undefined) sessionStorage.setItem(`raft-playground.${name}`, text);
    return sessionStorage.getItem(`raft-playground.${name}`) ?? undefined;
  } catch {
    // The storage is forbidden or full. After a reload, all this can still come from the other window.
    return undefined;
  }
}

/**
 * The same for an object that belongs to one lecture.
 *
 * @param {'lecture-place' | 'lecture-clock'} name
 * @param {string} id
 * @param {object} [value]
 */
export function storedFor(name, id, value) {
  try {
    const kept = JSON.parse(stored(name, value && JSON.stringify({ format: FORMATS.lecture, id, ...value })) ?? '');
    return kept.id === id && !isNewer('lecture', kept.format) ? kept : undefined;
  } catch {
    return undefined;
  }
}

/** A browser gives the lock up whenever the page is hidden, and may refuse it, as to save a battery. */
const keepAwake = () => void navigator.wakeLock?.request('screen').catch(() => {});

/** @template Command */
export class TalkWindow {
  #page;
  #id;
  #host;
  #channel;
  /** Only the presenter's window has one. @type {HTMLElement | undefined} */
  #panel;
  #isBlack = false;
  /** @type {[width: number, height: number]} */
  #projectorSize = [1280, 720];
  /** @type {number | undefined} */
  #start;
  pen;

  /**
   * @param {HTMLElement} page the element of the stage
   * @param {{ id: string, isPresenter: boolean, signal: AbortSignal }} options windows with the same ID show the same
   *   lecture
   * @param {Host<Command>} host
   */
  constructor(page, { id, isPresenter, signal }, host) {
    this.#page = page;
    this.#id = id;
    this.#host = host;
    this.#start = Number(storedFor('lecture-clock', id)?.start) || undefined;
    this.pen = new Pen(page, (pen) => this.#tell({ pen }), signal);
    this.#channel = openChannel(`${id} windows`);
    this.#channel?.addEventListener('message', ({ data }) => this.#receive(data), { signal });
    document.documentElement.dataset.lecture = isPresenter ? 'presenter' : 'projector';
    if (isPresenter) {
      this.#panel = Object.assign(document.createElement('aside'), { className: 'presenter' });
      page.after(this.#panel);
      const timer = setInterval(() => this.render(), 1000);
      signal.addEventListener('abort', () => clearInterval(timer));
    }
    // On the body, these keys come after those of the figure, and before those of a page around the lecture.
    document.body.addEventListener('keydown', (event) => this.#handleKey(event), { signal });
    document.addEventListener('visibilitychange', keepAwake, { signal });
    addEventListener('resize', () => this.#resize(), { signal });
    keepAwake();
    this.#resize();
    this.#tell({ isNew: true });
  }

  /** @param {Pick<Action<Command | TalkCommand>, 'command' | 'local'> | undefined} action */
  run(action) {
    if (action?.command) return this.#host.send(action.command);
    const { language, say, locals } = this.#host;
    const words = lectureTexts(language.tag);
    const { talk, actions = [] } = this.#host.shown() ?? {};
    /** @type {Record<string, () => unknown>} */
    const all = {
      help: () => this.#openMenu(words.allKeys, actions),
      parts: () =>
        talk && this.#openMenu(words.goTo, partActions(talk, language, { isPresenter: Boolean(this.#panel) })),
      'black-screen': () => this.#share({ isBlack: !this.#isBlack }),
      pen: () => this.pen.takeNextTool(),
      'full-screen': () => toggleFullScreen().catch(() => say(pageTexts(language.tag).noFullScreen)),
      presenter: () => this.#openOther(),
      experiment: () => this.#openFrontPage(),
      ...locals,
    };
    return action?.local && all[action.local]();
  }

  /**
   * @param {string} title
   * @param {Action<Command | TalkCommand>[]} actions
   */
  async #openMenu(title, actions) {
    const items = actions.map((each) => ({ ...each, label: each.isOn ? `✓ ${each.label}` : each.label }));
    const chosen = await openMenu(document.body, { x: innerWidth, y: innerHeight }, title, items);
    this.run(items.find((item) => item === chosen));
  }

  /**
   * Gives something to the hosts of both windows.
   *
   * @param {unknown} own
   */
  share(own) {
    this.#share({ own });
  }

  /** Call it whenever the lecture has changed. */
  render() {
    const { language, shown, step } = this.#host;
    const { talk, notes, actions = [], forward, tools } = shown() ?? {};
    // Time counts from the first step after the title page.
    if (talk && talk.place !== 'title' && this.#start === undefined) this.#setStart(Date.now());
    if (!talk || !this.#panel) return;
    const { tag, texts } = language;
    render(
      html`<h1 class="visually-hidden">${document.title}</h1>
        ${notes ? notesTemplate(talk, notes, language) : nothing}
        ${clockTemplate(this.#start, () => this.#share({ start: Date.now() }), tag)}
        <div class="presenter-actions">
          ${forward ? [button(texts.back, () => step('←')), button(forward, () => step('→'), undefined, 'primary')] : nothing}
        </div>
        <div class="presenter-tools">
          ${this.#isBlack ? html`<p role="status">${lectureTexts(tag).isBlack}</p>` : nothing} ${tools}
          <div class="presenter-actions">
            ${actions.map((action) => actionButton(action, (each) => this.run(each)))}
          </div>
        </div>`,
      this.#panel,
    );
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const { talk, actions = [] } = this.#host.shown() ?? {};
    const focus = focusContextOf(event.target);
    const key = shortcutKey(event, focus, readPreference('keys') !== 'off');
    const field = /** @type {HTMLInputElement} */ (event.target);
    // The remote control also works while a field has the focus, but a side panel scrolls with these keys.
    const isRemote = event.key.startsWith('Page') && !focus.isModal;
    const name = keyName(isRemote ? event.key.toLowerCase() : (key ?? ''), { hasShift: event.shiftKey });
    if (!talk || !name || event.defaultPrevented || field.closest('.stage-side')) return;
    if (name === 'Esc') field.blur();
    // From a field that is half filled, Esc only takes the focus.
    if (name === 'Esc' && field.value) return;
    const press = this.#meaningOf(name, talk, actions);
    if (!press) return;
    event.preventDefault();
    // A key that is held must not pass a question.
    if (!event.repeat) press();
  }

  /**
   * @param {string} name of a key
   * @param {Talk} talk
   * @param {Action<Command>[]} actions
   */
  #meaningOf(name, talk, actions) {
    const { step, send, say, language } = this.#host;
    const action = actions.find(({ key }) => key === name);
    if (action) return () => this.run(action);
    if (name === '→' || name === '←') return () => step(name);
    // A slide has no events, so these keys would step through the run that it covers.
    if (talk.slide && (name === '>' || name === '<')) return () => step(name === '>' ? '→' : '←');
    if (name === 'Shift A') return () => (talk.poll ? send({ do: 'ask' }) : say(pageTexts(language.tag).noQuestion));
    return name === '?' ? () => this.run({ local: 'help' }) : undefined;
  }

  /** Opens the window of the presenter, or that of the projector if it was closed. */
  #openOther() {
    const words = lectureTexts(this.#host.language.tag);
    const url = pageUrl();
    for (const [name, value] of Object.entries(this.#host.other)) url.searchParams.set(name, value);
    const name = `raft-playground ${this.#id} ${this.#panel ? 'projector' : 'presenter'}`;
    if (!open(url, name, 'popup,width=1200,height=760')) this.#host.say(words.blocked);
  }

  /** Gives the lecturer a fresh cluster, while the lecture keeps its place. */
  #openFrontPage() {
    const url = new URL(this.#host.frontPage, location.href);
    url.search = pageUrl().search;
    // With an opener, the new tab would inherit this tab's stored lecture and run.
    open(url, '_blank', 'noopener');
  }

  /** The presenter's window shows the projector's page smaller, with the same proportions. */
  #resize() {
    if (!this.#panel) return this.#tell({ size: [this.#page.offsetWidth, this.#page.offsetHeight] });
    const [width, height] = this.#projectorSize;
    const scale = Math.min((COPY.width * innerWidth) / width, (COPY.height * innerHeight) / height);
    const { style } = document.documentElement;
    style.setProperty('--projector-width', `${width}px`);
    style.setProperty('--projector-height', `${height}px`);
    style.setProperty('--projector-scale', String(scale));
  }

  /** @param {number} start */
  #setStart(start) {
    this.#start = start;
    storedFor('lecture-clock', this.#id, { start });
  }

  /**
   * To the other window.
   *
   * @param {Signal} signal
   */
  #tell(signal) {
    this.#channel?.postMessage(signal);
  }

  /**
   * To both windows.
   *
   * @param {Signal} signal
   */
  #share(signal) {
    this.#tell(signal);
    this.#receive(signal);
  }

  /** @param {Signal} signal */
  #receive({ pen, isNew, size, isBlack = this.#isBlack, start, own }) {
    if (pen) return this.pen.show(pen);
    if (isNew) this.#tell({ isBlack, start: this.#start, own: this.#host.state?.() });
    if (isBlack !== this.#isBlack && !this.#panel) toggleBlackScreen(() => this.#share({ isBlack: false }));
    this.#isBlack = isBlack;
    this.#projectorSize = size ?? this.#projectorSize;
    if (this.#panel ? size : isNew) this.#resize();
    if (start) this.#setStart(start);
    if (own) this.#host.receive?.(own);
    return this.render();
  }
}
