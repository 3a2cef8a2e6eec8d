// Why a command, a key or an option in a URL has had no effect. The simulation's refusals are in `events`.

import { defineMessages } from '#messages';

export const sessionTexts = defineMessages('session', {
  busy: 'Wait until the simulation is done, or cancel it.',
  /** {label} is an entry of a menu, and {reason} a clause such as "n1 is crashed". */
  impossible: '{label}: not possible because {reason}.',
  /** {reason} can be in English, and has no full stop. */
  loadingFailed: 'Loading failed: {reason}{isQuestion, select, true {} other {.}}',
  reload: 'Reload the page.',
  travel: {
    atStart: 'This is the start.',
    noEvent: 'No more events.',
    noKeyEvent: 'There is no upcoming key event because the cluster is idle.',
    idle: 'Nothing new happens: the cluster is idle.',
  },
  command: {
    leaderless: 'There is no leader right now.',
    unavailable: 'This action is not available in this view.',
    noServer: 'There is no server {number}. The cluster has only {count}.',
    selectToCrash: 'First select the server to crash by pressing 1 to 9.',
    selectToPause: 'First select the server to pause by pressing 1 to 9.',
    selectToIsolate: 'First select the server to isolate by pressing 1 to 9.',
    healthy: 'All servers are already running and connected.',
  },
  speed: {
    real: 'real time',
    faster: '{factor}× real time',
    slower: '1/{divisor} real time',
  },
  /** A wrong option in a URL. Names and values such as “on” must stay in English. */
  option: {
    switch: '{name} must be “on” or “off”, not “{text}”.',
    protocol: 'Unknown protocol “{text}”. Choose one of {choices}.',
    count: '{name} must be a number from {min} to {max}, not “{text}”.',
    seed: 'Seed must be a non-negative integer, not “{text}”.',
    speed: 'Speed must be between {min} and {max}, not “{text}”.',
    theme: 'Theme must be “light” or “dark”, not “{text}”.',
    panel: 'Unknown panel {unknown}. Choose from {choices}.',
    compared: '{protocol} cannot be compared with {wrong}. Choose {choices}.',
    quoted: '“{text}”',
    either: '{first} or {second}',
  },
  worker: {
    oldFirefox: 'This feature requires Firefox 114 or later, or a different browser.',
    stopped: 'The background worker stopped: {reason}.',
    notLoaded:
      'The background worker could not be loaded. Check your connection and worker-src in this page’s Content-Security-Policy.',
    notStarted: 'The background worker could not start: {reason}',
  },
});
