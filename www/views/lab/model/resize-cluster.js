// Adds or removes one server in a single action. Both functions return why that failed, unless blocked-change.js
// explains it.

import { NON_MEMBER, membershipOf } from '../../../core/model/membership.js';
import { nextNodeId, startNodeAction } from '../../../core/model/operator-actions.js';
import { findLeader } from '../../../core/model/selectors.js';
import { stateTexts } from '../texts/state.js';
import { offerForBlockedChange } from './blocked-change.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').NodeCard} NodeCard */

/** @param {App} app */
export function addServer(app) {
  return askLeader(app, (leader) => {
    const { view } = app.session;
    // If the leader has refused an earlier attempt, that server is still waiting.
    const waiting = view.nodes.find(
      ({ id, up, node }) => up && node.last_slot === 0 && membershipOf(leader, id) === NON_MEMBER,
    );
    if (waiting) return app.tryApply(`tell ${leader.id} add ${waiting.id}`);

    const id = nextNodeId(view);
    if (!id) return startNodeAction(view, app.language.tag).disabledReason;
    return app.tryApply(`start ${id}`, `tell ${leader.id} add ${id}`);
  });
}

/**
 * @param {App} app
 * @param {string} id
 */
export const removeServer = (app, id) => askLeader(app, (leader) => app.tryApply(`tell ${leader.id} remove ${id}`));

/**
 * @param {App} app
 * @param {(leader: NodeCard) => string | undefined} change
 */
function askLeader(app, change) {
  app.playhead?.alignSession();
  const leader = findLeader(app.session.view);
  const texts = stateTexts(app.language.tag).resize;
  if (!leader) return texts.noLeader;

  const error = change(leader);
  if (!error || offerForBlockedChange(app)) return undefined;
  return texts.refused({ reason: app.localError(error) });
}
