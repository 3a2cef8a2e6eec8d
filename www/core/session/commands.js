// What each command of the keyboard and the buttons does. core/widgets/keys.js has the keys,
// shell/startup/dialogs/help.js the descriptions.
//
// A command returns why it failed, or nothing. The caption shows that text. A command that is not in this table opens
// the dialog with its name, for example `share`.

import { findLeader } from '../model/selectors.js';
import { nextSpeed } from './clock.js';
import { sessionTexts } from './texts.js';

/** @typedef {import('./app.js').App} App */
/** @typedef {import('./result.js').ErrorText} ErrorText */
/** @typedef {import('./panels.js').PlainPanelName} PlainPanelName */

/** @typedef {(app: App, key: string) => ErrorText | Promise<ErrorText> | void} Command */
/** @typedef {keyof typeof COMMANDS | PlainPanelName} CommandName */
/** @typedef {Partial<Record<CommandName, Command>>} CommandTable */

/** @param {App} app */
const textsOf = ({ language }) => sessionTexts(language.tag);

/**
 * @param {App} app
 * @param {(leader: string) => string[]} stepsFor
 */
function applyToLeader(app, stepsFor) {
  const leader = findLeader(app.session.view);
  return leader ? app.tryApply(...stepsFor(leader.id)) : textsOf(app).command.leaderless;
}

/**
 * @param {App} app
 * @param {1 | -1} direction
 */
function changeSpeed({ player: { clock } }, direction) {
  clock.speed = nextSpeed(clock.speed, direction);
}

/**
 * @param {App} app
 * @param {PlainPanelName} panel
 */
const showInLab = (app, panel) => (app.show(panel) ? undefined : textsOf(app).command.unavailable);

/** @type {Parameters<App['tryApplyWhereNeeded']>[0]} */
const RECOVERY = [
  { step: 'heal', isNeeded: ({ links }) => links.some(({ cut }) => cut) },
  { step: 'resume', isNeeded: ({ nodes }) => nodes.some(({ up, paused }) => !up || paused) },
];

/** @satisfies {Record<string, Command>} */
export const COMMANDS = {
  play: ({ player }) => player.toggle(),
  'play-backwards': ({ player }) => player.toggleBackwards(),
  'next-event': ({ player, language }) => player.nextEvent(language.tag),
  'previous-event': ({ player, language }) => player.previousEvent(language.tag),
  // On the stage the two commands above go by scenes, while these go by events everywhere.
  'event-forward': ({ player, language }) => player.nextEvent(language.tag),
  'event-back': ({ player, language }) => player.previousEvent(language.tag),
  'next-key-event': (app) =>
    app.player.travel((session) => session.travel('next_key_event', 0, textsOf(app).travel.noKeyEvent)),
  'previous-key-event': (app) =>
    app.player.travel((session) =>
      session.view.steps > 0 ? session.travel('previous_key_event') : textsOf(app).travel.atStart,
    ),
  'skip-details': ({ player, language }) => player.skipDetails(language.tag),
  slower: (app) => changeSpeed(app, -1),
  faster: (app) => changeSpeed(app, 1),
  undo: ({ player, undoReplacement }) => (undoReplacement ? undoReplacement() : player.undo()),
  redo: ({ player }) => player.redo(),

  'select-node': (app, key) => {
    const { nodes } = app.session.view;
    const card = nodes[Number(key) - 1];
    if (!card) return textsOf(app).command.noServer({ number: key, count: nodes.length });
    app.select({ kind: 'node', id: card.id });
    app.show('ring', { node: card.id });
    return undefined;
  },
  'crash-leader': (app) => applyToLeader(app, (id) => [`crash ${id}`]),
  'restart-leader': (app) => applyToLeader(app, (id) => [`crash ${id}`, `restart ${id}`]),
  // While a node is selected, the keys of these commands run an entry of its menu instead.
  'crash-node': (app) => textsOf(app).command.selectToCrash,
  'pause-node': (app) => textsOf(app).command.selectToPause,
  'spread-timers': (app) => app.tryApply('spread'),
  'align-timers': (app) => app.tryApply('align'),
  'recover-all': (app) => {
    const hasFault = app.player.allSessions.some(({ view }) => RECOVERY.some(({ isNeeded }) => isNeeded(view)));
    return hasFault ? app.tryApplyWhereNeeded(RECOVERY) : textsOf(app).command.healthy;
  },

  request: (app) => app.writeRequest(),
  partition: (app) => (app.show('network') ? undefined : textsOf(app).command.selectToIsolate),
  options: (app) => showInLab(app, 'rules'),
  members: (app) => showInLab(app, 'members'),
};
