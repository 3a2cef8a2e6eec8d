// The experiments that a lesson can show with `<figure data-experiment="NAME"></figure>`.

import { showClusterSize } from './cluster-size.js';
import { showLatency } from './latency.js';
import { SHORT_TIMEOUTS, TIMEOUTS } from './setups.js';
import { showTimeouts } from './timeouts.js';

/**
 * @type {Record<string, (results: any, positions: number[], texts: Record<string, string>, tag: string) =>
 *   import('./marks.js').Shown>}
 */
export const experiments = {
  timeouts: (...rest) => showTimeouts(TIMEOUTS, ...rest),
  'short-timeouts': (...rest) => showTimeouts(SHORT_TIMEOUTS, ...rest),
  'cluster-size': showClusterSize,
  latency: showLatency,
};
