// Every panel of the page. To add a tab, write its panel and add it to `TABS`.

import { EventsPanel } from './events.js';
import { loadPlotStyles } from '../../ui/styles.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('./tabs.js').Panel} Panel */
/** @typedef {new (host: HTMLElement, app: App) => Panel} PanelClass */

/**
 * @typedef {object} TabInfo
 * @property {string} id the name in URLs and in `App.show`
 * @property {string} label
 * @property {() => PanelClass | Promise<PanelClass>} load
 * @property {boolean} [startsGroup] whether a separator precedes it
 * @property {boolean} [loadsEarly] whether a key leads into its form: otherwise what the user types next would get lost
 */

/** After the first load the panel opens without a delay. @param {() => Promise<PanelClass>} load */
function lazy(load) {
  /** @type {PanelClass | undefined} */
  let loaded;
  return () => loaded ?? load().then((PanelClass) => (loaded = PanelClass));
}

/** @type {TabInfo[]} */
export const TABS = [
  { id: 'events', label: 'Events', load: () => EventsPanel },
  { id: 'diagram', label: 'Diagram', load: lazy(async () => (await import('./diagram.js')).DiagramPanel) },
  { id: 'script', label: 'Scenario', load: lazy(async () => (await import('./script.js')).ScriptPanel) },
  {
    id: 'clients',
    label: 'Clients',
    load: lazy(async () => (await import('./clients.js')).ClientsPanel),
    loadsEarly: true,
  },
  { id: 'history', label: 'History', load: lazy(async () => (await import('./history.js')).HistoryPanel) },
  {
    id: 'network',
    label: 'Network',
    load: lazy(async () => (await import('./network.js')).NetworkPanel),
    loadsEarly: true,
  },
  { id: 'figure-2', label: 'Rules', load: lazy(async () => (await import('./rules.js')).LabRulesPanel) },
  { id: 'rules', label: 'Options', load: lazy(async () => (await import('./options.js')).OptionsPanel) },
  {
    id: 'bugs',
    label: 'Inject bugs',
    load: lazy(async () => (await import('./bugs.js')).BugsPanel),
    startsGroup: true,
  },
  { id: 'checks', label: 'Guarantees', load: lazy(async () => (await import('./guarantees.js')).GuaranteesPanel) },
  { id: 'find', label: 'Find bugs', load: lazy(async () => (await import('./find.js')).FindPanel) },
  {
    id: 'stores',
    label: 'Stores',
    load: lazy(async () => (await import('./stores.js')).StoresPanel),
    startsGroup: true,
  },
  {
    id: 'plots',
    label: 'Plots',
    load: lazy(async () => (await Promise.all([import('./plots.js'), loadPlotStyles()]))[0].PlotsPanel),
  },
  { id: 'legend', label: 'Legend', load: lazy(async () => (await import('./legend.js')).LegendPanel) },
];

/** The names of all panels in URLs. The first four have their own places, the others are tabs. */
export const PANEL_NAMES = ['header', 'timeline', 'log', 'inspector', ...TABS.map(({ id }) => id)];
