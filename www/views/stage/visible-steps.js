// Finds the steps of a scene after which a picture at rest looks different. Only they are worth a press of a button.

import { sameData } from './same-data.js';
import { frameEvidence } from './verdicts.js';

/** The fields of a frame that the picture leaves out, or that change with time alone. */
const UNSEEN = new Set(['step', 'time', 'timers', 'matched', 'rules', 'vote', 'to']);

/**
 * The steps at which the frozen picture differs from the one before, ignoring hidden verdicts and hidden messages.
 *
 * @param {import('./animation.js').Animation} animation of the whole scene
 * @param {import('./verdicts.js').Hidden} hidden
 * @returns {number[]} indexes of frames, in ascending order
 */
export function findVisibleSteps({ frames, flights, events }, hidden) {
  // A reply from the previous scene that was hidden at first (`sentAt` is not 0) appears only to land, so no frozen
  // picture has it.
  const resting = flights.filter(({ isInFlightAtStart, sentAt }) => !isInFlightAtStart || sentAt === 0);
  // A disconnected client retries forever, so its requests count only if they arrive.
  const { clients } = frames[frames.length - 1].value;
  const isFutile = (/** @type {import('./animation.js').Flight} */ { message, isLost, isInFlightAtEnd }) =>
    (isLost || isInFlightAtEnd) && clients.some(({ id, isDisconnected }) => isDisconnected && id === message.from);
  const shown = new Set(resting.filter((flight) => !isFutile(flight)).map(({ message }) => message.id));

  const contentAt = (/** @type {number} */ index) => {
    const frame = frameEvidence(frames[index].value, hidden);
    const messages = frame.messages.filter(({ id, isLost }) => shown.has(id) && !isLost).map(({ id }) => id);
    return { ...frame, messages };
  };
  return events.filter((index) => !sameData(contentAt(index), contentAt(index - 1), UNSEEN));
}
