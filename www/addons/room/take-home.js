// The runs of a room, as files and as links into the playground.

import { html, nothing } from 'lit-html';
import { until } from 'lit-html/directives/until.js';
import { encodeLink } from '../../core/session/share-link.js';
import { errorText } from './server-text.js';
import { roomTexts } from './texts/room.js';
import { saveFile } from '../../core/widgets/save-file.js';

/** @import { Room, SavedRun } from './protocol.js' */
/**
 * @typedef {{ send(command: { do: 'runs' }): Promise<any>, runs?: { runs: SavedRun[] }, room?: Pick<Room, 'code' |
 *   'state' | 'scene'> }} RoomConnection
 */

/**
 * The runs stay here after the room server has gone.
 *
 * @type {{ key: string, runs: Promise<(SavedRun & { link?: string })[]> } | undefined}
 */
let fetched;

/** @param {RoomConnection} connection */
async function fetchRuns(connection) {
  /** @type {SavedRun[]} */
  const runs = connection.runs?.runs ?? (await connection.send({ do: 'runs' }));
  // A long run fits no link, and an old browser can make none.
  return Promise.all(runs.map(async (run) => ({ ...run, link: await encodeLink(run.text).catch(() => undefined) })));
}

/**
 * @param {{ name: string, title: string }} run
 * @param {Pick<import('../../core/texts/languages.js').Language, 'tag' | 'translate'>} language
 */
export const runTitle = ({ name, title }, { tag, translate }) =>
  name === 'class' ? roomTexts(tag).class : translate(title);

/**
 * `raft-KQ7M-2026-04-01-part-2.toml`, with the user's own date.
 *
 * @param {string | undefined} code
 * @param {string} run
 */
export function fileName(code, run, now = new Date()) {
  const date = [now.getFullYear(), now.getMonth() + 1, now.getDate()].map((part) => `${part}`.padStart(2, '0'));
  return `${['raft', code, ...date, run].join('-')}.toml`;
}

/**
 * Asks the room server when it first renders, and after a failure with each render.
 *
 * @param {RoomConnection} connection
 * @param {Pick<import('../../core/texts/languages.js').Language, 'tag' | 'translate'>} language
 */
export function takeHome(connection, { tag, translate }) {
  const { home } = roomTexts(tag);
  const key = `${connection.room?.code} ${connection.room?.state} ${connection.room?.scene}`;
  if (fetched?.key !== key) fetched = { key, runs: fetchRuns(connection) };
  const page = `../?view=stage&lang=${tag}`;
  const row = (/** @type {SavedRun & { link?: string }} */ { name, title, text, link }, /** @type {number} */ at) =>
    html`<li>
      <span id="run-${at}">${runTitle({ name, title }, { tag, translate })}</span>
      <div>
        <button
          type="button"
          aria-describedby="run-${at}"
          @click=${() => saveFile(fileName(connection.room?.code, name), text)}
        >
          ${home.save}
        </button>
        ${link ? html`<a href=${page + link} target="_blank" aria-describedby="run-${at}">${home.open}</a>` : nothing}
      </div>
    </li>`;
  const list = fetched.runs.then(
    (runs) =>
      html`<ul>
          ${runs.map(row)}
        </ul>
        <p>${runs.length > 0 ? home.hint : home.none}</p>`,
    (error) => {
      if (fetched?.key === key) fetched = undefined;
      return html`<p class="error">${errorText(error, { tag, translate })}</p>`;
    },
  );
  // Without a placeholder the list stays while it renders again, and so does the focus.
  return html`<div class="take-home" data-loading=${home.loading}>${until(list)}</div>`;
}
