// Opens scenario texts: as a new run, or as branches of the current run. It loads when the first text is opened.

import { errorMessage } from '../model/format.js';
import { locateError, parseScenario } from './scenario-file.js';
import { NO_BUGS } from './session-queries.js';
import { isRefusal } from './wasm.js';

/** @typedef {import('../model/types.js').ScenarioEntry} ScenarioEntry */
/** @typedef {import('./app.js').App} App */
/** @typedef {import('./session.js').ErrorText} ErrorText */
/** @typedef {import('./wasm.js').Core} Core */

/** Script lines that only the full package can run. Sentences and notes can contain any word. */
const FULL_PACKAGE_LINES =
  /^(?!\s*(?:say|note)\b)[^#\n]*\b(ask|goal|when|expect|set (bug|.* n\d)|wipe|backup|restore|cancel|force-)\b/m;

/** What `Core.replay_check` returns, as a warning. */
const NOTICES = [
  undefined,
  'This run differs from the saved one: a bug was corrected since, or its text was changed.',
  'An older version saved this run, so this moment may differ.',
];

/** Whether a text is a lecture and not a scenario. @param {string} text */
export const isLecture = (text) => /^\[\[part\]\]/m.test(text);

/** @param {ScenarioEntry[]} entries */
const needsFullPackage = (entries) =>
  entries.some(
    ([name, value]) => (name === 'bug' && value !== NO_BUGS) || (name === 'script' && FULL_PACKAGE_LINES.test(value)),
  );

/** Whether one of these texts needs the full package. @param {{ text: string }[]} runs */
export const needFullPackage = (runs) =>
  runs.some(({ text }) => {
    try {
      return needsFullPackage(parseScenario(text));
    } catch {
      return false;
    }
  });

/**
 * @typedef {object} SessionAccess what a session lends to these functions
 * @property {import('./wasm.js').Wasm} wasm
 * @property {(protocol: string | undefined, withBugs: boolean) => Promise<ErrorText>} load
 * @property {(core: Core) => Promise<boolean | undefined>} travel goes to the goal of a core; undefined if cancelled
 */

/**
 * Opens a text in a core of its own, while the current run continues.
 *
 * @param {string} text
 * @param {boolean} withBugs whether the run must be able to inject bugs
 * @param {SessionAccess} session
 * @returns {Promise<{ core: Core, notice?: string } | { error: string } | { panic: unknown }>} `error` as in `ErrorText`
 */
export async function openScenario(text, withBugs, { wasm, load, travel }) {
  /** @type {ScenarioEntry[]} */
  let entries;
  try {
    entries = parseScenario(text);
  } catch (error) {
    return { error: errorMessage(error) };
  }
  const protocol = entries.find(([name]) => name === 'protocol')?.[1];
  const isFull = withBugs || needsFullPackage(entries);
  const error = await load(protocol, isFull);
  if (error !== undefined) return { error };
  try {
    const core = wasm.coreClass(protocol, isFull).open(entries);
    if ((await travel(core)) !== undefined) return { core, notice: NOTICES[core.replay_check()] };
    core.free();
    return { error: '' };
  } catch (reason) {
    return isRefusal(reason) ? { error: locateError(text, entries, reason) } : { panic: reason };
  }
}

/**
 * Adds runs as branches of the current run. They must begin as it did.
 *
 * @param {{ name: string, text: string }[]} runs
 * @param {import('./wasm.js').CoreClass} CoreClass of the current run
 * @param {{ travel: SessionAccess['travel'], addBranch(core: Core, name: string): ErrorText }} session
 * @returns {Promise<ErrorText>} the first error; the other runs are added all the same
 */
export async function importBranches(runs, CoreClass, { travel, addBranch }) {
  /** @type {ErrorText} */
  let firstError;
  for (const { name, text } of runs) {
    try {
      const core = CoreClass.open(parseScenario(text));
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
  if (!(await app.prepareFor(place, [run]))) return undefined;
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
