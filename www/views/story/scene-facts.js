// All that is known about one scene without building its frames: its steps, its words, and what the script adds.

import { seekTo } from './seek.js';
import { sceneCaption } from './words.js';

/** @typedef {import('../../core/session/session.js').Session} Session */
/** @typedef {import('../../core/session/run-copy.js').RunCopy} RunCopy */
/** @typedef {import('../../core/model/types.js').Scene} Cut where src/story/ has cut a scene, and what it says */
/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {import('../../core/model/types.js').GradedQuestion} GradedQuestion */

/**
 * Saved sessions hold these facts, so a change must keep reading the earlier form; see docs/stored-data.md.
 *
 * @typedef {object} SceneFacts
 * @property {string} sentence
 * @property {import('../../core/texts/by-kind.js').Source} [event] which the caption describes, for translations
 * @property {boolean} [isState] whether the caption describes how things stand, and not what has happened
 * @property {number} [cue] the frame with which a caption that the stage has found becomes true
 * @property {import('./autoplay.js').Words} [meanwhile] what is true until then
 * @property {import('../../core/model/types.js').TimedPointer[]} [pointers] what the caption names in the picture
 * @property {string} name of the scene, for links; may be empty
 * @property {string[]} notes for the presenter
 * @property {GradedQuestion} [question] comes after the scene; `Scenes.question` has its right answer
 * @property {string} [ungraded] the line of this question, as long as its answer lies in the next scene
 * @property {boolean} hasLines whether lines of the script play in it
 * @property {string} [failure] what is wrong with the script in this scene, such as an `expect` that does not hold
 * @property {number} from how many steps there were before the scene
 * @property {number} first how many steps there were at its first frame. It skips the steps before that.
 * @property {number} to how many steps there were after it
 * @property {number} now the time at its end
 * @property {number} lastEvent the number of the last event that it covers
 * @property {boolean} isScripted false if the user has changed the run: from then on the script no longer fits
 * @property {Cut['memory']} [memory] what the next scene starts with
 * @property {number} [place] among the consequences of an action, which itself has 0
 * @property {Cut['ending']} [ending] why no further consequence follows by itself
 * @property {number} [bound] which that ending has reached
 * @property {boolean} [isIdle] whether its frames are a later round of heartbeats
 * @property {boolean} [startsTask] whether the user's task begins at its end
 * @property {import('./verdict.js').Verdict} [verdict] with which a counterexample ends
 */

/** A scene of a script shows at most this many steps: the last ones before its end. */
const MAX_FRAMES = 160;

/** @param {View} view at the end of a scene */
export const endOf = ({ steps, now, event_count: lastEvent }) => ({ to: steps, now, lastEvent });

/**
 * A scene to which no script adds anything, still without its words.
 *
 * @param {number} from a step
 * @param {View} view at its end
 * @returns {SceneFacts}
 */
function plainScene(from, view) {
  return { sentence: '', name: '', notes: [], hasLines: false, isScripted: false, from, first: from, ...endOf(view) };
}

/**
 * @param {Cut} cut
 * @param {number} from a step
 * @param {View} view at its end
 * @returns {SceneFacts}
 */
function sceneOfCut({ narration, ...cut }, from, view) {
  return { ...plainScene(from, view), ...cut, ...sceneCaption(narration, view, cut.first) };
}

/**
 * The steps from `from` up to the moment of the session, as one scene.
 *
 * @param {Session | RunCopy} session
 * @param {number} from
 * @param {SceneFacts | undefined} previous the scene that ends there
 * @returns {Cut | undefined}
 */
const cutAction = (session, from, previous) =>
  session.query((core) => core.cut_action(from, previous?.lastEvent ?? 0, previous?.memory));

/**
 * What the user has just done.
 *
 * @param {Session} session
 * @param {SceneFacts} previous
 */
export function actionScene(session, previous) {
  const cut = cutAction(session, previous.to, previous);
  if (!cut) return undefined;
  // An interruption ends the script, which the session learns only with its next seek.
  const error = seekTo(session, endOf(session.view), Infinity);
  return error === undefined ? sceneOfCut(cut, previous.to, session.view) : undefined;
}

/**
 * The scene that the script has just played.
 *
 * @param {Session | RunCopy} session
 * @param {SceneFacts | undefined} previous
 * @param {{ from: number, line: number }} start its step and its line
 * @returns {SceneFacts}
 */
export function scriptedScene(session, previous, { from, line }) {
  const { view, outline, scriptPosition } = session;
  const sayLine = outline.scenes.filter((scene) => scene.line >= line && scene.line < scriptPosition.next).at(-1);
  // The lines that prepare a task have no `say`.
  const caption = sayLine
    ? { sentence: sayLine.sentence ?? '', name: sayLine.name ?? '', ...pointersSince(session, sayLine.line) }
    : generatedCaption(session, from, previous);
  return {
    ...plainScene(from, view),
    ...caption,
    ...questionSince(session, line),
    notes: linesPlayedSince(session, sayLine?.line ?? line, 'note').map(({ sentence = '' }) => sentence),
    first: Math.max(from, view.steps - MAX_FRAMES),
    hasLines: true,
    isScripted: true,
    startsTask: session.goal()?.steps === 0,
  };
}

/**
 * A caption for the steps from `from` up to the moment of the session.
 *
 * @param {Session | RunCopy} session
 * @param {number} from
 * @param {SceneFacts | undefined} previous
 */
function generatedCaption(session, from, previous) {
  const { view } = session;
  const cut = cutAction(session, from, previous);
  return cut && { ...sceneCaption(cut.narration, view, from), memory: cut.memory };
}

/**
 * Lets the cluster go on for a scene.
 *
 * @param {Session} session
 * @param {SceneFacts | undefined} previous
 * @param {'news' | 'opening' | 'round'} extent up to the next notable event, the first election, or one round of
 *   heartbeats
 */
export function futureScene(session, previous, extent) {
  const { steps: from, now } = session.view;
  /** @type {Cut | undefined} */
  const cut = session.query((core) => core.cut_future(extent, previous?.memory));
  if (!cut) return undefined;
  const error = seekTo(session, { to: cut.to, now }, Infinity);
  return error === undefined ? sceneOfCut(cut, from, session.view) : undefined;
}

/**
 * The next scene among the steps that have happened. The run moves to its end.
 *
 * @param {RunCopy} run
 * @param {SceneFacts | undefined} previous
 * @param {object} past
 * @param {{ to: number, now: number }} past.end the last of these steps, and the time after it
 * @param {boolean} past.isScripted
 * @param {number} [past.line] of the script, at which the scene begins
 * @returns {SceneFacts | undefined}
 */
export function pastScene(run, previous, { end, isScripted, line = run.scriptPosition.next }) {
  const from = run.view.steps;
  /** @type {Cut | undefined} */
  const cut = run.query((core) => core.cut_past(end.to, previous?.memory));
  if (!cut) return undefined;
  // Cutting has moved the run, so its view is stale.
  run.refresh();
  const isLastScene = cut.to === end.to;
  if (isLastScene) run.waitUntil(end.now);
  return {
    ...sceneOfCut(cut, from, run.view),
    ...questionSince(run, line),
    hasLines: isScripted && line < run.scenario.lines.length,
    failure: run.scriptPosition.failed,
    isScripted,
  };
}

/**
 * What is left of a scene when the user acts in the middle of it. It has no question, ending or verdict, because
 * those belong to the old end, and it is no longer the script's scene, so no link or lecture names it.
 *
 * @param {Session} session at a step inside the scene
 * @param {SceneFacts | undefined} previous
 * @param {SceneFacts} scene
 * @returns {SceneFacts}
 */
export function shortenedScene(session, previous, scene) {
  const { view } = session;
  const { sentence, event, isState, cue, meanwhile, pointers, from, first, place, isIdle } = scene;
  const shortened = { ...plainScene(from, view), first, place, isIdle };
  // The caption of a script has no cue, since it describes its whole scene.
  const hasComeTrue = isIdle || (cue !== undefined && first + cue <= view.steps);
  if (hasComeTrue) return { ...shortened, sentence, event, isState, cue, meanwhile, pointers };

  const cut = cutAction(session, from, previous);
  return cut ? { ...shortened, ...sceneCaption(cut.narration, view, first), cue: undefined } : shortened;
}

/**
 * The lines of a kind that the script has played from a line on.
 *
 * @param {Session | RunCopy} run
 * @param {number} line
 * @param {'note' | 'ask'} wanted
 */
function linesPlayedSince({ outline, scriptPosition }, line, wanted) {
  return outline.lines.slice(line, scriptPosition.next).filter(({ kind, wait }) => kind === wanted && !wait);
}

/**
 * What the script has pointed at from a line on, and the error for its author if a target is missing.
 *
 * @param {Session | RunCopy} session
 * @param {number} line
 * @returns {Pick<SceneFacts, 'pointers' | 'failure'> | undefined}
 */
const pointersSince = (session, line) => session.query((core) => core.pointers_since(line));

/**
 * The first question that the script has asked from a line on. One about the future can't be graded yet.
 *
 * @param {Session | RunCopy} run
 * @param {number} line of the script
 */
function questionSince(run, line) {
  const asked = linesPlayedSince(run, line, 'ask').at(0)?.text;
  const question = asked && run.grade(asked);
  if (!question) return {};
  return { question, ungraded: question.is_now ? undefined : asked };
}
