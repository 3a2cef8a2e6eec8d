// The color of an epoch, as a CSS class: the same in the figures, the logs and the timeline.
//
// core/styles/tokens.css defines the colors. Color-blind people can distinguish epochs that follow each other, and the
// page also writes the epoch, so color is never the only sign.

/** Later epochs start again with the first color. */
export const COLOR_COUNT = 8;

/**
 * The class that sets `--fill`, `--stroke` and `--on-epoch`.
 *
 * @param {{ number: number, text?: string } | undefined} epoch
 */
export function epochClass(epoch) {
  if (!epoch?.number) return 'epoch-none';
  // The ballots 2.1 and 2.2 are rivals in one round, so each round has three colors.
  const leader = Number(epoch.text?.split('.')[1]);
  return `epoch-${((leader ? 3 * (epoch.number - 1) + leader - 1 : epoch.number - 1) % COLOR_COUNT) + 1}`;
}
