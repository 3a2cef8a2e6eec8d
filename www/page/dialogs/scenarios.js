// The list of shipped scenarios, by theme or as a search result. tools/bundle.mjs makes the list from the files.

import { html, nothing, render } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { fetchChosenScenario, fetchShipped } from '../../app/shipped-scenarios.js';
import { errorMessage } from '../../model/format.js';
import { LECTURES } from '../../model/lectures.js';
import { searchScenarios } from '../../model/scenario-search.js';
import { texts } from '../../lecture/texts/en/editor.js';
import { closeDialog, openDialog } from '../../ui/dialog.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('../../app/autosave.js').Autosave} Autosave */
/** @typedef {import('../../app/autosave-store.js').SavedSession} SavedSession */
/** @typedef {import('../../model/scenario-search.js').ListedScenario} ListedScenario */

/** @type {Promise<ListedScenario[]> | undefined} */
let list;

function loadList() {
  list ??= fetchShipped('index.json').then((response) => response.json());
  // After an error the next visit tries again.
  list.catch(() => (list = undefined));
  return list;
}

/** The title and the last timed line; none if this version cannot read the run. @param {string} text @param {App} app */
function describeRun(text, app) {
  try {
    const { title, lines } = app.session.wasm.read_outline(text);
    return { title, lastStep: lines.filter(({ wait, action }) => wait === 'at' && action).at(-1)?.action };
  } catch {
    return {};
  }
}

/** Enough to tell sessions apart: the title, the branches, and the last step. @param {SavedSession} session @param {App} app */
function describeSession({ branches, current }, app) {
  const { title, lastStep } = describeRun(branches[current].text, app);
  const names = branches.map(({ name }) => name).join(', ');
  const parts = [title, branches.length === 1 ? 'One branch' : `${branches.length} branches: ${names}`, lastStep];
  return parts.filter(Boolean).join(' · ');
}

/** @param {HTMLElement} host @param {App} app @param {Autosave} [autosave] */
export async function openScenarios(host, app, autosave) {
  const isStage = document.documentElement.dataset.view === 'stage';
  // As on the button that opens it.
  const body = openDialog(host, isStage ? 'Stories' : 'Scenarios', 'scenarios');
  /** @type {ListedScenario[]} */
  let all = [];
  let isLoaded = false;
  let query = '';
  let chosenTheme = '';
  let error = '';
  const [lastSession, ...earlierSessions] = autosave?.sessions ?? [];
  const titleOf = (/** @type {string} */ protocol) =>
    app.session.protocols.find((each) => each.protocol === protocol)?.title ?? protocol;

  const openScenario = async (/** @type {string} */ name) => {
    if (isStage) {
      app.show('story', { name });
      return closeDialog(body);
    }
    try {
      const text = await fetchChosenScenario(name);
      if (text === undefined) return;
      if (await app.open('open', text)) return closeDialog(body);
      error = app.feedback('open');
    } catch (reason) {
      error = `The scenario could not be loaded: ${errorMessage(reason)}.`;
    }
    draw();
  };
  const resumeSession = async (/** @type {SavedSession} */ session) => {
    error = (await autosave?.open(session)) ?? '';
    if (error === '') closeDialog(body);
    else draw();
  };
  const search = (/** @type {Event} */ event) => {
    query = /** @type {HTMLInputElement} */ (event.currentTarget).value;
    draw();
  };
  const chooseTheme = (/** @type {Event} */ event) => {
    chosenTheme = /** @type {HTMLSelectElement} */ (event.currentTarget).value;
    draw();
    body.scrollTop = 0;
  };
  const openFirst = async (/** @type {Event} */ event) => {
    event.preventDefault();
    // The user may press Enter before the list is there.
    await loading;
    draw();
    /** @type {HTMLElement | null} */ (body.querySelector('li .scenario'))?.click();
  };

  /** @param {ListedScenario} scenario @param {string} [theme] unless a heading names it */
  const entry = ({ name, title, story, protocol, scenes }, theme) => {
    const length = scenes && !name.startsWith('task_') ? texts.scenesOf(scenes, scenes) : '';
    const isProtocolClear = protocol === 'raft' || title.includes(titleOf(protocol));
    const facts = [isProtocolClear ? '' : titleOf(protocol), theme, length];
    return html`<li>
      <button type="button" class="scenario" @click=${() => openScenario(name)}>
        <strong>${title}</strong> <span class="muted">${facts.filter(Boolean).join(' · ')}</span>
        <span class="story">${story}</span>
      </button>
    </li>`;
  };
  const sessionButton = (/** @type {SavedSession} */ session, /** @type {string} */ label) =>
    html`<button type="button" class="scenario" @click=${() => resumeSession(session)}>
      <strong>${label}</strong>
      <span class="story">${guard([session], () => describeSession(session, app))}</span>
    </button>`;
  const sessions = () =>
    html`${sessionButton(lastSession, 'Resume last session')}
    ${
      earlierSessions.length > 0
        ? html`<details class="earlier-sessions">
            <summary>Earlier sessions</summary>
            ${earlierSessions.map((session) => sessionButton(session, 'Resume'))}
          </details>`
        : nothing
    }`;
  const show =
    (/** @type {string} */ panel, /** @type {object | undefined} */ request = undefined) =>
    () => {
      closeDialog(body);
      app.show(panel, request);
    };
  const lectures = () =>
    html`<div class="lecture-choices">
      ${Object.entries(LECTURES).map(
        ([name, title]) => html`<button type="button" @click=${show('lecture', { name })}>Lecture: ${title}</button>`,
      )}
      <button type="button" @click=${show('edit-lecture')}>${texts.edit}…</button>
      <button type="button" @click=${show('record')}>${texts.record}…</button>
    </div>`;
  const searchResult = () => {
    const found = searchScenarios(all, query, titleOf);
    if (isLoaded && found.length === 0) return html`<p class="muted">No scenario contains all these words.</p>`;
    return html`<ol class="scenarios" aria-label="Found">
      ${found.map((each) => entry(each, each.theme))}
    </ol>`;
  };
  const themes = () => [...new Set(all.map(({ theme }) => theme))];
  const themeChoice = () =>
    html`<select aria-label="Theme" @change=${chooseTheme}>
      <option value="">All themes</option>
      ${themes().map((theme) => html`<option ?selected=${theme === chosenTheme}>${theme}</option>`)}
    </select>`;
  const byTheme = () =>
    (chosenTheme ? [chosenTheme] : themes()).map(
      (theme) =>
        html`<h3>${theme}</h3>
          <ul class="scenarios">
            ${all.filter((each) => each.theme === theme).map((each) => entry(each))}
          </ul>`,
    );
  const draw = () => {
    const isSearch = query.trim() !== '';
    const showsAll = !isSearch && !chosenTheme;
    render(
      html`<form class="scenario-search" role="search" @submit=${openFirst}>
          <label>Search <input type="search" autocomplete="off" .value=${query} @input=${search} /></label>
          ${isSearch ? html`<span class="muted">Enter opens the first one.</span>` : themeChoice()}
        </form>
        ${lastSession && showsAll ? sessions() : nothing} ${app.canShow('lecture') && showsAll ? lectures() : nothing}
        ${error === '' ? nothing : html`<pre class="error" role="alert">${error}</pre>`}
        ${isSearch ? searchResult() : byTheme()}`,
      body,
    );
  };

  draw();
  body.querySelector('input')?.focus();
  const loading = loadList().then(
    (loaded) => {
      all = loaded;
      isLoaded = true;
    },
    (reason) => (error = `The list of scenarios could not be loaded: ${errorMessage(reason)}.`),
  );
  await loading;
  draw();
}
