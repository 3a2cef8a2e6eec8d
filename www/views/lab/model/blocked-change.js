// A leader refuses to change the members until it has committed an entry of its own term. One that appends no no-op,
// like the front page's, would wait for that forever. So the Lab offers a write, and then the refused change again.

import { findLeader } from '../../../core/model/selectors.js';
import { labTexts } from '../texts/lab.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').NodeCard} NodeCard */
/** @typedef {{ sentence: string, label: string, run(): unknown }} Offer */

/**
 * What the user can do next about such a change, however they have asked for it.
 *
 * @param {App} app
 * @returns {Offer | undefined}
 */
export function offerForBlockedChange(app) {
  if (app.refusedStep?.kind !== 'no-commit-in-term') return undefined;
  const { step, parts, view: viewThen } = app.refusedStep;
  const { view } = app.session;
  const [id, verb, target] = parts?.arguments ?? [];
  const leaderThen = viewThen.nodes.find((card) => card.id === id);
  const leader = findLeader(view);
  const term = leader?.node.epoch?.number;
  if (!leader || !leaderThen || term !== leaderThen.node.epoch?.number) return undefined;
  // Undo has taken the new server away.
  if (view.nodes.length < viewThen.nodes.length) return undefined;

  const texts = labTexts(app.language.tag).blockedChange;
  if (leader.node.committed < firstIndexOfTerm(leaderThen)) {
    return {
      sentence: texts.waits({ leader: id, verb, target, term }),
      label: texts.write,
      run: () => app.submit(app.suggestedWrite({ to: id })),
    };
  }
  return {
    sentence: texts.committed({ leader: id, term }),
    label: texts.retry({ verb, target }),
    run: () => app.apply('caption', step),
  };
}

/**
 * Where the first entry of a leader's own term is, or will be.
 *
 * @param {NodeCard} leader
 */
function firstIndexOfTerm({ node }) {
  const ownEntries = node.slots.filter((slot) => slot.epoch.number === node.epoch?.number);
  return node.last_slot - ownEntries.length + 1;
}
