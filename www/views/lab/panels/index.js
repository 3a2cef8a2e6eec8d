// The tabs of the Lab and their sections.
//
// To add a section:
//
// 1. Create `www/views/lab/panels/NAME.js`, a class with `constructor(host, app)` and `render()`. `servers.js` is a
//    short example.
// 2. Add its name to `SectionRequests` in `www/core/session/panels.js`, with the argument type of its `focus` method,
//    or `undefined` if it takes none.
// 3. Add it to `SECTIONS` below, with that name as its `id`, and choose its tab. The summary shown while it is
//    collapsed belongs in `www/views/lab/model/summaries.js`, and its title in `www/views/lab/texts/lab.js`.
// 4. Add the name to "Tabs and sections" in `docs/page/lab.md`. `tests/e2e/lab.spec.js` tests each name.
// 5. Run `./build.sh test tsc unit`, and then `playwright test -c tests accessibility`, which opens every panel.
//
// Reuse the styles in `www/views/lab/styles/panels.css` and `www/core/styles/tables.css`. Its texts belong in a catalog
// in `www/views/lab/texts/`, and `www/views/lab/model/local-words.js` has the words of the protocol.

import { thingName } from '../../../core/model/labels.js';
import { loadPlotStyles } from '../../../core/widgets/styles.js';
import * as summaries from '../model/summaries.js';
import { labTexts } from '../texts/lab.js';

/** @typedef {import('../../story/player.js').StoryPlayer} Stage */
/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/session/panels.js').SectionRequests} SectionRequests */
/** @typedef {keyof SectionRequests} SectionName */

/**
 * The content of a section. `focus` moves the focus to where the user continues.
 *
 * @template Request
 * @typedef {{ render(): void, focus?: (request: Request) => unknown }} Panel
 */

/**
 * @template {SectionName} Name
 * @typedef {object} NamedSectionInfo
 * @property {Name} id the name in `App.show`
 * @property {string} [panel] the name in the option `panels`, if that is not the ID
 * @property {TabName} tab
 * @property {(app: App) => string | undefined} [title] in place of the one that the catalog has for its ID
 * @property {(app: App) => string} [summary] what it says while it is folded
 * @property {() => Promise<new (host: HTMLElement, app: App, stage?: Stage) => Panel<SectionRequests[Name]>>} load
 * @property {boolean} [isOpen] whether it starts unfolded
 * @property {boolean} [isPerCluster] whether a comparison repeats it for each cluster
 * @property {boolean} [isExtra] whether it appears only if `panels` names it, because the site has it in another place
 * @property {boolean} [loadsEarly] whether a key leads into its form: otherwise what the user types next would get lost
 * @property {(session: App['session']) => boolean} [applies] whether the protocol has such a thing
 */

/**
 * Any section. Its panel must accept the request that core/session/panels.js declares for its ID.
 *
 * @typedef {{ [Name in SectionName]: NamedSectionInfo<Name> }[SectionName]} SectionInfo
 */

/** @typedef {keyof ReturnType<typeof labTexts>['tabs']} TabName its name in the address */

/** @type {SectionInfo[]} */
export const SECTIONS = [
  {
    id: 'stores',
    tab: 'state',
    summary: summaries.servers,
    load: async () => (await import('./servers.js')).ServersPanel,
    isPerCluster: true,
    isOpen: true,
  },
  {
    id: 'inspector',
    tab: 'state',
    title: ({ selection, session, language: { tag } }) =>
      selection && labTexts(tag).selected({ thing: thingName(selection, session.view, tag) }),
    load: async () => (await import('./inspector.js')).InspectorPanel,
    isOpen: true,
  },
  {
    id: 'log',
    tab: 'state',
    summary: summaries.logs,
    load: async () => (await import('./log.js')).LogPanel,
    isPerCluster: true,
  },
  {
    id: 'checks',
    tab: 'state',
    summary: summaries.guarantees,
    load: async () => (await import('./guarantees.js')).GuaranteesPanel,
    isPerCluster: true,
  },
  {
    id: 'legend',
    tab: 'state',
    load: async () => (await import('./legend.js')).LegendPanel,
    isExtra: true,
  },
  {
    id: 'events',
    tab: 'events',
    summary: summaries.events,
    load: async () => (await import('./events.js')).EventsPanel,
    isOpen: true,
  },
  {
    id: 'diagram',
    tab: 'events',
    load: async () => (await import('./diagram.js')).DiagramPanel,
    isExtra: true,
  },
  {
    id: 'script',
    tab: 'events',
    summary: summaries.script,
    load: async () => (await import('./script.js')).ScriptPanel,
  },
  {
    id: 'plots',
    tab: 'events',
    summary: summaries.plots,
    load: async () => (await Promise.all([import('./plots.js'), loadPlotStyles()]))[0].PlotsPanel,
  },
  {
    id: 'clients',
    tab: 'clients',
    summary: summaries.requests,
    load: async () => (await import('./clients.js')).ClientsPanel,
    isOpen: true,
    loadsEarly: true,
  },
  {
    id: 'history',
    tab: 'clients',
    summary: summaries.history,
    load: async () => (await import('./history.js')).HistoryPanel,
  },
  {
    id: 'rules',
    tab: 'setup',
    summary: summaries.options,
    load: async () => (await import('./options.js')).OptionsPanel,
    isOpen: true,
  },
  {
    id: 'header',
    tab: 'setup',
    summary: summaries.cluster,
    load: async () => (await import('./cluster.js')).ClusterPanel,
    isOpen: true,
    loadsEarly: true,
  },
  {
    id: 'network',
    tab: 'setup',
    summary: summaries.network,
    load: async () => (await import('./network.js')).NetworkPanel,
    loadsEarly: true,
  },
  {
    id: 'members',
    panel: 'rules',
    tab: 'setup',
    summary: summaries.members,
    load: async () => (await import('./members.js')).MembersPanel,
    applies: ({ vocabulary }) => vocabulary.membership_labels.length > 0,
  },
  {
    id: 'bugs',
    tab: 'setup',
    summary: summaries.bugs,
    load: async () => (await import('./bugs.js')).BugsPanel,
  },
  {
    id: 'find',
    tab: 'setup',
    load: async () => (await import('./find.js')).FindPanel,
    isExtra: true,
  },
  {
    id: 'causes',
    panel: 'inspector',
    tab: 'why',
    load: async () => (await import('./causes.js')).CausesPanel,
    isOpen: true,
  },
  {
    id: 'figure-2',
    tab: 'why',
    summary: summaries.rules,
    load: async () => (await import('./rules.js')).LabRulesPanel,
  },
];

/** The names that the option `panels` can contain. */
export const PANEL_NAMES = ['timeline', ...new Set(SECTIONS.map(({ id, panel = id }) => panel))];

/** What the page shows without that option. */
export const DEFAULT_PANELS = PANEL_NAMES.filter((name) => !SECTIONS.some(({ id, isExtra }) => isExtra && id === name));
