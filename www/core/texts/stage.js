// The controls of the stage.

import { defineMessages } from '#messages';

export const stageTexts = defineMessages('stage', {
  back: 'Back',
  next: 'Next',
  play: 'Play',
  pause: 'Pause',
  event: 'event',
  eventBack: 'One event back',
  eventForward: 'One event forward',
  speed: 'Speed',
  more: 'More',
  scene: 'Scene {number}',
  sceneOf: '{number} of {total}',
  /** Tells two events apart whose captions are the same. */
  numberedEvent: '{caption} (event {number})',
  firstScene: 'This is the first scene.',
  figure: 'The cluster',
  /** `reason` comes from the browser. */
  notLoaded: 'This figure could not be loaded. Reload the page. ({reason})',
  rules: 'Rules',
  wait: 'One moment…',
  tryIt: 'Try it yourself',
  tryHint: 'Crash servers, cut the network, write values',
  /** An opening and a closing quotation mark, one character each. */
  quotes: '“”',
  dialog: {
    close: 'Close',
    closeHint: 'Close (Esc)',
  },
  /** The only entry in the menu of something that has gone, and why it is disabled. */
  emptyMenu: {
    label: 'No actions',
    reason: 'it no longer exists',
  },
  /** The second is for a browser that forbids copying. */
  clipboard: {
    copied: 'Copied.',
    selected: 'Selected: copy it now.',
  },
  drop: 'Drop a story, a history or a test run to open it',
  blackScreen: 'Black screen. Press the same key again.',
  /** Why the consequences of an action have stopped. */
  time: {
    run: 'Let time run',
    held: 'Time stands still.',
    busy: 'Still not settled after {scenes} scenes.',
    slow: 'No progress for {seconds} seconds.',
  },
  quiz: {
    yes: 'Yes',
    no: 'No',
    check: 'Check',
    right: 'Right.',
    wrong: 'Not quite.',
    missed: 'You should have chosen this.',
  },
  task: {
    title: 'Task:',
    solved: '✓ Solved:',
    solution: 'Solution',
    shown: 'Solution:',
    start: 'Start the task',
    hint: 'Hint',
    undo: 'Undo',
    restart: 'Start again',
    stuck: 'Stuck? Undo, or start again.',
    used: '{step}: {used} of {max}',
    /** What a limit counts. */
    steps: {
      steps: 'steps',
      crash: 'crashes',
      timeout: 'election timers',
      put: 'writes',
      tell: 'admin commands',
      compact: 'snapshots',
      restart: 'restarts',
      heal: 'repairs',
      partition: 'partitions',
      isolate: 'isolations',
    },
  },
  /** The buttons under the stage. A label has room for 19 Latin letters, and its short form on a phone for 9. */
  things: {
    crash: { label: 'Crash the leader', short: 'Crash' },
    restart: { label: 'Restart all servers', short: 'Restart' },
    write: { label: 'Write a value', short: 'Write' },
    read: { label: 'Read a value', short: 'Read' },
    split: { label: 'Split the network', short: 'Split' },
    heal: { label: 'Heal the network', short: 'Heal' },
  },
});
