// The admin commands that an operator can give a node, as menu entries.
//
// Names and sentences come from the protocol's vocabulary. An entry that makes no sense in the current view is disabled
// with a reason. The simulation checks the rest, and refuses with an error.

import { FULL_MEMBER, NON_MEMBER, PASSIVE_MEMBER, membershipOf } from './membership.js';
import { reword } from './names.js';
import { displayName, findLeader } from './selectors.js';

/** @typedef {import('./types.js').View} View */
/** @typedef {import('./types.js').Vocabulary} Vocabulary */
/** @typedef {import('./types.js').AdminCommandWord} AdminCommandWord */
/** @typedef {import('./types.js').NodeCard} NodeCard */
/** @typedef {import('./thing-actions.js').Action} Action */

/** What a command makes of the node that it names. @type {Record<string, number>} */
const RESULTS = { add: FULL_MEMBER, learn: PASSIVE_MEMBER, remove: NON_MEMBER };

/** The simulation runs at most this many nodes. */
const MAX_NODES = 16;

/**
 * The id of the next node that can start, if there is room for one.
 *
 * @param {View} view
 */
export const nextNodeId = (view) => (view.nodes.length < MAX_NODES ? `n${view.nodes.length + 1}` : undefined);

/**
 * @param {View} view
 * @returns {Action}
 */
export function startNodeAction(view) {
  const id = nextNodeId(view);
  return {
    label: `Start a new server${id ? `, ${id}` : ''}`,
    step: `start ${id}`,
    hint: 'It has an empty disk and is not a member yet.',
    disabledReason: id ? undefined : `${MAX_NODES} servers is the maximum`,
  };
}

/**
 * @param {NodeCard} card the node whose menu this is
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @returns {Action[]}
 */
export function operatorActions(card, view, vocabulary) {
  const leader = findLeader(view);
  return vocabulary.admin_commands.flatMap((command) => {
    const action = actionOf(command, card, view, vocabulary, leader);
    return action ? [{ ...action, hint: reword(command.sentence), section: command.section }] : [];
  });
}

/**
 * @param {AdminCommandWord} command
 * @param {NodeCard} card
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {NodeCard | undefined} leader
 * @returns {Action | undefined} undefined if only other nodes accept this command
 */
function actionOf(command, card, view, vocabulary, leader) {
  const { verb, label } = command;
  const isLeader = leader === card;
  const leaderless = leader ? undefined : 'no server leads';
  if (command.names === 'all') return { label: `${label}…`, form: 'members', disabledReason: leaderless };
  if (command.names === 'none') {
    if (command.leader_only && !isLeader) return undefined;
    const disabledReason = card.up ? whyRefused(verb, card, vocabulary) : `${card.id} is crashed`;
    return { label, step: `tell ${card.id} ${verb}`, disabledReason };
  }
  // In the leader's menu, "transfer" asks for the new leader. In another node's menu it means that node.
  if (verb === 'transfer' && isLeader) {
    const others = view.nodes.filter((each) => each !== card && membershipOf(card, each.id) === FULL_MEMBER);
    const choices = others.map(({ id }) => id);
    const disabledReason = choices.length > 0 ? undefined : 'there is no other member';
    return { label: `${label}…`, form: 'admin-command', step: `tell ${card.id} ${verb}`, choices, disabledReason };
  }
  return {
    label: verb === 'transfer' ? `${label} to ${displayName(view, card.id)}` : label,
    step: `tell ${leader?.id} ${verb} ${card.id}`,
    disabledReason: leaderless ?? whyNotNamed(command, card, vocabulary, leader),
  };
}

/**
 * Why a command to the leader cannot name this node.
 *
 * @param {AdminCommandWord} command
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 * @param {NodeCard | undefined} leader
 */
function whyNotNamed({ verb, names }, { id }, { membership_labels: labels }, leader) {
  if (!leader) return undefined;
  const membership = membershipOf(leader, id);
  if (RESULTS[verb] === membership) return `${id} already ${labels[membership]}`;
  if (names === 'member' && membership === NON_MEMBER) return `${id} ${labels[NON_MEMBER]}`;
  return verb === 'transfer' && membership !== FULL_MEMBER ? `${id} ${labels[membership]}` : undefined;
}

/**
 * Why this node cannot carry out a command.
 *
 * @param {string} verb
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 */
function whyRefused(verb, card, { membership_labels: labels }) {
  const { id, node } = card;
  const isLeader = node.mark === 'crown';
  const membership = membershipOf(card, id);
  switch (verb) {
    case 'campaign':
      if (isLeader) return `${id} leads`;
      return membership === FULL_MEMBER ? undefined : `${id} ${labels[membership]}`;
    case 'forget':
      if (isLeader) return `${id} leads`;
      return node.leader ? undefined : `${id} knows no leader`;
    case 'compact':
      return node.applied > (node.snapshot?.slot ?? 0) ? undefined : `${id} has applied nothing new`;
    case 'leave':
      return node.quorums.length > 1 ? undefined : 'no change is in progress';
    default:
      return undefined;
  }
}
