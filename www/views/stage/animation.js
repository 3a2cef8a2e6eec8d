// The animation of a scene: when each message leaves and arrives (a `Flight`), and when each node changes (a `Track` of
// keyframes). scheduler.js computes these times from the scene's frames, one for each simulation step.
//
// All times are milliseconds from the start of the scene, so the picture at any time can be computed: forwards,
// backwards or as a still.

import { findCommitHeartbeats, findRejectedRounds, findShownHeartbeats } from './heartbeats.js';
import { schedule } from './scheduler.js';

/** @typedef {import('./frame.js').Frame} Frame */
/** @typedef {import('./frame.js').FrameNode} FrameNode */
/** @typedef {import('./frame.js').FrameClient} FrameClient */
/** @typedef {import('./frame.js').FrameMessage} FrameMessage */
/** @typedef {import('./log-changes.js').StoredEntry} StoredEntry */

/**
 * A value that changes at some times. The first change is at -Infinity.
 *
 * @template T
 * @typedef {{ at: number, value: T }[]} Track
 */

/**
 * A message that the scene shows.
 *
 * @typedef {object} Flight
 * @property {FrameMessage} message
 * @property {number} sentAt when the step that sends it shows
 * @property {number} appearsAt when it is first drawn; Infinity while it is left out
 * @property {number} start when it starts to move
 * @property {number} end when it stops moving along its route, to land or to fall
 * @property {boolean} isLost whether it is lost at `end`
 * @property {boolean} isInFlightAtEnd whether it is still on its way when the scene ends
 * @property {boolean} isInFlightAtStart whether it was already on its way when the scene began
 * @property {number} [share] the fraction of its route that it had flown when the scene began, if the previous picture
 *   showed it
 * @property {number} [heldAt] when it reached a paused node, which has yet to read it
 * @property {boolean} [isVote] whether it answers a request for votes; unknown if it was sent before the scene
 * @property {boolean} isCounted whether it is a yes that the receiver counts
 * @property {number} discIndex its position among the answers that the receiver counts, from 0
 */

/**
 * @typedef {{ groups: string[][], cuts: string[] }} Network `groups` are the partitions; one group if there are none
 */

/**
 * @typedef {object} Animation
 * @property {number} duration in real milliseconds
 * @property {number} speed above 1 if a long scene plays faster: all other times here are `speed` times the real ones
 * @property {number} startTime the time at which it starts: 0, unless it is a later part of its scene
 * @property {Track<Frame>} frames when the changes of each step begin, in the order of the steps
 * @property {number[]} events the indexes of the frames whose step does something visible
 * @property {Map<string, Track<FrameNode>>} nodes
 * @property {Map<string, import('./timers.js').TimerTrack>} timers
 * @property {Map<string, Track<FrameClient>>} clients those that are in sight
 * @property {Track<Network>} network
 * @property {StoredEntry[]} entries
 * @property {Flight[]} flights
 * @property {boolean} isCrowded whether any of its frames is crowded
 * @property {boolean} [hidesVerdicts] see verdicts.js
 */

/**
 * How a scene is shown, if not as part of a story.
 *
 * @typedef {object} Look
 * @property {boolean} [isSteady] as a cluster that just runs: with every heartbeat, and without a pause before or after
 *   it
 * @property {boolean} [showsAll] whether no heartbeat and no reply is left out
 * @property {boolean} [showsClient] whether the first client is there before its first request
 * @property {string[]} [keptAnswers] the clients whose answers stay from the scene before; see kept-answers.js
 * @property {string} [clientName] in place of its number, if one client stands for many
 * @property {(canvas: import('./canvas.js').Canvas) => void} [paintMore] adds marks; paint-hints.js reads the next
 *   three
 * @property {boolean} [hasLabels] whether gray labels name the marks
 * @property {string} [callout] an invitation above the leader
 * @property {string} [calloutNode] the node that it points at instead
 * @property {number} [maxDuration] milliseconds in which the scene must end
 * @property {number} [startsAt] milliseconds of the scene that are skipped
 */

/**
 * The fraction of its route that each message has flown, by message ID. 0 if it is about to take off.
 *
 * @typedef {Record<string, number>} Shares
 */

/**
 * Some steps of a scene. The picture is at rest before and after them.
 *
 * @typedef {object} Part
 * @property {number} from the index of the frame that it starts with
 * @property {number} to the index of the frame that it ends with
 * @property {Shares} shares at its start
 */

/**
 * The last change of a track up to a time, with the value before that change.
 *
 * @template T
 * @param {Track<T>} track
 * @param {number} time
 */
export function changeAt(track, time) {
  let i = track.length - 1;
  while (i > 0 && track[i].at > time) i -= 1;
  return { at: track[i].at, value: track[i].value, before: track[Math.max(0, i - 1)].value };
}

/**
 * Converts playback time to animation time, in which all tracks and flights are dated.
 *
 * @param {Animation} animation
 * @param {number} time real milliseconds since its start
 */
export function toAnimationTime({ startTime, speed }, time) {
  // Rounding must not keep a change from showing at its own time.
  return Math.round((startTime + time * speed) * 1000) / 1000;
}

/**
 * Schedules a scene, after choosing which of its heartbeats to show.
 *
 * @param {Frame[]} frames one before the scene, and one after each of its steps
 * @param {Look} [look]
 * @param {object} [options]
 * @param {Shares} [options.carried] the messages of the picture that the scene continues
 * @param {Part} [options.part] if only this is to play. The other steps still get times, before its start and after its
 *   end, so that the layout and the choice of messages are those of the whole scene.
 * @returns {Animation}
 */
export function animate(frames, look = {}, options = {}) {
  const inRejectedRounds = findRejectedRounds(frames);
  const withoutCommits = new Set([...findShownHeartbeats(frames, look), ...inRejectedRounds]);
  const shown = new Set([...withoutCommits, ...findCommitHeartbeats(frames)]);
  const addsCommitHeartbeats = shown.size > withoutCommits.size;
  if (options.part || !addsCommitHeartbeats) return schedule(frames, look, { shown, inRejectedRounds }, options);

  // Heartbeats announce a commit after every write. They must not make the scene longer, so it is sped up to the
  // duration that it would have without them.
  const { duration } = schedule(frames, look, { shown: withoutCommits, inRejectedRounds }, options);
  return schedule(frames, { ...look, maxDuration: duration }, { shown, inRejectedRounds }, options);
}
