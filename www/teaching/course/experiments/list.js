// The experiments that a lesson can show with `<figure data-experiment="NAME"></figure>`.

import { experimentTexts } from '../texts/experiments.js';
import { showClusterSize } from './cluster-size.js';
import { showLatency } from './latency.js';
import { SHORT_TIMEOUTS, TIMEOUTS } from './setups.js';
import { showTimeouts } from './timeouts.js';

/** @type {Record<string, (results: any, positions: number[], tag: string) => import('./marks.js').Shown>} */
export const experiments = {
  timeouts: (...rest) => showTimeouts(TIMEOUTS, 'timeouts', ...rest),
  'short-timeouts': (...rest) => showTimeouts(SHORT_TIMEOUTS, 'shortTimeouts', ...rest),
  'cluster-size': showClusterSize,
  latency: showLatency,
};

/**
 * The words around a picture. The keys of `legend` are its classes.
 *
 * @param {string} name one of `experiments`
 * @param {string} tag of a language
 */
export function textsOfExperiment(name, tag) {
  const { open, error, elections, timeouts, shortTimeouts, clusterSize, latency } = experimentTexts(tag);
  const byName = {
    timeouts: { ...elections, ...timeouts },
    'short-timeouts': { ...elections, ...shortTimeouts },
    'cluster-size': clusterSize,
    latency,
  };
  return { open, error, ...byName[/** @type {keyof typeof byName} */ (name)] };
}
