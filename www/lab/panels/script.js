// The open story: its title, its summary, and its script with the line that comes next.

import { html, nothing, render } from 'lit-html';
import { keyLabel } from '../../ui/keys.js';

/** @typedef {import('../../app/app.js').App} App */
/** @typedef {import('../../model/types.js').Story} Story */

/** Drawing a longer script would block the page, so it shows only the lines before and after the next one. */
const MAX_LINES = 10_000;
const NEAR_LINES = 100;

export class ScriptPanel {
  #host;
  #app;
  /** The line that was scrolled into view last. */
  #shownLine = -1;

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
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
    const line = this.#host.querySelector('[aria-current]');
    if (!(line instanceof HTMLElement) || !line.parentElement) return;
    line.parentElement.scrollTop = line.offsetTop - line.parentElement.clientHeight / 2;
  }

  #emptyTemplate() {
    return html`<p class="muted">This run has no script, as a story has.</p>`;
  }

  /** @param {Story} scenario */
  #template({ title, story, lines }) {
    const { scriptPosition, view } = this.#app.session;
    const { next, by_hand: waitsForUser, due, failed } = scriptPosition;
    const hasEnded = next >= lines.length && lines.length > 0;
    const canPlay = waitsForUser || (due !== undefined && due <= view.now);
    const stateOf = (/** @type {number} */ at) => {
      if (at !== next) return at < next ? 'done' : 'later';
      return failed ? 'failed' : 'next';
    };
    const isLong = lines.length > MAX_LINES;
    const from = isLong ? Math.max(0, next - NEAR_LINES) : 0;
    const shown = isLong ? lines.slice(from, next + NEAR_LINES) : lines;
    let progress = `${next} of ${lines.length} lines${view.timeline.live ? '' : ', in the past'}`;
    if (failed) progress = 'The script has stopped.';
    else if (hasEnded) progress = 'The script has ended. The cluster continues.';
    return html`<h3>${title || 'This run'}</h3>
      ${story === '' ? nothing : html`<p class="story">${story}</p>`}
      <div class="row">
        <button type="button" ?disabled=${!canPlay} @click=${() => this.#app.run('next-event')}>
          Play the next line (${keyLabel('next-event')})
        </button>
        <span class="muted">${progress}</span>
      </div>
      ${failed ? html`<p class="error" role="alert">${failed}.</p>` : nothing}
      ${isLong ? html`<p class="muted">Lines ${from + 1} to ${from + shown.length} are shown.</p>` : nothing}
      <ol class="script scroll" tabindex="0" aria-label="Script" start=${from + 1}>
        ${shown.map(
          (line, at) =>
            html`<li class=${stateOf(from + at)} aria-current=${from + at === next && !hasEnded ? 'step' : nothing}>
              <code>${line}</code>
            </li>`,
        )}
      </ol>`;
  }
}
