// Switches rules off in a run: in a new cluster, or in the one that runs.

import { typedSettings, withOpeningScene } from '../../core/session/typed-logs.js';
import { runTitle } from './words.js';

/** @typedef {import('./rules.js').Rule} Rule */
/** @typedef {import('../../core/session/wasm.js').Wasm} Wasm */

/**
 * What the exploration suggests for a bug, if it can find it.
 *
 * @param {Wasm} wasm
 * @param {Rule} rule
 */
export const suggestionFor = (wasm, { protocol, name }) =>
  wasm.explore_options(protocol).suggested_bounds.find(({ bug }) => bug === name);

/**
 * The settings without which the bugs do no harm.
 *
 * @param {Wasm} wasm
 * @param {Rule[]} rules
 * @param {boolean} isExplored
 */
const neededSettings = (wasm, rules, isExplored) =>
  rules.flatMap((rule) => [...rule.with, ...((isExplored && suggestionFor(wasm, rule)?.with) || [])]);

/** @param {string} text */
const tomlValue = (text) => (/^(\d+|true|false)$/.test(text) ? text : JSON.stringify(text));

/**
 * The scenario of a new cluster without some rules.
 *
 * @param {Wasm} wasm
 * @param {Rule[]} rules
 * @param {import('../../core/model/types.js').Settings} settings with the protocol; what the bugs need replaces them
 * @param {{ isExplored?: boolean }} [use]
 */
export function clusterWithout(wasm, rules, settings, { isExplored = false } = {}) {
  const entries = {
    ...settings,
    ...Object.fromEntries(neededSettings(wasm, rules, isExplored)),
    ...(rules.length > 0 && { title: runTitle(rules), bug: rules.map(({ name }) => name).join(' ') }),
  };
  return Object.entries(entries)
    .map(([name, value]) => `${name} = ${tomlValue(String(value))}\n`)
    .join('');
}

/**
 * Starts the cluster of the app again, with the bugs from its first step. Typed logs stay.
 *
 * @param {import('../../core/session/app.js').App} app
 * @param {Rule[]} rules
 */
export function restartWithout(app, rules) {
  const { wasm, vocabulary, settings, view } = app.session;
  const sizes = vocabulary.counts.map(({ name, value }) => [name, settings[name] ?? value]);
  const same = { protocol: vocabulary.protocol, seed: view.seed, traffic: view.traffic, ...Object.fromEntries(sizes) };
  const typed = typedSettings(app.session);
  const scenario = clusterWithout(wasm, rules, { ...same, ...Object.fromEntries(typed) });
  if (typed.length === 0) return app.open('bugs', scenario);
  // The first election would change the logs before the user could choose a candidate.
  return app.open('bugs', withOpeningScene(wasm, scenario), { isPaused: true });
}

/**
 * From now on, the run of the app lacks exactly these rules.
 *
 * @param {import('../../core/session/app.js').App} app
 * @param {Rule[]} rules
 * @param {{ isExplored?: boolean }} [use]
 * @returns {boolean} whether it worked
 */
export function continueWithout(app, rules, { isExplored = false } = {}) {
  const { wasm, activeBugs } = app.session;
  const added = rules.filter(({ name }) => isExplored || !activeBugs.includes(name));
  // Sizes cannot change during a run.
  const settings = neededSettings(wasm, added, isExplored).filter(([name]) => !name.startsWith('num_'));
  return app.injectBugs(
    rules.map(({ name }) => name),
    settings,
  );
}
