// The open story: its title, its summary, and its script with the line that comes next.

import { html, nothing, render } from 'lit-html';
import { keyLabel } from '../../../core/widgets/keys.js';
import { localRunTitle } from '../../break-it/counterexample.js';
import { listRules, rulesOffIn } from '../../break-it/rules.js';
import { isInPast } from '../model/seen-end.js';
import { panelTexts } from '../texts/panels.js';

/** @typedef {import('../../../core/session/app.js').App} App */
/** @typedef {import('../../../core/model/types.js').Story} Story */
/** @typedef {import('../../../core/model/types.js').ScriptPosition} ScriptPosition */

/** Drawing a longer script would block the page, so it shows only the lines before and after the next one. */
const MAX_LINES = 10_000;
const NEAR_LINES = 100;

export class ScriptPanel {
  #host;
  #app;
  #rules;
  /** The line that was scrolled into view last. */
  #shownLine = -1;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    this.#rules = listRules(app.session.wasm);
  }

  get #tag() {
    return this.#app.language.tag;
  }

  get #texts() {
    return panelTexts(this.#tag).script;
  }

  focus() {
    /** @type {HTMLElement | null} */ (this.#host.querySelector('.row button'))?.focus();
  }

  render() {
    const { scenario, scriptPosition } = this.#app.session;
    const isOpen = scenario.lines.length > 0 || scenario.title !== '';
    render(isOpen ? this.#template(scenario) : this.#emptyTemplate(), this.#host);
    const { next } = scriptPosition;
    if (next === this.#shownLine) return;
    this.#shownLine = next;
    // `scrollIntoView` would scroll the page as well.
    const line = /** @type {HTMLElement | null} */ (this.#host.querySelector('[aria-current]'));
    if (!line?.parentElement) return;
    line.parentElement.scrollTop = line.offsetTop - line.parentElement.clientHeight / 2;
  }

  #emptyTemplate() {
    return html`<p class="muted">${this.#texts.none}</p>`;
  }

  #title() {
    const { session, language } = this.#app;
    const { title } = session.scenario;
    if (!title) return this.#texts.untitled;
    return localRunTitle(session, rulesOffIn(this.#rules, session), language.tag) ?? language.translate(title.trim());
  }

  /** @param {Story} scenario */
  #template({ story, lines }) {
    const { scriptPosition, view } = this.#app.session;
    const { by_hand: waitsForUser, due, failed } = scriptPosition;
    const { translate } = this.#app.language;
    const isLineDue = due !== undefined && due <= view.now;
    const canPlay = waitsForUser || isLineDue;
    return html`<h3>${this.#title()}</h3>
      ${story === '' ? nothing : html`<p class="story">${translate(story.trim())}</p>`}
      <div class="row">
        <button type="button" ?disabled=${!canPlay} @click=${() => this.#app.run('next-event')}>
          ${this.#texts.playLine({ key: keyLabel('next-event') })}
        </button>
        <span class="muted">${describeProgress(lines.length, scriptPosition, this.#app.session, this.#tag)}</span>
      </div>
      ${failed ? html`<p class="error" role="alert">${failed}.</p>` : nothing}
      ${linesTemplate(lines, scriptPosition, this.#tag)}`;
  }
}

/**
 * @param {number} lineCount
 * @param {ScriptPosition} position
 * @param {App['session']} session
 * @param {string} tag
 */
function describeProgress(lineCount, { next, failed }, session, tag) {
  const texts = panelTexts(tag).script;
  if (failed) return texts.stopped;
  const hasEnded = lineCount > 0 && next >= lineCount;
  if (hasEnded) return texts.ended;
  return texts.progress({ done: next, total: lineCount, isInPast: isInPast(session) });
}

/**
 * @param {string[]} lines
 * @param {ScriptPosition} position
 * @param {string} tag
 */
function linesTemplate(lines, position, tag) {
  const texts = panelTexts(tag).script;
  const { next } = position;
  const isLong = lines.length > MAX_LINES;
  const first = isLong ? Math.max(0, next - NEAR_LINES) : 0;
  const shown = isLong ? lines.slice(first, next + NEAR_LINES) : lines;
  const items = shown.map((line, offset) => {
    const index = first + offset;
    // `render` scrolls to the line that has `aria-current`.
    return html`<li class=${lineState(index, position)} aria-current=${index === next ? 'step' : nothing}>
      <code>${line}</code>
    </li>`;
  });
  const excerpt = texts.excerpt({ first: first + 1, last: first + shown.length });
  return html`${isLong ? html`<p class="muted">${excerpt}</p>` : nothing}
    <ol class="script scroll" tabindex="0" aria-label=${texts.label} start=${first + 1}>
      ${items}
    </ol>`;
}

/**
 * The CSS class of a line.
 *
 * @param {number} index
 * @param {ScriptPosition} position
 */
function lineState(index, { next, failed }) {
  if (index < next) return 'done';
  if (index > next) return 'later';
  return failed ? 'failed' : 'next';
}
