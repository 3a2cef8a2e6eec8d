// What an editor remembers: the draft that this tab works on, its undo history, and all other drafts. The lecture
// editor, the recorder and "Type logs" have one each. It knows no DOM.
//
// Every change goes to the shelf at once, so that later visits and other tabs find it. The tab also keeps its draft and
// history in `sessionStorage`, so that a reload finds them whatever other tabs have done meanwhile.

import { FORMATS, isNewer } from '../model/formats.js';
import { Shelf } from './shelf.js';

/** @import { StoredDraft } from './shelf.js' */

/**
 * @typedef {object} Version
 * @property {string} text a value as JSON, so that an editor may modify the values that it gets
 * @property {boolean} isEdited false for what was only opened, such as an example, which doesn't go to the shelf
 */
/** @typedef {Version & { key?: string }} Current `key` is that of the last version that has reached the shelf */
/** @typedef {Version & { isSwitch: boolean }} Step `isSwitch` if it belongs to another draft than its neighbor */

/** Characters per direction of the history, which is written for every keystroke and shares its space with runs. */
const MAX_HISTORY_LENGTH = 250_000;
/** However long the draft is. */
const MIN_STEPS = 5;
/** Typing that removes more characters at once, as over a selection, begins a new step of the history. */
const MAX_CORRECTION = 10;

/** @template T */
export class Drafts {
  #tabKey;
  #isValid;
  /** @type {Shelf<T>} */
  #shelf;
  /** @type {Current | undefined} */
  #current;
  /** @type {Step[]} */
  #past = [];
  /** @type {Step[]} */
  #future = [];
  /** What the last change has typed into, so that undo takes back a whole text. @type {unknown} */
  #field;
  /** Whether this tab has continued a draft that another tab had continued, too. */
  #hasForked = false;
  /**
   * Drafts that only this page has: the user has deleted them, another tab has replaced them, or they didn't fit.
   *
   * @type {StoredDraft<T>[]}
   */
  #unshelved = [];

  /**
   * Begins with the draft of this tab, or else with the newest one.
   *
   * @param {'lecture' | 'story' | 'logs'} kind
   * @param {(value: any) => boolean} isValid
   */
  constructor(kind, isValid) {
    this.#tabKey = `raft-playground.draft.${kind}`;
    this.#isValid = isValid;
    this.#shelf = new Shelf(this.#tabKey, isValid);
    if (!this.#readTab()) this.#openNewest();
  }

  /** @returns {T | undefined} a copy */
  get current() {
    return this.#current && JSON.parse(this.#current.text);
  }

  get isEdited() {
    return this.#current?.isEdited ?? false;
  }

  /** @returns {(StoredDraft<T> & { isStored: boolean })[]} newest first */
  get others() {
    const stored = this.#shelf.list().filter(({ key }) => key !== this.#current?.key);
    const unshelved = this.#unshelved.filter(({ text }) => text !== this.#current?.text);
    const all = [...stored, ...unshelved].map((draft) => ({ ...draft, isStored: stored.includes(draft) }));
    return all.sort((one, other) => other.savedAt - one.savedAt);
  }

  /** What the user must know about the storage, if anything. */
  get notice() {
    const current = this.#current;
    const stored = this.#shelf.list().find(({ key }) => key === current?.key);
    if (current?.key && !stored) return 'otherTab';
    if (current?.isEdited && stored?.text !== current.text) return 'notStored';
    if (this.#hasForked) return 'otherTab';
    return this.#shelf.hasNewer ? 'newer' : undefined;
  }

  /**
   * Saves a new version of the current draft.
   *
   * @param {T} value
   * @param {unknown} [field] identifies the text field, if the user has typed the change
   */
  change(value, field) {
    const text = JSON.stringify(value);
    const before = this.#current?.text;
    if (before !== undefined && text !== before) {
      const goesOn = field !== undefined && field === this.#field && countRemoved(before, text) <= MAX_CORRECTION;
      if (!goesOn) this.#beginStep({ isSwitch: false });
      this.#field = field;
    }
    this.#store(text);
    this.#writeTab();
  }

  /**
   * Switches to one of the other drafts, or to a new one. The current draft stays on the shelf.
   *
   * @param {T} value
   */
  open(value) {
    const text = JSON.stringify(value);
    if (text === this.#current?.text) return;
    this.#beginStep({ isSwitch: true });
    this.#field = undefined;
    this.#switchTo({ text, isEdited: this.#isUnshelved(text) });
    this.#writeTab();
  }

  get canUndo() {
    return this.#past.length > 0;
  }

  get canRedo() {
    return this.#future.length > 0;
  }

  undo() {
    this.#travel(this.#past, this.#future);
  }

  redo() {
    this.#travel(this.#future, this.#past);
  }

  /**
   * Deletes one of the other drafts. It stays among them until the page closes, so that it can be restored.
   *
   * @param {StoredDraft<T>} draft
   */
  delete(draft) {
    this.#shelf.remove(draft.key);
    this.#unshelved.push(draft);
  }

  /** @param {StoredDraft<T>} draft one of the others that isn't stored */
  undelete({ text }) {
    this.#shelve(text);
  }

  /**
   * Takes over the drafts that an earlier release has stored in its own way.
   *
   * @param {T[]} values newest first
   * @returns {boolean} whether all are stored now, so that their old keys can go
   */
  adopt(values) {
    const texts = values.map((value) => JSON.stringify(value));
    const keys = [...texts].reverse().map((text) => this.#shelve(text));
    if (!this.#current && texts.length > 0) this.#switchTo({ text: texts[0], isEdited: true });
    for (const text of texts) this.#holdUnlessShelved(text);
    return keys.every(Boolean);
  }

  /** @param {string} text */
  #holdUnlessShelved(text) {
    if (this.#find(text) || this.#isUnshelved(text)) return;
    this.#unshelved.push({ key: '', savedAt: Date.now(), value: JSON.parse(text), text });
  }

  /** @param {string} text */
  #isUnshelved(text) {
    return this.#unshelved.some((draft) => draft.text === text);
  }

  #openNewest() {
    const [newest] = this.#shelf.list();
    if (newest) this.#switchTo({ text: newest.text, isEdited: true });
  }

  /**
   * @param {string} text
   * @returns {string | undefined} its key, if the shelf has it now
   */
  #shelve(text) {
    const key = this.#find(text) ?? this.#shelf.put(text);
    if (key) this.#unshelved = this.#unshelved.filter((draft) => draft.text !== text);
    return key;
  }

  /** @param {string} text */
  #find(text) {
    return this.#shelf.list().find((draft) => draft.text === text)?.key;
  }

  /** @param {Version} version */
  #switchTo({ text, isEdited }) {
    if (this.#current?.isEdited) this.#holdUnlessShelved(this.#current.text);
    const key = isEdited ? this.#shelve(text) : this.#find(text);
    this.#current = { text, key, isEdited: isEdited || key !== undefined };
    this.#hasForked = false;
  }

  /** @param {string} text */
  #store(text) {
    const oldKey = this.#current?.key;
    const stored = this.#shelf.list().find(({ key }) => key === oldKey);
    if (oldKey && !stored) this.#hasForked = true;
    const key = stored?.text === text ? oldKey : this.#shelf.put(text, stored?.key);
    this.#current = { text, key: key ?? stored?.key, isEdited: true };
  }

  /** @param {{ isSwitch: boolean }} kind */
  #beginStep({ isSwitch }) {
    if (this.#current) this.#push(this.#past, this.#current, isSwitch);
    this.#future = [];
  }

  /**
   * @param {Step[]} steps
   * @param {Version} version
   * @param {boolean} isSwitch
   */
  #push(steps, { text, isEdited }, isSwitch) {
    steps.push({ text, isEdited, isSwitch });
    const length = () => steps.reduce((sum, step) => sum + step.text.length, 0);
    while (steps.length > MIN_STEPS && length() > MAX_HISTORY_LENGTH) steps.shift();
  }

  /**
   * @param {Step[]} from
   * @param {Step[]} to
   */
  #travel(from, to) {
    const step = from.pop();
    if (!step || !this.#current) return;
    this.#push(to, this.#current, step.isSwitch);
    this.#field = undefined;
    if (step.isSwitch) this.#switchTo(step);
    else this.#store(step.text);
    this.#writeTab();
  }

  /** @returns {boolean} whether the tab has a draft */
  #readTab() {
    try {
      const { format, current, past, future } = JSON.parse(sessionStorage.getItem(this.#tabKey) ?? '');
      const isValid = (/** @type {Version} */ { text }) => this.#isValid(JSON.parse(text));
      if (isNewer('draft', format) || ![current, ...past, ...future].every(isValid)) return false;
      this.#current = current;
      this.#past = past;
      this.#future = future;
      return true;
    } catch {
      // The storage is forbidden, or has nothing that can be read.
      return false;
    }
  }

  #writeTab() {
    const state = { format: FORMATS.draft, current: this.#current, past: this.#past, future: this.#future };
    try {
      // If the new state doesn't fit, a reload must take the draft from the shelf, and not an outdated one from here.
      sessionStorage.removeItem(this.#tabKey);
      sessionStorage.setItem(this.#tabKey, JSON.stringify(state));
    } catch {
      // The storage is forbidden or full.
    }
  }
}

/**
 * How many characters a change has removed or replaced, counted from the first difference to the last.
 *
 * @param {string} before
 * @param {string} after
 */
function countRemoved(before, after) {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start += 1;
  let end = 0;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return before.length - start - end;
}
