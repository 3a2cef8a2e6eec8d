// Applies a step whose value the user has typed or chosen.

/**
 * Like `app.apply`, and also says how the step was read if it looks like a mistake.
 *
 * @param {import('../../../core/session/app.js').App} app
 * @param {import('../../../core/session/app.js').FeedbackPlace} place
 * @param {string} step
 */
export function applyTyped(app, place, step) {
  const isApplied = app.apply(place, step);
  if (isApplied) app.setFeedback(place, app.session.stepWarning(step));
  return isApplied;
}
