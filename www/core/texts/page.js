// The words around the stage of the page, a lecture and a room.

import { defineMessages } from '#messages';

export const pageTexts = defineMessages('page', {
  /** The header of every page. */
  site: {
    places: 'Parts of Raft Playground',
    menu: 'Menu',
    skip: 'Skip to the content',
    learn: 'Learn',
    stories: 'Stories',
    teach: 'Teach',
    lab: 'Lab',
    break: 'Break it',
    docs: 'Docs',
  },
  why: 'Why?',
  whyHint: 'The causes, and the rule that fired last',
  check: 'Check a history',
  /** The name of the stage for screen readers. */
  story: 'Story',

  // The menu "More".
  again: 'Start over',
  present: 'Present',
  presenter: 'Open the presenter’s window',
  editLecture: 'Prepare a lecture',
  chooseKey: 'Write, read or delete a key…',
  recover: 'Restart and reconnect all servers',
  diagram: 'Show the diagram',
  questions: 'Questions',
  inLab: 'Open in the Lab',
  onStage: 'Leave the Lab',
  typeLogs: 'Type logs…',
  record: 'Record a story',
  largeText: 'Large text',
  ordinaryText: 'Ordinary text',
  dark: 'Dark theme',
  light: 'Light theme',
  /** Keep the English word beside yours, for a reader who doesn't know your language. */
  language: 'Language…',
  help: 'Keys and legend',

  // The menu "Share".
  share: 'Share',
  copyLink: 'Copy link to this scene',
  copied: 'Link copied',
  qrCode: 'QR code',
  qrHint: 'Open this moment on a phone',
  embed: 'Embed or save the picture…',
  file: 'Save or open a file…',
  noQuestion: 'This scene has no question.',
  noScene: 'This story has no such scene.',
  noSceneAfterEnd: 'This story has no such scene, so its last scene is shown.',
  noFullScreen: 'Full screen is not available here.',
  unknownView: 'Unknown view “{view}”. Choose one of {views}.',
  home: 'Front page',
  notLoaded: {
    /** `reason` comes from the browser. */
    cluster: 'The cluster could not be loaded: {reason}. Reload the page.',
    menus: 'The menus could not be loaded, so keys such as X do not act on the selected server.',
    styles: 'A style sheet could not be loaded, so parts of this page may look wrong.',
    table: 'The table that describes the picture for screen readers could not be loaded.',
    translation: 'A translation could not be loaded, so some text is in English.',
    remedy: 'Check your connection, and reload the page.',
    reload: 'Reload',
    close: 'Close',
  },
});
