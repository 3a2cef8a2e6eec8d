// A client's answer leaves the picture when the next scene begins. But a scene without steps only says something about
// the picture before it, such as "This read is stale", and so it keeps the answers of that picture.

/** @typedef {import('./frame.js').Frame} Frame */

/**
 * The IDs of the clients whose answers remain visible in a scene without steps: those that got their answer during the
 * last scene that had steps.
 *
 * @param {Frame[]} frames of the scene; only one if it has no steps
 * @param {{ frames: Frame[] }[]} earlier the scenes before it, in their order
 * @returns {string[]}
 */
export function keptAnswers(frames, earlier) {
  if (frames.length > 1) return [];
  const [frame] = frames;
  // The last scene that had steps. The search starts at the end, because reading `frames` can replay a live scene.
  const previous = [...earlier].reverse().find((scene) => scene.frames.length > 1)?.frames;
  const continuesPrevious = previous?.at(-1)?.step === frame.step;
  if (!continuesPrevious) return [];
  const hasNewAnswer = (/** @type {import('./frame.js').FrameClient} */ { id, answer }) => {
    const answerIn = (/** @type {Frame} */ { clients }) => clients.find((client) => client.id === id)?.answer;
    return answer !== undefined && previous.some((each) => answerIn(each) !== answer);
  };
  return frame.clients.filter(hasNewAnswer).map(({ id }) => id);
}
