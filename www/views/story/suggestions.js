// What the buttons at the left of the bar do to a cluster. A frame is enough to offer it, so a recording can, too.

/** @typedef {Pick<import('./live-scenes.js').LiveScenes, 'app' | 'write' | 'partition'>} Target */
/** @typedef {(live: Target) => unknown} Change */
/**
 * `change` is missing while it is impossible.
 *
 * @typedef {{ name: string, label: string, short: string, change?: Change }} Suggestion
 */

/**
 * Each button keeps its place, so that nothing moves under the pointer.
 *
 * @param {Pick<import('../stage/frame.js').Frame, 'nodes' | 'cuts'>} frame
 * @param {import('../../core/texts/languages.js').Language} language
 * @param {object} [state]
 * @param {(step: string) => boolean} [state.allows] whether the user may take a step with this first word
 * @param {boolean} [state.isSettled] false while an election may still bring a leader
 * @returns {Suggestion[]}
 */
export function suggestChanges({ nodes, cuts }, { texts: { things } }, { allows = () => true, isSettled = true } = {}) {
  const leader = newestLeader(nodes);
  const ids = nodes.map(({ id }) => id);
  /** @type {Suggestion[]} */
  const suggestions = [];
  /**
   * @param {keyof typeof things} name
   * @param {string} verb the first word of its step
   * @param {Change} [change]
   */
  const offer = (name, verb, change) => {
    const { label, short } = things[name];
    if (allows(verb)) suggestions.push({ name, label, short, change });
  };

  const hasCrashedNode = nodes.some(({ isUp }) => !isUp);
  const canCrashLeader = leader && allows('crash');
  const needsRestart = hasCrashedNode && isSettled && !canCrashLeader;
  if (needsRestart) offer('restart', 'restart', ({ app }) => app.apply('caption', 'resume'));
  else offer('crash', 'crash', leader ? ({ app }) => app.run('crash-leader') : undefined);

  offer('write', 'put', (live) => live.write(leader));
  // A task that allows no writes is not about the store.
  if (allows('put')) offer('read', 'get', ({ app }) => app.submit(app.suggestedRead({ to: leader })));

  if (cuts.length > 0) offer('heal', 'heal', ({ app }) => app.apply('caption', 'heal'));
  else offer('split', 'partition', ids.length > 1 ? (live) => live.partition(isolateLeader(leader, ids)) : undefined);
  return suggestions;
}

/**
 * The ID of the running leader with the highest epoch, if there is one.
 *
 * @param {import('../stage/frame.js').Frame['nodes']} nodes
 */
function newestLeader(nodes) {
  const leaders = nodes.filter(({ isUp, mark }) => isUp && mark === 'crown');
  return leaders.sort((a, b) => (b.epoch?.number ?? 0) - (a.epoch?.number ?? 0)).at(0)?.id;
}

/**
 * The two sides of a partition that leaves the leader and its neighbors in the largest possible minority.
 *
 * @param {string | undefined} leader
 * @param {string[]} ids
 */
function isolateLeader(leader, ids) {
  const size = Math.max(1, Math.floor((ids.length - 1) / 2));
  const start = Math.max(0, ids.indexOf(leader ?? '') - size + 1);
  const minority = ids.slice(start, start + size);
  return [minority, ids.filter((id) => !minority.includes(id))];
}
