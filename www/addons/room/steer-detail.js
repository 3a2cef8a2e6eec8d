// The detail view of what is selected in the tree: a room, a run, a client or a request. It has the box that injects a
// step.

import { html, nothing, render } from 'lit-html';
import { commandText } from '../../core/model/commands.js';
import { errorMessage } from '../../core/model/errors.js';
import { formatCount, formatDuration, formatMoment } from '../../core/model/format.js';
import { clientName, reword, rewordValue } from '../../core/model/names.js';
import { ENGLISH } from '../../core/texts/languages.js';
import { openDialog } from '../../core/widgets/dialog.js';
import { isLocal } from '../../core/widgets/qr-image.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { onSubmit } from './on-submit.js';
import { takeHome } from './take-home.js';

/** @typedef {import('./protocol.d.ts').RoomSummary} RoomSummary */
/** @typedef {import('./steer-tree.js').Row} Row */

/**
 * @param {string} name
 * @param {string[]} heads
 * @param {unknown[][]} rows
 */
const table = (name, heads, rows) =>
  html`<div class="scroll" tabindex="0" role="region" aria-label=${name}>
    <table class="plain ${name.toLowerCase()}">
      <thead>
        <tr>
          ${heads.map((head) => html`<th>${head}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (cells) =>
            html`<tr>
              ${cells.map((cell) => html`<td>${cell}</td>`)}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;

const duration = (/** @type {number | undefined} */ micros) => (micros === undefined ? '–' : formatDuration(micros));

export class Detail {
  #actions;
  /** The messages of the request `id`, as they were in the given state of its room. */
  #history = { id: '', state: '', error: '', messages: /** @type {import('./protocol.d.ts').RequestMessage[]} */ ([]) };
  #isLoading = false;

  /** @param {import('./steer-actions.js').Actions} actions */
  constructor(actions) {
    this.#actions = actions;
  }

  /** @param {Row} row */
  template(row) {
    const { room } = row;
    const { connection } = this.#actions;
    const inject = (/** @type {HTMLInputElement} */ field) =>
      this.#actions.run(`step ${room.code}`, async () => {
        const step = field.value;
        const warning = await connection.send({ do: 'step', room: room.code, step });
        if (field.value === step) field.value = '';
        return warning;
      });
    return html`<section class="detail" aria-label="Details">
      ${this.#subject(row)}
      <form ?hidden=${room.state === 'stopped'} @submit=${onSubmit(inject)}>
        <p class="row">
          <label for="step">Step for ${room.code}</label>
          <input
            id="step"
            required
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            placeholder="put c1 x 1, or crash n3"
          />
          <button>Inject</button>
        </p>
      </form>
      ${this.#actions.outcome(`step ${room.code}`)}
      <ol class="steps" aria-label="The latest injected steps">
        ${room.steps.map(({ number, text }) => html`<li><span class="muted">${number}</span> <code>${text}</code></li>`)}
      </ol>
    </section>`;
  }

  /** @param {Row} row */
  #subject(row) {
    const { room, run, client, request } = row;
    if (client) return request ? this.#request(row, client, request) : this.#client(row, client);
    if (!run) return this.#room(room);
    const requests = run.clients.reduce((sum, { requests }) => sum + requests, 0);
    return html`<h3>${room.code}, ${run.name}: ${run.title}</h3>
      <p>This run is not on screen. It had ${formatCount(requests, 'request')} when the room left it.</p>`;
  }

  /** @param {RoomSummary} room */
  #room({ code, name, title, state, definition, joined, place, sentence, now, nodes, failure, epoch: word = 'epoch' }) {
    const { connection } = this.#actions;
    /**
     * @param {string} label
     * @param {() => Promise<unknown>} action
     */
    const button = (label, action) => html`<button @click=${() => this.#actions.run(code, action)}>${label}</button>`;
    const send = (/** @type {'next' | 'back' | 'stop' | 'remove' | 'runs'} */ command) =>
      connection.send({ do: command, room: code });
    const showRuns = () => {
      // The overview names no scene, and a new number fetches the runs anew.
      const source = { send: () => send('runs'), room: { code, state, scene: performance.now() } };
      render(takeHome(source, ENGLISH), openDialog(document.body, `The runs of ${code}`, 'runs'));
    };
    const saveCounts = async () => {
      const csv = await connection.send({ do: 'results', room: code, spreadsheet: true });
      saveFile(`answers-${code}.csv`, String(csv));
    };
    const stop = async () => confirm(`Stop ${code} for everybody? A stopped room cannot be restarted.`) && send('stop');
    const remove = async () => confirm(`Remove ${code} with its runs and its counts?`) && send('remove');
    const address = new URL(code, connection.hello?.url).href;
    return html`<h3>${code}: ${title || name}</h3>
      <p>${state} · ${joined} joined · ${place}</p>
      <p class="row">
        <a class="button primary" id="projector" target="_blank" href="screen.html?code=${code}">Open the projector</a>
        <a target="_blank" href="screen.html?code=${code}&view=notes">Presenter’s window</a>
        <a target="_blank" href="./?code=${code}">Phone page</a>
      </p>
      <p>Students join at <strong>${address}</strong></p>
      <p class="warning" ?hidden=${!isLocal(address) || state === 'stopped'}>
        Only this computer can open that address. For phones, start the room server again with <code>--listen</code>;
        the room will go on.
      </p>
      <p class="row">
        ${state === 'stopped' ? nothing : [button('Back', () => send('back')), button('Next', () => send('next'))]}
        ${button('Save the counts', saveCounts)}
        <button @click=${showRuns}>Saved runs…</button>
        ${state === 'stopped' ? button('Remove…', remove) : button('Stop…', stop)}
      </p>
      ${this.#actions.outcome(code)}
      <div ?hidden=${nodes.length === 0}>
        <h3>The cluster at ${formatMoment(now)}</h3>
        <p>${sentence}</p>
        <p class="error">${failure}</p>
        ${table(
          'Servers',
          ['server', 'role', word, 'last', 'committed'],
          nodes.map(({ id, role, epoch, last, committed }) => [id, role, epoch, last, committed]),
        )}
      </div>
      ${
        definition &&
        html`<p class="muted">
          Runs ${definition.name}, ${definition.revision ? `revision ${definition.revision}` : 'as shipped'}:
          <code>${definition.id}</code>
        </p>`
      }`;
  }

  /**
   * @param {Row} row
   * @param {import('./protocol.d.ts').ClientSummary} client
   */
  #client({ room, run }, { id, requests, answered, mean, deviation, latest }) {
    return html`<h3>${room.code}${run && `, ${run.name}`}: ${clientName(id)}</h3>
      <p>${formatCount(requests, 'request')}, ${answered} answered</p>
      <p>Duration in simulated time: mean ${duration(mean)}, standard deviation ${duration(deviation)}</p>
      ${table(
        'Requests',
        ['number', 'request', 'sent at', 'duration', 'answer'],
        latest.map((each) => [
          each.number,
          commandText(each.text),
          formatMoment(each.at),
          duration(each.duration),
          each.answer ?? '–',
        ]),
      )}`;
  }

  /**
   * @param {Row} row
   * @param {NonNullable<Row['client']>} client
   * @param {NonNullable<Row['request']>} request
   */
  #request(row, client, { number, text, at, answer, duration: micros }) {
    this.#load(row, client.id, number);
    const { messages = [], error = '' } = this.#history.id === row.id ? this.#history : {};
    // Of an old request, only the messages are up to date.
    const withoutAnswer = row.isOld ? '.' : '. No answer yet.';
    const outcome = answer ? `, and answered after ${duration(micros)}: ${answer}` : withoutAnswer;
    return html`<h3>Request ${number} of ${clientName(client.id)}: ${commandText(text)}</h3>
      <p>Sent at ${formatMoment(at)}${outcome}</p>
      <p class="error">${error || nothing}</p>
      ${table(
        'Messages',
        ['sent at', 'link', 'message', 'fate'],
        messages.map(({ at, from, to, text, fate }) =>
          from ? [formatMoment(at), reword(`${from} → ${to}`), rewordValue(text), fate] : ['', '', text, ''],
        ),
      )}`;
  }

  /**
   * Asks again whenever the run has changed, but only once at a time.
   *
   * @param {Row} row
   * @param {string} client
   * @param {number} request
   */
  async #load({ id, room, run }, client, request) {
    const { connection, draw } = this.#actions;
    const state = JSON.stringify(run ?? [room.now, room.place, room.steps, room.nodes]);
    if (this.#isLoading || !connection.isOnline || (this.#history.id === id && this.#history.state === state)) return;
    this.#isLoading = true;
    try {
      const messages = await connection.send({ do: 'messages', room: room.code, run: run?.name, client, request });
      this.#history = { id, state, error: '', messages };
    } catch (error) {
      this.#history = { id, state: connection.isOnline ? state : '', error: errorMessage(error), messages: [] };
    }
    this.#isLoading = false;
    draw();
  }
}
