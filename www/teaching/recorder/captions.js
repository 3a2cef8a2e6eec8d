// The prewritten caption of a recorded scene: the action, and what has come of it. Both are read from the views before
// and after the scene, so the caption is true of the picture in which the scene ends.

import { contentText } from '../../core/model/commands.js';
import { joinSentences } from '../../core/model/punctuation.js';
import { findLeader } from '../../core/model/selectors.js';
import { lengthOf } from '../../core/model/text-length.js';
import { frameOf } from '../../views/stage/frame.js';
import { recorderTexts } from './texts.js';

/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {import('../../core/model/types.js').NodeCard} NodeCard */
/** @typedef {import('../../core/texts/messages.js').Values} Values */
/** @typedef {ReturnType<typeof recorderTexts>} Words */

/**
 * The text of a step, with its parts if it is a valid one.
 *
 * @typedef {{ text: string } & Partial<import('../../core/model/types.js').StepParts>} Step
 */

/** @typedef {{ step: Step, isHeld?: boolean }} Scene a held scene ends right after its step, before any time passes */
/** @typedef {{ kind: keyof Words['outcomes'], values: Values }} Outcome */

/** A second consequence is told only if the caption stays this short. */
const MAX_LENGTH_WITH_TWO_CHANGES = 64;

/** @type {(kind: Outcome['kind'], values?: Values) => Outcome} */
const outcome = (kind, values = {}) => ({ kind, values });

/** @type {(message: string | ((values: any) => string), values: Values) => string} */
const word = (message, values) => (typeof message === 'string' ? message : message(values));

/** @param {NodeCard | undefined} card */
const termOf = (card) => card?.node.epoch?.number ?? 0;

/** @param {NodeCard} card */
const isLeading = ({ up, node }) => up && node.mark === 'crown';

/**
 * @param {Step} step
 * @param {View} before
 */
const crashesLeader = ({ verb, arguments: [id = ''] = [] }, before) =>
  verb === 'crash' && findLeader(before)?.id === id && !before.overtaken?.includes(id);

/**
 * Whether a node follows a leader, in that one's term.
 *
 * @param {View} view
 * @param {string} id
 * @param {string} leader
 */
function follows({ nodes }, id, leader) {
  const card = nodes.find((each) => each.id === id);
  const leaderCard = nodes.find((each) => each.id === leader);
  return card?.node.role === 'follower' && termOf(card) === termOf(leaderCard) && card.node.leader === leader;
}

/**
 * The sides of a partition, the smallest first. The nodes that the step does not name form one more side.
 *
 * @param {string[][]} groups
 * @param {View} view
 */
function sidesOf(groups, { nodes }) {
  const named = groups.flat();
  const others = nodes.map(({ id }) => id).filter((id) => !named.includes(id));
  const sides = others.length > 0 ? [...groups, others] : [...groups];
  return sides.sort((a, b) => a.length - b.length);
}

/**
 * What a step is called on its card, and its sentence. A step that has no words of its own appears as it was typed.
 *
 * @param {Step} step
 * @param {View} before
 * @param {string} tag of a language
 * @returns {{ label: string, sentence: string }}
 */
export function describeStep(step, before, tag) {
  const { steps } = recorderTexts(tag);
  const { text, verb, arguments: args = [], link, groups } = step;
  const describe = (/** @type {keyof Words['steps']} */ kind, /** @type {Values} */ values = {}) => ({
    label: word(steps[kind].label, values),
    sentence: word(steps[kind].sentence, values),
  });
  if (text === '') return describe('wait');
  const asTyped = describe('asTyped', { step: text });
  // The first argument is the node or the client that the step is about.
  const [node = '', ...details] = args;
  switch (verb) {
    case 'crash':
      return describe(verb, { node, leads: crashesLeader(step, before) });
    case 'restart':
    case 'pause':
    case 'isolate':
      return describe(verb, { node });
    case 'resume':
      return describe(node ? verb : 'resumeAll', { node });
    case 'timeout': {
      const [timer] = details;
      return describe(timer === undefined ? verb : 'timer', { node, timer });
    }
    case 'partition': {
      if (!groups) return asTyped;
      const sides = sidesOf(groups, before);
      if (sides.length > 2) return describe('splitInMore', { count: sides.length });
      const [smaller, larger] = sides;
      return larger ? describe('splitInTwo', { smaller, larger }) : describe('healAll');
    }
    case 'heal':
    case 'cut': {
      const isForAllLinks = node === '' || node === 'all';
      if (isForAllLinks) return describe(`${verb}All`);
      if (!link) return asTyped;
      return describe(link.is_one_way ? `${verb}OneWay` : verb, { from: link.from, to: link.to });
    }
    case 'deliver':
    case 'drop':
    case 'duplicate':
    case 'delay':
      return link ? describe(verb, { from: link.from, to: link.to }) : asTyped;
    case 'put': {
      const [key, value] = details;
      return describe(verb, { entry: `${key}=${value}` });
    }
    case 'get':
    case 'delete': {
      const [key] = details;
      return describe(verb, { key });
    }
    default:
      return asTyped;
  }
}

/**
 * What has become of the request that this step has sent.
 *
 * @param {Step} step
 * @param {View} before
 * @param {View} after
 */
function findClientOutcome({ verb, arguments: [id] = [] }, before, after) {
  const isClientStep = before.clients.some((each) => each.id === id);
  const client = after.clients.find((each) => each.id === id);
  if (!isClientStep || !client) return undefined;
  const { last, running, queued } = client;
  if (!last || running || queued > 0) return outcome('noAnswer');
  if (!last.ok) return outcome('notFound');
  if (verb === 'get') return outcome('found', { value: last.answer.replaceAll('"', '') });
  // The client has tried a deposed leader first, whose copy is still in the picture.
  const deposed = after.nodes.find(
    (card) =>
      isLeading(card) &&
      card.id !== client.leader &&
      card.node.slots.some(({ text, committed }) => !committed && text === last.text),
  );
  if (deposed && client.leader) return outcome('retried', { deposed: deposed.id, leader: client.leader });
  return outcome('committed');
}

/**
 * Whether a node has removed or replaced an entry that it had.
 *
 * @param {NodeCard} old
 * @param {NodeCard} card the same node later
 */
function hasLostEntries(old, { node }) {
  return old.node.slots.some(({ index, digest }) => {
    if (index > node.last_slot) return true;
    // A view has only the newest entries, so one that is missing here need not be gone.
    const current = node.slots.find((slot) => slot.index === index);
    return current !== undefined && current.digest !== digest;
  });
}

/**
 * What has changed in the cluster, the most important first.
 *
 * @param {View} before
 * @param {View} after with the same nodes
 */
function findChanges(before, after) {
  /** @param {(old: NodeCard, card: NodeCard) => boolean} test gets a node before and after the scene */
  const idsWhere = (test) => after.nodes.filter((card, i) => test(before.nodes[i], card)).map(({ id }) => id);
  const leader = findLeader(after);
  const changes = [];

  if (leader) {
    const termHadLeader = before.nodes.some((old) => isLeading(old) && termOf(old) === termOf(leader));
    if (!termHadLeader) changes.push(outcome('wins', { node: leader.id, term: termOf(leader) }));
  }
  const [steppedDown] = idsWhere((old, card) => isLeading(old) && card.up && !isLeading(card));
  if (steppedDown) changes.push(outcome('stepsDown', { node: steppedDown }));
  const lostEntries = idsWhere(hasLostEntries);
  if (lostEntries.length > 0) changes.push(outcome('loses', { nodes: lostEntries }));
  if (!leader) return [...changes, outcome('noLeader')];

  // Of several entries that are committed, the caption names only the last one, and only if it is a write.
  if (after.committed > before.committed) {
    const entry = leader.node.slots.find(({ index }) => index === after.committed);
    if (entry?.content?.type === 'put') changes.push(outcome('commits', { entry: contentText(entry) }));
  }
  const caughtUp = idsWhere((old, card) => {
    const lackedCommittedEntries = old.node.last_slot < before.committed;
    return lackedCommittedEntries && card.node.last_slot === leader.node.last_slot;
  });
  if (caughtUp.length > 0 && lostEntries.length === 0) changes.push(outcome('catchesUp', { nodes: caughtUp }));
  return changes;
}

/**
 * What to say about a leader if nothing has changed.
 *
 * @param {NodeCard} leader
 * @param {View} view
 */
function stateOfLeader({ id, paused }, view) {
  // An overtaken leader has lost its majority, and another node is in a later term already.
  if (paused || view.overtaken?.includes(id)) return outcome('believes', { node: id });
  // This one has only lost its majority so far.
  const lacksMajority = frameOf(view).nodes.some((node) => node.id === id && node.isDeposed);
  return outcome(lacksMajority ? 'leadsAlone' : 'stillLeads', { node: id });
}

/**
 * The one or two most important consequences of a scene.
 *
 * @param {Scene} scene
 * @param {View} before
 * @param {View} after
 * @returns {Outcome[]}
 */
function findOutcomes({ step, isHeld }, before, after) {
  // The cluster has had no time to react, so a consequence such as "no answer" or "no leader" would be premature.
  if (isHeld) return [];
  const clientOutcome = findClientOutcome(step, before, after);
  if (clientOutcome) return [clientOutcome];

  const changes = findChanges(before, after);
  const returning = step.verb === 'restart' || step.verb === 'resume' ? step.arguments?.[0] : undefined;
  if (changes.length === 0) {
    // `findChanges` always reports a missing leader, so there is one.
    const leader = /** @type {NodeCard} */ (findLeader(after));
    if (returning && follows(after, returning, leader.id)) return [outcome('follows', { leader: leader.id })];
    return [stateOfLeader(leader, after)];
  }
  const subjects = Object.values(changes[0].values).flat();
  const rejoins = changes[0].kind === 'catchesUp' && subjects.every((id) => id === returning);
  return rejoins ? [outcome('rejoins')] : changes.slice(0, 2);
}

/**
 * What the caption of a scene reports, in a form that depends on no wording. Stored drafts contain it, so a change to
 * this form, or to the name of an outcome or the order of its values, outdates their captions.
 *
 * @param {Scene} scene
 * @param {View} before
 * @param {View} after
 */
export function factsOf(scene, before, after) {
  const facts = findOutcomes(scene, before, after).map(({ kind, values }) =>
    [kind, ...Object.values(values)].join(' '),
  );
  if (crashesLeader(scene.step, before)) facts.unshift('leaderCrashes');
  return facts.join('; ');
}

/**
 * The action of a scene, followed by its most important consequences.
 *
 * @param {Scene} scene
 * @param {View} before the view before the step
 * @param {View} after the view in which the scene ends
 * @param {string} tag of a language
 */
export function writeCaption(scene, before, after, tag) {
  const { outcomes } = recorderTexts(tag);
  const action = describeStep(scene.step, before, tag).sentence;
  const [main, second] = findOutcomes(scene, before, after);
  if (!main) return action;
  // If the consequence is about the node that comes back, one sentence says both.
  if (main.kind === 'follows' || main.kind === 'rejoins') {
    const { verb, arguments: [node] = [] } = scene.step;
    return word(outcomes[main.kind], { ...main.values, verb, node });
  }

  const caption = joinSentences([action, word(outcomes[main.kind], main.values)], tag);
  if (!second) return caption;
  const longCaption = joinSentences([caption, word(outcomes[second.kind], second.values)], tag);
  return lengthOf(longCaption) <= MAX_LENGTH_WITH_TWO_CHANGES ? longCaption : caption;
}
