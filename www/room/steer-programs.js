// What a room can run: the shipped lectures and stories, and the definitions that were applied.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { decodeText } from '../model/decode-text.js';
import { formatCount } from '../model/format.js';
import { openDialog } from '../ui/dialog.js';

/** @typedef {import('./protocol.d.ts').Overview} Overview */
/** @typedef {import('./steer-actions.js').Actions} Actions */

/** The master's limit. Much larger files would end the connection. */
const MAX_BYTES = 2 * 2 ** 20;

/**
 * Applies all files or none.
 *
 * @param {Actions} actions
 * @param {File[]} chosen
 */
export const applyFiles = (actions, chosen) =>
  actions.run('apply', async () => {
    if (chosen.length === 0) throw new Error('Only files can be applied. Save the text as a .toml file first.');
    if (chosen.reduce((sum, file) => sum + file.size, 0) > MAX_BYTES) {
      throw new Error('These files have more than 2 MB together. Apply fewer at a time.');
    }
    /** @type {string[]} */
    const guesses = [];
    const read = async (/** @type {File} */ file) => {
      const bytes = await file.arrayBuffer().catch(() => undefined);
      const text = bytes && decodeText(bytes, (warning) => guesses.push(`“${file.name}”: ${warning}`));
      if (text === undefined) throw new Error(`“${file.name}” is not a text file, so nothing was applied.`);
      return { name: file.name, text };
    };
    const files = await Promise.all(chosen.map(read));
    const applied = /** @type {import('./protocol.d.ts').Applied} */ (
      await actions.master.send({ do: 'apply', files })
    );
    const { created, updated, unchanged, warnings } = applied;
    return [`${created} created, ${updated} updated, ${unchanged} unchanged`, ...guesses, ...warnings].join('\n');
  });

/**
 * @param {Actions} actions
 * @param {Overview} overview
 * @param {(code: string) => void} onStart
 */
export function programsTemplate(actions, { definitions, shipped }, onStart) {
  const { master } = actions;
  /**
   * @param {string} title
   * @param {unknown} about
   * @param {{ definition?: string, revision?: number }} which
   */
  const program = (title, about, which, { isPrimary = false } = {}) => {
    const start = async () =>
      onStart(/** @type {{ code: string }} */ (await master.send({ do: 'start', ...which })).code);
    return html`<div class="program">
      <span>${title}<small>${about}</small></span>
      <button
        class=${isPrimary ? 'primary' : ''}
        aria-label="Start ${title}"
        @click=${() => actions.run('start', start)}
      >
        Start
      </button>
    </div>`;
  };
  /**
   * @param {string} name
   * @param {number} revision
   */
  const showText = (name, revision) =>
    actions.run('apply', async () => {
      const text = await master.send({ do: 'definition', name, revision });
      const body = openDialog(document.body, `${name}, revision ${revision}`, 'definition');
      body.tabIndex = 0;
      render(html`<pre>${text}</pre>`, body);
    });
  const remove = (/** @type {string} */ name) =>
    actions.run('apply', async () => {
      if (!confirm(`Remove ${name} with all its revisions? Its rooms keep their copy and go on.`)) return undefined;
      await master.send({ do: 'delete', name });
      // The button that had the focus has gone.
      document.getElementById('apply')?.focus();
      return `${name} is removed.`;
    });
  const definition = (/** @type {Overview['definitions'][0]} */ { name, kind, state, revisions }) => {
    const newestFirst = [...revisions].sort((a, b) => b.revision - a.revision);
    return html`<li>
      ${program(newestFirst[0].title || name, `${name} · ${kind === 'scenario' ? 'story' : kind} · ${state}`, { definition: name }, { isPrimary: true })}
      <details>
        <summary class="muted">${formatCount(revisions.length, 'revision')}</summary>
        ${repeat(
          newestFirst,
          ({ revision }) => revision,
          ({ revision, id }) =>
            program(
              `${name}, revision ${revision}`,
              html`<code>${id}</code>
                <button class="link" @click=${() => showText(name, revision)}>Show the text</button>`,
              { definition: name, revision },
            ),
        )}
      </details>
      <button class="link" aria-label="Remove ${name}…" @click=${() => remove(name)}>Remove…</button>
    </li>`;
  };
  // An applied definition hides a shipped one with its name.
  const ofKind = (/** @type {string} */ wanted) =>
    shipped.filter(({ name, kind }) => kind === wanted && !definitions.some((other) => other.name === name));
  const choose = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    const files = [...(target.files ?? [])];
    // Otherwise the same file could not be chosen again after an edit.
    target.value = '';
    if (files.length > 0) applyFiles(actions, files);
  };
  return html`<section class="programs" aria-labelledby="start-title">
    <h2 id="start-title">Start a room</h2>
    <p class="muted">Each room gets a code, with which your students join on their phones.</p>
    ${actions.outcome('start')}
    ${ofKind('lecture').map(({ name, title }) => program(title, 'a lecture', { definition: name }, { isPrimary: true }))}
    ${program('The cluster of the class', 'no script: students write keys or play the servers', {}, { isPrimary: true })}
    <details>
      <summary>${ofKind('scenario').length} shipped stories</summary>
      <div class="scroll">
        ${ofKind('scenario').map(({ name, title }) => program(title, name, { definition: name }))}
      </div>
    </details>
    <h2>Your definitions</h2>
    ${definitions.length > 0 ? nothing : html`<p class="muted">Apply your own lectures and stories to start them here.</p>`}
    <p class="row">
      <button id="apply" @click=${() => document.getElementById('files')?.click()}>Apply files…</button>
      <span class="muted">or drop them on this page</span>
      <input id="files" type="file" multiple hidden @change=${choose} />
    </p>
    ${actions.outcome('apply')}
    <ul>
      ${repeat(definitions, ({ name }) => name, definition)}
    </ul>
  </section>`;
}
