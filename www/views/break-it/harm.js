// Says which write a broken guarantee harms. The simulation's own message knows entries only by their indexes.
//
// By the same criteria, `src/bug_search/shrink/harm.rs` makes the search prefer runs that have such a write.

import { commandLabel, contentText, keyOf } from '../../core/model/commands.js';
import { displayName } from '../../core/model/selectors.js';

/** @typedef {import('../../core/model/types.js').View} View */
/** @typedef {NonNullable<View['violation']>} Violation */
/** @typedef {Violation['claims'][number]} Claim */
/** @typedef {View['nodes'][number]} NodeCard */

/**
 * @param {View} view
 * @param {Claim | undefined} claim
 */
const cardOf = (view, claim) => view.nodes.find(({ id }) => id === claim?.node);

/**
 * @param {View} view
 * @param {Claim | undefined} claim
 */
const slotOf = (view, claim) => cardOf(view, claim)?.node.slots.find(({ index }) => index === claim?.slot);

/**
 * The entry that a claim is about, as the stage writes it.
 *
 * @param {View} view
 * @param {Claim | undefined} claim
 */
function entryOf(view, claim) {
  const slot = slotOf(view, claim);
  if (!slot) return undefined;
  if (slot.kind === 'members') return 'a membership change';
  if (slot.content?.type === 'get') return `a read of ${slot.content.key}`;
  return slot.content?.type === 'noop' ? 'a no-op' : contentText(slot);
}

/**
 * The writes in a server's store. Unlike the log, it has no refused writes, and keeps those of a snapshot.
 *
 * @param {NodeCard} card
 */
const appliedWrites = ({ node }) => (node.store ?? []).map(([key, value]) => commandLabel({ type: 'put', key, value }));

/**
 * @param {View} view
 * @param {Claim[]} claims
 */
function describeLostWrite(view, [claim]) {
  const leader = cardOf(view, claim);
  const firstMissing = claim.slot;
  if (!leader?.node.epoch || firstMissing === undefined) return undefined;
  const { slots, first_slot: first, last_slot: last, epoch } = leader.node;

  const committedSlots = view.nodes
    .flatMap(({ node }) => node.slots)
    .filter(({ index, committed, content }) => committed && index >= firstMissing && content?.type === 'put');
  const nodesAhead = view.nodes.filter(({ node }) => node.applied >= firstMissing);
  const committedWrites = [...committedSlots.map(contentText), ...nodesAhead.flatMap(appliedWrites)];

  // A view has only the end of a long log, and the leader may have a write in the rest.
  const isLogComplete = slots.length === last - first + 1;
  const leaderWrites = [...slots.map(contentText), ...appliedWrites(leader)];
  const write = isLogComplete && committedWrites.find((text) => !leaderWrites.includes(text));
  return `${leader.id} leads term ${epoch.number} without ${write || `entry ${firstMissing}`}, which is committed.`;
}

/**
 * @param {View} view
 * @param {Claim[]} claims
 */
function describeStaleRead(view, [answered, committed]) {
  const server = cardOf(view, answered);
  if (!server) return undefined;

  const hasReplyInFlight = (/** @type {string} */ client) =>
    view.messages.some(({ from, to }) => from === server.id && to === client);
  const readers = view.clients.filter(({ id, running }) => running?.content?.type === 'get' && hasReplyInFlight(id));
  const keys = new Set(readers.map(({ running }) => running && keyOf(running)));
  // The claims do not tell which of several reads is the stale one.
  if (keys.size !== 1) return undefined;
  const [key] = keys;

  // A write in a log may have been refused, so it counts only if it has reached that node's store.
  const seenUpTo = answered.slot ?? 0;
  const committedUpTo = committed.slot ?? 0;
  const laterWrites = view.nodes.flatMap((card) =>
    card.node.slots
      .filter(({ index }) => seenUpTo < index && index <= committedUpTo)
      .filter(({ content }) => content?.type === 'put' && content.key === key)
      .map(contentText)
      .filter((write) => appliedWrites(card).includes(write)),
  );
  const missed = laterWrites.find((write) => !appliedWrites(server).includes(write));
  if (missed === undefined) return undefined;

  const [, oldValue] = server.node.store?.find(([stored]) => stored === key) ?? [];
  const answer = oldValue === undefined ? 'has no value' : `is ${oldValue}`;
  return `${server.id} answers that ${key} ${answer}, although ${missed} was committed before the read.`;
}

/**
 * The two entries that the first two claims have at one index.
 *
 * @param {View} view
 * @param {Claim[]} claims
 */
function conflictOf(view, [own, other]) {
  const ownEntry = entryOf(view, own);
  const otherEntry = entryOf(view, other);
  if (!ownEntry || !otherEntry || ownEntry === otherEntry) return undefined;
  const nameOf = (/** @type {Claim} */ { node = '' }) => displayName(view, node);
  return { index: own.slot, server: nameOf(own), ownEntry, otherServer: nameOf(other), otherEntry };
}

/** @type {Record<string, (view: View, claims: Claim[]) => string | undefined>} */
const DESCRIBERS = {
  'leader-completeness': describeLostWrite,
  'fresh-reads': describeStaleRead,
  'log-matching': (view, claims) => {
    const conflict = conflictOf(view, claims);
    if (!conflict) return undefined;
    const { index, server, ownEntry, otherServer, otherEntry } = conflict;
    const [term, otherTerm] = claims.map((claim) => slotOf(view, claim)?.epoch.number);
    const entries = `${server} has ${ownEntry} and ${otherServer} has ${otherEntry}`;
    if (term === otherTerm) return `As entry ${index} of term ${term}, ${entries}.`;
    return `Two logs share a later entry, but at index ${index}, ${entries}.`;
  },
  'state-machine-safety': (view, claims) => {
    const conflict = conflictOf(view, claims);
    if (!conflict) return undefined;
    const { index, server, ownEntry, otherEntry } = conflict;
    return `${server} takes ${ownEntry} as committed at index ${index}, where ${otherEntry} was committed before.`;
  },
  'one-value-per-slot': (view, claims) => {
    const conflict = conflictOf(view, claims);
    if (!conflict) return undefined;
    const { index, server, ownEntry, otherServer, otherEntry } = conflict;
    return `For slot ${index}, ${server} learns ${ownEntry}, although ${otherServer} has learned ${otherEntry}.`;
  },
  'committed-on-quorum': (view, [claim]) => {
    const entry = entryOf(view, claim);
    return entry && `${claim.node} commits ${entry}, although no majority has it on disk.`;
  },
  'exactly-once': (view, [again, first]) => {
    const entry = entryOf(view, again);
    if (!entry || entry !== entryOf(view, first)) return undefined;
    return `${again.node} applies ${entry} twice, at index ${first.slot} and at index ${again.slot}.`;
  },
};

/**
 * @param {View} view at the step of the violation
 * @param {Violation} violation
 * @returns {string | undefined} undefined if the view tells no more than the violation's own text
 */
export function describeHarm(view, { invariant, claims }) {
  // A user's protocol can have an invariant of the same name, without claims.
  return claims.length === 0 ? undefined : DESCRIBERS[invariant]?.(view, claims);
}
