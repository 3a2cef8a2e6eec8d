// What a room can run: the shipped lectures and stories, and the definitions that were applied.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { decodeText } from '../../core/model/decode-text.js';
import { fileTexts } from '../../core/model/texts/files.js';
import { openDialog } from '../../core/widgets/dialog.js';
import { serverText } from './server-text.js';
import { roomTexts } from './texts/room.js';
import { steerTexts } from './texts/steer.js';

/** @typedef {import('./protocol.d.ts').Overview} Overview */
/** @typedef {import('./steer-actions.js').Actions} Actions */

/** The room server's limit. Much larger files would end the connection. */
const MAX_BYTES = 2 * 2 ** 20;

/** @param {Actions} actions */
const textsOf = ({ language }) => steerTexts(language.tag).programs;

/**
 * Applies all files or none.
 *
 * @param {Actions} actions
 * @param {File[]} chosen
 */
export const applyFiles = (actions, chosen) =>
  actions.run('apply', async () => {
    const texts = textsOf(actions);
    if (chosen.length === 0) throw new Error(texts.onlyFiles);
    if (chosen.reduce((sum, file) => sum + file.size, 0) > MAX_BYTES) throw new Error(texts.tooLarge);
    const read = async (/** @type {File} */ file) => {
      const { name } = file;
      const bytes = await file.arrayBuffer().catch((cause) => {
        throw new Error(texts.unreadable({ name }), { cause });
      });
      const { text, invalidLine } = decodeText(bytes);
      if (text === undefined)
        throw new Error(fileTexts(actions.language.tag).file.notUtf8({ name, line: invalidLine }));
      return { name, text };
    };
    const files = await Promise.all(chosen.map(read));
    const applied = /** @type {import('./protocol.d.ts').Applied} */ (
      await actions.connection.send({ do: 'apply', files })
    );
    const { created, updated, unchanged, warningKinds } = applied;
    const warnings = applied.warnings.map((text, at) => serverText(warningKinds?.[at], actions.language.tag) ?? text);
    return [texts.applied({ created, updated, unchanged }), ...warnings].join('\n');
  });

/**
 * The section from which a lecturer starts rooms and manages definitions.
 *
 * @param {Actions} actions
 * @param {Overview} overview
 * @param {(code: string) => void} onStart called with the code of the new room
 */
export function programsTemplate(actions, { definitions, shipped }, onStart) {
  const texts = textsOf(actions);
  const row = (/** @type {ProgramRow} */ program) => programRow(actions, program, onStart);
  // An applied definition hides a shipped one with its name.
  const visible = shipped
    .filter(({ name }) => !definitions.some((other) => other.name === name))
    .map((program) => ({ ...program, title: actions.language.translate(program.title) }));
  const lectures = visible.filter(({ kind }) => kind === 'lecture');
  const stories = visible.filter(({ kind }) => kind === 'scenario');
  const classCluster = {
    title: roomTexts(actions.language.tag).class,
    about: texts.aboutClass,
    source: {},
    isPrimary: true,
  };
  return html`<section class="programs" aria-labelledby="start-title">
    <h2 id="start-title">${texts.heading}</h2>
    <p class="muted">${texts.codeHint}</p>
    ${actions.outcome('start')}
    ${lectures.map(({ name, title }) => row({ title, about: texts.aboutLecture, source: { definition: name }, isPrimary: true }))}
    ${row(classCluster)}
    <details>
      <summary>${texts.stories({ count: stories.length })}</summary>
      <div class="scroll">
        ${stories.map(({ name, title }) => row({ title, about: name, source: { definition: name } }))}
      </div>
    </details>
    <h2>${texts.definitions}</h2>
    ${definitions.length > 0 ? nothing : html`<p class="muted">${texts.noDefinitions}</p>`} ${filePicker(actions)}
    ${actions.outcome('apply')}
    <ul>
      ${repeat(
        definitions,
        ({ name }) => name,
        (definition) => definitionItem(actions, definition, row),
      )}
    </ul>
  </section>`;
}

/**
 * Something that a room can run.
 *
 * @typedef {object} ProgramRow
 * @property {string} title
 * @property {unknown} about a text or a template
 * @property {{ definition?: string, revision?: number }} source empty for a cluster without a script
 * @property {boolean} [isPrimary] whether its button is highlighted
 */

/**
 * @param {Actions} actions
 * @param {ProgramRow} program
 * @param {(code: string) => void} onStart
 */
function programRow(actions, { title, about, source, isPrimary = false }, onStart) {
  const texts = textsOf(actions);
  const start = async () => {
    const { code } = /** @type {{ code: string }} */ (await actions.connection.send({ do: 'start', ...source }));
    return onStart(code);
  };
  return html`<div class="program">
    <span>${title}<small>${about}</small></span>
    <button
      class=${isPrimary ? 'primary' : ''}
      aria-label=${texts.startNamed({ title })}
      @click=${() => actions.run('start', start)}
    >
      ${texts.start}
    </button>
  </div>`;
}

/**
 * An applied definition, with all its revisions folded away below it.
 *
 * @param {Actions} actions
 * @param {Overview['definitions'][number]} definition
 * @param {(program: ProgramRow) => unknown} row draws a program with its Start button
 */
function definitionItem(actions, { name, kind, state, revisions }, row) {
  const texts = textsOf(actions);
  const newestFirst = [...revisions].sort((a, b) => b.revision - a.revision);
  const newest = {
    title: newestFirst[0].title || name,
    about: `${name} · ${texts.kind[kind]} · ${steerTexts(actions.language.tag).state[state]}`,
    source: { definition: name },
    isPrimary: true,
  };
  const revisionRow = (/** @type {(typeof revisions)[number]} */ { revision, id }) =>
    row({
      title: texts.revision({ name, revision }),
      about: html`<code>${id}</code>
        <button class="link" @click=${() => showDefinition(actions, name, revision)}>${texts.showText}</button>`,
      source: { definition: name, revision },
    });
  return html`<li>
    ${row(newest)}
    <details>
      <summary class="muted">${texts.revisions({ count: revisions.length })}</summary>
      ${repeat(newestFirst, ({ revision }) => revision, revisionRow)}
    </details>
    <button class="link" aria-label=${texts.removeNamed({ name })} @click=${() => removeDefinition(actions, name)}>
      ${texts.remove}
    </button>
  </li>`;
}

/**
 * @param {Actions} actions
 * @param {string} name
 * @param {number} revision
 */
const showDefinition = (actions, name, revision) =>
  actions.run('apply', async () => {
    const text = await actions.connection.send({ do: 'definition', name, revision });
    const body = openDialog(document.body, textsOf(actions).revision({ name, revision }), 'definition');
    body.tabIndex = 0;
    render(html`<pre>${text}</pre>`, body);
  });

/**
 * @param {Actions} actions
 * @param {string} name
 */
const removeDefinition = (actions, name) =>
  actions.run('apply', async () => {
    const texts = textsOf(actions);
    if (!confirm(texts.confirmRemove({ name }))) return undefined;
    await actions.connection.send({ do: 'delete', name });
    // The button that had the focus has gone.
    document.getElementById('apply')?.focus();
    return texts.removed({ name });
  });

/** @param {Actions} actions */
function filePicker(actions) {
  const texts = textsOf(actions);
  const choose = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    const files = [...(target.files ?? [])];
    // Otherwise the same file could not be chosen again after an edit.
    target.value = '';
    if (files.length > 0) applyFiles(actions, files);
  };
  return html`<p class="row">
    <button id="apply" @click=${() => document.getElementById('files')?.click()}>${texts.apply}</button>
    <span class="muted">${texts.orDrop}</span>
    <input id="files" type="file" multiple hidden @change=${choose} />
  </p>`;
}
