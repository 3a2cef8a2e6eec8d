// Says in plain words what a message is, what it carries, and who sends it to whom.
//
// Each wording has a kind, by which texts/TAG/messages.js translates it. Messages of protocols other than Raft keep the
// protocol's own name for them, which its vocabulary explains.

import { commandLabel } from './commands.js';
import { clientName, copyNumber } from './names.js';
import { displayName } from './selectors.js';

/** @typedef {import('./types.js').MessageCard} MessageCard */
/** @typedef {import('./types.js').View} View */
/** @typedef {import('./types.js').Vocabulary} Vocabulary */
/** @typedef {import('./types.js').MessageDetails['facts']} Fields */
/** @typedef {(text: string, source?: { kind: string, values: Record<string, string> }) => string} Translate */
/** @typedef {keyof typeof WORDINGS} Wording */

export const WORDINGS = {
  'message-write': '{from} asks {to} to store {what}',
  'message-read': '{from} asks {to} for the value of {key}',
  'message-delete': '{from} asks {to} to delete {key}',
  'message-done': '{from} tells {to} that its request has succeeded',
  'message-value': '{from} tells {to} that the value is {value}',
  'message-key-exists': '{from} tells {to} that {key} exists already',
  'message-key-not-found': '{from} tells {to} that {key} does not exist',
  'message-answer': '{from} answers {to}: “{what}”',
  'message-vote-request': '{from} asks {to} for its vote in term {term}',
  'message-vote-yes': '{from} → {to}: yes, you have my vote in term {term}',
  'message-vote-no': '{from} → {to}: no, you do not get my vote',
  'message-pre-vote-request': '{from} asks {to} whether it would get its vote',
  'message-pre-vote-yes': '{from} → {to}: yes, you would get my vote',
  'message-pre-vote-no': '{from} → {to}: no, you would not get my vote',
  'message-heartbeat': '{from} → {to}: a heartbeat',
  'message-copy': '{from} → {to}: a copy of {what}',
  'message-noop': '{from} → {to}: a copy of a no-op',
  'message-members': '{from} → {to}: a copy of a membership change',
  'message-copies': '{from} → {to}: copies of {count} entries',
  'message-matches': '{from} → {to}: yes, my log matches yours up to entry {match}',
  'message-accepts': '{from} → {to}: yes, I accept your message',
  'message-rejects': '{from} → {to}: no, I reject your message',
  'message-snapshot': '{from} → {to}: snapshot data for the entries up to {index}',
  'message-snapshot-reply': '{from} tells {to} how much of the snapshot it has',
  'message-take-over': '{from} asks {to} to start an election at once',
  'message-forward': '{from} passes the request {what} on to {to}',
  'message-read-index': '{from} asks {to} which entry a read must wait for',
  'message-read-index-reply': '{from} tells {to} which entry a read must wait for',
  'message-with-command': '{from} → {to}: {name} with {what}',
  'message-other': '{from} → {to}: {name}',
};

/** By the type of the content. @type {Record<string, Wording>} */
const CLIENT_WORDINGS = {
  put: 'message-write',
  get: 'message-read',
  delete: 'message-delete',
  value: 'message-value',
  key_exists: 'message-key-exists',
  key_not_found: 'message-key-not-found',
};

/** For an AppendEntries, by the type of its content. @type {Record<string, Wording>} */
const ENTRY_WORDINGS = { noop: 'message-noop', members: 'message-members', entries: 'message-copies' };

/** The messages of Raft whose kind says it all. @type {Record<string, Wording>} */
const RAFT_WORDINGS = {
  RequestVote: 'message-vote-request',
  PreVote: 'message-pre-vote-request',
  InstallSnapshot: 'message-snapshot',
  InstallSnapshotReply: 'message-snapshot-reply',
  TimeoutNow: 'message-take-over',
  Forward: 'message-forward',
  ReadIndex: 'message-read-index',
  ReadIndexReply: 'message-read-index-reply',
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
  return sign === 'plus' ? 'message-done' : 'message-answer';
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
      return saysYes ? 'message-vote-yes' : 'message-vote-no';
    case 'PreVoteReply':
      return saysYes ? 'message-pre-vote-yes' : 'message-pre-vote-no';
    case 'AppendEntries':
      if (shape === 'dot') return 'message-heartbeat';
      return ENTRY_WORDINGS[content?.type ?? ''] ?? 'message-copy';
    case 'AppendEntriesReply':
      if (!saysYes) return 'message-rejects';
      return numberIn(fields, 'matchIndex') ? 'message-matches' : 'message-accepts';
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
 * @returns {string[]}
 */
function placeInLog({ from, shape, content, epoch }, view, fields) {
  const slot = numberIn(fields, 'slot');
  if (slot) return [`slot ${slot}`];
  const previous = numberIn(fields, 'prevLogIndex');
  if (previous === undefined || shape === 'dot') return [];
  const first = previous + 1;
  if (content?.type === 'entries') return [`${first}–${previous + content.count}`];
  // An entry can be older than the message's term. The sender's log has its term, unless a later leader has changed it.
  const sender = view.nodes.find(({ id }) => id === from)?.node;
  const isSameTerm = sender?.epoch?.number === epoch?.number;
  const entry = isSameTerm ? sender?.slots.find(({ index }) => index === first) : undefined;
  return entry ? [`entry ${first}`, `term ${entry.epoch.text}`] : [`entry ${first}`];
}

/**
 * The message's epoch, and what the network has done to it.
 *
 * @param {MessageCard} message
 * @param {Vocabulary | undefined} vocabulary
 */
export function messageState(message, vocabulary) {
  const parts = [];
  if (message.epoch) parts.push(`${vocabulary?.epoch ?? ''} ${message.epoch.text}`.trim());
  if (copyNumber(message.id) > 0) parts.push('duplicate');
  if (message.lost !== undefined) parts.push('lost');
  else if (message.held) parts.push(`waits until ${message.to} resumes`);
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
 * @param {{ fields: Fields, translate: Translate }} options `fields` are those of `Session.messageDetails`
 */
export function messageHeading(message, view, vocabulary, { fields, translate }) {
  const { content, label } = message;
  const command = commandLabel(content);
  const ownWording = wordingOf(message, view, vocabulary, fields);
  const kind = ownWording ?? (command ? 'message-with-command' : 'message-other');
  /** @type {Record<string, any>} */
  const values = {
    ...content,
    from: displayName(view, message.from),
    to: displayName(view, message.to),
    name: message.kind,
    what: command ?? translate(label),
    term: message.epoch?.text,
    match: numberIn(fields, 'matchIndex'),
  };
  const english = WORDINGS[kind].replace(/\{(\w+)\}/g, (_, name) => values[name]);
  const sentence = translate(english, { kind, values });
  const place = placeInLog(message, view, fields).map((part) => translate(part));

  const hidesProtocolName = ownWording !== undefined && !concernsClient(message, view);
  const name = hidesProtocolName ? [message.kind] : [];
  const lines = hidesProtocolName ? fieldLines(fields, message.shape === 'dot' ? '' : values.what) : [];
  // The fields include the term.
  const epoch = lines.length > 0 ? undefined : message.epoch;
  const state = messageState({ ...message, epoch }, vocabulary).map((part) => translate(part));
  const explanation = ownWording ? undefined : vocabulary.messages.find((word) => word.name === message.kind)?.sentence;
  const summary = [[...name, ...state].join(', '), explanation && translate(explanation)].filter(Boolean).join('. ');
  return {
    title: place.length > 0 ? `${sentence} (${place.join(', ')})` : sentence,
    facts: [summary, ...lines].join('\n'),
  };
}

/** What a name calls a message, if its wording is enough to tell. @type {Partial<Record<Wording, string>>} */
const NOUNS = {
  'message-vote-request': 'request for a vote',
  'message-pre-vote-request': 'request for a pre-vote',
  'message-heartbeat': 'heartbeat',
  'message-noop': 'copy of a no-op',
  'message-members': 'copy of a membership change',
  'message-snapshot': 'snapshot',
};

/**
 * @param {MessageCard} message
 * @param {Wording} wording
 * @param {View} view
 * @returns {string | undefined}
 */
function nounOf(message, wording, view) {
  const { content, label, reply, sign } = message;
  const command = commandLabel(content) ?? label;
  if (wording === 'message-copy') return `copy of ${command}`;
  if (content?.type === 'entries') return `copies of ${content.count} entries`;
  if (concernsClient(message, view)) return reply ? 'answer' : `request ${command}`;
  if (sign) return sign === 'plus' ? 'yes' : 'no';
  return NOUNS[wording];
}

/**
 * The same briefly, as an accessible name: `copy of x=5, from n3 to n1, term 1`.
 *
 * @param {MessageCard} message
 * @param {View} view
 * @param {Vocabulary | undefined} vocabulary
 * @returns {string | undefined} undefined if only the protocol has words for it
 */
export function messageName(message, view, vocabulary) {
  const wording = wordingOf(message, view, vocabulary, []);
  const noun = wording && nounOf(message, wording, view);
  const route = `from ${clientName(message.from)} to ${clientName(message.to)}`;
  return noun && [noun, route, ...messageState(message, vocabulary)].join(', ');
}
