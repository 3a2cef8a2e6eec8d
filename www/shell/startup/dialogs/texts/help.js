// The words of the dialogs "Keys and legend" and "Language".

import { defineMessages } from '#messages';

export const helpTexts = defineMessages('help', {
  title: 'Keys and legend',
  introduction:
    'Pause at any moment, and click a server or a message to see what you can do with it. Drag a server away from the others to cut it off. In the figure, Tab and the arrow keys move between servers, messages and clients, and Enter opens a menu.',
  groups: {
    cluster: 'Keys that change the cluster',
    lab: 'Keys of the Lab',
    presenting: 'Keys for presenting and sharing',
  },
  /** What each key does. */
  keys: {
    basics: {
      play: 'Pause at once, or play on',
      'next-event': 'Next scene; in Ring and Diagram, next event',
      'previous-event': 'Previous scene; in Ring and Diagram, previous event',
      'event-forward': 'One event forward',
      'event-back': 'One event back',
      slower: 'Slower',
      faster: 'Faster',
      undo: 'Undo; also Ctrl+Z or ⌘Z',
      'full-screen': 'Present in full screen',
      close: 'Deselect, or close',
    },
    cluster: {
      'select-node': 'Select a server',
      'crash-node': 'Crash or restart the selected server',
      'pause-node': 'Pause or resume the selected server',
      partition: 'Isolate the selected server, or split the network',
      'spread-timers': 'Fire the selected server’s timer, or restart all timers',
      'align-timers': 'Let all timers end at the same time',
      request: 'Send a client request',
      'restart-leader': 'Restart the leader',
      'recover-all': 'Restart and reconnect all servers',
      redo: 'Redo; also Ctrl+Shift+Z or ⇧⌘Z',
    },
    lab: {
      'switch-view': 'Open or leave the Lab',
      'next-key-event': 'Next key event',
      'previous-key-event': 'Previous key event',
      'skip-details': 'Skip details',
      'play-backwards': 'Play backwards',
      seek: 'Go to a time or an event',
      branches: 'Show and compare the versions of this run',
      options: 'Change the protocol’s options',
      members: 'Change the members',
      compare: 'Compare protocols side by side',
    },
    presenting: {
      'black-screen': 'Black screen',
      'large-text': 'Large text',
      questions: 'Answer a question from the audience',
      'ask-audience': 'Ask the audience the question of this scene. The next step shows the answer.',
      pen: 'In a lecture: a spotlight that follows the pointer, then a pen, then neither',
      presenter: 'In a lecture: open the presenter’s window',
      'qr-code': 'Show a QR code of this moment',
      share: 'Share this moment, or open a file',
      scenarios: 'Go to the stories',
      help: 'Keys and legend',
    },
  },
  legend: 'Legend',
  manual: {
    text: 'The manual explains {link}.',
    link: 'every symbol in the picture',
  },
  shortcuts: 'Use letters, digits and Space as shortcuts',
  shortcutsNote:
    'They work while no button or field has the focus, which Esc leaves. Switch them off if you use speech input.',
  licenses: {
    text: '{link} of the software in this page',
    link: 'Licenses',
  },
  language: 'Language',
  translations: {
    text: 'Language models made the German and Chinese translations, so they may have mistakes. The manual explains {link}.',
    link: 'how to correct them',
  },
});
