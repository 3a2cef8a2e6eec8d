// The prewritten caption of a recorded scene: the action, and what has come of it. Both are read from the views before
// and after the scene, so the caption is true of the picture in which the scene ends.

import { findLeader } from '../model/selectors.js';
import { frameOf, requestText } from '../stage/frame.js';

/** @typedef {import('../model/types.js').View} View */
/** @typedef {import('../model/types.js').NodeCard} NodeCard */
/** @typedef {import('./texts.js').Words} Words */

/**
 * The text of a step, with its parts if it is a valid one.
 *
 * @typedef {{ text: string } & Partial<import('../model/types.js').StepParts>} Step
 */

/** A second consequence is told only if the caption stays this short. */
const SHORT = 64;

/** @param {NodeCard | undefined} card */
const termOf = (card) => card?.node.epoch?.number ?? 0;

/** @param {NodeCard} card */
const isLeading = ({ up, node }) => up && node.mark === 'crown';

/**
 * Whether a node follows a leader, in that one's term.
 *
 * @param {View} view
 * @param {string} id
 * @param {string} leader
 */
function follows({ nodes }, id, leader) {
  const [one, other] = [id, leader].map((name) => nodes.find((card) => card.id === name));
  return one?.node.role === 'follower' && termOf(one) === termOf(other) && one.node.leader === leader;
}

/**
 * What a step is called on its card, and its sentence.
 *
 * @param {Step} step
 * @param {View} before
 * @param {Words} words
 * @returns {string[]}
 */
export function describeStep({ text, verb, arguments: [first = '', ...rest] = [], link, groups }, before, { steps }) {
  if (text === '') return steps.wait;
  const asTyped = [text, `${text}.`];
  switch (verb) {
    case 'crash':
      return steps.crash(first, findLeader(before)?.id === first && !before.overtaken?.includes(first));
    case 'restart':
    case 'pause':
    case 'isolate':
      return steps[verb](first);
    case 'resume':
      return first ? steps.resume(first) : steps.resumeAll;
    case 'timeout':
      return rest.length > 0 ? steps.timer(first, rest[0]) : steps.timeout(first);
    case 'partition': {
      if (!groups) return asTyped;
      const others = before.nodes.map(({ id }) => id).filter((id) => !groups.flat().includes(id));
      const sides = [...groups, ...(others.length > 0 ? [others] : [])].sort((a, b) => a.length - b.length);
      return sides.length > 1 ? steps.partition(sides) : steps.healAll;
    }
    case 'heal':
    case 'cut':
      if (first === '' || first === 'all') return verb === 'heal' ? steps.healAll : steps.cutAll;
      return link
        ? steps[link.is_one_way ? /** @type {const} */ (`${verb}OneWay`) : verb](link.from, link.to)
        : asTyped;
    case 'deliver':
    case 'drop':
    case 'duplicate':
    case 'delay':
      return link ? steps[verb](link.from, link.to) : asTyped;
    case 'put':
      return steps.put(`${rest[0]}=${rest[1]}`);
    case 'get':
    case 'delete':
      return steps[verb](rest[0]);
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
 * @param {Words} words
 */
function describeAnswer({ verb, arguments: [id] = [] }, before, after, { outcomes }) {
  const [earlier, client] = [before, after].map(({ clients }) => clients.find((each) => each.id === id));
  if (!earlier || !client) return undefined;
  const { last, running, queued } = client;
  if (!last || running || queued > 0) return outcomes.noAnswer;
  if (!last.ok) return outcomes.notFound;
  if (verb === 'get') return outcomes.found(last.answer.replaceAll('"', ''));
  // The client has tried a deposed leader first, whose copy is still in the picture.
  const deposed = after.nodes.find(
    (card) =>
      isLeading(card) &&
      card.id !== client.leader &&
      card.node.slots.some(({ text, committed }) => !committed && text === last.text),
  );
  return deposed && client.leader ? outcomes.retried(deposed.id, client.leader) : outcomes.committed;
}

/**
 * What has changed in the cluster, the most important first.
 *
 * @param {View} before
 * @param {View} after
 * @param {Words} words
 */
function describeChanges(before, after, { outcomes }) {
  const leader = findLeader(after);
  const pairs = after.nodes.map((card, at) => ({ card, old: before.nodes[at] }));
  const isNew = leader && !before.nodes.some((old) => isLeading(old) && termOf(old) === termOf(leader));
  const changes = isNew ? [outcomes.wins(leader.id, termOf(leader))] : [];
  const down = pairs.find(({ card, old }) => isLeading(old) && card.up && !isLeading(card));
  if (down) changes.push(outcomes.stepsDown(down.card.id));
  const losers = pairs.filter(({ card: { node }, old }) =>
    old.node.slots.some(({ index, digest }) => {
      const now = node.slots.find((slot) => slot.index === index);
      return index > node.last_slot || (now !== undefined && now.digest !== digest);
    }),
  );
  if (losers.length > 0) changes.push(outcomes.loses(losers.map(({ card }) => card.id)));
  if (!leader) return [...changes, outcomes.noLeader];
  const committed = leader.node.slots.find(({ index }) => index === after.committed && index > before.committed);
  const isWrite = committed?.text.startsWith('put ');
  const caughtUp = pairs.filter(
    ({ card, old }) => old.node.last_slot < before.committed && card.node.last_slot === leader.node.last_slot,
  );
  return [
    ...changes,
    ...(committed && isWrite ? [outcomes.commits(requestText(committed.text))] : []),
    ...(caughtUp.length > 0 && losers.length === 0 ? [outcomes.catchesUp(caughtUp.map(({ card }) => card.id))] : []),
  ];
}

/**
 * @param {{ step: Step, isHeld?: boolean }} scene
 * @param {View} before
 * @param {View} after
 * @param {Words} words
 */
export function writeCaption({ step, isHeld }, before, after, words) {
  const [, action] = describeStep(step, before, words);
  if (isHeld) return action;
  const answer = describeAnswer(step, before, after, words);
  if (answer) return `${action} ${answer}`;
  const [first, second] = describeChanges(before, after, words);
  const subject = step.verb === 'restart' || step.verb === 'resume' ? step.arguments?.[0] : undefined;
  if (subject && first === words.outcomes.catchesUp([subject])) return words.outcomes.rejoins(action);
  // Without a change there is a leader, and it has led before.
  const id = findLeader(after)?.id ?? '';
  if (subject && !first && follows(after, subject, id)) return words.outcomes.follows(action, id);
  const isAlone = frameOf(after).nodes.some((node) => node.id === id && node.isDeposed);
  const isBelief = findLeader(after)?.paused || after.overtaken?.includes(id);
  const caption = `${action} ${first ?? words.outcomes[isBelief ? 'believes' : isAlone ? 'leadsAlone' : 'stillLeads'](id)}`;
  return second && `${caption} ${second}`.length <= SHORT ? `${caption} ${second}` : caption;
}
