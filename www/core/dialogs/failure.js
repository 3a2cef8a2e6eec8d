// Shown after the simulation has panicked: a report with the seed and the steps, and a button to start again.

import { html, nothing, render } from 'lit-html';
import { copyText } from '../widgets/clipboard.js';
import { failureTexts } from './texts/failures.js';

/** @typedef {import('../session/app.js').App} App */
/** @typedef {import('../session/step-log.js').PanicReport} PanicReport */

/**
 * A word for a shell, quoted if necessary.
 *
 * @param {string} word
 */
const quote = (word) => (/^[\w=.:#-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * A failure for a bug report, with the command that repeats it.
 *
 * @param {PanicReport} failure
 */
export function formatReport({ message, at, settings, steps, scenario }) {
  const header = `Raft Playground stopped at ${at}us: ${message}`;
  // One more second includes whatever was in progress.
  const until = `${at + 1_000_000}us`;
  if (scenario !== undefined) {
    const last = steps.at(-1);
    return [
      header,
      `last step: ${last ? `${last.moment} ${last.text}` : 'none'}`,
      `To reproduce it, save this as run.toml and run: cargo run --release -- run run.toml --for ${until}`,
      scenario,
    ].join('\n');
  }
  const options = Object.entries(settings).flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`));
  const lines = steps.map(({ moment, text }) => `${moment} ${text}`);
  const words = [...options.flatMap((option) => ['--set', option]), '--for', until, ...lines];
  return [
    header,
    `settings: ${options.join(' ') || 'none'}`,
    lines.length > 0 ? 'steps:' : 'steps: none',
    ...lines.map((line) => `  ${line}`),
    'To repeat it:',
    `  cargo run --release -- watch ${words.map(quote).join(' ')}`,
    '',
  ].join('\n');
}

/** The failure that each host shows. @type {WeakMap<HTMLElement, PanicReport>} */
const shown = new WeakMap();

/**
 * Shows the report, or removes it after the next start.
 *
 * @param {HTMLElement} host
 * @param {App} app
 */
export function renderFailure(host, app) {
  const { failure } = app.session;
  if (!failure) {
    render(nothing, host);
    return;
  }
  const texts = failureTexts(app.language.tag).panic;
  const report = formatReport(failure);
  const copy = async (/** @type {Event} */ event) => {
    const button = /** @type {HTMLButtonElement} */ (event.currentTarget);
    button.textContent = await copyText(report, host.querySelector('textarea'), app.language.texts.clipboard);
  };
  render(
    html`<section
      class="failure"
      role="alertdialog"
      tabindex="-1"
      aria-labelledby="failure-title"
      aria-describedby="failure-text"
    >
      <h2 id="failure-title">${texts.title}</h2>
      <p id="failure-text">${texts.text}</p>
      <textarea readonly rows="8" aria-label=${texts.report} .value=${report}></textarea>
      <div class="row">
        <button type="button" @click=${copy}>${texts.copy}</button>
        <button type="button" class="primary" @click=${() => app.start(failure.settings)}>${texts.restart}</button>
      </div>
    </section>`,
    host,
  );
  if (shown.get(host) === failure) return;
  shown.set(host, failure);
  /** @type {HTMLElement | null} */ (host.querySelector('.failure'))?.focus();
}
