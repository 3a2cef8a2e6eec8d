// The dialog "Keys and legend": the few keys that everybody needs, and the others folded away.

import { html, render } from 'lit-html';
import { closeDialog, openDialog } from '../../../core/widgets/dialog.js';
import { keyLabels } from '../../../core/widgets/keys.js';
import { readPreference, savePreference } from '../../../core/widgets/preferences.js';
import { loadLabStyles } from '../../../core/widgets/styles.js';

const BASICS = {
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
};

/** @type {Record<string, Record<string, string>>} */
const GROUPS = {
  'Keys that change the cluster': {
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
  'Keys of the Lab': {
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
  'Keys for presenting and sharing': {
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
};

/** What each command does. @type {Record<string, string>} */
export const DESCRIPTIONS = Object.assign({}, BASICS, ...Object.values(GROUPS));

/** @param {Record<string, string>} descriptions */
const keyList = (descriptions) =>
  html`<dl class="key-list">
    ${Object.entries(descriptions).map(
      ([command, description]) =>
        html`<div>
          <dt>${keyLabels(command).map((label) => html`<kbd>${label}</kbd> `)}</dt>
          <dd>${description}</dd>
        </div>`,
    )}
  </dl>`;

/**
 * @param {HTMLElement} host
 * @param {import('../../../core/session/app.js').App} app
 * @param {import('../../../core/texts/languages.js').Language} language of the stage
 */
export function openHelp(host, app, language) {
  const body = openDialog(host, 'Keys and legend', 'help');
  const usesCharacters = readPreference('keys') !== 'off';
  const toggle = (/** @type {Event} */ event) => {
    const { checked } = /** @type {HTMLInputElement} */ (event.currentTarget);
    savePreference('keys', checked ? undefined : 'off');
  };
  const loadLegend = async () => {
    const [{ drawLegend }] = await Promise.all([import('../../../views/lab/panels/legend.js'), loadLabStyles()]);
    drawLegend(/** @type {HTMLElement} */ (body.querySelector('.legend-host')), app, language);
  };
  render(
    html`<p>
        Pause at any moment, and click a server or a message to see what you can do with it. Drag a server away from the
        others to cut it off. In the figure, Tab and the arrow keys move between servers, messages and clients, and
        Enter opens a menu.
      </p>
      ${keyList(BASICS)}
      ${Object.entries(GROUPS).map(
        ([title, descriptions]) =>
          html`<details>
            <summary>${title}</summary>
            ${keyList(descriptions)}
          </details>`,
      )}
      <details @toggle=${() => app.load(loadLegend)}>
        <summary>Legend</summary>
        <div class="legend-host"></div>
        <p>The manual explains <a href="./docs/page/stage.html#legend">every symbol in the picture</a>.</p>
      </details>
      <label
        ><input type="checkbox" .checked=${usesCharacters} @change=${toggle} /> Use letters, digits and Space as
        shortcuts</label
      >
      <p class="muted">
        They work while no button or field has the focus, which Esc leaves. Switch them off if you use speech input.
      </p>
      <p><a href="./LICENSES.txt">Licenses</a> of the software in this page</p>`,
    body,
  );
  // The key that opens the dialog also closes it.
  body.closest('dialog')?.addEventListener('keydown', ({ key }) => key === '?' && closeDialog(body));
}
