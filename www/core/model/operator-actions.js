// The admin commands that an operator can give a node, as menu entries.
//
// Names and sentences come from the protocol's vocabulary. An entry that makes no sense in the current view is disabled
// with a reason. The simulation checks the rest, and refuses with an error.

import { FULL_MEMBER, NON_MEMBER, PASSIVE_MEMBER, membershipOf } from './membership.js';
import { displayName, findLeader } from './selectors.js';
import { actionTexts } from './texts/actions.js';
import { localVocabulary } from './vocabulary.js';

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
 * @param {string} [tag] of a language
 * @returns {Action}
 */
export function startNodeAction(view, tag = 'en') {
  const { node: labels, hint, reason } = actionTexts(tag);
  const id = nextNodeId(view);
  return {
    label: id ? labels.startNamed({ node: id }) : labels.start,
    step: `start ${id}`,
    hint: hint.start,
    disabledReason: id ? undefined : reason.full({ count: MAX_NODES }),
  };
}

/**
 * @param {NodeCard} card the node whose menu this is
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {string} [tag] of a language
 * @returns {Action[]}
 */
export function operatorActions(card, view, vocabulary, tag = 'en') {
  const leader = findLeader(view);
  const local = localVocabulary(vocabulary, tag);
  return local.admin_commands.flatMap((command) => {
    const action = actionOf(command, card, view, local, leader, tag);
    return action ? [{ ...action, hint: command.sentence, section: command.section }] : [];
  });
}

/**
 * @param {AdminCommandWord} command
 * @param {NodeCard} card
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {NodeCard | undefined} leader
 * @param {string} tag
 * @returns {Action | undefined} undefined if only other nodes accept this command
 */
function actionOf(command, card, view, vocabulary, leader, tag) {
  const { node: labels, reason } = actionTexts(tag);
  const { verb, label } = command;
  const isLeader = leader === card;
  const leaderless = leader ? undefined : reason.leaderless;
  if (command.names === 'all')
    return { label: labels.withForm({ label }), form: 'members', disabledReason: leaderless };
  if (command.names === 'none') {
    if (command.leader_only && !isLeader) return undefined;
    const disabledReason = card.up ? whyRefused(verb, card, vocabulary, tag) : reason.crashed({ node: card.id });
    return { label, step: `tell ${card.id} ${verb}`, disabledReason };
  }
  // In the leader's menu, "transfer" asks for the new leader. In another node's menu it means that node.
  if (verb === 'transfer' && isLeader) {
    const others = view.nodes.filter((each) => each !== card && membershipOf(card, each.id) === FULL_MEMBER);
    const choices = others.map(({ id }) => id);
    const disabledReason = choices.length > 0 ? undefined : reason.onlyMember;
    return {
      label: labels.withForm({ label }),
      form: 'admin-command',
      step: `tell ${card.id} ${verb}`,
      choices,
      disabledReason,
    };
  }
  return {
    label: verb === 'transfer' ? labels.transfer({ node: displayName(view, card.id, tag) }) : label,
    step: `tell ${leader?.id} ${verb} ${card.id}`,
    disabledReason: leaderless ?? whyNotNamed(command, card, vocabulary, leader, tag),
  };
}

/**
 * Why a command to the leader cannot name this node.
 *
 * @param {AdminCommandWord} command
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 * @param {NodeCard | undefined} leader
 * @param {string} tag
 */
function whyNotNamed({ verb, names }, { id }, { membership_labels: labels }, leader, tag) {
  if (!leader) return undefined;
  const membership = membershipOf(leader, id);
  const { reason } = actionTexts(tag);
  const values = { node: id, membership: labels[membership] };
  if (RESULTS[verb] === membership) return reason.sameMembership(values);
  if (names === 'member' && membership === NON_MEMBER) return reason.membership(values);
  return verb === 'transfer' && membership !== FULL_MEMBER ? reason.membership(values) : undefined;
}

/**
 * Why this node cannot carry out a command.
 *
 * @param {string} verb
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 * @param {string} tag
 */
function whyRefused(verb, card, { membership_labels: labels }, tag) {
  const { reason } = actionTexts(tag);
  const { id, node } = card;
  const isLeader = node.mark === 'crown';
  const membership = membershipOf(card, id);
  switch (verb) {
    case 'campaign':
      if (isLeader) return reason.leads({ node: id });
      return membership === FULL_MEMBER ? undefined : reason.membership({ node: id, membership: labels[membership] });
    case 'forget':
      if (isLeader) return reason.leads({ node: id });
      return node.leader ? undefined : reason.knowsNoLeader({ node: id });
    case 'compact':
      return node.applied > (node.snapshot?.slot ?? 0) ? undefined : reason.nothingApplied({ node: id });
    case 'leave':
      return node.quorums.length > 1 ? undefined : reason.noChange;
    default:
      return undefined;
  }
}
