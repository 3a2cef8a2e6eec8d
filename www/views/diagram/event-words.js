// Words an event of a run as a scene of the stage does, for captions, lists and diagrams.
//
// What a sentence claims, such as "a majority votes", depends on the cluster just after the event. So the simulation
// replays that step on a copy, and since that takes time, its answers are kept.

import { englishCaption } from '../story/words.js';
import { hasReaction } from '../../core/texts/by-kind.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { violationValues } from '../../core/texts/violations.js';

/** @typedef {import('../../core/session/session.js').Session} Session */
/** @typedef {import('../../core/model/types.js').EventLine} EventLine */
/** @typedef {import('../../core/model/types.js').Caption} Caption */

/**
 * What `step_sayings` knows about the events of a step that are more than details.
 *
 * @typedef {object} StepCaptions
 * @property {number} [main] the number of the event that a scene of this step tells
 * @property {{ number: number, saying: Caption }[]} events
 */

/** More than a session has events, so that a list never pushes out its own rows. */
const MAX_KEPT = 2000;

/**
 * The steps that have been read in the current branch of each session, by the keys of their events.
 *
 * @type {WeakMap<Session, { source: string, steps: Map<string, StepCaptions> }>}
 */
const kept = new WeakMap();

/**
 * The number alone is not enough, because a branch can lose its end and go on in another way.
 *
 * @param {Pick<EventLine, 'number' | 'at' | 'text'>} event
 */
const keyOf = ({ number, at, text }) => `${number} ${at} ${text}`;

/** @param {Session} session */
function keptSteps(session) {
  const source = `${session.runId} ${session.view.timeline.branch}`;
  const known = kept.get(session);
  if (known?.source === source) return known.steps;
  /** @type {Map<string, StepCaptions>} */
  const steps = new Map();
  kept.set(session, { source, steps });
  return steps;
}

/**
 * @param {Session} session
 * @param {EventLine} event
 * @returns {StepCaptions | undefined} undefined for a detail, and while the session travels
 */
function readStep(session, event) {
  if (event.weight === 'detail') return undefined;
  const { number, at } = event;
  const steps = keptSteps(session);
  const known = steps.get(keyOf(event));
  if (known) return known;
  /** @type {StepCaptions | undefined} */
  const step = session.query((core) => core.step_sayings(number, at));
  if (!step) return undefined;
  for (const each of step.events) steps.set(keyOf({ number: each.number, at, text: each.saying.text }), step);
  for (const oldest of steps.keys()) {
    if (steps.size <= MAX_KEPT) break;
    steps.delete(oldest);
  }
  return step;
}

/**
 * An event as a whole sentence. Ask for several events in their order, which needs only one replay.
 *
 * @param {Session} session
 * @param {EventLine} event of its current branch
 * @param {Pick<import('../../core/texts/languages.js').Language, 'translate'>} [language]
 */
export function wordEvent(session, event, language = ENGLISH) {
  if (hasReaction(event)) {
    // A caption would leave the reaction out, so English gets the event's own text, as for a kind without a template.
    const { sentence, event: source } = englishCaption({ ...event, kind: 'note' }, session.view);
    return language.translate(sentence, { ...source, kind: event.kind });
  }
  const caption = readStep(session, event)?.events.find(({ number }) => number === event.number)?.saying;
  const words = englishCaption(caption ?? event, session.view);
  return language.translate(words.sentence, words.event);
}

/**
 * The first violation of a run as a sentence, also after the session has forgotten its event.
 *
 * @param {Session} session
 * @param {import('../../core/model/types.js').ViolationCard} violation
 * @param {Pick<import('../../core/texts/languages.js').Language, 'translate'>} [language]
 */
export function wordViolation(session, violation, language = ENGLISH) {
  const { invariant, at, text } = violation;
  const sameTime = session.events.filter((event) => event.kind === 'violation' && event.at === at);
  const event = sameTime.find(({ values }) => values.invariant === invariant);
  if (event) return wordEvent(session, event, language);
  const values = /** @type {Caption['values']} */ ({ invariant, ...violationValues(violation) });
  const words = englishCaption({ kind: 'broken', values, text }, session.view);
  return language.translate(words.sentence, words.event);
}

/**
 * Of the events that one step has caused, the one that a scene would tell: the election, and not the vote that wins it.
 *
 * @param {Session} session
 * @param {EventLine} event any of them
 * @param {EventLine[]} events among which to look
 */
export function mainEventOf(session, event, events) {
  const main = readStep(session, event)?.main;
  return events.find(({ number }) => number === main) ?? event;
}
