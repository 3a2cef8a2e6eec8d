// The detail view of what is selected in the tree: a room, a run, a client or a request. It has the box that injects a
// step.

import { html, nothing, render } from 'lit-html';
import { commandText } from '../../core/model/commands.js';
import { formatDuration, formatMoment } from '../../core/model/format.js';
import { localName } from '../../core/model/names.js';
import { epochName, labelText, roleName } from '../../core/model/protocol-words.js';
import { joinItems } from '../../core/model/punctuation.js';
import { withMarkup } from '../../core/texts/with-markup.js';
import { openDialog } from '../../core/widgets/dialog.js';
import { isLocal } from '../../core/widgets/qr-image.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { onSubmit } from './on-submit.js';
import { errorText, failureText, serverText } from './server-text.js';
import { messageCells } from './steer-messages.js';
import { runTitle, takeHome } from './take-home.js';
import { steerTexts } from './texts/steer.js';

/** @typedef {import('./protocol.d.ts').RoomSummary} RoomSummary */
/** @typedef {import('./steer-tree.js').Row} Row */

/**
 * @param {string} name
 * @param {string[]} heads
 * @param {unknown[][]} rows
 * @param {string} [className]
 */
const table = (name, heads, rows, className = '') =>
  html`<div class="scroll" tabindex="0" role="region" aria-label=${name}>
    <table class="plain ${className}">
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

  get #tag() {
    return this.#actions.language.tag;
  }

  /** @param {Row} row */
  template(row) {
    const texts = steerTexts(this.#tag);
    const { room } = row;
    const { connection } = this.#actions;
    const inject = (/** @type {HTMLInputElement} */ field) =>
      this.#actions.run(`step ${room.code}`, async () => {
        const step = field.value;
        const warning = await connection.send({ do: 'step', room: room.code, step });
        if (field.value === step) field.value = '';
        return warning;
      });
    return html`<section class="detail" aria-label=${texts.details}>
      ${this.#subject(row)}
      <form ?hidden=${room.state === 'stopped'} @submit=${onSubmit(inject)}>
        <p class="row">
          <label for="step">${texts.step.label({ code: room.code })}</label>
          <input
            id="step"
            required
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            placeholder=${texts.step.example}
          />
          <button>${texts.step.inject}</button>
        </p>
      </form>
      ${this.#actions.outcome(`step ${room.code}`)}
      <ol class="steps" aria-label=${texts.step.latest}>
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
    return html`${this.#heading([room.code, run.name], runTitle(run, this.#actions.language))}
      <p>${steerTexts(this.#tag).leftRun({ count: requests })}</p>`;
  }

  /**
   * @param {string[]} path the code of a room, and the name of a run that is not on screen
   * @param {string} title
   */
  #heading(path, title) {
    return html`<h3>${steerTexts(this.#tag).titled({ place: joinItems(path, this.#tag), title })}</h3>`;
  }

  /** @param {RoomSummary} room */
  #room(room) {
    const { code, name, title, state, definition, joined } = room;
    const { connection, language } = this.#actions;
    const { room: texts, state: states } = steerTexts(language.tag);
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
      render(takeHome(source, language), openDialog(document.body, texts.runsOf({ code }), 'runs'));
    };
    const saveCounts = async () => {
      const csv = await connection.send({ do: 'results', room: code, spreadsheet: true });
      saveFile(`answers-${code}.csv`, String(csv));
    };
    const stop = async () => confirm(texts.confirmStop({ code })) && send('stop');
    const remove = async () => confirm(texts.confirmRemove({ code })) && send('remove');
    const place = serverText(room.placeKind, language.tag) ?? room.place;
    const address = new URL(code, connection.hello?.url).href;
    const query = `?code=${code}`;
    return html`${this.#heading([code], language.translate(title || name))}
      <p>${states[state]} · ${texts.joined({ count: joined })} · ${place}</p>
      <p class="row">
        <a class="button primary" id="projector" target="_blank" href="screen.html${query}">${texts.projector}</a>
        <a target="_blank" href="screen.html${query}&view=notes">${texts.presenter}</a>
        <a target="_blank" href="./${query}">${texts.phone}</a>
      </p>
      <p>${withMarkup(texts.address, { address: html`<strong>${address}</strong>` })}</p>
      <p class="warning" ?hidden=${!isLocal(address) || state === 'stopped'}>
        ${withMarkup(texts.onlyHere, { option: html`<code>--listen</code>` })}
      </p>
      <p class="row">
        ${state === 'stopped' ? nothing : [button(texts.back, () => send('back')), button(texts.next, () => send('next'))]}
        ${button(texts.saveCounts, saveCounts)}
        <button @click=${showRuns}>${texts.savedRuns}</button>
        ${state === 'stopped' ? button(texts.remove, remove) : button(texts.stop, stop)}
      </p>
      ${this.#actions.outcome(code)} ${this.#cluster(room)} ${definition && this.#source(definition)}`;
  }

  /** @param {RoomSummary} room */
  #cluster(room) {
    const { sentence = '', now, nodes, epoch: epochWord } = room;
    const { language } = this.#actions;
    const { tag, translate } = language;
    const { room: texts, servers: heads } = steerTexts(tag);
    const roleText = (/** @type {string} */ role) =>
      role === 'down' || role === 'paused' ? heads[role] : roleName(role, tag);
    return html`<div ?hidden=${nodes.length === 0}>
      <h3>${texts.cluster({ time: formatMoment(now) })}</h3>
      <p>${translate(sentence)}</p>
      <p class="error" lang=${room.broken ? nothing : 'en'}>${room.failure && failureText(room, language)}</p>
      ${table(
        heads.name,
        [heads.server, heads.role, epochWord ? epochName(epochWord, tag) : heads.epoch, heads.last, heads.committed],
        nodes.map(({ id, role, epoch, last, committed }) => [id, roleText(role), epoch, last, committed]),
      )}
    </div>`;
  }

  /** @param {import('./protocol.d.ts').Source} definition */
  #source({ name, revision, id }) {
    const { runsRevision, runsShipped } = steerTexts(this.#tag).room;
    const message = revision ? runsRevision : runsShipped;
    return html`<p class="muted">${withMarkup(message, { id: html`<code>${id}</code>` }, { name, revision })}</p>`;
  }

  /**
   * @param {Row} row
   * @param {import('./protocol.d.ts').ClientSummary} client
   */
  #client({ room, run }, { id, requests, answered, mean, deviation, latest }) {
    const tag = this.#tag;
    const { client: texts, requests: heads } = steerTexts(tag);
    return html`${this.#heading(run ? [room.code, run.name] : [room.code], localName(id, tag))}
      <p>${texts.counts({ count: requests, answered })}</p>
      <p>${texts.durations({ mean: duration(mean), deviation: duration(deviation) })}</p>
      ${table(
        heads.name,
        [heads.number, heads.request, heads.sentAt, heads.duration, heads.answer],
        latest.map((each) => [
          each.number,
          commandText(each.text),
          formatMoment(each.at),
          duration(each.duration),
          each.answer === undefined ? '–' : labelText(each.answer, tag, each.phrase),
        ]),
      )}`;
  }

  /**
   * @param {Row} row
   * @param {NonNullable<Row['client']>} client
   * @param {NonNullable<Row['request']>} request
   */
  #request(row, client, { number, text, at, answer, phrase, duration: micros }) {
    this.#load(row, client.id, number);
    const { messages = [], error = '' } = this.#history.id === row.id ? this.#history : {};
    const tag = this.#tag;
    const { request: texts, messages: heads } = steerTexts(tag);
    const time = formatMoment(at);
    // Of an old request, only the messages are up to date.
    const withoutAnswer = row.isOld ? texts.sent({ time }) : texts.waits({ time });
    const outcome = answer
      ? texts.answered({ time, duration: duration(micros), answer: labelText(answer, tag, phrase) })
      : withoutAnswer;
    return html`<h3>${texts.heading({ number, client: localName(client.id, tag), command: commandText(text) })}</h3>
      <p>${outcome}</p>
      <p class="error">${error || nothing}</p>
      ${table(
        heads.name,
        [heads.sentAt, heads.link, heads.message, heads.fate],
        messages.map((message) => messageCells(message, tag)),
        'messages',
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
    const { connection, draw, language } = this.#actions;
    const state = JSON.stringify(run ?? [room.now, room.place, room.steps, room.nodes]);
    if (this.#isLoading || !connection.isOnline || (this.#history.id === id && this.#history.state === state)) return;
    this.#isLoading = true;
    try {
      const messages = await connection.send({ do: 'messages', room: room.code, run: run?.name, client, request });
      this.#history = { id, state, error: '', messages };
    } catch (error) {
      this.#history = { id, state: connection.isOnline ? state : '', error: errorText(error, language), messages: [] };
    }
    this.#isLoading = false;
    draw();
  }
}
