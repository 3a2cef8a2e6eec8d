// The inspector: details of the selected thing, and hints if nothing is selected.

import { html, nothing, render } from 'lit-html';
import { thingName } from '../../../core/model/labels.js';
import { withMarkup } from '../../../core/texts/with-markup.js';
import { withCode } from '../../../core/widgets/code.js';
import { readPreference, savePreference } from '../../../core/widgets/preferences.js';
import { appsOnScreen } from '../model/compared-apps.js';
import { vocabularyOf } from '../model/local-words.js';
import { stateTexts } from '../texts/state.js';
import { SelectionView } from './selection.js';

/** @typedef {import('../../../core/session/app.js').App} App */

export class InspectorPanel {
  #host;
  #app;
  #selection;
  /** Of the compared clusters. @type {WeakMap<App, SelectionView>} */
  #otherSelections = new WeakMap();

  /**
   * @param {HTMLElement} host
   * @param {App} app
   */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    this.#selection = new SelectionView(app, () => this.render());
  }

  get #texts() {
    return stateTexts(this.#app.language.tag).inspector;
  }

  /**
   * Opens the form of an action.
   *
   * @param {import('../../../core/session/panels.js').ActionRequest} [request]
   */
  focus(request) {
    if (request) this.#selection.openForm(request);
    /** @type {HTMLElement | null} */ (this.#host.querySelector('.action-form :is(input, select)'))?.focus();
  }

  render() {
    const { selection } = this.#app;
    const invitation = html`<p class="muted">${this.#texts.invitation}</p>`;
    const own = selection && this.#selection.template(selection);
    const others = appsOnScreen(this.#app)
      .slice(1)
      .flatMap((app) => this.#comparedTemplate(app) ?? []);
    render(
      html`${own || others.length > 0 ? [own, others] : [invitation, this.#hint()]}
        <p class="error" role="alert">${withCode(this.#app.feedback('inspector'))}</p>`,
      this.#host,
    );
  }

  /** @param {App} app of a compared cluster */
  #comparedTemplate(app) {
    const { selection, session } = app;
    if (!selection) return undefined;
    const view = this.#otherSelections.get(app) ?? new SelectionView(app, () => this.render());
    this.#otherSelections.set(app, view);
    const thing = thingName(selection, session.view, app.language.tag);
    return html`<h3 class="cluster-name">${this.#texts.compared({ protocol: vocabularyOf(app).title, thing })}</h3>
      ${view.template(selection)}
      <p class="error" role="alert">${withCode(app.feedback('inspector'))}</p>`;
  }

  /** Three things to try, until the user hides them. */
  #hint() {
    const { session } = this.#app;
    if (readPreference('hint') === 'dismissed' || session.scenario.lines.length > 0) return nothing;
    const write = () => this.#app.submit(this.#app.suggestedWrite());
    const dismiss = () => {
      savePreference('hint', 'dismissed');
      this.render();
      // The button that had the focus is gone.
      this.#host.parentElement?.querySelector('summary')?.focus();
    };
    const link = (/** @type {string} */ label, /** @type {() => void} */ click) =>
      html`<button type="button" class="link" @click=${click}>${label}</button>`;
    const texts = this.#texts;
    const links = {
      write: link(texts.write, write),
      crash: link(texts.crash, () => this.#app.run('crash-leader')),
      goBack: link(texts.goBack, () => this.#app.run('previous-key-event')),
    };
    return html`<p>
      ${withMarkup(texts.hint, links)}
      <button type="button" class="link muted" @click=${dismiss}>${texts.dismiss}</button>
    </p>`;
  }
}
