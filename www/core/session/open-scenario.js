// Opens scenario texts: as a new run, or as branches of the current run.

import { errorMessage, isRefusal } from '../model/errors.js';
import { fileTexts } from '../model/texts/files.js';
import { CANCELLED, DONE, refused } from './result.js';

/** @typedef {import('./result.js').Result} Result */
/** @typedef {import('./result.js').Refused} Refused */
/** @typedef {import('./result.js').Cancelled} Cancelled */
/** @typedef {import('./wasm.js').Core} Core */
/** @typedef {import('./wasm.js').Wasm} Wasm */
/** @typedef {import('./autosave-store.js').SavedBranch} SavedBranch */

/** The warning for each number that `Core.replay_check` can return. */
const NOTICES = /** @type {const} */ ([undefined, 'differs', 'older']);

/**
 * Goes to the goal of a core; undefined if that was cancelled.
 *
 * @typedef {(core: Core) => Promise<boolean | undefined>} Travel
 */
/**
 * What to tell the user about a run that has opened.
 *
 * @typedef {object} Notices
 * @property {(typeof NOTICES)[number]} mismatch why it may not be the run that was saved
 * @property {string[]} sentences of the simulation
 */
/**
 * @typedef {{ status: 'opened', core: Core, notices: Notices } | { status: 'panicked', panic: unknown } | Refused
 *   | Cancelled} OpenResult
 */

/**
 * Why a file or a text is too large for a scenario or a lecture, if it is.
 *
 * @param {Wasm} wasm
 * @param {string} name which begins the sentence
 * @param {Blob | string} content
 * @param {string} [tag] of a language
 * @returns {string | undefined}
 */
export function sizeError(wasm, name, content, tag = 'en') {
  const megabytes = wasm.max_scenario_megabytes();
  const isTooLarge = new Blob([content]).size > megabytes * 2 ** 20;
  return isTooLarge ? fileTexts(tag).file.tooLarge({ name, megabytes }) : undefined;
}

/**
 * The same for a text that has no name.
 *
 * @param {Wasm} wasm
 * @param {string} text
 * @param {string} tag of a language
 */
export const textSizeError = (wasm, text, tag) => sizeError(wasm, fileTexts(tag).file.text, text, tag);

/**
 * @param {Notices} notices
 * @param {import('../texts/languages.js').Language} language
 */
export function wordNotices({ mismatch, sentences }, { tag, translate }) {
  const translated = sentences.map((sentence) => translate(sentence));
  return mismatch ? [fileTexts(tag).file[mismatch], ...translated] : translated;
}

/**
 * The part of a run's notice that is no warning.
 *
 * @param {Core} core
 */
export const noticeOfInferredTerms = (core) => core.inferred_terms()?.sentence;

/**
 * Opens a text in a core of its own, while the current run continues.
 *
 * @param {Wasm} wasm
 * @param {string} text
 * @param {Travel} travel
 * @returns {Promise<OpenResult>}
 */
export async function openScenario(wasm, text, travel) {
  const error = textSizeError(wasm, text, 'en');
  if (error) return refused(error);
  /** @type {string[]} */
  const warnings = [];
  try {
    const core = wasm.Playground.open_text(text, (warning) => warnings.push(warning));
    const isCancelled = (await travel(core)) === undefined;
    if (isCancelled) {
      core.free();
      return CANCELLED;
    }
    const mismatch = NOTICES[core.replay_check()];
    const inferredTerms = noticeOfInferredTerms(core);
    const sentences = inferredTerms ? [...warnings, inferredTerms] : warnings;
    return { status: 'opened', core, notices: { mismatch, sentences } };
  } catch (reason) {
    if (!isRefusal(reason)) return { status: 'panicked', panic: reason };
    // src/wasm/files.rs adds a wording for visitors to the errors in a text.
    const { pageMessage } = /** @type {{ pageMessage?: string }} */ (reason);
    return refused(pageMessage ?? reason.message);
  }
}

/**
 * Adds runs as branches of the current run. They must begin as it did.
 *
 * @param {Wasm} wasm
 * @param {SavedBranch[]} runs
 * @param {{ travel: Travel, addBranch(core: Core, name: string): Result }} session
 * @returns {Promise<Result>} the first refusal; the other runs are added all the same
 */
export async function importBranches(wasm, runs, { travel, addBranch }) {
  /** @type {Refused | undefined} */
  let firstRefusal;
  for (const { name, text } of runs) {
    try {
      const core = wasm.Playground.open_text(text, () => {});
      const isCancelled = (await travel(core)) === undefined;
      if (isCancelled) {
        core.free();
        return CANCELLED;
      }
      const added = addBranch(core, name);
      if (added.status === 'refused') firstRefusal ??= added;
    } catch (error) {
      firstRefusal ??= refused(errorMessage(error));
    }
  }
  return firstRefusal ?? DONE;
}
