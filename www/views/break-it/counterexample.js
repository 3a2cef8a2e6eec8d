// A run that breaks a guarantee. Its scenario says which one, so that a link or a reload needs nothing else.
//
// A script cannot say that its run is a shipped one, or that it stops making progress, and the public `Scenario` can
// get no field for that. So `RECORDED` and `stuckAt` mark the title and the story. Stored links contain both marks, so
// they must not be reworded. Title and story are stored in English, and translated only for display.
//
// Other guarantees can break on the way, and the last line of a script can go on after the damage. So the run is told
// up to the scene in which its own guarantee breaks.

import { editScenario } from '../../core/session/edit-scenario.js';
import { isAccepted } from '../../core/session/result.js';
import { Session } from '../../core/session/session.js';
import { fetchShipped } from '../../core/session/shipped-scenarios.js';
import { runSlice } from '../../core/session/time-slice.js';
import { displayName } from '../../core/model/selectors.js';
import { localVocabulary } from '../../core/model/vocabulary.js';
import { nameValues } from '../../core/texts/by-kind.js';
import { guaranteeStatement, violationValues, wordViolation } from '../../core/texts/violations.js';
import { describeHarm } from './harm.js';
import { describeStuck } from './stuck-text.js';
import { breakTexts } from './texts.js';
import { asClause, asSentence, brokenTitle, runTitle } from './words.js';

/** @typedef {import('./rules.js').Rule} Rule */
/** @typedef {import('../story/verdict.js').Verdict} Verdict */

/** @typedef {{ scenario: string, invariant: string, isRecorded?: boolean }} Counterexample */

/** Ends the title of a shipped run, so that nobody takes it for the find of a search. */
const RECORDED = ' (recorded run)';

/**
 * No check fails if a cluster only stops making progress, so the story of such a run says it, with this start. It no
 * longer fits once the visitor has added a step, which might be a fault that excuses the cluster.
 *
 * @param {number} lineCount of the script up to its last `expect`
 */
const stuckAt = (lineCount) => `Liveness is broken at line ${lineCount} of the script: `;

/**
 * The shipped `bug/NAME`.
 *
 * @param {Rule} rule
 * @returns {Promise<Counterexample>}
 */
export const fetchRecorded = async ({ name, breaks }) => ({
  scenario: await (await fetchShipped(`bug/${name}.toml`)).text(),
  invariant: breaks,
  isRecorded: true,
});

/** @param {Session} session */
export const hasRecordedRun = ({ scenario }) => scenario.title.endsWith(RECORDED);

/**
 * The scenario as the page opens it.
 *
 * @param {import('../../core/session/wasm.js').Wasm} wasm
 * @param {Counterexample} run
 * @param {Rule[]} rules that are off in it
 */
export function scenarioOf(wasm, { scenario, invariant, isRecorded }, rules) {
  const { title = '', script = '' } = Object.fromEntries(wasm.scenario_entries(scenario));
  const { lines } = wasm.read_outline(scenario);
  const changes = { title: (runTitle(rules) || brokenTitle(invariant)) + (isRecorded ? RECORDED : '') };
  if (invariant === 'liveness') {
    // The shrinker begins its title with what is wrong.
    const story = stuckAt(lines.length) + title.split(': liveness')[0];
    return editScenario(wasm, scenario, { ...changes, story });
  }
  // The shipped runs are meant to fail, so they expect nothing. A run in which the program itself fails has no
  // violation.
  const isComplete = lines.some((line) => line.expected_violation !== undefined) || invariant === 'assertion';
  const complete = isComplete ? script : `${script.trimEnd()}\nexpect violation ${invariant}\n`;
  return editScenario(wasm, scenario, { ...changes, script: complete });
}

/**
 * @param {Session} session
 * @param {Rule[]} rules that are off in its run
 * @param {string} tag of a language
 * @returns {string | undefined} undefined unless Break it has given the run its title
 */
export function localRunTitle(session, rules, tag) {
  const { title } = session.scenario;
  const isRecorded = hasRecordedRun(session);
  const english = isRecorded ? title.slice(0, -RECORDED.length) : title;
  const invariants = ['liveness', ...session.outline.lines.flatMap((line) => line.expected_violation ?? [])];
  const broken = invariants.find((name) => brokenTitle(name) === english);
  // The title has the rules in the order in which they were switched off.
  const ordered = [...rules].sort((one, other) => english.indexOf(one.rule) - english.indexOf(other.rule));
  const hasRulesTitle = rules.length > 0 && runTitle(ordered) === english;
  if (!broken && !hasRulesTitle) return undefined;

  const local = broken ? brokenTitle(broken, tag) : runTitle(ordered, tag);
  return isRecorded ? breakTexts(tag).title.recorded({ title: local }) : local;
}

/**
 * @param {Session} session
 * @param {string} [tag] of a language
 * @returns {(() => Verdict | undefined) | undefined} says what is wrong, once the session has come to it; undefined if
 *   its run is no counterexample
 */
export function verdictFinder(session, tag = 'en') {
  const { lines, story } = session.outline;
  const last = lines.map(({ kind }) => kind).lastIndexOf('expect');
  if (last < 0) return undefined;
  const stuck = stuckAt(last + 1);
  if (story.startsWith(stuck)) {
    const sentence = describeStuck(story.slice(stuck.length), tag);
    const verdict = { title: brokenTitle('liveness', tag), sentence, note: breakTexts(tag).verdict.liveness, tag };
    const deadline = lines.slice(0, last + 1).reduce((latest, { at = 0 }) => Math.max(latest, at), 0);
    const isStuck = () => session.view.now >= deadline && session.view.timeline.undo === undefined;
    return () => (isStuck() ? verdict : undefined);
  }
  const invariant = lines[last].expected_violation;
  return invariant === undefined ? undefined : () => findViolation(session, invariant, tag);
}

/**
 * @param {Session} session
 * @param {string} name of an invariant
 * @param {string} tag
 * @returns {Verdict | undefined}
 */
function findViolation(session, name, tag) {
  const { violation } = session.invariants().find(({ invariant }) => invariant === name) ?? {};
  if (!violation) return undefined;
  const note = breakTexts(tag).verdict.guarantees({
    protocol: localVocabulary(session.vocabulary, tag).title,
    statement: guaranteeStatement(name, tag) ?? asClause(violation.sentence),
  });
  const harm = describeHarm(viewAtStep(session, violation.steps), violation, tag);
  const sentence = harm ?? describeViolation(session.view, violation, tag);
  return { title: brokenTitle(name, tag), sentence, note, violation, tag };
}

/**
 * @param {import('../../core/model/types.js').View} view
 * @param {import('../../core/model/types.js').ViolationCard} violation
 * @param {string} tag
 */
function describeViolation(view, violation, tag) {
  const nameOf = (/** @type {string} */ id) => displayName(view, id);
  const english = asSentence(violation.text.replace(/\bn\d+\b/g, nameOf));
  const values = { ...nameValues(violationValues(violation), nameOf), text: english.replace(/\.$/, '') };
  return breakTexts(tag).verdict.sentence({ text: wordViolation(values, tag) });
}

/**
 * A scene can go on after a violation, and overwrite the entries that show it. A copy of the run goes back to look,
 * because the stage follows every move of the session.
 *
 * @param {Session} session
 * @param {number} step that has happened
 */
function viewAtStep(session, step) {
  if (session.view.steps === step) return session.view;
  const copy = session.wasm.Playground.open_text(session.script(), () => {});
  try {
    copy.start_seek('scene', 0);
    runSlice(copy, Infinity);
    copy.start_seek('steps', step);
    runSlice(copy, Infinity);
    return /** @type {import('../../core/model/types.js').View} */ (copy.view(undefined));
  } finally {
    copy.free();
  }
}

/**
 * Plays the script of a counterexample, and goes to the moment at which its guarantee breaks.
 *
 * @param {Session} session
 * @returns {Promise<import('../../core/session/result.js').Result>}
 */
export async function seekVerdict(session) {
  const actions = Session.withResults(session);
  const played = await actions.travel('scene');
  if (!isAccepted(played)) return played;
  const step = verdictFinder(session)?.()?.violation?.steps;
  return step === undefined ? played : actions.seekStep(step);
}
