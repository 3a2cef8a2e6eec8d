// The dialog "Help": what a finger, a mouse and each key do.

import { html, render } from 'lit-html';
import { closeDialog, openDialog } from '../../ui/dialog.js';
import { keyLabels } from '../../ui/keys.js';
import { readPreference, savePreference } from '../../ui/preferences.js';

/** What each command does. @type {Record<string, string>} */
export const DESCRIPTIONS = {
  play: 'Play or pause',
  'next-event': 'Next event',
  'previous-event': 'Previous event',
  'next-key-event': 'Next key event',
  'previous-key-event': 'Previous key event',
  'skip-details': 'Skip details',
  'play-backwards': 'Play backwards',
  slower: 'Slower',
  faster: 'Faster',
  seek: 'Go to a time or an event',
  undo: 'Undo',
  redo: 'Redo',
  branches: 'Show and compare branches',
  scenarios: 'Open a scenario',
  compare: 'Compare protocols side by side',
  share: 'Share this moment, or open a file',
  'select-node': 'Select a node',
  request: 'Send a client request',
  'restart-leader': 'Restart the leader',
  'spread-timers': 'Fire the selected node’s timer, or restart all timers',
  'align-timers': 'Let all timers end at the same time',
  'crash-node': 'Crash or restart the selected node',
  'pause-node': 'Pause or resume the selected node',
  partition: 'Isolate the selected node, or split the network',
  'recover-all': 'Heal all links, restart all nodes',
  options: 'Change the protocol’s options',
  members: 'Change the members',
  'switch-view': 'Switch between story and Lab',
  'black-screen': 'Black screen',
  'full-screen': 'Full screen',
  questions: 'Answer a question from the audience',
  'ask-audience': 'Ask the audience the question of this scene. The next step shows the answer.',
  pen: 'In a lecture: a spotlight that follows the pointer, then a pen, then neither',
  presenter: 'In a lecture: open the presenter’s window',
  'qr-code': 'Show a QR code of this moment',
  'large-text': 'Large text',
  help: 'Help',
  close: 'Deselect, or close',
};

/** @param {HTMLElement} host */
export function openHelp(host) {
  const body = openDialog(host, 'Help', 'help');
  const usesCharacters = readPreference('keys') !== 'off';
  const toggle = (/** @type {Event} */ event) => {
    const { checked } = /** @type {HTMLInputElement} */ (event.currentTarget);
    savePreference('keys', checked ? undefined : 'off');
  };
  render(
    html`<h3>Finger and mouse</h3>
      <ul>
        <li>Tap a server, a message or a client to see what you can do with it. With a mouse, right-click it.</li>
        <li>In a story, drag a server away from the others to cut it off. Drag it back to connect it.</li>
        <li>Tap an underlined word to see what it means.</li>
        <li>In the Lab, tap an entry in the logs to see why it is committed or not.</li>
      </ul>
      <h3>Keys</h3>
      <dl class="key-list">
        ${Object.entries(DESCRIPTIONS).map(
          ([command, description]) =>
            html`<div>
              <dt>${keyLabels(command).map((label) => html`<kbd>${label}</kbd> `)}</dt>
              <dd>${description}</dd>
            </div>`,
        )}
      </dl>
      <label
        ><input type="checkbox" .checked=${usesCharacters} @change=${toggle} /> Use letters, digits and Space as
        shortcuts</label
      >
      <p>These shortcuts work while no button or field has the focus. Esc leaves it.</p>
      <p>Switch them off if you use speech input.</p>
      <p>In the figure, Tab and the arrow keys move between nodes, messages, clients and links. Enter opens a menu.</p>
      <p>The keys of a menu work without the menu, too.</p>
      <p>
        For a class: each lesson and the exercises have buttons at their end that print them, with or without answers.
      </p>
      <p><a href="./LICENSES.txt">Licences</a> of the software in this page</p>`,
    body,
  );
  // The key that opens the dialog also closes it.
  body.closest('dialog')?.addEventListener('keydown', ({ key }) => key === '?' && closeDialog(body));
}
