// What every editor shows of its drafts: Undo and Redo, the list of the other drafts, and a notice about the storage.

import { html, nothing } from 'lit-html';
import { icon } from '../widgets/icons.js';
import { draftTexts } from './texts.js';

/** @import { Drafts } from './drafts.js' */

/**
 * Ignores the rest of a double click. A button that removes something calls this, because whatever moves into its place
 * would get the second click.
 */
export function ignoreRepeatedClicks() {
  const ignore = (/** @type {MouseEvent} */ event) => {
    if (event.detail <= 1) return removeEventListener('click', ignore, { capture: true });
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener('click', ignore, { capture: true });
}

/**
 * Calls back whenever another tab has stored something, for as long as the editor's dialog is open.
 *
 * @param {HTMLElement} element in the dialog
 * @param {() => void} onChange
 */
export function watchOtherTabs(element, onChange) {
  addEventListener('storage', onChange);
  element.closest('dialog')?.addEventListener('close', () => removeEventListener('storage', onChange));
}

/**
 * @param {KeyboardEvent} event outside a text field, which has a history of its own
 * @returns {'undo' | 'redo' | undefined}
 */
export function directionOfKey({ key, ctrlKey, metaKey, shiftKey }) {
  if (key.toLowerCase() !== 'z' || !(ctrlKey || metaKey)) return undefined;
  return shiftKey ? 'redo' : 'undo';
}

/**
 * @param {{ canUndo: boolean, canRedo: boolean }} drafts
 * @param {(direction: 'undo' | 'redo') => unknown} travel
 * @param {string} tag of a language
 */
export function historyButtons({ canUndo, canRedo }, travel, tag) {
  // A disabled button would lose the focus.
  const button = (/** @type {'undo' | 'redo'} */ direction, /** @type {boolean} */ isPossible) =>
    html`<button
      type="button"
      class="draft-history"
      aria-disabled=${isPossible ? nothing : 'true'}
      @click=${() => isPossible && travel(direction)}
    >
      ${icon(direction)} ${draftTexts(tag)[direction]}
    </button>`;
  return html`${button('undo', canUndo)} ${button('redo', canRedo)}`;
}

/**
 * @param {Pick<Drafts<unknown>, 'notice'>} drafts
 * @param {string} tag of a language
 * @param {{ otherTab?: string }} [ownTexts] for an editor that keeps the list of drafts out of sight
 */
export function storageNotice({ notice }, tag, ownTexts) {
  const texts = { ...draftTexts(tag).notices, ...ownTexts };
  return notice ? html`<p class="draft-notice" role="alert">${texts[notice]}</p>` : nothing;
}

/**
 * @template T
 * @param {Drafts<T>} drafts
 * @param {object} editor
 * @param {(value: T) => string} editor.nameOf
 * @param {(value: T) => unknown} editor.open gets a copy
 * @param {() => void} editor.draw
 * @param {boolean} [editor.isExpanded] at first
 * @param {string} tag of a language
 */
export function otherDrafts(drafts, { nameOf, open, draw, isExpanded = false }, tag) {
  const words = draftTexts(tag);
  const { others } = drafts;
  if (others.length === 0) return nothing;

  const row = (/** @type {typeof others[number]} */ draft) => {
    const title = nameOf(draft.value);
    const time = new Date(draft.savedAt).toLocaleString(tag, { dateStyle: 'medium', timeStyle: 'medium' });
    const openDraft = () => {
      ignoreRepeatedClicks();
      open(JSON.parse(draft.text));
    };
    const toggle = () => {
      ignoreRepeatedClicks();
      if (draft.isStored) drafts.delete(draft);
      else drafts.undelete(draft);
      draw();
    };
    // One button deletes and restores, so that it keeps the focus.
    return html`<li class=${draft.isStored ? nothing : 'is-deleted'}>
      <button type="button" class="draft-name" @click=${openDraft}>${title}</button>
      <span class="muted">${draft.isStored ? time : words.notKept}</span>
      <button
        type="button"
        aria-label=${draft.isStored ? words.deleteNamed({ title }) : words.restoreNamed({ title })}
        @click=${toggle}
      >
        ${draft.isStored ? words.delete : words.restore}
      </button>
    </li>`;
  };
  return html`<details class="other-drafts" ?open=${isExpanded}>
    <summary>${words.others({ count: others.length })}</summary>
    <ul>
      ${others.map(row)}
    </ul>
  </details>`;
}
