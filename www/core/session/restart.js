// Starts a cluster like the one on screen. Whatever the user has chosen for that stays, as far as it fits the new one.

import { overwrites } from '../model/selectors.js';
import { typedSettings } from './typed-logs.js';

/** @typedef {import('../model/types.js').Settings} Settings */
/** @typedef {import('./session.js').Session} Session */

/** The group of the option that sets many others at once. Those carry over one by one. */
export const PRESETS = 'all';
/** The group of the options with which an old run replays. A new run needs today's rules. */
const COMPATIBILITY = 'compatibility';

/**
 * The settings of the network, the disks and the clocks, except for those of single servers and links.
 *
 * @param {Session} session
 */
function environmentOf(session) {
  const entries = session.wasm.scenario_entries(session.script());
  const isGeneral = (/** @type {string} */ name) => /^[a-z_]+\.[a-z_]+$/.test(name) && !name.startsWith('given.');
  return Object.fromEntries(entries.filter(([name]) => isGeneral(name)).map(([name, value]) => [name, value]));
}

/**
 * What a cluster of any protocol can take over, apart from its size.
 *
 * @param {Session} session
 * @param {{ protocol: string }} card of the new cluster
 * @returns {Settings}
 */
export function settingsBeside(session, { protocol }) {
  const { view, settings } = session;
  return {
    protocol,
    seed: view.seed,
    num_clients: view.clients.length,
    traffic: view.traffic,
    ...(overwrites(settings) && { overwrite: true }),
    ...environmentOf(session),
  };
}

/**
 * The options and injected bugs of the present moment.
 *
 * @param {Session} session
 * @returns {Settings}
 */
function chosenOptions(session) {
  const isChosen = (/** @type {import('../model/types.js').OptionCard} */ option) =>
    option.group !== PRESETS &&
    option.value !== option.default &&
    (option.group !== COMPATIBILITY || option.value !== option.initial);
  const options = session.options().filter(isChosen);
  const bug = session.activeBugs.join(' ');
  return { ...Object.fromEntries(options.map(({ name, value }) => [name, value])), ...(bug && { bug }) };
}

/**
 * Starts the cluster again, with some other settings. Typed logs stay unless its size changes.
 *
 * @param {import('./app.js').App} app
 * @param {Settings} [changes] undefined removes a setting
 * @returns {Promise<boolean>} whether it runs
 */
export function restart(app, changes = {}) {
  const { session } = app;
  const { vocabulary, settings } = session;
  const sizes = Object.fromEntries(vocabulary.counts.map(({ name, value }) => [name, settings[name] ?? value]));
  const [{ name: servers }] = vocabulary.counts;

  const firstSize = Number(sizes[servers]);
  const wantedSize = Number(changes[servers] ?? firstSize);
  // The Setup tab shows the present size, which includes servers that have joined since the start.
  const isResized = wantedSize !== firstSize && wantedSize !== session.view.nodes.length;
  const typed = isResized ? [] : typedSettings(session);

  const all = {
    ...settingsBeside(session, vocabulary),
    ...sizes,
    ...chosenOptions(session),
    ...changes,
    // Typed logs describe a cluster of the first size.
    ...(typed.length > 0 && { ...Object.fromEntries(typed), [servers]: firstSize }),
  };
  return app.start(Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined)));
}
