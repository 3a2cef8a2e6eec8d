// The questions that "Why?" offers at a moment, and their labels. A question is a text for `explain`: `entry n2 5`.

import { commandLabel } from '../../core/model/commands.js';
import { displayName, findLeader } from '../../core/model/selectors.js';
import { askAboutCaption, findPressing, findTopics } from './topic.js';

/** @import { Thing } from '../../core/model/labels.js' */
/** @import { Answer, EventLine, View } from '../../core/model/types.js' */
/** @typedef {ReturnType<typeof import('./texts/why.js').whyTexts>} Words */

/**
 * @param {string} question
 * @returns {{ index: number, node?: string } | undefined} undefined if it is not about an entry
 */
export function entryOf(question) {
  const [kind, ...parts] = question.split(' ');
  if (kind !== 'entry') return undefined;
  return { index: Number(parts.at(-1)), node: parts.at(-2) };
}

/** @param {{ index: number, node?: string }} entry */
export const entryQuestion = ({ index, node }) => (node ? `entry ${node} ${index}` : `entry ${index}`);

/**
 * @param {Thing | undefined} thing
 * @returns {string[]}
 */
export function questionsAbout(thing) {
  if (!thing || thing.kind === 'link') return [];
  const question = `${thing.kind} ${thing.id}`;
  return thing.kind === 'node' ? [question, `refusal ${thing.id}`] : [question];
}

/**
 * The questions about a moment. The first is the one that fits it best.
 *
 * @param {View} view
 * @param {EventLine[]} events that led to it; without them, the state alone decides
 * @param {Thing} [selection]
 * @param {import('../../core/texts/by-kind.js').Source} [caption] the one on screen
 */
export function questionsAt(view, events, selection, caption) {
  const { violation, committed, clients } = view;
  const waiting = clients.filter(({ running }) => running);
  const aboutCaption = caption && askAboutCaption(caption, view);
  const topics = findTopics(events, view);
  const entries = topics.flatMap((topic) => entryOf(topic)?.index ?? []);
  const others = [
    ...findPressing(view),
    ...(committed > 0 ? [`entry ${committed}`] : []),
    ...waiting.map(({ id }) => `client ${id}`),
    ...questionsAbout(selection),
    'changes',
  ];
  const openIndexes = entries.filter((index) => index > committed);
  const isAskedAlready = (/** @type {string} */ question) => openIndexes.includes(entryOf(question)?.index ?? 0);
  const pressing = [aboutCaption, violation && 'violation'].flatMap((question) => question ?? []);
  const all = [...pressing, ...topics, ...others.filter((other) => !isAskedAlready(other))];
  return [...new Set(all)];
}

/**
 * Whether a question from another moment can be asked at this one.
 *
 * @param {string} question
 * @param {View} view
 */
export function makesSense(question, view) {
  const entry = entryOf(question);
  if (entry) {
    const holder = view.nodes.find(({ id }) => id === entry.node);
    return entry.index <= (holder?.node.last_slot ?? view.last_slot);
  }
  const [kind, id] = question.split(' ');
  switch (kind) {
    case 'violation':
      return view.violation !== undefined;
    case 'node':
    case 'refusal':
      return view.nodes.some((card) => card.id === id);
    case 'client': {
      const client = view.clients.find((card) => card.id === id);
      return Boolean(client?.running ?? client?.last);
    }
    case 'message':
      return view.messages.some((message) => message.id === id);
    default:
      return true;
  }
}

/**
 * @param {{ index: number, node?: string }} entry
 * @param {View} view
 * @param {Words} words
 */
function labelOfEntry({ index, node }, view, words) {
  const logs = view.nodes.filter(({ id }) => node === undefined || id === node);
  const copies = logs.flatMap((card) => card.node.slots.filter((slot) => slot.index === index));
  const committedCopy = copies.find(({ committed }) => committed);
  // Logs can differ at an index, and then it takes a node to say which entry is meant.
  const isOneEntry = copies.every(({ digest }) => digest === copies[0].digest);
  const slot = committedCopy ?? (isOneEntry ? copies[0] : undefined);
  const place = node ? words.entryOf({ index, node: displayName(view, node) }) : words.entry({ index });
  const command = commandLabel(slot?.content);
  const entry = command ? words.withCommand({ command, entry: place }) : place;
  if (committedCopy) return words.committed({ entry });
  const isReplaced = slot !== undefined && index <= view.committed;
  return isReplaced ? words.survived({ entry }) : words.safe({ entry });
}

/**
 * @param {string} question
 * @param {View} view
 * @param {Words} words
 */
export function labelOf(question, view, words) {
  const entry = entryOf(question);
  if (entry) return labelOfEntry(entry, view, words);
  const [kind, id] = question.split(' ');
  switch (kind) {
    case 'leader': {
      const leader = findLeader(view);
      return leader ? words.leader({ node: leader.name }) : words.noLeader;
    }
    case 'changes':
      return words.changes;
    case 'elections':
      return words.elections;
    case 'violation':
      return words.broken;
    case 'node':
      return words.node({ node: displayName(view, id) });
    case 'refusal':
      return words.refusal({ node: displayName(view, id) });
    case 'client': {
      const isWaiting = view.clients.some((client) => client.id === id && client.running);
      return (isWaiting ? words.waits : words.answered)({ client: id.slice(1) });
    }
    default:
      return words.message;
  }
}

/**
 * The label that asks for exactly the subject of an answer.
 *
 * @param {Answer} answer
 * @param {View} view
 * @param {Words} words
 * @returns {string | undefined} undefined if the label of its question fits
 */
export function labelOfSubject({ subject, claims: [headline] }, view, words) {
  const node = displayName(view, String(headline.values.node));
  switch (subject.kind) {
    case 'split-vote':
      return words.splitVote;
    case 'two-leaders':
      return words.twoLeaders;
    case 'cannot-commit':
      return words.cannotCommit({ node });
    case 'campaigning':
      return words.campaigning({ node });
    case 'pre-vote':
      return words.preVote({ node });
    case 'behind':
      return words.behind({ node });
    case 'caught-up':
      return words.caughtUp({ node });
    case 'late-copy':
      return words.lateCopy({ node });
    case 'retry-skipped':
      return words.retrySkipped;
    case 'overwritten':
      // A node that still has the entry is asked whether it has survived.
      return headline.kind === 'discarded' ? words.discarded({ node, index: headline.values.slot }) : undefined;
    default:
      return undefined;
  }
}
