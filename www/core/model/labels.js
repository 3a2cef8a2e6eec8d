// The accessible names of nodes, messages, clients and links. They are also the tooltips.

import { isDisconnected } from './clients.js';
import { commandLabel, contentText } from './commands.js';
import { jointTallies } from './membership.js';
import { epochLabel, messageName, messageState } from './message-words.js';
import { localName, reword, routeLabel } from './names.js';
import { commitWord, labelText, messageKindName, roleName, slotName } from './protocol-words.js';
import { joinItems } from './punctuation.js';
import { withRivalCommits } from './rival-commits.js';
import { displayName, nodeProblems, tracksCommits } from './selectors.js';
import { labelTexts } from './texts/labels.js';

/** @typedef {import('./types.js').View} View */
/** @typedef {import('./types.js').Vocabulary} Vocabulary */
/** @typedef {import('./types.js').NodeCard} NodeCard */
/** @typedef {import('./types.js').MessageCard} MessageCard */
/** @typedef {import('./types.js').ClientCard} ClientCard */
/** @typedef {import('./types.js').LinkProperties} LinkProperties */

/**
 * What the user can select.
 *
 * @typedef {{ kind: 'node', id: string } | { kind: 'message', id: string } | { kind: 'client', id: string }
 *   | { kind: 'link', from: string, to: string }} Thing
 */

/**
 * An entry in the log of a node.
 *
 * @typedef {{ kind: 'entry', id: string, index: number }} StoredEntry
 */

/**
 * A unique text for each thing. A link has the same key in both directions.
 *
 * @param {Thing} thing
 */
export function thingKey(thing) {
  if (thing.kind !== 'link') return `${thing.kind} ${thing.id}`;
  const [a, b] = [thing.from, thing.to].sort((x, y) => Number(x.slice(1)) - Number(y.slice(1)));
  return `link ${a} ${b}`;
}

/**
 * The short name of a thing: `n4`, `client 2`, `RequestVote`.
 *
 * @param {Thing} thing
 * @param {View} view
 * @param {string} [tag] of a language
 */
export function thingName(thing, view, tag = 'en') {
  if (thing.kind === 'link') return `${displayName(view, thing.from, tag)} – ${displayName(view, thing.to, tag)}`;
  if (thing.kind !== 'message') return displayName(view, thing.id, tag);
  const message = view.messages.find(({ id }) => id === thing.id);
  return message ? messageKindName(message.kind, tag) : labelTexts(tag).message.gone;
}

/**
 * The accessible name of anything that can be selected; empty if it is gone.
 *
 * @param {Thing | StoredEntry} thing
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} [tag] of a language
 * @returns {string}
 */
export function thingLabel(thing, view, vocabulary, tag = 'en') {
  switch (thing.kind) {
    case 'link':
      return linkLabel(thing.from, thing.to, view, tag);
    case 'entry':
      return entryLabel(thing, view, vocabulary, tag);
    case 'client': {
      const client = view.clients.find(({ id }) => id === thing.id);
      if (!client) return '';
      const label = clientLabel(client, tag);
      return isDisconnected(view, client.id) ? joinItems([label, labelTexts(tag).client.disconnected], tag) : label;
    }
    case 'message': {
      const message = view.messages.find(({ id }) => id === thing.id);
      if (!message) return routeLabel(thing.id, tag);
      return messageName(message, view, vocabulary, tag) ?? messageLabel(message, vocabulary, tag);
    }
    default: {
      const card = view.nodes.find(({ id }) => id === thing.id);
      return card ? nodeLabel(card, vocabulary, tag) : '';
    }
  }
}

/**
 * @param {NodeCard['node']['slots'][number]} slot
 * @param {string} tag
 */
function slotText(slot, tag) {
  const { content } = slot;
  const texts = labelTexts(tag).entry;
  if (content?.type === 'noop') return texts.noop;
  if (content?.type !== 'members') return contentText(slot);

  const { old_voters: oldVoters, voters, learners } = content;
  const groups = oldVoters.length > 0 ? [oldVoters, voters] : [voters];
  const members = texts.members({ names: groups.map((group) => group.join(' ')).join(' -> ') });
  if (learners.length === 0) return members;
  return joinItems([members, texts.learners({ names: learners.join(' '), count: learners.length })], tag);
}

/**
 * @param {StoredEntry} entry
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} tag
 */
function entryLabel({ id, index }, view, vocabulary, tag) {
  const node = withRivalCommits(view).nodes.find((card) => card.id === id)?.node;
  const slot = node?.slots.find((each) => each.index === index);
  if (!slot) return '';
  const texts = labelTexts(tag).entry;
  const parts = [texts.place({ node: id, index }), slotText(slot, tag)];
  if (slot.epoch.text) parts.push(epochLabel(slot.epoch, vocabulary, tag));
  parts.push(slot.committed ? texts.committed : texts.uncommitted);
  return joinItems(parts, tag);
}

/**
 * What a leader knows about the logs of the others: `nextIndex: n2 3, n3 3; matchIndex: n2 2, n3 2`. Empty for other
 * nodes.
 *
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 * @param {string} [tag] of a language
 */
export function peersLabel({ up, node: { peers } }, vocabulary, tag = 'en') {
  if (!up || peers.length === 0) return '';
  const list = (/** @type {'next' | 'matched'} */ name) =>
    joinItems(
      peers.map((peer) => `${peer.node} ${peer[name]}`),
      tag,
    );
  const { next, matched } = vocabulary;
  return labelTexts(tag).node.peers({ next, nextValues: list('next'), matched, matchedValues: list('matched') });
}

/**
 * What a thing is, and what a leader knows.
 *
 * @param {Thing | StoredEntry} thing
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {string} [tag] of a language
 */
export function thingFacts(thing, view, vocabulary, tag = 'en') {
  const card = thing.kind === 'node' ? view.nodes.find(({ id }) => id === thing.id) : undefined;
  const label = thingLabel(thing, view, vocabulary, tag);
  const peers = card && peersLabel(card, vocabulary, tag);
  return peers ? labelTexts(tag).continued({ first: label, second: peers }) : label;
}

/**
 * @param {NodeCard} card
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} [tag] of a language
 * @returns {string}
 */
export function nodeLabel(card, vocabulary, tag = 'en') {
  const { id, name, node } = card;
  const parts = [name === id ? id : labelTexts(tag).node.withId({ name: localName(name, tag), id })];
  if (card.up) parts.push(roleName(node.role, tag));
  parts.push(...nodeProblems(card, tag));
  if (node.epoch) parts.push(epochLabel(node.epoch, vocabulary, tag));
  return joinItems([...parts, ...nodeFacts(card, vocabulary, tag)], tag);
}

/** @param {{ granted: string[], voters: string[], needed: number }} tally */
const countsOf = ({ granted, voters, needed }) => ({ granted: granted.length, voters: voters.length, needed });

/**
 * What a server counts, knows and stores.
 *
 * @param {NodeCard} card
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} tag
 */
export function nodeFacts(card, vocabulary, tag) {
  const { node } = card;
  const texts = labelTexts(tag).node;
  const parts = [];
  const [before, after] = jointTallies(card);
  if (before && after) {
    parts.push(texts.membersBefore(countsOf(before)), texts.membersAfter(countsOf(after)));
  } else if (node.tally) {
    parts.push(texts.votes({ ...countsOf(node.tally), refused: node.tally.refused.length }));
  } else if (node.vote && node.vote !== card.id) {
    parts.push(texts.votedFor({ candidate: node.vote }));
  }
  if (node.leader && node.leader !== card.id) parts.push(texts.follows({ leader: node.leader }));
  if (node.last_slot > 0 && tracksCommits(card)) {
    parts.push(texts.last({ slot: slotName(vocabulary?.slot ?? 'index', tag), number: node.last_slot }));
    parts.push(`${commitWord(vocabulary?.committed ?? 'committed', tag)} ${node.committed}`);
  }
  if (node.store?.length)
    parts.push(texts.store({ pairs: node.store.map(([key, value]) => `${key}=${value}`).join(' ') }));
  if (card.unflushed > 0) parts.push(texts.unflushed({ count: card.unflushed }));
  if (card.drift) parts.push(texts.clock({ drift: card.drift }));
  return parts;
}

/**
 * A message under the protocol's name for it, as the ring draws it.
 *
 * @param {MessageCard} message
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} [tag] of a language
 * @returns {string}
 */
export function messageLabel(message, vocabulary, tag = 'en') {
  const { kind, from, to, label, content, phrase, sign } = message;
  const texts = labelTexts(tag).message;
  const parts = [
    texts.kindAndRoute({ kind: messageKindName(kind, tag), from: localName(from, tag), to: localName(to, tag) }),
  ];
  if (label) parts.push(commandLabel(content) ?? labelText(reword(label), tag, phrase));
  if (sign) parts.push(sign === 'plus' ? texts.yes : texts.no);
  return joinItems([...parts, ...messageState(message, vocabulary, tag)], tag);
}

/**
 * @param {ClientCard} client
 * @param {string} [tag] of a language
 * @returns {string}
 */
export function clientLabel(client, tag = 'en') {
  const { running, last } = client;
  const texts = labelTexts(tag).client;
  const parts = [localName(client.id, tag)];
  if (running) {
    parts.push(contentText(running), running.to ? texts.sent({ node: running.to }) : texts.unsent);
    if (running.attempts > 1) parts.push(texts.attempt({ number: running.attempts }));
    if (running.busy) parts.push(texts.busy);
  } else {
    parts.push(texts.idle);
  }
  if (client.queued > 0) parts.push(texts.queued({ count: client.queued }));
  if (last) parts.push(texts.answer({ request: contentText(last), answer: labelText(last.answer, tag, last.phrase) }));
  return joinItems(parts, tag);
}

/**
 * @param {string} a
 * @param {string} b
 * @param {View} view
 * @param {string} [tag] of a language
 * @returns {string}
 */
export function linkLabel(a, b, view, tag = 'en') {
  const texts = labelTexts(tag).link;
  // The views of a room leave out the network's settings.
  const network = /** @type {LinkProperties | undefined} */ (view.network);
  const describe = (/** @type {string} */ from, /** @type {string} */ to) => {
    const link = view.links.find((each) => each.from === from && each.to === to);
    if (link?.cut) return texts.cut;
    return link && network ? linkDifferences(link, network, tag) : '';
  };
  const there = describe(a, b);
  const back = describe(b, a);
  const parts = [texts.name({ a, b })];
  if (there !== back) {
    if (there) parts.push(texts.oneWay({ state: there, from: a, to: b }));
    if (back) parts.push(texts.oneWay({ state: back, from: b, to: a }));
  } else if (there) {
    parts.push(there);
  } else if (network) {
    parts.push(latencyLabel(network.latency, tag));
  }
  return joinItems(parts, tag);
}

/**
 * @param {string} latency as scripts write it: `10ms`, `10ms..20ms` or `1s`
 * @param {string} tag
 */
function latencyLabel(latency, tag) {
  const [, least, most] = /^(\d+)ms(?:\.\.(\d+)ms)?$/.exec(latency) ?? [];
  const texts = labelTexts(tag).link;
  if (!least) return latency;
  return most ? texts.latencyRange({ least, most }) : texts.latency({ millis: least });
}

/**
 * How a link differs from an ordinary one.
 *
 * @param {LinkProperties} link
 * @param {LinkProperties} ordinary
 * @param {string} [tag] of a language
 */
export function linkDifferences(link, ordinary, tag = 'en') {
  const parts = link.latency === ordinary.latency ? [] : [latencyLabel(link.latency, tag)];
  for (const fault of /** @type {const} */ (['loss', 'duplication', 'reordering'])) {
    if (link[fault] !== ordinary[fault]) parts.push(labelTexts(tag).link[fault]({ share: link[fault] }));
  }
  return joinItems(parts, tag);
}
