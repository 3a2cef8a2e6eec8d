// Says in plain words what a message is, what it carries, and who sends it to whom.
//
// Messages of protocols other than Raft keep the protocol's own name for them, which its vocabulary explains.

import { commandLabel } from './commands.js';
import { copyNumber, localName } from './names.js';
import { epochName, labelText, messageKindName } from './protocol-words.js';
import { joinItems } from './punctuation.js';
import { displayName } from './selectors.js';
import { labelTexts } from './texts/labels.js';

/** @typedef {import('./types.js').MessageCard} MessageCard */
/** @typedef {import('./types.js').View} View */
/** @typedef {import('./types.js').Vocabulary} Vocabulary */
/** @typedef {import('./types.js').MessageDetails['facts']} Fields */
/** @typedef {keyof ReturnType<typeof labelTexts>['wording']} Wording */

/** By the type of the content. @type {Record<string, Wording>} */
const CLIENT_WORDINGS = {
  put: 'write',
  get: 'read',
  delete: 'delete',
  value: 'value',
  key_exists: 'keyExists',
  key_not_found: 'keyNotFound',
};

/** For an AppendEntries, by the type of its content. @type {Record<string, Wording>} */
const ENTRY_WORDINGS = { noop: 'noop', members: 'members', entries: 'copies' };

/** The messages of Raft whose kind says it all. @type {Record<string, Wording>} */
const RAFT_WORDINGS = {
  RequestVote: 'voteRequest',
  PreVote: 'preVoteRequest',
  InstallSnapshot: 'snapshot',
  InstallSnapshotReply: 'snapshotReply',
  TimeoutNow: 'takeOver',
  Forward: 'forward',
  ReadIndex: 'readIndex',
  ReadIndexReply: 'readIndexReply',
};

/**
 * @param {MessageCard} message
 * @param {View} view
 */
const concernsClient = ({ from, to }, view) => view.clients.some(({ id }) => id === from || id === to);

/**
 * @param {Fields} fields
 * @param {string} name
 * @returns {number | undefined}
 */
function numberIn(fields, name) {
  const field = fields.find((each) => each.name === name);
  return field && Number(field.value);
}

/**
 * @param {MessageCard} message to or from a client
 * @returns {Wording | undefined}
 */
function clientWording({ content, reply, sign }) {
  if (content) return CLIENT_WORDINGS[content.type];
  if (!reply) return undefined;
  return sign === 'plus' ? 'done' : 'answer';
}

/**
 * @param {MessageCard} message between two servers
 * @param {Fields} fields
 * @returns {Wording | undefined}
 */
function raftWording({ kind, shape, sign, content }, fields) {
  const saysYes = sign === 'plus';
  switch (kind) {
    case 'RequestVoteReply':
      return saysYes ? 'voteYes' : 'voteNo';
    case 'PreVoteReply':
      return saysYes ? 'preVoteYes' : 'preVoteNo';
    case 'AppendEntries':
      if (shape === 'dot') return 'heartbeat';
      return ENTRY_WORDINGS[content?.type ?? ''] ?? 'copy';
    case 'AppendEntriesReply':
      if (!saysYes) return 'rejects';
      return numberIn(fields, 'matchIndex') ? 'matches' : 'accepts';
    default:
      return RAFT_WORDINGS[kind];
  }
}

/**
 * @param {MessageCard} message
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @param {Fields} fields
 * @returns {Wording | undefined} undefined if only the protocol has words for it
 */
function wordingOf(message, view, vocabulary, fields) {
  if (concernsClient(message, view)) return clientWording(message);
  return vocabulary?.protocol === 'raft' ? raftWording(message, fields) : undefined;
}

/**
 * Where in the log the entries of a message belong: `['entry 4', 'term 1']`.
 *
 * @param {MessageCard} message
 * @param {View} view
 * @param {Fields} fields
 * @param {string} tag
 * @returns {string[]}
 */
function placeInLog({ from, shape, content, epoch }, view, fields, tag) {
  const texts = labelTexts(tag).message;
  const slot = numberIn(fields, 'slot');
  if (slot) return [texts.slot({ index: slot })];
  const previous = numberIn(fields, 'prevLogIndex');
  if (previous === undefined || shape === 'dot') return [];
  const first = previous + 1;
  if (content?.type === 'entries') return [`${first}–${previous + content.count}`];
  // An entry can be older than the message's term. The sender's log has its term, unless a later leader has changed it.
  const sender = view.nodes.find(({ id }) => id === from)?.node;
  const isSameTerm = sender?.epoch?.number === epoch?.number;
  const entry = isSameTerm ? sender?.slots.find(({ index }) => index === first) : undefined;
  const place = texts.entry({ index: first });
  return entry ? [place, `${epochName('term', tag)} ${entry.epoch.text}`] : [place];
}

/**
 * `term 2`, or only the number if the protocol has no word for it.
 *
 * @param {{ text: string }} epoch
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} tag
 */
export const epochLabel = ({ text }, vocabulary, tag) => `${epochName(vocabulary?.epoch ?? '', tag)} ${text}`.trim();

/**
 * The message's epoch, and what the network has done to it.
 *
 * @param {MessageCard} message
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} tag
 */
export function messageState(message, vocabulary, tag) {
  const texts = labelTexts(tag).message;
  const parts = [];
  if (message.epoch) parts.push(epochLabel(message.epoch, vocabulary, tag));
  if (copyNumber(message.id) > 0) parts.push(texts.duplicate);
  if (message.lost !== undefined) parts.push(texts.lost);
  else if (message.held) parts.push(texts.held({ node: message.to }));
  return parts;
}

/** The fields that decide what the receiver of a Raft message does, as the lines of a menu. */
const FIELD_LINES = [
  ['term', 'voteGranted', 'success', 'leaderCommit', 'offset', 'readIndex'],
  ['lastLogIndex', 'lastLogTerm'],
  ['prevLogIndex', 'prevLogTerm'],
  ['lastIncludedIndex', 'lastIncludedTerm'],
  ['entries'],
];

/**
 * Lines such as `prevLogIndex: 3, prevLogTerm: 1`. The names are those of the paper in every language.
 *
 * @param {Fields} fields
 * @param {string} entries in brief, because the field lists all of them
 */
function fieldLines(fields, entries) {
  const describe = (/** @type {Fields[number]} */ { name, value }) =>
    `${name}: ${name === 'entries' ? `[${entries}]` : value}`;
  const lines = FIELD_LINES.map((names) => fields.filter(({ name }) => names.includes(name)));
  return lines.filter((line) => line.length > 0).map((line) => line.map(describe).join(', '));
}

/**
 * What stands above the entries of a message's menu: `n3 → n1: a copy of x=5 (entry 4, term 1)`, and below it the
 * message's name in the protocol and its fields.
 *
 * @param {MessageCard} message
 * @param {View} view
 * @param {Vocabulary} vocabulary
 * @param {object} options
 * @param {Fields} options.fields those of `Session.messageDetails`
 * @param {string} [options.explanation] what the protocol says about this kind of message
 * @param {string} options.tag of a language
 */
export function messageHeading(message, view, vocabulary, { fields, explanation, tag }) {
  const texts = labelTexts(tag);
  const { content, label, phrase } = message;
  const command = commandLabel(content);
  const ownWording = wordingOf(message, view, vocabulary, fields);
  const wording = ownWording ?? (command ? 'withCommand' : 'other');
  /** @type {any} */
  const values = {
    ...content,
    from: displayName(view, message.from, tag),
    to: displayName(view, message.to, tag),
    name: messageKindName(message.kind, tag),
    what: command ?? labelText(label, tag, phrase),
    term: message.epoch?.text,
    match: numberIn(fields, 'matchIndex'),
  };
  const sentence = texts.wording[wording](values);
  const place = joinItems(placeInLog(message, view, fields, tag), tag);

  const hidesProtocolName = ownWording !== undefined && !concernsClient(message, view);
  const name = hidesProtocolName ? [message.kind] : [];
  const lines = hidesProtocolName ? fieldLines(fields, message.shape === 'dot' ? '' : values.what) : [];
  // The fields include the term.
  const epoch = lines.length > 0 ? undefined : message.epoch;
  const state = joinItems([...name, ...messageState({ ...message, epoch }, vocabulary, tag)], tag);
  const [first = '', second] = [state, ownWording ? '' : explanation].filter(Boolean);
  const summary = second ? texts.continued({ first, second }) : first;
  return {
    title: place ? texts.message.withPlace({ sentence, place }) : sentence,
    facts: [summary, ...lines].join('\n'),
  };
}

/**
 * @param {MessageCard} message
 * @param {Wording} wording
 * @param {View} view
 * @param {string} tag
 * @returns {string | undefined}
 */
function nounOf(message, wording, view, tag) {
  const { content, label, reply, sign } = message;
  const texts = labelTexts(tag).message;
  const what = commandLabel(content) ?? label;
  if (wording === 'copy') return texts.copy({ what });
  if (content?.type === 'entries') return texts.copies({ count: content.count });
  if (concernsClient(message, view)) return reply ? texts.answer : texts.request({ what });
  if (sign) return sign === 'plus' ? texts.yes : texts.no;
  /** @type {Partial<Record<Wording, string>>} */
  const nouns = labelTexts(tag).noun;
  return nouns[wording];
}

/**
 * The same briefly, as an accessible name: `copy of x=5, from n3 to n1, term 1`.
 *
 * @param {MessageCard} message
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @param {string} [tag] of a language
 * @returns {string | undefined} undefined if only the protocol has words for it
 */
export function messageName(message, view, vocabulary, tag = 'en') {
  const wording = wordingOf(message, view, vocabulary, []);
  const noun = wording && nounOf(message, wording, view, tag);
  const route = labelTexts(tag).message.route({ from: localName(message.from, tag), to: localName(message.to, tag) });
  return noun && joinItems([noun, route, ...messageState(message, vocabulary, tag)], tag);
}
