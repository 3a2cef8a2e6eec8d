// How far the user has seen a run. The stage simulates a scene before it shows it, and the timeline, the diagram and
// the plots must not give away how it ends.

/** @typedef {import('../../../core/session/session.js').Session} Session */
/** @typedef {{ steps: number, time: number }} Moment */

/**
 * The last moment that has been on screen in each branch, for the sessions that have a stage.
 *
 * @type {WeakMap<Session, Map<string, Moment>>}
 */
const lastSeen = new WeakMap();

/** @param {Session} session */
const branchOf = ({ runId, view }) => `${runId} ${view.timeline.branch}`;

/** @param {Session} session */
const endOf = ({ view: { timeline } }) => ({ steps: timeline.end_steps, time: timeline.end });

/**
 * Notes from now on what the stage and the other pictures show.
 *
 * @param {Session} session
 * @param {Pick<import('../../story/player.js').StoryPlayer, 'isVisible' | 'scenes' | 'watch'>} stage
 */
export function watchSeenEnd(session, stage) {
  /** @type {Map<string, Moment>} */
  const moments = new Map();
  lastSeen.set(session, moments);
  /**
   * @param {Moment} shown
   * @param {boolean} isRestUnseen whether the later steps are news, in a branch that has not been on screen yet
   */
  const note = (shown, isRestUnseen) => {
    const before = moments.get(branchOf(session)) ?? (isRestUnseen ? shown : endOf(session));
    const { steps, time } = before;
    moments.set(branchOf(session), { steps: Math.max(steps, shown.steps), time: Math.max(time, shown.time) });
  };
  stage.watch(({ frame }) => {
    // A branch that goes on after the scene has come from elsewhere, such as a link or Undo.
    const endsWithScene = stage.scenes.current?.to === endOf(session).steps;
    if (stage.isVisible) note({ steps: frame.step, time: frame.time }, endsWithScene);
  });
  session.subscribe(() => {
    if (!stage.isVisible) note({ steps: session.view.steps, time: session.view.now }, false);
  });
}

/**
 * The end of the current branch, without what has only been simulated ahead of the picture.
 *
 * @param {Session} session
 * @returns {Moment}
 */
export function seenEnd(session) {
  const end = endOf(session);
  const seen = lastSeen.get(session)?.get(branchOf(session));
  if (!seen || seen.steps >= end.steps) return end;
  return { steps: Math.max(seen.steps, session.view.steps), time: Math.max(seen.time, session.view.now) };
}

/**
 * Whether the user has gone back, so that a change would start a new branch.
 *
 * @param {Session} session
 */
export function isInPast(session) {
  const { steps, timeline } = session.view;
  const end = seenEnd(session);
  // Inside a scene the session is at the time of its step, although the ring may have shown a later time before.
  const hasUnseenSteps = end.steps < timeline.end_steps;
  return hasUnseenSteps ? steps < end.steps : !timeline.live;
}
