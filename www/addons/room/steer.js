// The presenter's start page: it lists, starts, steers and stops rooms, as `raft-playground steer` does in a terminal.

import { html, nothing, render } from 'lit-html';
import { withMarkup } from '../../core/texts/with-markup.js';
import { withCode } from '../../core/widgets/code.js';
import { listenToDrops } from '../../core/widgets/drop.js';
import { watchLoadErrors } from '../../core/widgets/load-errors.js';
import { applyTheme } from '../../core/widgets/theme.js';
import { translateHeader } from '../../core/widgets/translate-header.js';
import { Connection } from './connection.js';
import { onSubmit } from './on-submit.js';
import { loadPageLanguage } from './page-language.js';
import { serverText } from './server-text.js';
import { Actions } from './steer-actions.js';
import { Detail } from './steer-detail.js';
import { applyFiles, programsTemplate } from './steer-programs.js';
import { Tree } from './steer-tree.js';
import { steerTexts } from './texts/steer.js';

class StartPage {
  #host = /** @type {HTMLElement} */ (document.querySelector('main'));
  #texts;
  #connection = new Connection({ as: 'presenter', onChange: () => this.#draw() });
  #actions;
  #tree;
  #detail;
  /** A room that was started here. Its reply can come before the overview that has it. */
  #started = '';

  /** @param {import('../../core/texts/languages.js').Language} language */
  constructor(language) {
    this.#texts = steerTexts(language.tag);
    this.#actions = new Actions(this.#connection, () => this.#draw(), language);
    this.#tree = new Tree(language);
    this.#detail = new Detail(this.#actions);
    document.title = this.#texts.title;
    /** @type {HTMLElement} */ (this.#host.querySelector('h1')).textContent = this.#texts.heading;
    listenToDrops(({ files }) => this.#connection.overview && applyFiles(this.#actions, files), this.#texts.drop);
  }

  #draw() {
    const { overview } = this.#connection;
    this.#tree.update(overview?.rooms ?? []);
    const needsKey =
      this.#connection.bye?.reason === 'wrong-key' || (!overview && this.#host.querySelector('.entrance'));
    if (needsKey) render(this.#entranceTemplate(), this.#host);
    else render(overview ? this.#overviewTemplate(overview) : nothing, this.#host);
    if (this.#tree.selected?.id === this.#started) {
      this.#started = '';
      document.getElementById('projector')?.focus();
    }
  }

  #entranceTemplate() {
    const words = this.#texts.entrance;
    return html`<form class="entrance" @submit=${onSubmit((field) => this.#connection.useKey(field.value))}>
      <h2>${words.heading}</h2>
      <p>${withMarkup(words.how, { command: html`<code>raft-playground steer --link</code>` })}</p>
      <p class="row">
        <label for="key">${words.enterKey}</label>
        <input id="key" type="password" required autocomplete="off" />
        <button class="primary">${words.useKey}</button>
      </p>
      <p>${withMarkup(words.student, { link: html`<a href="./">${words.join}</a>` })}</p>
    </form>`;
  }

  /** @param {string} text */
  #search(text) {
    /** @type {HTMLInputElement} */ (this.#host.querySelector('[type=search]')).value = text;
    this.#tree.find(text);
  }

  /** @param {import('./protocol.d.ts').Overview} overview */
  #overviewTemplate(overview) {
    const onStart = (/** @type {string} */ code) => {
      this.#search('');
      this.#started = code;
      this.#tree.select(code);
    };
    const onSearch = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
      this.#tree.find(target.value);
      this.#draw();
    };
    const { tag } = this.#actions.language;
    const warnings = overview.warnings.map((text, at) => serverText(overview.warningKinds[at], tag) ?? text);
    return html`${warnings.map((text) => html`<p class="warning" role="alert">${withCode(text)}</p>`)}
      <div class="columns">
        <section class="rooms" aria-labelledby="rooms-title" ?hidden=${overview.rooms.length === 0}>
          <h2 id="rooms-title">${this.#texts.rooms}</h2>
          <div class="browser">
            <div class="outline">
              <p class="row">
                <input
                  type="search"
                  aria-label=${this.#texts.search}
                  placeholder=${this.#texts.search}
                  @input=${onSearch}
                />
              </p>
              ${this.#tree.template(() => this.#draw())}
              <p class="muted" role="status">${this.#tree.selected ? nothing : this.#texts.noMatch}</p>
            </div>
            ${this.#tree.selected ? this.#detail.template(this.#tree.selected) : nothing}
          </div>
        </section>
        ${programsTemplate(this.#actions, overview, onStart)}
      </div>`;
  }
}

applyTheme(undefined);
watchLoadErrors();
loadPageLanguage().then((language) => {
  new StartPage(language);
  translateHeader(language.tag);
});
