// "Why?" beside the stage of the page. Its two pages are the two sections that the Lab has in its tab "Why?".

import { html, render } from 'lit-html';
import { toggleSidePanel } from '../../core/widgets/side-panel.js';
import { Causes } from './causes.js';
import { StageRules } from './stage-rules.js';
import { whyTexts } from './texts/why.js';

/** @param {string} className */
const createPage = (className) => Object.assign(document.createElement('div'), { className });

/**
 * Opens the panel, or closes it.
 *
 * @param {HTMLElement} root of a stage
 * @param {import('../story/player.js').StoryPlayer} stage with a live run
 */
export function toggleRules(root, stage) {
  const { language, scenes } = stage;
  if (!('app' in scenes)) return;
  const { app } = scenes;
  const words = whyTexts(language.tag);
  const side = toggleSidePanel(root, 'rules', words);
  if (!side) return;
  const { body, signal, close } = side;
  const pages = [
    { label: words.causes, element: createPage('why-causes') },
    { label: words.rules, element: createPage('why-rules') },
  ];
  const [causesPage, rulesPage] = pages;

  // A future is a branch without scenes, which only the Lab can play.
  const playElsewhere = (/** @type {import('../../core/session/panels.js').WhyRequest} */ request) => {
    close();
    app.show('future', request);
  };
  const causes = new Causes(causesPage.element, app, { language, signal, stage, playElsewhere });
  const rules = new StageRules(rulesPage.element, stage);
  const follow = () => stage.frame && rules.follow(stage.frame);

  // When the Lab opens, its own tab takes over.
  const handOver = () => {
    const section = causesPage.element.hidden ? 'figure-2' : 'causes';
    if (!app.canShow(section)) return;
    close();
    app.show(section);
  };
  // The causes follow the picture, and would answer a question unasked. The reader can still turn to them.
  let wasHidden = stage.hidesVerdicts;
  let returnsToCauses = false;
  const avoidAnswer = () => {
    const isHidden = stage.hidesVerdicts;
    if (isHidden === wasHidden) return;
    wasHidden = isHidden;
    if (isHidden) returnsToCauses = !causesPage.element.hidden;
    if (returnsToCauses) showPage(isHidden ? rulesPage : causesPage);
  };
  const stops = [stage.watch(follow), stage.subscribe(follow), stage.subscribe(avoidAnswer), app.subscribe(handOver)];
  for (const stop of stops) signal.addEventListener('abort', stop);

  /** @param {(typeof pages)[number]} open */
  function showPage(open) {
    for (const page of pages) page.element.hidden = page !== open;
    const button = (/** @type {typeof open} */ page) =>
      html`<button type="button" aria-pressed=${page === open} @click=${() => showPage(page)}>${page.label}</button>`;
    render(
      html`<div class="why">
        <div class="why-pages">${pages.map(button)}</div>
        ${pages.map(({ element }) => element)}
      </div>`,
      body,
    );
    causes.update();
  }
  showPage(causesPage);
}
