// The presenter's start page: it lists, starts, steers and stops rooms, as `raft-playground steer` does in a terminal.

import { html, nothing, render } from 'lit-html';
import { withMarkup } from '../../core/texts/with-markup.js';
import { withCode } from '../../core/widgets/code.js';
import { listenToDrops } from '../../core/widgets/drop.js';
import { applyTheme } from '../../core/widgets/theme.js';
import { Connection } from './connection.js';
import { onSubmit } from './on-submit.js';
import { loadPageLanguage } from './page-language.js';
import { Actions } from './steer-actions.js';
import { Detail } from './steer-detail.js';
import { applyFiles, programsTemplate } from './steer-programs.js';
import { Tree } from './steer-tree.js';
import { steerTexts } from './texts/steer.js';

applyTheme(undefined);
const language = await loadPageLanguage();
const texts = steerTexts(language.tag);
const host = /** @type {HTMLElement} */ (document.querySelector('main'));
const connection = new Connection({ as: 'presenter', onChange: draw });
const actions = new Actions(connection, draw, language);
const tree = new Tree(language);
const detail = new Detail(actions);
/** A room that was started here. Its reply can come before the overview that has it. */
let started = '';

function draw() {
  const { overview } = connection;
  tree.update(overview?.rooms ?? []);
  const needsKey = connection.bye?.reason === 'wrong-key' || (!overview && host.querySelector('.entrance'));
  if (needsKey) render(entranceTemplate(), host);
  else render(overview ? overviewTemplate(overview) : nothing, host);
  if (tree.selected?.id === started) {
    started = '';
    document.getElementById('projector')?.focus();
  }
}

function entranceTemplate() {
  const words = texts.entrance;
  return html`<form class="entrance" @submit=${onSubmit((field) => connection.useKey(field.value))}>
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
function search(text) {
  /** @type {HTMLInputElement} */ (host.querySelector('[type=search]')).value = text;
  tree.find(text);
}

/** @param {import('./protocol.d.ts').Overview} overview */
function overviewTemplate(overview) {
  const onStart = (/** @type {string} */ code) => {
    search('');
    started = code;
    tree.select(code);
  };
  const onSearch = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    tree.find(target.value);
    draw();
  };
  return html`${overview.warnings.map((text) => html`<p class="warning" role="alert">${withCode(text)}</p>`)}
    <div class="columns">
      <section class="rooms" aria-labelledby="rooms-title" ?hidden=${overview.rooms.length === 0}>
        <h2 id="rooms-title">${texts.rooms}</h2>
        <div class="browser">
          <div class="outline">
            <p class="row">
              <input type="search" aria-label=${texts.search} placeholder=${texts.search} @input=${onSearch} />
            </p>
            ${tree.template(draw)}
            <p class="muted" role="status">${tree.selected ? nothing : texts.noMatch}</p>
          </div>
          ${tree.selected ? detail.template(tree.selected) : nothing}
        </div>
      </section>
      ${programsTemplate(actions, overview, onStart)}
    </div>`;
}

document.title = texts.title;
/** @type {HTMLElement} */ (host.querySelector('h1')).textContent = texts.heading;
listenToDrops(({ files }) => connection.overview && applyFiles(actions, files), texts.drop);
