// Says which write a broken guarantee harms. The simulation's own message knows entries only by their indexes.
//
// By the same criteria, `src/search/shrink/harm.rs` makes the search prefer runs that have such a write.

import { commandLabel, contentText, keyOf } from '../../core/model/commands.js';
import { localName } from '../../core/model/names.js';
import { displayName } from '../../core/model/selectors.js';
import { breakTexts } from './texts.js';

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
 * @param {string} tag
 */
function entryOf(view, claim, tag) {
  const slot = slotOf(view, claim);
  if (!slot) return undefined;
  const texts = breakTexts(tag).harm.entry;
  if (slot.kind === 'members') return texts.members;
  if (slot.content?.type === 'get') return texts.read({ key: slot.content.key });
  return slot.content?.type === 'noop' ? texts.noop : contentText(slot);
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
 * @param {string} tag
 */
function describeLostWrite(view, [claim], tag) {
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
  const { lostWrite, lostEntry } = breakTexts(tag).harm;
  const values = { leader: leader.id, term: epoch.number };
  return write ? lostWrite({ ...values, write }) : lostEntry({ ...values, index: firstMissing });
}

/**
 * @param {View} view
 * @param {Claim[]} claims
 * @param {string} tag
 */
function describeStaleRead(view, [answered, committed], tag) {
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
  const { staleAbsence, staleValue } = breakTexts(tag).harm;
  const values = { server: server.id, key, write: missed };
  return oldValue === undefined ? staleAbsence(values) : staleValue({ ...values, value: oldValue });
}

/**
 * The two entries that the first two claims have at one index.
 *
 * @param {View} view
 * @param {Claim[]} claims
 * @param {string} tag
 */
function conflictOf(view, [own, other], tag) {
  const ownEntry = entryOf(view, own, tag);
  const otherEntry = entryOf(view, other, tag);
  if (!ownEntry || !otherEntry || ownEntry === otherEntry) return undefined;
  const nameOf = (/** @type {Claim} */ { node = '' }) => localName(displayName(view, node), tag);
  return { index: own.slot, server: nameOf(own), ownEntry, otherServer: nameOf(other), otherEntry };
}

/** @type {Record<string, (view: View, claims: Claim[], tag: string) => string | undefined>} */
const DESCRIBERS = {
  'leader-completeness': describeLostWrite,
  'fresh-reads': describeStaleRead,
  'log-matching': (view, claims, tag) => {
    const conflict = conflictOf(view, claims, tag);
    if (!conflict) return undefined;
    const [term, otherTerm] = claims.map((claim) => slotOf(view, claim)?.epoch.number);
    const { sameTerm, laterEntry } = breakTexts(tag).harm;
    return term === otherTerm ? sameTerm({ ...conflict, term }) : laterEntry(conflict);
  },
  'state-machine-safety': (view, claims, tag) => {
    const conflict = conflictOf(view, claims, tag);
    return conflict && breakTexts(tag).harm.committedTwice(conflict);
  },
  'one-value-per-slot': (view, claims, tag) => {
    const conflict = conflictOf(view, claims, tag);
    return conflict && breakTexts(tag).harm.learnedTwice(conflict);
  },
  'committed-on-quorum': (view, [claim], tag) => {
    const entry = entryOf(view, claim, tag);
    return entry && breakTexts(tag).harm.noMajority({ server: claim.node, entry });
  },
  'exactly-once': (view, [again, first], tag) => {
    const entry = entryOf(view, again, tag);
    if (!entry || entry !== entryOf(view, first, tag)) return undefined;
    return breakTexts(tag).harm.appliedTwice({ server: again.node, entry, first: first.slot, again: again.slot });
  },
};

/**
 * @param {View} view at the step of the violation
 * @param {Violation} violation
 * @param {string} tag of a language
 * @returns {string | undefined} undefined if the view tells no more than the violation's own text
 */
export function describeHarm(view, { invariant, claims }, tag) {
  // A user's protocol can have an invariant of the same name, without claims.
  return claims.length === 0 ? undefined : DESCRIBERS[invariant]?.(view, claims, tag);
}
