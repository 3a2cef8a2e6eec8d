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
 * @param {(step: string) => boolean} [state.allows] whether the reader may take a step with this first word
 * @param {boolean} [state.isSettled] false while an election may still bring a leader
 * @returns {Suggestion[]}
 */
export function suggestChanges({ nodes, cuts }, { texts: { things } }, { allows = () => true, isSettled = true } = {}) {
  const leaders = nodes.filter(({ isUp, mark }) => isUp && mark === 'crown');
  const leader = leaders.sort((a, b) => (b.epoch?.number ?? 0) - (a.epoch?.number ?? 0)).at(0)?.id;
  /**
   * @param {keyof things} name
   * @param {string} step its first word
   * @param {Change} [change]
   * @returns {Suggestion[]}
   */
  const offer = (name, step, change) =>
    allows(step) ? [{ name, label: things[name][0], short: things[name][1], change }] : [];
  const needsRestart = nodes.some(({ isUp }) => !isUp) && isSettled && !(leader && allows('crash'));
  const ids = nodes.map(({ id }) => id);
  return [
    ...(needsRestart
      ? offer('restart', 'restart', ({ app }) => app.apply('caption', 'resume'))
      : offer('crash', 'crash', leader ? ({ app }) => app.run('crash-leader') : undefined)),
    ...offer('write', 'put', (live) => live.write(leader)),
    // A task that allows no writes is not about the store.
    ...(allows('put') ? offer('read', 'get', ({ app }) => app.submit(app.suggestedRead({ to: leader }))) : []),
    ...(cuts.length > 0
      ? offer('heal', 'heal', ({ app }) => app.apply('caption', 'heal'))
      : offer('split', 'partition', ids.length > 1 ? (live) => live.partition(cutOff(leader, ids)) : undefined)),
  ];
}

/**
 * The leader ends up in the largest minority, with its neighbors.
 *
 * @param {string | undefined} leader
 * @param {string[]} ids
 */
function cutOff(leader, ids) {
  const size = Math.max(1, Math.floor((ids.length - 1) / 2));
  const start = Math.max(0, ids.indexOf(leader ?? '') - size + 1);
  const minority = ids.slice(start, start + size);
  return [minority, ids.filter((id) => !minority.includes(id))];
}
