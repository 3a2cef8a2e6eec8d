// Opens scenario texts: as a new run, or as branches of the current run.

import { errorMessage } from '../model/format.js';
import { isRefusal } from './wasm.js';

/** @typedef {import('./app.js').App} App */
/** @typedef {import('./session.js').ErrorText} ErrorText */
/** @typedef {import('./wasm.js').Core} Core */
/** @typedef {import('./wasm.js').Wasm} Wasm */
/** @typedef {import('./autosave-store.js').SavedBranch} SavedBranch */

/** What `Core.replay_check` returns, as a warning. */
const NOTICES = [
  undefined,
  'This run differs from the saved one: a bug was corrected since, or its text was changed.',
  'An older version saved this run, so this moment may differ.',
];

/**
 * Goes to the goal of a core; undefined if that was cancelled.
 *
 * @typedef {(core: Core) => Promise<boolean | undefined>} Travel
 */
/**
 * @typedef {{ core: Core, notice?: string } | { error: string } | { panic: unknown }} Opened `error` as in `ErrorText`
 */

/**
 * Why a file or a text is too large for a scenario or a lecture, if it is.
 *
 * @param {Wasm} wasm
 * @param {string} name which begins the sentence
 * @param {Blob | string} content
 * @returns {ErrorText}
 */
export function sizeError(wasm, name, content) {
  const megabytes = wasm.max_scenario_megabytes();
  const isTooLarge = new Blob([content]).size > megabytes * 2 ** 20;
  return isTooLarge ? `${name} is larger than ${megabytes} MB, the maximum for a scenario.` : undefined;
}

/**
 * Opens a text in a core of its own, while the current run continues.
 *
 * @param {Wasm} wasm
 * @param {string} text
 * @param {Travel} travel
 * @returns {Promise<Opened>}
 */
export async function openScenario(wasm, text, travel) {
  const error = sizeError(wasm, 'This text', text);
  if (error) return { error };
  /** @type {string[]} */
  const warnings = [];
  try {
    const core = wasm.Playground.open_text(text, (warning) => warnings.push(warning));
    if ((await travel(core)) !== undefined)
      return { core, notice: NOTICES[core.replay_check()] ?? (warnings.join(' ') || undefined) };
    core.free();
    return { error: '' };
  } catch (reason) {
    return failure(reason);
  }
}

/**
 * @param {unknown} reason
 * @returns {Opened}
 */
const failure = (reason) =>
  isRefusal(reason)
    ? { error: reason.message.replace('this is not TOML', "This isn't a scenario or a link") }
    : { panic: reason };

/**
 * Adds runs as branches of the current run. They must begin as it did.
 *
 * @param {Wasm} wasm
 * @param {SavedBranch[]} runs
 * @param {{ travel: Travel, addBranch(core: Core, name: string): ErrorText }} session
 * @returns {Promise<ErrorText>} the first error; the other runs are added all the same
 */
export async function importBranches(wasm, runs, { travel, addBranch }) {
  /** @type {ErrorText} */
  let firstError;
  for (const { name, text } of runs) {
    try {
      const core = wasm.Playground.open_text(text, () => {});
      if ((await travel(core)) === undefined) {
        core.free();
        return '';
      }
      firstError ??= addBranch(core, name);
    } catch (error) {
      firstError ??= errorMessage(error);
    }
  }
  return firstError;
}

/**
 * Adds a run as a branch of the current run, and shows the moment at which it leaves the current run. From there the
 * user can play it line by line.
 *
 * @param {App} app
 * @param {import('./app.js').FeedbackPlace} place for errors
 * @param {{ name: string, text: string }} run
 * @param {number} [knownId] the branch, if this run was opened before
 * @returns {Promise<number | undefined>} the id of the branch
 */
export async function openAsBranch(app, place, run, knownId) {
  const { session, player } = app;
  const { runId } = session;
  const known = session.branches().find(({ id }) => id === knownId);
  const error = known ? undefined : await session.importBranches([run]);
  const branch = known ?? session.branches().at(-1);
  if (error !== undefined || !branch || runId !== session.runId) {
    app.setFeedback(place, error);
    return undefined;
  }
  app.selection = undefined;
  const { id, fork_steps: firstStep, end_steps: lastStep, end } = branch;
  const switchError = await player.travel(
    (shown) => shown.switchBranch(id) ?? (lastStep > firstStep ? shown.seekStep(firstStep) : shown.seekTime(end)),
  );
  app.setFeedback(place, switchError);
  app.show('script');
  return id;
}
