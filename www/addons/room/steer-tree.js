// The tree of rooms, their clients and the latest requests of each, as WAI-ARIA describes a tree view.
//
// The focus stays on the tree, and the selection is an ID. So a push can move neither.

import { html, nothing } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { commandText } from '../../core/model/commands.js';
import { localName } from '../../core/model/names.js';
import { labelText } from '../../core/model/protocol-words.js';
import { runTitle } from './take-home.js';
import { steerTexts } from './texts/steer.js';

/** @typedef {import('./protocol.d.ts').RoomSummary} RoomSummary */
/** @typedef {import('./protocol.d.ts').ClientSummary} Client */
/**
 * `run` is one that is not on screen. `isOld` says that the room server no longer lists the request.
 *
 * @typedef {{ room: RoomSummary, run?: RoomSummary['otherRuns'][0], client?: Client, request?: Client['latest'][0],
 *   isOld?: boolean }} Subject
 */
/**
 * `id` is a path: `KQ7M-c1-7` or `KQ7M-part-2-c1-7`.
 *
 * @typedef {Subject & { id: string, label: string, hint: string, children: Item[] }} Item
 */
/** @typedef {Item & { level: number, place: number, size: number, isOpen: boolean }} Row */

export class Tree {
  search = '';
  /** The visible items, from the top. @type {Row[]} */
  rows = [];
  /** @type {Row | undefined} */
  selected;
  /** What the user has expanded or collapsed. @type {Map<string, boolean>} */
  #open = new Map();
  /** The same during a search, which begins with all its results in sight. @type {Map<string, boolean>} */
  #openInSearch = new Map();
  /** It outlasts a search that hides it. */
  #chosen = '';
  #language;

  /** @param {import('../../core/texts/languages.js').Language} language */
  constructor(language) {
    this.#language = language;
  }

  /** @param {string} id */
  select(id) {
    this.#chosen = id;
  }

  /** @param {string} text */
  find(text) {
    this.search = text.trim().toLowerCase();
    this.#openInSearch.clear();
  }

  /** @param {RoomSummary[]} rooms */
  update(rooms) {
    const items = rooms.map((room) => this.#roomItem(room));
    this.rows = this.#flatten(this.#filter(items), 1);
    this.selected = this.rows.filter(({ id }) => `${this.#chosen}-`.startsWith(`${id}-`)).at(-1) ?? this.rows[0];
    this.#chosen ||= this.selected?.id ?? '';
  }

  /**
   * @param {RoomSummary} room
   * @returns {Item}
   */
  #roomItem(room) {
    const { tag } = this.#language;
    const runs = room.otherRuns.map((run) => {
      const id = `${room.code}-${run.name}`;
      const children = run.clients.map((client) => this.#clientItem(id, { room, run, client }));
      return { room, run, id, label: runTitle(run, this.#language), hint: run.name, children };
    });
    const clients = room.clients.map((client) => this.#clientItem(room.code, { room, client }));
    const id = room.code;
    const label = `${room.code} ${room.name}`;
    return { room, id, label, hint: steerTexts(tag).state[room.state], children: [...clients, ...runs] };
  }

  /**
   * @param {string} parent its ID
   * @param {Subject & { client: Client }} subject
   * @returns {Item}
   */
  #clientItem(parent, subject) {
    const { client } = subject;
    const { tag } = this.#language;
    const texts = steerTexts(tag).tree;
    const id = `${parent}-${client.id}`;
    /** @type {Item[]} */
    const children = client.latest.map((request) => {
      const label = commandText(request.text);
      const hint = request.answer === undefined ? texts.noAnswer : labelText(request.answer, tag, request.phrase);
      return { ...subject, request, id: `${id}-${request.number}`, label, hint, children: [] };
    });
    // Newer requests do not take away the one that the user is reading.
    const read = this.selected;
    const number = read?.request?.number ?? Infinity;
    if (read && this.#chosen === `${id}-${number}` && number < (client.latest.at(-1)?.number ?? 0)) {
      children.push({ ...read, ...subject, hint: texts.earlier, isOld: true });
    }
    return {
      ...subject,
      id,
      label: localName(client.id, tag),
      hint: texts.requests({ count: client.requests }),
      children,
    };
  }

  /**
   * Keeps what matches, with all that is above and below it.
   *
   * @param {Item[]} items
   * @returns {Item[]}
   */
  #filter(items) {
    return items.flatMap((item) => {
      if (`${item.label} ${item.hint}`.toLowerCase().includes(this.search)) return [item];
      const children = this.#filter(item.children);
      return children.length > 0 ? [{ ...item, children }] : [];
    });
  }

  /**
   * @param {Item[]} items
   * @param {number} level
   * @returns {Row[]}
   */
  #flatten(items, level) {
    return items.flatMap((item, at) => {
      const isOpen = item.children.length > 0 && (this.#toggled.get(item.id) ?? (this.search !== '' || level === 1));
      const row = { ...item, level, place: at + 1, size: items.length, isOpen };
      return [row, ...(isOpen ? this.#flatten(item.children, level + 1) : [])];
    });
  }

  get #toggled() {
    return this.search ? this.#openInSearch : this.#open;
  }

  /**
   * @param {string} key
   * @returns {boolean} whether it is a key of the tree
   */
  press(key) {
    const { rows, selected: row } = this;
    if (!row) return false;
    const at = rows.indexOf(row);
    const go = (/** @type {Row | undefined} */ to) => to && this.select(to.id);
    const toggle = () => row.children.length > 0 && this.#toggled.set(row.id, !row.isOpen);
    const action = {
      ArrowDown: () => go(rows[at + 1]),
      ArrowUp: () => go(rows[at - 1]),
      ArrowRight: () => (row.isOpen ? go(rows[at + 1]) : toggle()),
      ArrowLeft: () =>
        row.isOpen ? toggle() : go(rows.find(({ children }) => children.some(({ id }) => id === row.id))),
      Home: () => go(rows[0]),
      End: () => go(rows.at(-1)),
      Enter: toggle,
    }[key];
    action?.();
    return action !== undefined;
  }

  /** @param {() => void} draw */
  template(draw) {
    const onKey = (/** @type {KeyboardEvent} */ event) => {
      if (event.altKey || event.ctrlKey || event.metaKey || !this.press(event.key)) return;
      event.preventDefault();
      draw();
      document.getElementById(`row-${this.selected?.id}`)?.scrollIntoView({ block: 'nearest' });
    };
    // The first click on an item shows it with its children, and the second one collapses it.
    const onClick = (/** @type {Row} */ row) => {
      this.#toggled.set(row.id, row !== this.selected || !row.isOpen);
      this.select(row.id);
      draw();
    };
    const rowTemplate = (/** @type {Row} */ row) =>
      html`<li
        role="treeitem"
        id="row-${row.id}"
        class=${row.request && row.request === row.client?.latest[0] ? 'newest' : ''}
        aria-level=${row.level}
        aria-posinset=${row.place}
        aria-setsize=${row.size}
        aria-selected=${row === this.selected}
        aria-expanded=${row.children.length > 0 ? row.isOpen : nothing}
        @click=${() => onClick(row)}
      >
        <span>${row.label}</span> <span class="muted">${row.hint}</span>
      </li>`;
    return html`<ul
      role="tree"
      tabindex="0"
      aria-label=${steerTexts(this.#language.tag).tree.name}
      aria-activedescendant=${this.selected ? `row-${this.selected.id}` : nothing}
      ?hidden=${!this.selected}
      @keydown=${onKey}
    >
      ${repeat(this.rows, ({ id }) => id, rowTemplate)}
    </ul>`;
  }
}
