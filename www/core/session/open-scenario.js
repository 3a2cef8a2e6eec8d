// Opens scenario texts and saved runs: as a new run, or as branches of the current run.

import { errorMessage, isRefusal } from '../model/errors.js';
import { fileTexts } from '../model/texts/files.js';
import { CANCELLED, DONE, messageOf, refused } from './result.js';
import { itemsIn } from './shared-lists.js';

/** @typedef {import('./result.js').Result} Result */
/** @typedef {import('./result.js').Refused} Refused */
/** @typedef {import('./result.js').Cancelled} Cancelled */
/** @typedef {import('./wasm.js').Core} Core */
/** @typedef {import('./wasm.js').Wasm} Wasm */
/** @typedef {import('./saved-session.js').SavedBranch} SavedBranch */
/** @typedef {import('./saved-session.js').SavedRun} SavedRun */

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
 * @property {string} [lostBranch] why one of its other branches has not opened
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
export function wordNotices({ mismatch, sentences, lostBranch }, { tag, translate }) {
  const translated = sentences.map((sentence) => translate(sentence));
  if (lostBranch) translated.push(fileTexts(tag).storage.branchRefused({ reason: lostBranch.split('\n')[0] }));
  return mismatch ? [fileTexts(tag).file[mismatch], ...translated] : translated;
}

/**
 * Opens a run in a core of its own, while the current run continues.
 *
 * @param {Wasm} wasm
 * @param {SavedRun} run
 * @param {Travel} travel
 * @returns {Promise<OpenResult>}
 */
export async function openRun(wasm, run, travel) {
  const error = run.tree ? undefined : textSizeError(wasm, run.text, 'en');
  if (error) return refused(error);
  /** @type {string[]} */
  const sentences = [];
  const { Playground } = wasm;
  try {
    const core = run.tree ? Playground.restore(run.tree) : Playground.open_text(run.text, (why) => sentences.push(why));
    const hasArrived = (await travel(core)) !== undefined;
    const mismatch = NOTICES[core.replay_check()];
    const completed = hasArrived ? await addRestOfRun(wasm, core, run, travel) : CANCELLED;
    if (completed.status === 'cancelled') {
      core.free();
      return CANCELLED;
    }
    const inferredTerms = core.inferred_terms()?.sentence;
    if (inferredTerms) sentences.push(inferredTerms);
    return { status: 'opened', core, notices: { mismatch, sentences, lostBranch: messageOf(completed) } };
  } catch (reason) {
    if (!isRefusal(reason)) return { status: 'panicked', panic: reason };
    // src/wasm/files.rs adds a wording for visitors to the errors in a text.
    const { pageMessage } = /** @type {{ pageMessage?: string }} */ (reason);
    return refused(pageMessage ?? reason.message);
  }
}

/**
 * Adds what a scenario can't express: which of its steps are the user's, and the other branches.
 *
 * @param {Wasm} wasm
 * @param {Core} core at the moment at which the scenario opens
 * @param {SavedRun} run
 * @param {Travel} travel
 * @returns {Promise<Result>}
 */
async function addRestOfRun(wasm, core, run, travel) {
  if (run.tree) return DONE;
  const { byHand = [], name, others = [] } = run;
  const isSameRun = NOTICES[core.replay_check()] === undefined;
  if (byHand.length > 0 && isSameRun) {
    const lines = itemsIn([...core.story().lines.keys()], byHand);
    // Steps that lie ahead become the known future of the branch, so that an action doesn't mix with them. Those that a
    // browser can't reach stay in the script.
    core.start_seek('past_line', lines.at(-1) ?? 0);
    const hasArrived = await travel(core).catch((error) => isRefusal(error) || Promise.reject(error));
    if (hasArrived === undefined) return CANCELLED;
    core.take_steps_by_hand(Uint32Array.from(lines));
  }

  if (name) core.rename(core.branches()[0].id, name);
  const addBranch = (/** @type {Core} */ other, /** @type {string} */ otherName) => {
    core.import_branch(other, otherName);
    return DONE;
  };
  return importBranches(wasm, others, { travel, addBranch });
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
