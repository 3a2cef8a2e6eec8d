// The entry that "Show me" is about: where its future ends, and what the stage points at and says meanwhile.

import { displayName } from '../../core/model/selectors.js';
import { tidySpaces } from '../../core/texts/names.js';
import { withTranslatedNames } from './page-words.js';
import { whyTexts } from './texts/why.js';

/** @import { AnswerClaim, View } from '../../core/model/types.js' */

/** @param {AnswerClaim} claim */
export const isAboutEntry = ({ kind }) => kind === 'can-be-overwritten' || kind === 'can-be-committed';

/**
 * @param {View} view
 * @param {string} id of a node
 * @param {number} index
 */
const slotOf = (view, id, index) =>
  view.nodes.find((card) => card.id === id)?.node.slots.find((slot) => slot.index === index);

export class WatchedEntry {
  #isToBeCommitted;
  #holder;
  #leader;
  #index;
  /** The cluster at the question. @type {View} */
  #start;
  /** The cluster right after the entry has met its fate. @type {View} */
  #end;
  /** How many steps of the claim's schedule that takes. The others only finish the leader's round of messages. */
  stepCount;

  /**
   * @param {AnswerClaim} claim for which `isAboutEntry` holds
   * @param {import('../../core/session/wasm.js').Core} copy at the moment of the question. It takes the whole schedule.
   */
  constructor({ kind, values, schedule }, copy) {
    this.#isToBeCommitted = kind === 'can-be-committed';
    this.#holder = String(values.holder);
    this.#leader = String(values.node);
    this.#index = Number(values.slot);
    this.#start = copy.view(this.#index);
    this.#end = this.#start;
    this.stepCount = schedule.length;

    // Only the last change counts, because a crash can remove the entry before another one takes its place.
    for (const [position, step] of schedule.entries()) {
      copy.apply(step);
      const view = copy.view(this.#index);
      if (this.#stateIn(view) === this.#stateIn(this.#end)) continue;
      this.#end = view;
      this.stepCount = position + 1;
    }
  }

  /**
   * What the fate changes: whether the slot is committed, or else which entry the holder has in it.
   *
   * @param {View} view
   */
  #stateIn(view) {
    if (this.#isToBeCommitted) return view.committed >= this.#index;
    return slotOf(view, this.#holder, this.#index)?.digest;
  }

  /**
   * @param {import('../../core/texts/languages.js').Language} language
   * @param {string} protocol
   * @returns {{ first: string, last: string }} the captions at the question and at the end
   */
  captions(language, protocol) {
    const words = whyTexts(language.tag);
    const index = this.#index;
    const named = withTranslatedNames(this.#start, language);
    const holder = displayName(named, this.#holder);
    const leader = displayName(named, this.#leader);
    const termIn = (/** @type {View} */ view) =>
      protocol === 'raft' ? slotOf(view, this.#holder, index)?.epoch.text : undefined;
    const place = words.entryOf({ index, node: holder });
    const ownTerm = termIn(this.#start);
    const entry = ownTerm ? words.withTerm({ entry: place, term: ownTerm }) : place;

    const last = this.#tellEnding(words, { entry, leader, term: termIn(this.#end) });
    return { first: tidySpaces(words.watch({ entry }), language.tag), last: tidySpaces(last, language.tag) };
  }

  /**
   * @param {ReturnType<typeof whyTexts>} words
   * @param {{ entry: string, leader: string, term: string | undefined }} values `term` is that of the replacement
   */
  #tellEnding(words, values) {
    if (this.#isToBeCommitted) return words.nowCommitted(values);
    const hasReplacement = slotOf(this.#end, this.#holder, this.#index) !== undefined;
    if (hasReplacement) return values.term ? words.nowReplacedFromTerm(values) : words.nowReplaced(values);
    // The coordinator of two-phase commit discards its own entry.
    return this.#leader === this.#holder ? words.nowDiscarded(values) : words.nowDiscardedFor(values);
  }

  /**
   * Only the leader knows of a commit at first, so its copy is pointed at too.
   *
   * @returns {import('../stage/frame.js').Pointer}
   */
  get pointer() {
    const nodes = this.#isToBeCommitted ? [...new Set([this.#holder, this.#leader])] : [this.#holder];
    return { kind: 'entries', nodes, first: this.#index, last: this.#index };
  }
}
