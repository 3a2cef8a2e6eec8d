// Takes the verdicts out of a scene whose question is still to be answered, and leaves the evidence.
//
// A verdict states what follows from the rules: that an entry is committed or not, how many votes are enough, that a
// leader has lost its majority, that a guarantee is broken. Evidence is what the rules are applied to: logs, epochs,
// roles, messages, the answers that a node or a client has received, cut links and crashes. What a single node
// has concluded counts as a verdict, too: its commitIndex, its store, its vote, and a leader's nextIndex. So does
// what a scene points at, since an author points at the reason for the answer.
//
// A hidden verdict is a missing field, so whatever draws or words a scene cannot give it away by accident.

import { localName } from '../../core/model/names.js';
import { joinItems } from '../../core/model/punctuation.js';
import { roleName } from '../../core/model/protocol-words.js';
import { isFull } from './counts.js';
import { ROLE_MARK } from './role-marks.js';
import { epochTexts, localWords, textsOf } from './words.js';

/** @typedef {import('./animation.js').Animation} Animation */
/** @typedef {import('./frame.js').Entry} Entry */
/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameNode} FrameNode */

/**
 * What the stage leaves out. Thresholds are the verdicts that say how many votes or copies a node still needs. They
 * would answer a question ahead of time, so they also go from the scenes that lead up to one. Roles are verdicts only
 * for a question that asks who leads now.
 *
 * @typedef {'nothing' | 'thresholds' | 'verdicts' | 'verdicts and roles'} Hidden
 */

/** @param {Hidden} hidden */
export const hidesVerdicts = (hidden) => hidden.startsWith('verdicts');

/**
 * What a scene must hide, so that it gives away no answer to a question that is still open.
 *
 * @param {{ hides_roles?: boolean, is_now?: boolean }[]} questions those that follow it and are yet to be answered
 * @param {object} [options]
 * @param {boolean} [options.showsAnswer] whether the scene is playing as the answer to the question before it. Its
 *   verdicts explain that answer, so they show unless they would also answer a question about the present.
 * @param {boolean} [options.asksLater] whether a later scene has a question
 * @returns {Hidden}
 */
export function hiddenFor(questions, { showsAnswer, asksLater } = {}) {
  // The questions that this scene's verdicts would give away.
  const atRisk = showsAnswer ? questions.filter(({ is_now: isNow }) => isNow !== false) : questions;
  if (atRisk.length === 0) return asksLater || questions.length > 0 ? 'thresholds' : 'nothing';
  return atRisk.some((question) => question.hides_roles) ? 'verdicts and roles' : 'verdicts';
}

/**
 * An entry without its verdicts. The store refuses or skips a command only once it is committed, so those flags go too.
 *
 * @param {Entry} entry
 * @returns {Entry}
 */
const entryEvidence = (entry) => ({
  ...entry,
  isCommitted: undefined,
  isRefused: undefined,
  retry: entry.retry && { first: entry.retry.first },
});

/**
 * A node without what `hidden` hides. Each level removes more: the thresholds, then the verdicts, then the role.
 *
 * @param {FrameNode} node
 * @param {Hidden} hidden
 * @param {{ hasLogs: boolean }} cluster without logs, the stores are all the evidence there is
 * @returns {FrameNode}
 */
function nodeEvidence(node, hidden, { hasLogs }) {
  const keepsCompleteCounts = hidden === 'thresholds';
  const withoutThresholds = {
    ...node,
    counts: node.counts.map((count) =>
      keepsCompleteCounts && isFull(count) ? count : { ...count, needed: undefined },
    ),
    ...(node.configuration && { configuration: node.configuration.map(({ voters }) => ({ voters })) }),
  };
  if (hidden === 'thresholds') return withoutThresholds;

  const evidence = {
    ...withoutThresholds,
    isDeposed: false,
    isBroken: false,
    commitIndex: undefined,
    store: hasLogs ? undefined : node.store,
    omittedKeys: undefined,
    vote: undefined,
    repair: undefined,
    entries: node.entries.map(entryEvidence),
  };
  const takesPartInElections =
    node.mark === ROLE_MARK.follower || node.mark === ROLE_MARK.candidate || node.mark === ROLE_MARK.leader;
  if (hidden === 'verdicts' || !takesPartInElections) return evidence;
  // Every node looks like a follower. A count of copies would give the leader away.
  const voteCounts = evidence.counts.filter(({ isCopies }) => !isCopies);
  return { ...evidence, role: '', mark: ROLE_MARK.follower, counts: voteCounts };
}

/**
 * A frame without what `hidden` hides.
 *
 * @param {Frame} frame
 * @param {Hidden} hidden
 * @returns {Frame}
 */
export function frameEvidence(frame, hidden) {
  if (hidden === 'nothing') return frame;
  const hasLogs = frame.nodes.some(({ last }) => last > 0);
  const nodes = frame.nodes.map((node) => nodeEvidence(node, hidden, { hasLogs }));
  if (hidden === 'thresholds') return { ...frame, nodes };
  // The leader would be the one without an election timer.
  return { ...frame, committed: 0, pointers: undefined, nodes, timers: hidden === 'verdicts' ? frame.timers : {} };
}

/**
 * An animation without what `hidden` hides. It keeps all times and all that the layout depends on, so verdicts can go
 * and return without moving anything else.
 *
 * @param {Animation} animation
 * @param {Hidden} hidden
 * @returns {Animation}
 */
export function animationEvidence(animation, hidden) {
  if (hidden === 'nothing') return animation;
  const hasLogs = animation.entries.length > 0;
  /** @type {Animation['nodes']} */
  const nodes = new Map();
  for (const [id, track] of animation.nodes) {
    const changes = track.map(({ at, value }) => ({ at, value: nodeEvidence(value, hidden, { hasLogs }) }));
    nodes.set(id, changes);
  }
  if (hidden === 'thresholds') return { ...animation, nodes };

  const entries = animation.entries.map((stored) => ({
    ...stored,
    entry: entryEvidence(stored.entry),
    committedAt: Infinity,
    refusedAt: Infinity,
  }));
  const timers = hidden === 'verdicts' ? animation.timers : new Map();
  const frames = animation.frames.map(({ at, value }) => ({ at, value: { ...value, pointers: undefined } }));
  return { ...animation, frames, nodes, entries, timers, hidesVerdicts: true };
}

/**
 * The accessible name of a node or an entry, without verdicts. Undefined for a message or a client, whose
 * usual names have none.
 *
 * @param {import('./stage.js').Thing} thing
 * @param {Frame} frame without verdicts
 * @param {import('./text.js').Pen} pen
 */
export function evidenceLabel(thing, { nodes }, pen) {
  if (thing.kind !== 'node' && thing.kind !== 'entry') return undefined;
  const node = nodes.find(({ id }) => id === thing.id);
  if (!node) return '';

  const { tag = 'en' } = pen;
  const texts = textsOf(pen);
  /** @type {(name: string, detail: string, epoch: { text: string } | undefined) => string} */
  const label = (name, detail, epoch) => joinItems([name, detail, epochTexts(epoch, pen)[0]].filter(Boolean), tag);
  if (thing.kind === 'node') {
    return label(localName(node.name, tag), node.isUp ? roleName(node.role, tag) : texts.status.crashed, node.epoch);
  }

  const entry = node.entries.find(({ index }) => index === thing.index);
  if (!entry) return '';
  return label(texts.entryOf({ server: node.id, index: entry.index }), localWords(entry, pen).text, entry.epoch);
}
