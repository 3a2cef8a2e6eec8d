// What each command of the keyboard and the buttons does. core/widgets/keys.js has the keys,
// shell/startup/dialogs/help.js the descriptions.
//
// A command returns why it failed, or nothing. The caption shows that text. A command that is not in this table opens
// the dialog with its name, for example `share`.

import { findLeader } from '../model/selectors.js';
import { nextSpeed } from './clock.js';

/** @typedef {import('./app.js').App} App */
/** @typedef {import('./result.js').ErrorText} ErrorText */
/** @typedef {import('./panels.js').PlainPanelName} PlainPanelName */

/** @typedef {(app: App, key: string) => ErrorText | Promise<ErrorText> | void} Command */
/** @typedef {keyof typeof COMMANDS | PlainPanelName} CommandName */
/** @typedef {Partial<Record<CommandName, Command>>} CommandTable */

/**
 * @param {App} app
 * @param {(leader: string) => string[]} stepsFor
 */
function applyToLeader(app, stepsFor) {
  const leader = findLeader(app.session.view);
  return leader ? app.tryApply(...stepsFor(leader.id)) : 'There is no leader right now.';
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
const showInLab = (app, panel) => (app.show(panel) ? undefined : 'This action is not available in this view.');

/** @satisfies {Record<string, Command>} */
export const COMMANDS = {
  play: ({ player }) => player.toggle(),
  'play-backwards': ({ player }) => player.toggleBackwards(),
  'next-event': ({ player }) => player.nextEvent(),
  'previous-event': ({ player }) => player.previousEvent(),
  // On the stage the two commands above go by scenes, while these go by events everywhere.
  'event-forward': ({ player }) => player.nextEvent(),
  'event-back': ({ player }) => player.previousEvent(),
  'next-key-event': ({ player }) =>
    player.travel((session) =>
      session.travel('next_key_event', 0, 'There is no upcoming key event because the cluster is idle.'),
    ),
  'previous-key-event': ({ player }) =>
    player.travel((session) => (session.view.steps > 0 ? session.travel('previous_key_event') : 'This is the start.')),
  'skip-details': ({ player }) => player.skipDetails(),
  slower: (app) => changeSpeed(app, -1),
  faster: (app) => changeSpeed(app, 1),
  undo: ({ player }) => player.undo(),
  redo: ({ player }) => player.redo(),

  'select-node': (app, key) => {
    const { nodes } = app.session.view;
    const card = nodes[Number(key) - 1];
    if (!card) return `There is no server ${key}. The cluster has only ${nodes.length}.`;
    app.select({ kind: 'node', id: card.id });
    app.show('ring', { node: card.id });
    return undefined;
  },
  'crash-leader': (app) => applyToLeader(app, (id) => [`crash ${id}`]),
  'restart-leader': (app) => applyToLeader(app, (id) => [`crash ${id}`, `restart ${id}`]),
  // While a node is selected, the keys of these commands run an entry of its menu instead.
  'crash-node': () => 'First select the server to crash by pressing 1 to 9.',
  'pause-node': () => 'First select the server to pause by pressing 1 to 9.',
  'spread-timers': (app) => app.tryApply('spread'),
  'align-timers': (app) => app.tryApply('align'),
  'recover-all': (app) => {
    const { nodes, links } = app.session.view;
    const steps = [
      ...(links.some(({ cut }) => cut) ? ['heal'] : []),
      ...(nodes.some(({ up, paused }) => !up || paused) ? ['resume'] : []),
    ];
    return steps.length > 0 ? app.tryApply(...steps) : 'All servers are already running and connected.';
  },

  request: (app) => app.writeRequest(),
  partition: (app) => (app.show('network') ? undefined : 'First select the server to isolate by pressing 1 to 9.'),
  options: (app) => showInLab(app, 'rules'),
  members: (app) => showInLab(app, 'members'),
};
