// The color of an epoch, as a CSS class: the same in the figures, the logs and the timeline.
//
// core/styles/tokens.css defines the colors. Color-blind people can distinguish epochs that follow each other, and the
// page also writes the epoch, so color is never the only sign.
//
// Epochs take the colors in turn. An epoch that is due the color of another server's epoch gets a free one instead;
// src/playground/timeline/epoch_colors.rs chooses it, and has the same order of colors.

/** @typedef {import('./types.js').View} View */
/** @typedef {{ number: number, text?: string, color?: number }} ColoredEpoch has a color if it isn't the usual one */

/** More than there can be servers. Later epochs start again with the first color. */
export const COLOR_COUNT = 12;

/**
 * The position of an epoch among all epochs, from 1. The ballots 2.1 and 2.2 are rivals in one round, so each round has
 * three positions.
 *
 * @param {ColoredEpoch} epoch
 */
function rankOf({ number, text }) {
  const leader = Number(text?.split('.')[1]);
  return leader ? 3 * (number - 1) + leader : number;
}

/** @param {number} rank */
const usualColor = (rank) => ((rank - 1) % COLOR_COUNT) + 1;

/**
 * The class that sets `--fill`, `--stroke` and `--on-epoch`.
 *
 * @param {ColoredEpoch | undefined} epoch
 */
export function epochClass(epoch) {
  if (!epoch?.number) return 'epoch-none';
  return `epoch-${epoch.color ?? usualColor(rankOf(epoch))}`;
}

/**
 * The colors that differ from the usual ones, by rank. Only the simulator lists them, so this also separates the
 * servers of any other view, for as long as their colors clash.
 *
 * @param {View} view
 */
function findExceptions({ nodes, epoch_colors: listed = [] }) {
  const exceptions = new Map(listed.map(({ rank, color }) => [rank, color]));
  const colorOf = (/** @type {number} */ rank) => exceptions.get(rank) ?? usualColor(rank);
  const ranks = [...new Set(nodes.flatMap(({ node: { epoch } }) => (epoch?.number ? [rankOf(epoch)] : [])))];
  for (const rank of ranks.sort((a, b) => b - a)) {
    const taken = ranks.filter((other) => other !== rank).map(colorOf);
    if (!taken.includes(colorOf(rank))) continue;
    const candidates = Array.from({ length: COLOR_COUNT }, (_, step) => usualColor(rank + COLOR_COUNT / 2 + step));
    exceptions.set(rank, candidates.find((color) => !taken.includes(color)) ?? colorOf(rank));
  }
  return exceptions;
}

/**
 * Writes the unusual colors into the epochs of a view, where `epochClass` finds them.
 *
 * @param {View} view
 * @returns {View}
 */
export function withEpochColors(view) {
  const exceptions = findExceptions(view);
  if (exceptions.size === 0) return view;

  /** @type {<T extends { epoch?: ColoredEpoch }>(owner: T) => T} */
  const colored = (owner) => {
    const color = owner.epoch && exceptions.get(rankOf(owner.epoch));
    return color ? { ...owner, epoch: { ...owner.epoch, color } } : owner;
  };
  return {
    ...view,
    nodes: view.nodes.map((card) => {
      const { slots, snapshot } = card.node;
      return {
        ...card,
        node: { ...colored(card.node), slots: slots.map(colored), snapshot: snapshot && colored(snapshot) },
      };
    }),
    messages: view.messages.map(colored),
    carried_slots: view.carried_slots?.map((carried) => ({ ...carried, runs: carried.runs.map(colored) })),
  };
}
