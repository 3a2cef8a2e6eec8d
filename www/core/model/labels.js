// The accessible names of nodes, messages, clients and links. They are also the tooltips.

import { commandLabel, contentText } from './commands.js';
import { formatCount } from './format.js';
import { jointTallies } from './membership.js';
import { messageHeading, messageName, messageState } from './message-words.js';
import { isDisconnected } from './clients.js';
import { clientName, routeLabel, reword } from './names.js';
import { withRivalCommits } from './rival-commits.js';
import { displayName, tracksCommits } from './selectors.js';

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
 */
export function thingName(thing, view) {
  if (thing.kind === 'link') return `${displayName(view, thing.from)} – ${displayName(view, thing.to)}`;
  if (thing.kind === 'message') return view.messages.find(({ id }) => id === thing.id)?.kind ?? 'message';
  return displayName(view, thing.id);
}

/**
 * What stands above the entries of a menu: for a server, `n4 is a follower in term 4` and what it knows.
 *
 * @param {Thing} thing
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {object} [options]
 * @param {import('./message-words.js').Fields} [options.fields] of a message
 * @param {import('./message-words.js').Translate} [options.translate]
 */
export function menuHeading(thing, view, vocabulary, { fields = [], translate = (text) => text } = {}) {
  const message = thing.kind === 'message' ? view.messages.find(({ id }) => id === thing.id) : undefined;
  if (message) return messageHeading(message, view, vocabulary, { fields, translate });

  const client = thing.kind === 'client' ? view.clients.find(({ id }) => id === thing.id) : undefined;
  if (client) {
    const { running } = client;
    const facts = running
      ? `${contentText(running)}, ${translate(`attempt ${running.attempts}`)}`
      : translate('no request');
    return { title: translate(thingName(thing, view)), facts };
  }

  const card = thing.kind === 'node' ? view.nodes.find(({ id }) => id === thing.id) : undefined;
  if (!card) return { title: translate(thingName(thing, view)), facts: translate(thingLabel(thing, view, vocabulary)) };

  const facts = [];
  if (card.paused) facts.push('paused');
  if (card.isolated) facts.push('isolated');
  facts.push(...nodeFacts(card, vocabulary));

  return { title: translate(nodeSentence(card, vocabulary)), facts: translate(facts.join(', ')) };
}

/**
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 */
function nodeSentence({ name, up, node: { role, mark, epoch } }, vocabulary) {
  if (!up) return `${name} has crashed`;
  const when = epoch ? ` in ${vocabulary.epoch} ${epoch.text}` : '';
  // A name such as `acceptor 2` has said the role already.
  if (name.startsWith(role)) return `${name} ${mark === 'crown' && epoch ? 'leads' : 'is running'}${when}`;
  if (role.endsWith('ing')) return `${name} is ${role}${when}`;
  if (mark === 'crown') return `${name} is the ${role}${when}`;
  const article = /^[aeiou]/.test(role) ? 'an' : 'a';
  return `${name} is ${article} ${role}${when}`;
}

/**
 * The accessible name of anything that can be selected; empty if it is gone.
 *
 * @param {Thing | StoredEntry} thing
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @returns {string}
 */
export function thingLabel(thing, view, vocabulary) {
  switch (thing.kind) {
    case 'link':
      return linkLabel(thing.from, thing.to, view);
    case 'entry':
      return entryLabel(thing, view, vocabulary);
    case 'client': {
      const client = view.clients.find(({ id }) => id === thing.id);
      if (!client) return '';
      return isDisconnected(view, client.id) ? `${clientLabel(client)}, disconnected` : clientLabel(client);
    }
    case 'message': {
      const message = view.messages.find(({ id }) => id === thing.id);
      if (!message) return routeLabel(thing.id);
      return messageName(message, view, vocabulary) ?? messageLabel(message, vocabulary);
    }
    default: {
      const card = view.nodes.find(({ id }) => id === thing.id);
      return card ? nodeLabel(card, vocabulary) : '';
    }
  }
}

/**
 * @param {StoredEntry} entry
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 */
function entryLabel({ id, index }, view, vocabulary) {
  const node = withRivalCommits(view).nodes.find((card) => card.id === id)?.node;
  const slot = node?.slots.find((each) => each.index === index);
  if (!slot) return '';
  const state = slot.committed ? 'committed' : 'not committed';
  const epoch = slot.epoch.text && `${vocabulary?.epoch ?? ''} ${slot.epoch.text}, `;
  return `${id}: entry ${index}, ${contentText(slot)}, ${epoch}${state}`;
}

/**
 * What a leader knows about the logs of the others: `nextIndex: n2 3, n3 3; matchIndex: n2 2, n3 2`. Empty for other
 * nodes.
 *
 * @param {NodeCard} card
 * @param {Vocabulary} vocabulary
 */
export function peersLabel({ up, node: { peers } }, vocabulary) {
  if (!up || peers.length === 0) return '';
  const list = (/** @type {'next' | 'matched'} */ name) =>
    `${vocabulary[name]}: ${peers.map((peer) => `${peer.node} ${peer[name]}`).join(', ')}`;
  return `${list('next')}; ${list('matched')}`;
}

/**
 * What a thing is, and what a leader knows.
 *
 * @param {Thing | StoredEntry} thing
 * @param {View} view
 * @param {Vocabulary} vocabulary
 */
export function thingFacts(thing, view, vocabulary) {
  const card = thing.kind === 'node' ? view.nodes.find(({ id }) => id === thing.id) : undefined;
  return [thingLabel(thing, view, vocabulary), card ? peersLabel(card, vocabulary) : ''].filter(Boolean).join('. ');
}

/**
 * @param {NodeCard} card
 * @param {Vocabulary | undefined} vocabulary
 * @returns {string}
 */
export function nodeLabel(card, vocabulary) {
  const { node } = card;
  const parts = [card.name === card.id ? card.id : `${card.name} (${card.id})`];
  parts.push(card.up ? node.role : 'crashed');
  if (card.paused) parts.push('paused');
  if (card.isolated) parts.push('isolated');
  if (node.epoch) parts.push(`${vocabulary?.epoch ?? ''} ${node.epoch.text}`.trim());
  return [...parts, ...nodeFacts(card, vocabulary)].join(', ');
}

/**
 * What a server counts, knows and stores.
 *
 * @param {NodeCard} card
 * @param {Vocabulary | undefined} vocabulary
 */
function nodeFacts(card, vocabulary) {
  const { node } = card;
  const parts = [];
  const [before, after] = jointTallies(card);
  if (before && after) {
    parts.push(
      `has ${before.granted.length} of ${before.voters.length} members before the change, needs ${before.needed}`,
    );
    parts.push(`has ${after.granted.length} of ${after.voters.length} members after the change, needs ${after.needed}`);
  } else if (node.tally) {
    const { granted, refused, voters, needed } = node.tally;
    parts.push(`has ${granted.length} of ${voters.length} votes, needs ${needed}, ${refused.length} refused`);
  } else if (node.vote && node.vote !== card.id) {
    parts.push(`voted for ${node.vote}`);
  }
  if (node.leader && node.leader !== card.id) parts.push(`follows ${node.leader}`);
  if (node.last_slot > 0 && tracksCommits(card)) {
    parts.push(`last ${vocabulary?.slot ?? 'index'} ${node.last_slot}`);
    parts.push(`${vocabulary?.committed ?? 'committed'} ${node.committed}`);
  }
  if (node.store?.length) parts.push(`store ${node.store.map(([key, value]) => `${key}=${value}`).join(' ')}`);
  if (card.unflushed > 0) parts.push(`${formatCount(card.unflushed, 'write')} not on disk yet`);
  if (card.drift) parts.push(`clock ${card.drift}`);
  return parts;
}

/**
 * A message under the protocol's name for it, as the ring draws it.
 *
 * @param {MessageCard} message
 * @param {Vocabulary | undefined} vocabulary
 * @returns {string}
 */
export function messageLabel(message, vocabulary) {
  const parts = [`${message.kind} from ${clientName(message.from)} to ${clientName(message.to)}`];
  if (message.label) parts.push(commandLabel(message.content) ?? reword(message.label));
  if (message.sign) parts.push(message.sign === 'plus' ? 'yes' : 'no');
  return [...parts, ...messageState(message, vocabulary)].join(', ');
}

/**
 * @param {ClientCard} client
 * @returns {string}
 */
export function clientLabel(client) {
  const { running, last } = client;
  const parts = [clientName(client.id)];
  if (running) {
    parts.push(`${contentText(running)}, ${running.to ? `sent to ${running.to}` : 'not sent yet'}`);
    if (running.attempts > 1) parts.push(`attempt ${running.attempts}`);
    if (running.busy) parts.push('rejected because the server is overloaded');
  } else {
    parts.push('no request');
  }
  if (client.queued > 0) parts.push(`${client.queued} more in the queue`);
  if (last) parts.push(`last answer to ${contentText(last)}: ${last.answer}`);
  return parts.join(', ');
}

/**
 * @param {string} a
 * @param {string} b
 * @param {View} view
 * @returns {string}
 */
export function linkLabel(a, b, view) {
  // The views of a room leave out the network's settings.
  const network = /** @type {LinkProperties | undefined} */ (view.network);
  const describe = (/** @type {string} */ from, /** @type {string} */ to) => {
    const link = view.links.find((each) => each.from === from && each.to === to);
    if (link?.cut) return 'cut';
    return link && network ? linkDifferences(link, network) : '';
  };
  const there = describe(a, b);
  const back = describe(b, a);
  const name = `link between ${a} and ${b}`;
  if (!there && !back) return network ? `${name}, ${network.latency}` : name;
  if (there === back) return `${name}, ${there}`;
  const directions = [there && `${there} from ${a} to ${b}`, back && `${back} from ${b} to ${a}`];
  return `${name}, ${directions.filter(Boolean).join(', ')}`;
}

/**
 * How a link differs from an ordinary one.
 *
 * @param {LinkProperties} link
 * @param {LinkProperties} ordinary
 */
export function linkDifferences(link, ordinary) {
  const parts = [];
  if (link.latency !== ordinary.latency) parts.push(link.latency);
  if (link.loss !== ordinary.loss) parts.push(`loses ${link.loss}`);
  if (link.duplication !== ordinary.duplication) parts.push(`duplicates ${link.duplication}`);
  if (link.reordering !== ordinary.reordering) parts.push(`reorders ${link.reordering}`);
  return parts.join(', ');
}
