// Shows another run, such as a counterexample, as a branch of the current one.

import { DONE, fromErrorText, isAccepted } from './result.js';
import { Session } from './session.js';

/**
 * Adds a run as a branch of the current run, and shows the moment at which it leaves the current run. From there the
 * user can play it line by line.
 *
 * @param {import('./app.js').App} app
 * @param {import('./app.js').FeedbackPlace} place for errors
 * @param {{ name: string, text: string }} run
 * @param {number} [knownId] the branch, if this run was opened before
 * @returns {Promise<number | undefined>} the id of the branch
 */
export async function openAsBranch(app, place, run, knownId) {
  const { session, player } = app;
  const { runId } = session;
  const actions = Session.withResults(session);
  const known = session.branches().find(({ id }) => id === knownId);
  const imported = known ? DONE : await actions.importBranches([run]);
  const branch = known ?? session.branches().at(-1);
  if (!isAccepted(imported) || !branch || runId !== session.runId) {
    app.finish(place, imported);
    return undefined;
  }
  app.selection = undefined;
  const goToFork = () => {
    const switched = fromErrorText(session.switchBranch(branch.id));
    if (!isAccepted(switched)) return switched;
    const hasOwnSteps = branch.end_steps > branch.fork_steps;
    return hasOwnSteps ? actions.seekStep(branch.fork_steps) : actions.seekTime(branch.end);
  };
  app.finish(place, await player.travel(goToFork));
  app.show('script');
  return branch.id;
}
