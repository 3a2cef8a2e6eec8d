// Chooses which heartbeats (messages of the kind `ping`) a scene shows. All of them together would bury its story.

import { compareMessages } from './frame-changes.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameMessage} FrameMessage */

/** A scene in which no other message flies shows this many rounds of heartbeats: its last ones. */
const IDLE_ROUNDS = 3;

/** @param {FrameMessage} message */
const isHeartbeat = ({ kind }) => kind === 'ping';

/**
 * Whether a message is a heartbeat, or could be the reply to one.
 *
 * @param {FrameMessage} message
 */
const isRoutine = ({ kind }) => kind === 'ping' || kind === 'yes';

/**
 * A text that changes whenever a node changes its role or its epoch.
 *
 * @param {Frame} frame
 */
const rolesOf = ({ nodes }) => nodes.map(({ mark, epoch }) => mark + epoch?.text).join();

/**
 * Chooses the heartbeats to show. Those that change a role or are rejected always show. Whole rounds show only if the
 * options ask for them, or if no other message flies.
 *
 * @param {Frame[]} frames
 * @param {{ isSteady?: boolean, showsAll?: boolean }} look
 * @returns {Set<string>} the IDs of the heartbeats to show
 */
export function findShownHeartbeats(frames, { isSteady, showsAll }) {
  // What was lost before the scene has no part in it. All other messages of the first frame count as just sent.
  const seen = new Set(frames[0].messages.filter(({ isLost }) => isLost).map(({ id }) => id));
  /** The messages of each step that sent a heartbeat. @type {FrameMessage[][]} */
  const rounds = [];
  /** The messages whose arrival changed a role or caused a rejection. @type {FrameMessage[]} */
  const causes = [];
  let isIdle = true;
  for (const [i, frame] of frames.entries()) {
    const sent = frame.messages.filter(({ id }) => !seen.has(id));
    for (const { id } of sent) seen.add(id);
    if (!sent.every(isRoutine)) isIdle = false;
    if (sent.some(isHeartbeat)) rounds.push(sent);
    if (i === 0) continue;

    const before = frames[i - 1];
    const changesRole = rolesOf(frame) !== rolesOf(before);
    const sendsRejection = sent.some(({ kind }) => kind === 'no');
    if (changesRole || sendsRejection) {
      const remaining = new Set(frame.messages.map(({ id }) => id));
      causes.push(...before.messages.filter(({ id }) => !remaining.has(id)));
    }
  }

  /** @type {FrameMessage[][]} */
  let shownRounds = [];
  if (isSteady || showsAll) shownRounds = rounds;
  else if (isIdle) shownRounds = rounds.slice(-IDLE_ROUNDS);
  const shown = [...shownRounds.flat(), ...causes].filter(isHeartbeat);
  return new Set(shown.map(({ id }) => id));
}

/**
 * Finds the rounds of heartbeats in which at least one is rejected. The scene shows such a round whole and with all
 * replies, or it would seem that every follower has rejected it.
 *
 * @param {Frame[]} frames
 * @returns {Set<string>} the IDs of their heartbeats
 */
export function findRejectedRounds(frames) {
  const steps = frames.slice(1).map((after, i) => compareMessages(frames[i], after));
  const refusals = steps.filter(({ sent }) => sent.some(({ kind }) => kind === 'no'));
  const rejected = new Set(refusals.flatMap(({ arrivals }) => arrivals.map(({ id }) => id)));
  const inFlightAtStart = frames[0].messages.filter(({ isLost }) => !isLost);
  const rounds = [inFlightAtStart, ...steps.map(({ sent }) => sent)].map((messages) => messages.filter(isHeartbeat));
  const inRejectedRounds = rounds.filter((round) => round.some(({ id }) => rejected.has(id)));
  return new Set(inRejectedRounds.flat().map(({ id }) => id));
}

/**
 * Finds the heartbeats whose arrival raises a node's commitIndex. If they were hidden, its log and its store would
 * change for no visible reason.
 *
 * @param {Frame[]} frames
 * @returns {string[]} their IDs
 */
export function findCommitHeartbeats(frames) {
  return frames.slice(1).flatMap((after, i) => {
    const before = frames[i];
    const informed = after.nodes.find(({ commitIndex = 0 }, at) => commitIndex > (before.nodes[at]?.commitIndex ?? 0));
    if (!informed) return [];
    const { arrivals } = compareMessages(before, after);
    return arrivals.filter((message) => isHeartbeat(message) && message.to === informed.id).map(({ id }) => id);
  });
}
