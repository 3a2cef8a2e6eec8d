// Errors of the user's actions, in the reader's language.

/** @import { App, FeedbackPlace } from '../../../core/session/app.js' */

/**
 * The session remembers only its last refusal, whereas an error stays in its panel until it is corrected.
 *
 * @type {WeakMap<App, Map<string, string>>}
 */
const translations = new WeakMap();

/**
 * @param {App} app
 * @param {string} error a refusal of the simulation; other texts stay as they are
 */
export function localError(app, error) {
  const known = translations.get(app) ?? new Map();
  translations.set(app, known);
  const refusal = app.session.refusalOf(error);
  if (refusal) known.set(error, app.language.translate(error, refusal));
  return known.get(error) ?? error;
}

/**
 * @param {App} app
 * @param {FeedbackPlace} place
 */
export const feedbackAt = (app, place) => localError(app, app.feedback(place));
