// Finds where the next scene of a run ends, and what it says: in steps that have happened, or by letting the cluster go on.
//
// All of this is synchronous and knows no clock. So no action of the reader can fall into it, and two windows that do the
// same get the same scenes.

import {
  CAMPAIGN,
  COMPLETED,
  MAJOR,
  MINOR,
  findHighlight,
  inWords,
  isInterference,
  partsOf,
  remember,
  sayingOf,
} from './highlights.js';
import { isRunning, isStuck, reachedBy, reachesMajority, situation, waitingClient } from './situation.js';

/** @typedef {import('../app/session.js').Session} Session */
/** @typedef {import('../app/wasm.js').Core} Core */
/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('./highlights.js').Event} Event */
/** @typedef {import('./highlights.js').Highlight} Highlight */
/** @typedef {import('./highlights.js').Memory} Memory */

/**
 * Why the consequences of an action end. `stuck`: there is no majority. `slow` and `busy`: a bound is reached. `held`: a task
 * holds time still.
 *
 * @typedef {'calm' | 'stuck' | 'slow' | 'busy' | 'solved' | 'broken' | 'held'} Ending
 */

/**
 * A scene without its frames. `news` is its first step that is no routine, and `step` the one that its sentence tells.
 *
 * @typedef {ReturnType<typeof inWords> & { to: number, memory: Memory, ending?: Ending, news?: number, step?: number, isState: boolean }} Told
 */

/** The consequences of an action end after this many scenes, */
export const MAX_SCENES = 20;
/** or if nothing has mattered for this many seconds of the cluster's time. */
export const MAX_QUIET = 3;
/** No scene has more steps. */
const MAX_STEPS = 4000;
/** A round of heartbeats ends after this many steps, even if the next one has begun. */
const MAX_ROUND = 60;

/** In the memory, once requests have had to wait for their turn. */
const QUEUE = 'queue';

/** Several of these at the same instant share a scene. */
const SHARED = /^(?:crashed|restarted|started|resumed|links-|message-lost|election-started|pre-vote-started)/;

/** The steps that a reader can take on the stage, after `at` or `when`. */
const STEP_AFTER_WAIT =
  / (?:crash|restart|pause|resume|timeout|put|get|delete|isolate|partition|cut|heal|drop|deliver)\b/;

/** @param {Core} core */
export const viewOf = (core) => /** @type {View} */ (core.view(undefined));

/** Moves the simulation to a step that has happened. @param {Core} core @param {number} step */
export function seek(core, step) {
  core.start_seek('steps', step);
  while (core.continue_seek(1e6) === undefined);
}

/** @param {View} view @returns {Memory} */
export const freshMemory = ({ committed }) => ({ told: [], committed });

/** @param {Highlight | undefined} highlight @param {View} before @param {View} view at the end @param {Memory} memory @returns {Told} */
function tell(highlight, before, view, memory) {
  const saying = highlight ? sayingOf(highlight, before, view) : situation(view);
  return {
    ...inWords(saying, view),
    to: view.steps,
    memory: highlight ? remember(memory, highlight) : memory,
    step: highlight?.view.steps,
    isState: !highlight || highlight.rank < MAJOR,
  };
}

/**
 * With which frame of a scene its sentence becomes true, and how things stand until then if that does not change.
 *
 * @param {Pick<Told, 'step'>} told
 * @param {View[]} views one for each frame
 */
export function cueOf({ step }, views) {
  const states = views.map((view) => JSON.stringify(situation(view)));
  const lastOther = states.map((state) => state === states.at(-1)).lastIndexOf(false);
  const cue = Math.max(1, step === undefined ? lastOther + 1 : step - views[0].steps);
  const holds = states.slice(0, cue).every((state) => state === states[0]);
  return cue < views.length ? { cue, meanwhile: holds ? inWords(situation(views[0]), views[0]) : undefined } : {};
}

/** @param {View} view */
const hasQueue = ({ clients }) => clients.some(({ queued }) => queued > 0);

/**
 * The scene of these events, whatever else they contain.
 *
 * @param {Event[]} events
 * @param {View} before
 * @param {View} view after them
 * @param {() => string} script of the run
 */
export function tellEvents(events, before, view, script) {
  const memory = freshMemory(view);
  const highlight = findHighlight(events, view, memory, false);
  if (highlight) return { ...tell(highlight, before, view, memory), isState: false };
  // A request that waits for its turn causes no event.
  const client = view.clients.find(({ queued }, at) => queued > before.clients[at]?.queued);
  const requests = client
    ? [...script().matchAll(RegExp(`^(?:at \\S+ )?(put|get|delete) ${client.id} (.*)`, 'gm'))]
    : [];
  const request = requests.at(-1)?.slice(1).join(' ');
  const saying = request ? { kind: 'queued', who: client?.id, values: partsOf(request) } : { kind: 'later' };
  return { ...inWords(saying, view), memory };
}

/**
 * The next scene among steps that have happened. It moves the simulation anywhere up to `end`.
 *
 * @param {Core} core at the start of the scene
 * @param {number} end a number of steps
 * @param {Memory} memory
 * @returns {Told}
 */
export function tellPast(core, end, memory) {
  const before = viewOf(core);
  let { steps, event_count: count } = before;
  /** @type {Highlight | undefined} */
  let best;
  /** Whether the steps after `best` still belong to its scene. */
  let isOpen = true;
  let news;
  const last = Math.min(end, steps + MAX_STEPS);
  for (; steps < last; steps += 1) {
    seek(core, steps + 1);
    const all = /** @type {Event[]} */ (core.events(count));
    count = all.at(-1)?.number ?? count;
    const isMajor = best !== undefined && best.rank >= MAJOR;
    if (isMajor && all.some(({ at }) => at !== best?.event.at)) break;
    const events = all.filter(({ weight }) => weight !== 'detail');
    if (events.length === 0) continue;
    news ??= steps + 1;
    const found = /** @type {Highlight} */ (findHighlight(events, viewOf(core), memory, true));
    const isNew = isInterference(events) || found.event.kind === 'request-sent';
    if (best && isMajor) {
      if (SHARED.test(found.event.kind) && found.event.kind === best.event.kind && isNew) {
        best = { ...best, event: found.event, view: found.view, events: [...best.events, ...events] };
      } else if (isNew) break;
      else if (found.rank >= MINOR) {
        isOpen = false;
        break;
      }
    } else if (best && isInterference(events)) break;
    else if (found.rank >= (best?.rank ?? MINOR)) {
      best = found;
      isOpen = found.rank < MAJOR || COMPLETED.includes(found.event.kind);
    }
  }
  seek(core, best && !isOpen ? best.view.steps : steps);
  const view = viewOf(core);
  // What is left of a run that has long been quiet is no news.
  const isStale = best && best.rank < MAJOR && steps === end && view.now > best.event.at;
  return { ...tell(isStale ? undefined : best, before, view, memory), news };
}

/** @param {View} view */
const inFlight = ({ messages }) => messages.filter(({ lost, held }) => lost === undefined && !held);

/**
 * Whether nothing but routine is left: every timer has started again since all that was under way has arrived, and no
 * leader has entries left to send.
 *
 * @param {View} view
 * @param {number} since when the last message of the scene before has arrived
 */
function isAtRest(view, since) {
  const isDone = (/** @type {View['nodes'][number]} */ { id, timers, unflushed, node }) =>
    unflushed === 0 &&
    timers.every(({ started }) => started > since) &&
    !node.peers.some(
      (peer) => node.mark === 'crown' && peer.matched < node.last_slot && reachedBy(view, id).includes(peer.node),
    );
  return inFlight(view).length === 0 && view.nodes.filter(isRunning).every(isDone);
}

/** Whether a node tries to lead, and could succeed. @param {View} view @param {View['nodes'][number]} card */
const isSeeking = (view, card) => isRunning(card) && card.node.mark === 'seeking' && reachesMajority(view, card.id);

/**
 * Lets the cluster go on until something matters, or until it rests.
 *
 * @param {Core} core
 * @param {Memory} memory
 * @param {object} [options]
 * @param {() => boolean} [options.isSolved] if a task is open
 * @param {boolean} [options.isRound] whether one round of heartbeats is enough
 * @param {boolean} [options.isOpening] whether it is the first scene, which shows a whole election
 * @returns {Told}
 */
export function tellFuture(core, memory, { isSolved, isRound, isOpening } = {}) {
  const before = viewOf(core);
  const since = Math.max(before.now, ...inFlight(before).map(({ arrives }) => arrives));
  let view = before;
  // Of several requests in a row, only the answers are told, up to the last one.
  if (hasQueue(before) && !memory.told.includes(QUEUE)) memory = { ...memory, told: [...memory.told, QUEUE] };
  const isBrief = before.traffic || memory.told.includes(QUEUE);
  /** @type {number | undefined} */
  let news;
  /** @type {(ending: Ending | undefined, highlight?: Highlight) => Told} */
  const end = (ending, highlight) => ({ ...tell(highlight, before, view, memory), ending, news });
  while (view.due !== undefined && core.step()) {
    const events = /** @type {Event[]} */ (core.events(view.event_count));
    view = viewOf(core);
    const found = findHighlight(events, view, memory, isBrief);
    if (found?.rank) news ??= view.steps;
    if (found?.event.kind === 'violation') return end('broken', found);
    if (isSolved?.()) return end('solved', found && found.rank > 1 ? found : undefined);
    const isElection = found?.rank === CAMPAIGN && isOpening && !isStuck(view);
    if (found && found.rank >= MAJOR && !isElection) return end(undefined, found);
    const steps = view.steps - before.steps;
    if (isRound && (inFlight(view).length === 0 || steps >= MAX_ROUND)) break;
    const isLate = view.now - before.now >= MAX_QUIET * 1e6 || steps >= MAX_STEPS;
    if (!isLate && !isAtRest(view, since)) continue;
    const waits = waitingClient(view) !== undefined;
    if (isStuck(view)) {
      // A task can ask for a client that waits.
      if (isLate || !(waits && isSolved)) break;
    } else if (waits || view.nodes.some((card) => isSeeking(view, card))) {
      if (isLate) return end('slow');
    } else if (isLate || !view.traffic) break;
  }
  return end(isStuck(view) ? 'stuck' : 'calm');
}

/** What the script has left no longer fits a run that somebody has changed. A task keeps its lines. @param {Session} session */
export function leaveScript(session) {
  if (session.goal()?.shows_solution !== false) session.query((core) => core.end_script());
}

/**
 * Whether the task of a scenario holds time still. It does if its solution takes two steps at the same instant, which the
 * reader could not do otherwise.
 *
 * @param {string} scenario as the simulation writes it
 */
export function holdsTime(scenario) {
  const lines = scenario.split('\n');
  const start = lines.indexOf('solution');
  const solution = start < 0 ? [] : lines.slice(start + 1, lines.indexOf("'''", start));
  const moves = solution.filter((line) => /^(?!(?:say|note|ask|expect|hint|limit) )\w/.test(line));
  const steps = moves.flatMap((line) =>
    /^(?:at|when) /.test(line) ? ['settle', ...(STEP_AFTER_WAIT.test(line) ? [line] : [])] : line,
  );
  return steps.some((step, at) => at > 0 && step !== 'settle' && steps[at - 1] !== 'settle');
}
