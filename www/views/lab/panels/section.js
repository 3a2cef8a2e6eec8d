// A section that folds. Its panel loads when it first unfolds, and renders only while it is open.

import { html, render } from 'lit-html';
import { errorMessage } from '../../../core/model/errors.js';
import { withTexts } from '../../../core/texts/catalogs.js';
import { appsOnScreen } from '../model/compared-apps.js';
import { labTexts } from '../texts/lab.js';
import { EachCluster } from './each-cluster.js';

/**
 * `SECTIONS` and `App.show` check the type of the request, which a section only passes on.
 *
 * @typedef {import('./index.js').Panel<any>} Panel
 */

export class Section {
  #app;
  #stage;
  #heading = document.createElement('summary');
  #body = document.createElement('div');
  /** @type {Promise<void> | undefined} */
  #loading;
  /** @type {Panel | undefined} */
  #panel;
  element = document.createElement('details');
  info;

  /**
   * @param {import('./index.js').SectionInfo} info
   * @param {import('../../../core/session/app.js').App} app
   * @param {boolean} isOpen
   * @param {import('../../story/player.js').StoryPlayer} [stage] of the page; an element has none
   */
  constructor(info, app, isOpen, stage) {
    this.#stage = stage;
    this.info = info;
    this.#app = app;
    this.#body.className = `section-body panel-${info.id}`;
    Object.assign(this.element, { className: 'section', open: isOpen });
    this.element.append(this.#heading, this.#body);
    // The app knows whether this tab is visible, and when the simulation can be asked.
    this.element.addEventListener('toggle', () => app.update());
    this.#renderHeading('');
  }

  /** @param {string | undefined} summary */
  #renderHeading(summary) {
    const { id, title } = this.info;
    render(
      html`<h2>${title?.(this.#app) ?? labTexts(this.#app.language.tag).sections[id]}</h2>
        <span>${summary}</span>`,
      this.#heading,
    );
  }

  #summarize() {
    const { summary, isPerCluster } = this.info;
    const apps = isPerCluster ? appsOnScreen(this.#app) : [this.#app];
    return apps.map((app) => summary?.(app)).join(' | ');
  }

  render() {
    const { applies } = this.info;
    const { session } = this.#app;
    const { open } = this.element;
    this.element.hidden = applies?.(session) === false;
    if (this.element.hidden) return;
    this.#renderHeading(open ? '' : this.#summarize());
    if (open && this.#panel) this.#panel.render();
    else if (open) this.load();
  }

  /**
   * Unfolds, and moves the focus to where the user continues.
   *
   * @param {import('./index.js').SectionRequests[import('./index.js').SectionName]} request
   */
  async focus(request) {
    this.element.open = true;
    if (!this.#panel) await this.load();
    this.render();
    await this.#panel?.focus?.(request);
    // The focus scrolls by itself.
    if (!this.element.matches(':focus-within')) this.#heading.scrollIntoView({ block: 'nearest' });
  }

  load() {
    return (this.#loading ??= this.#createPanel());
  }

  async #createPanel() {
    this.#body.setAttribute('aria-busy', 'true');
    try {
      const PanelClass = await withTexts(await this.info.load());
      if (this.#app.signal.aborted) return;
      this.#body.textContent = '';
      this.#panel = this.info.isPerCluster
        ? new EachCluster(this.#body, this.#app, (host, app) => new PanelClass(host, app))
        : new PanelClass(this.#body, this.#app, this.#stage);
      if (this.element.open && !this.element.closest('[hidden]')) this.#panel.render();
    } catch (error) {
      this.#body.textContent = labTexts(this.#app.language.tag).sectionFailed({ error: errorMessage(error) });
      // Unfolding it again is another try.
      this.element.addEventListener('toggle', () => (this.#loading = undefined), { once: true });
    } finally {
      this.#body.removeAttribute('aria-busy');
    }
  }
}
