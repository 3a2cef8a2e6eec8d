// Finds the question that fits a moment, from the caption on screen and from the events that led to it.
//
// A caption alone would not do: a script's sentences are free text, the Ring has no scenes, and a paused scene may not
// have reached what its caption tells.

import { findLeader, lacksMajority } from '../../core/model/selectors.js';

/** @import { EventLine, View } from '../../core/model/types.js' */
/** @import { Source, Values } from '../../core/texts/by-kind.js' */
/**
 * A client's command in a leader's log. If the client has sent it again, `first` is the entry of its first attempt.
 *
 * @typedef {{ node: string, index: number, command: string, first?: Proposal }} Proposal
 */
/**
 * A question for `explain`. Proposals come before it, as far as some log still has their entries. `candidate` is a
 * node that has just tried to become the leader.
 *
 * @typedef {{ proposals?: Proposal[], question?: string, candidate?: string, isOverwrite?: boolean }} Topic
 */

const LEADER = { question: 'leader' };

/**
 * After a retry there are two questions: whether the first attempt has survived, and what became of the retry.
 *
 * @param {Proposal} proposal
 * @returns {Topic}
 */
const about = (proposal) => ({ proposals: proposal.first ? [proposal.first, proposal] : [proposal] });

/** Reads the events of a run in their order, and keeps what the latest of them are about. */
class TopicReader {
  /** @type {Topic} */
  topic = {};
  /** @type {Proposal[]} */
  #proposals = [];
  /** Those at whose index nothing is committed yet. @type {Proposal[]} */
  #undecided = [];
  /** Those of the latest request with their command. A retry can be appended after the answer. @type {Proposal[]} */
  #attempts = [];
  /** A client whose request has timed out. Its retries, and elections that nobody wins, leave it the topic. */
  #overdueClient = '';
  /**
   * From a repair or an operator's command until the next request or fault. Earlier writes are copied meanwhile, but
   * they are the topic only while their fate is open.
   */
  #isRepairing = false;

  /** @param {EventLine} event */
  read({ kind, who = '', values }) {
    switch (kind) {
      case 'entry-proposed':
      case 'slot-proposed':
        return this.#propose(who, Number(values.index ?? values.slot), String(values.command));
      case 'entries-stored':
        return this.#store(who, Number(values.first), Number(values.last), String(values.leader));
      case 'entries-removed': {
        const proposals = this.#proposals.filter(({ index }) => index === values.first);
        return this.#turnTo({ proposals, question: `entry ${who} ${values.first}`, isOverwrite: true });
      }
      case 'snapshot-installed':
        if (this.#isRepairing) this.#turnTo({ question: `node ${who}` });
        return;
      case 'entries-committed':
      case 'slot-chosen':
        return this.#decideUpTo(Number(values.last ?? values.slot));
      case 'request-sent':
        if (values.attempt === 1) this.#beginRequest(who, String(values.request));
        return;
      case 'request-timed-out':
        this.#turnTo({ question: `client ${who}` });
        this.#overdueClient = who;
        return;
      case 'request-answered':
      case 'request-failed':
      case 'request-expired':
        return this.#answer(who, String(values.command));
      case 'election-started':
      case 'pre-vote-started':
      case 'prepare-sent':
        if (!this.#overdueClient) this.#turnTo({ ...LEADER, candidate: who });
        return;
      case 'quorum-lost':
        if (!this.#overdueClient) this.#turnTo(LEADER);
        return;
      case 'elected':
      case 'ballot-won':
      case 'leader-retired':
        return this.#turnTo(LEADER);
      case 'stepped-down':
        if (values.led) this.#turnTo({ question: `node ${who}` });
        return;
      case 'vote-refused':
      case 'log-mismatch':
        if (!this.#overdueClient) this.#turnTo({ question: `refusal ${who}` });
        return;
      case 'crashed':
      case 'paused':
      case 'isolated':
      case 'partitioned':
      case 'links-cut':
        this.#isRepairing = false;
        return this.#turnTo(this.#lastUndecidedEntry ?? LEADER);
      case 'links-healed':
        return this.#beginRepair(LEADER);
      case 'restarted':
      case 'resumed':
      case 'started':
      case 'admin-command-received':
        return this.#beginRepair({ question: `node ${who}` });
    }
  }

  /** @param {Topic} topic */
  #turnTo(topic) {
    this.topic = topic;
    this.#overdueClient = '';
  }

  get #lastUndecidedEntry() {
    const proposal = this.#undecided.at(-1);
    return proposal && about(proposal);
  }

  /** @param {Topic} topic */
  #beginRepair(topic) {
    this.#isRepairing = true;
    this.#turnTo(this.#lastUndecidedEntry ?? topic);
  }

  /**
   * @param {string} client
   * @param {string} command
   */
  #beginRequest(client, command) {
    this.#isRepairing = false;
    this.#attempts = this.#attempts.filter((earlier) => earlier.command !== command);
    this.#turnTo({ question: `client ${client}` });
  }

  /**
   * @param {string} node
   * @param {number} index
   * @param {string} command
   */
  #propose(node, index, command) {
    const first = this.#attempts.find((earlier) => earlier.command === command);
    const proposal = { node, index, command, first };
    this.#proposals.push(proposal);
    this.#undecided.push(proposal);
    this.#attempts.push(proposal);
    const isRetryInVain = first?.node === node && this.#overdueClient !== '';
    if (!isRetryInVain) this.#turnTo(about(proposal));
  }

  /**
   * @param {string} node
   * @param {number} first
   * @param {number} last
   * @param {string} leader who has sent these entries
   */
  #store(node, first, last, leader) {
    // What replaces an overwritten entry matters less than that entry.
    if (this.topic.isOverwrite || this.#overdueClient) return;
    const stored = this.#proposals.filter(({ index }) => index >= first && index <= last);
    const proposal = stored.filter(({ node }) => node === leader).at(-1) ?? stored.at(-1);
    const endsRefusal = this.topic.question === `refusal ${node}`;
    const catchesUp = this.#isRepairing && proposal !== undefined && !this.#undecided.includes(proposal);
    if (proposal && !catchesUp) this.#turnTo(about(proposal));
    else if (catchesUp || endsRefusal) this.#turnTo({ question: `node ${node}` });
  }

  /**
   * A commit decides an entry's fate also if it commits another entry at that index.
   *
   * @param {number} last
   */
  #decideUpTo(last) {
    const proposal = this.#undecided.filter(({ index }) => index <= last).at(-1);
    this.#undecided = this.#undecided.filter(({ index }) => index > last);
    if (proposal) this.#turnTo(about(proposal));
  }

  /**
   * @param {string} client
   * @param {string} command
   */
  #answer(client, command) {
    const proposal = this.#attempts.filter((each) => each.command === command).at(-1);
    const isRead = command.startsWith('get ');
    // If the client has waited for a repair, the question about its answer tells what that repair did.
    const isAboutEntry = proposal && !isRead && !this.#isRepairing;
    this.#turnTo(isAboutEntry ? about(proposal) : { question: `client ${client}` });
  }
}

/**
 * The question about a proposal's own entry. The index alone would mean whichever entry is committed there, and so
 * could report a lost write as committed.
 *
 * @param {Proposal} proposal
 * @param {View} view
 * @returns {string | undefined} undefined if no log in sight has the entry
 */
function askAboutEntry({ node, index, command }, view) {
  const copies = view.nodes.flatMap(({ id, node: { slots } }) =>
    slots.filter((slot) => slot.index === index && slot.text === command).map(({ committed }) => ({ id, committed })),
  );
  const copy = copies.find(({ id }) => id === node) ?? copies[0];
  if (!copy) return undefined;
  return copy.committed ? `entry ${index}` : `entry ${copy.id} ${index}`;
}

/**
 * Whether a node tries to lead although another one does. The question about the leader would not explain that.
 *
 * @param {string} id
 * @param {View} view
 */
function isChallenger(id, view) {
  const isSeeking = view.nodes.some((card) => card.id === id && card.up && card.node.mark === 'seeking');
  return isSeeking && findLeader(view) !== undefined;
}

/**
 * @param {Values} values of a caption about a write whose place in the log another entry has taken
 * @param {View} view
 * @returns {string | undefined} undefined if no log in sight still has it
 */
function askAboutLostWrite({ verb, key, value, oldTerm }, view) {
  const command = verb === 'put' ? `put ${key} ${value}` : `${verb} ${key}`;
  for (const { id, node } of view.nodes) {
    const entry = node.slots.find(({ text, epoch }) => text === command && epoch.number === oldTerm);
    if (entry) return `entry ${id} ${entry.index}`;
  }
  return undefined;
}

/**
 * The question whose answer explains a caption, if that names a situation which the latest event alone does not show.
 *
 * @param {Source} caption
 * @param {View} view
 * @returns {string | undefined}
 */
export function askAboutCaption({ kind, who, values = {} }, view) {
  switch (kind) {
    case 'split-vote':
    case 'two-lead':
    case 'leads-minority':
    case 'leads-without-commit-index':
      return 'leader';
    case 'cannot-commit':
      // Once that leader has been replaced, the question about the leader is about both.
      return findLeader(view)?.id === who ? 'leader' : `entry ${who} ${values.index}`;
    case 'write-ruled-out':
    case 'write-lost':
      return askAboutLostWrite(values, view);
    case 'uncommitted-on-majority':
      return `entry ${who} ${values.index}`;
    case 'retry-skipped':
      return `entry ${values.index}`;
    case 'write-removed':
    case 'log-repaired':
    case 'late-copy':
    case 'asks-in-vain':
    case 'pre-vote-kept-term':
    case 'deposed':
    case 'believes':
      return `node ${who}`;
    case 'commit-index-lost':
      return `node ${/** @type {string[]} */ (values.nodes)[0]}`;
    case 'leads-despite':
      return `node ${values.seeker}`;
    default:
      return undefined;
  }
}

/**
 * The questions that the latest events raise, the closest one first.
 *
 * @param {EventLine[]} events oldest first
 * @param {View} view after them
 * @returns {string[]} for `explain`
 */
export function findTopics(events, view) {
  const reader = new TopicReader();
  for (const event of events) reader.read(event);
  const { proposals = [], question, candidate } = reader.topic;
  const questions = proposals.flatMap((proposal) => askAboutEntry(proposal, view) ?? []);
  if (candidate && isChallenger(candidate, view)) questions.push(`node ${candidate}`);
  if (questions.length === 0 && question) questions.push(question);
  // Without a majority nothing is decided, so what matters is that a client waits.
  const stuck = lacksMajority(view) ? view.clients.find(({ running }) => running) : undefined;
  return stuck && events.length > 0 ? [`client ${stuck.id}`, ...questions] : questions;
}

/**
 * What the state alone suggests, the most pressing question first.
 *
 * @param {View} view
 */
export function findPressing(view) {
  const { committed, last_slot: last } = view;
  const open = last > committed ? [`entry ${committed + 1}`] : [];
  return findLeader(view) ? [...open, 'leader'] : ['leader', ...open];
}
