// Reads why a cluster makes no progress. Links and shipped runs store that only in English, as a part of their story.

/** The parts of what `Stuck` in src/check/liveness.rs prints. */
const STUCK = /^(?:(?<client>c\d+) )?(?<missing>.*?)(?:, though (?<node>.+) reaches a majority)?$/s;

/** @type {Map<string, 'noLeader' | 'noCommit' | 'noAnswer' | 'expired' | 'failed'>} */
const KINDS = new Map([
  ['no node leads', 'noLeader'],
  ['no write is committed', 'noCommit'],
  ['has no answer', 'noAnswer'],
  ['got no result: session expired', 'expired'],
  ['got no result: consensus failed', 'failed'],
]);

/**
 * @param {string} english
 * @returns what is missing, for which client, and the node that reaches a majority; undefined for any other text
 */
export function readStuck(english) {
  const { client = '', missing, node } = STUCK.exec(english)?.groups ?? {};
  const kind = KINDS.get(missing);
  return kind && { kind, client, node };
}
