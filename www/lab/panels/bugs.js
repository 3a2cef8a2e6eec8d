// Bugs that the user can inject: each with the correct and the wrong line of code, and the guarantee that it breaks.

import { html, nothing, render } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { readableName } from '../../model/format.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('../../model/types.js').Bug} Bug */
/** @typedef {import('../../model/types.js').SuggestedBounds} SuggestedBounds */

/** What a bug needs to do harm. @type {Record<string, string>} */
const NEEDS = {
  crash: 'a crash',
  loss: 'lost messages',
  reorder: 'late or reordered messages',
  duplicate: 'duplicate messages',
  skew: 'different clock speeds',
  admin_command: 'an admin command',
};

/** Sizes cannot change during a run. @param {[name: string, value: string]} setting */
const isSize = ([name]) => name.startsWith('num_');

export class BugsPanel {
  #host;
  #app;
  /** The protocol whose bugs are listed. */
  #protocol = '';
  /** @type {Bug[]} */
  #bugs = [];
  /** For the bugs that exploring finds. @type {SuggestedBounds[]} */
  #recipes = [];
  /** Shows only bugs that break this guarantee; empty shows all. */
  #guarantee = '';
  /** The names of the bugs whose details are open. @type {Set<string>} */
  #open = new Set();

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
  }

  focus() {
    /** @type {HTMLElement | null} */ (this.#host.querySelector('select, button'))?.focus();
  }

  render() {
    const { wasm, vocabulary } = this.#app.session;
    if (this.#protocol !== vocabulary.protocol) {
      this.#protocol = vocabulary.protocol;
      this.#bugs = wasm.bugs(this.#protocol);
      this.#recipes = wasm.explore_options(this.#protocol).suggested_bounds;
    }
    render(this.#template(this.#bugs), this.#host);
  }

  /** @param {Bug[]} bugs */
  #template(bugs) {
    if (bugs.length === 0) {
      return html`<p class="muted">${this.#app.session.vocabulary.title} has no bugs to inject.</p>`;
    }
    const guarantees = [...new Set(bugs.map(({ breaks }) => breaks))];
    if (!guarantees.includes(this.#guarantee)) this.#guarantee = '';
    const shown = bugs.filter(({ breaks }) => this.#guarantee === '' || breaks === this.#guarantee);
    const error = this.#app.feedback('bugs');
    return html`<div class="row toolbar">${this.#filter(guarantees)}${this.#activeBugs(bugs)}</div>
      <div class="scroll bugs" tabindex="0" role="group" aria-label="Bugs">
        ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
        ${repeat(
          shown,
          ({ name }) => name,
          (bug) => this.#bugTemplate(bug),
        )}
      </div>`;
  }

  /** @param {string[]} guarantees */
  #filter(guarantees) {
    const choose = (/** @type {Event} */ event) => {
      this.#guarantee = /** @type {HTMLSelectElement} */ (event.currentTarget).value;
      this.#host.querySelector('.bugs')?.scrollTo(0, 0);
      this.render();
    };
    return html`<label
      >Guarantee to break
      <select @change=${choose}>
        <option value="" ?selected=${this.#guarantee === ''}>any</option>
        ${guarantees.map(
          (name) => html`<option value=${name} ?selected=${this.#guarantee === name}>${readableName(name)}</option>`,
        )}
      </select></label
    >`;
  }

  /** @param {Bug[]} bugs */
  #activeBugs(bugs) {
    const active = this.#app.session.activeBugs;
    const labels = bugs.filter(({ name }) => active.includes(name)).map(({ label }) => label);
    const remove = html`<button type="button" @click=${() => this.#app.injectBugs([])}>Remove all bugs</button>`;
    return html`<span class="state" role="status"
      >${
        labels.length === 0
          ? html`<span class="muted">No bug is active.</span>`
          : html`<strong>Active:</strong> ${labels.join('; ')} ${remove}`
      }</span
    >`;
  }

  /** @param {Bug} bug */
  #bugTemplate(bug) {
    const { name, label, sentence, breaks } = bug;
    const isActive = this.#app.session.activeBugs.includes(name);
    const toggle = (/** @type {Event} */ event) => {
      if (/** @type {HTMLDetailsElement} */ (event.currentTarget).open) this.#open.add(name);
      else this.#open.delete(name);
      this.render();
    };
    return html`<details
      class="bug ${isActive ? 'active' : ''}"
      data-name=${name}
      ?open=${this.#open.has(name)}
      @toggle=${toggle}
    >
      <summary>
        <span>${label}${isActive ? html` <strong class="active-note">active</strong>` : nothing}</span>
        <span class="muted">${readableName(breaks)}</span>
      </summary>
      ${
        this.#open.has(name)
          ? html`<p>${sentence}</p>
              ${codeTemplate(bug)} ${factsTemplate(bug)} ${this.#buttons(bug, isActive)}`
          : nothing
      }
    </details>`;
  }

  /** @param {Bug} bug @param {boolean} isActive */
  #buttons(bug, isActive) {
    const app = this.#app;
    const others = app.session.activeBugs.filter((name) => name !== bug.name);
    const withThis = [...others, bug.name];
    const settings = bug.with.filter((setting) => !isSize(setting));
    const recipe = this.#recipes.find((each) => each.bug === bug.name);
    const canFind = app.canShow('find');
    const button = (/** @type {string} */ label, /** @type {() => unknown} */ click) =>
      html`<button type="button" @click=${click}>${label}</button>`;
    return html`<div class="row">
      ${
        isActive
          ? button('Remove this bug', () => app.injectBugs(others))
          : button('Inject now', () => app.injectBugs(withThis, settings))
      }
      ${button('Restart with this bug', () => this.#restartWith(bug))}
      ${canFind ? button('Find a violation', () => app.show('find', { mode: 'fuzz', bug })) : nothing}
      ${
        canFind && recipe
          ? button(isActive ? 'Explore from here' : 'Inject and explore from here', () =>
              this.#explore(bug, withThis, recipe),
            )
          : nothing
      }
    </div>`;
  }

  /** @param {Bug} bug @param {string[]} names of all bugs to inject @param {SuggestedBounds} recipe */
  #explore(bug, names, recipe) {
    const app = this.#app;
    const settings = [...bug.with, ...recipe.with].filter((setting) => !isSize(setting));
    app.player.pause();
    if (app.injectBugs(names, settings)) app.show('find', { mode: 'explore', bug });
  }

  /** Starts the same cluster again, with the bug from the start. @param {Bug} bug */
  #restartWith(bug) {
    const { vocabulary, settings, view } = this.#app.session;
    const sizes = vocabulary.counts.map(({ name, value }) => [name, settings[name] ?? value]);
    const entries = {
      title: `Bug: ${bug.label}`,
      story: bug.sentence,
      protocol: vocabulary.protocol,
      seed: view.seed,
      traffic: view.traffic,
      ...Object.fromEntries(sizes),
      ...Object.fromEntries(bug.with),
      bug: bug.name,
    };
    const lines = Object.entries(entries).map(([name, value]) => `${name} = ${tomlValue(String(value))}\n`);
    return this.#app.open('bugs', lines.join(''));
  }
}

/** @param {string} text */
const tomlValue = (text) => (/^(\d+|true|false)$/.test(text) ? text : JSON.stringify(text));

/** @param {Bug} bug */
const codeTemplate = ({ right, wrong }) =>
  html`<dl class="code-change">
    <dt>correct</dt>
    <dd><code>${right}</code></dd>
    <dt>with the bug</dt>
    <dd><code>${wrong}</code></dd>
  </dl>`;

/** @param {Bug} bug */
function factsTemplate({ breaks, needs, with: settings, seen_in: seenIn, section }) {
  const facts = [
    ['breaks', readableName(breaks)],
    ['needs', needs.map((need) => NEEDS[need] ?? need).join('; ') || 'only time'],
    ['options', settings.map(([name, value]) => `${name} = ${value}`).join(', ')],
    ['seen in', seenIn],
    ['correct in', section],
  ];
  return html`<dl class="definitions">
    ${facts
      .filter(([, text]) => text !== '')
      .map(
        ([name, text]) =>
          html`<div>
            <dt>${name}</dt>
            <dd>${text}</dd>
          </div>`,
      )}
  </dl>`;
}
