// The page: plays the front page or a story from its recording, until live-page.js has loaded and has started the
// cluster.

import { FrontPage } from '../front-page/front-page.js';
import { errorMessage } from '../../core/model/errors.js';
import { loadFrontLater } from '../../site/pages/front.js';
import { waitForFirstScreen } from './first-screen.js';
import { createStage, playRecording } from './stage-page.js';
import { withTexts } from '../../core/texts/catalogs.js';
import { loadLanguage } from '../../core/texts/languages.js';
import { pageTexts } from '../../core/texts/page.js';
import { currentEntry, resumesRun } from '../../core/widgets/address.js';
import { isFullScreen, recedeWhenIdle } from '../../core/widgets/projector.js';
import { showStartError } from '../../core/widgets/show-start-error.js';
import { loadFirstStyles, loadLateStyles } from '../../core/widgets/styles.js';

/**
 * @param {string} className
 * @returns {HTMLElement}
 */
const find = (className) => /** @type {HTMLElement} */ (document.querySelector(`.${className}`));

const { dataset } = document.documentElement;
const earlyKeys = new AbortController();

/**
 * @param {unknown} error
 * @returns {never}
 */
function failToLoad(error) {
  const { notLoaded } = pageTexts(document.documentElement.lang);
  throw new Error(notLoaded.cluster({ reason: errorMessage(error) }), { cause: error });
}

/**
 * No story ends with its first scene, so a visitor who only looks does not load the offers.
 *
 * @param {import('../../views/story/player.js').StoryPlayer} stage
 */
function loadOffersLater(stage) {
  const unsubscribe = stage.subscribe(() => {
    if (stage.scenes.number <= 1) return;
    unsubscribe();
    // Without them, the header still leads to the stories and the lessons.
    import('./offers.js')
      .then(withTexts)
      .then(({ Offers }) => new Offers(stage, find('stage-page')))
      .catch(() => {});
  });
}

async function openPage() {
  // A host's own policy can refuse the script and the styles in index.html.
  if (!dataset.view) await import('./first-paint.js');
  if (getComputedStyle(find('stage-page')).position === 'static') await loadFirstStyles();
  await waitForFirstScreen();
  /** Whether the tab's own run opens again. */
  const resumes = resumesRun();
  if (dataset.frontPage !== 'loading') document.querySelector('.hero-recording')?.remove();
  if (!dataset.frontPage) document.querySelector('.hero')?.remove();
  recedeWhenIdle(() => dataset.lecture === 'projector' || isFullScreen());
  // A button that was clicked gives the focus back, as core/widgets/keyboard.js has it later: the next key is a
  // shortcut. A click that the front page answers from a recording does not bubble.
  const leaveButton = (/** @type {MouseEvent} */ { detail, target }) =>
    detail > 0 && /** @type {Element} */ (target).closest('button')?.blur();
  document.addEventListener('click', leaveButton, { signal: earlyKeys.signal, capture: true });
  const loaded = import('./live-page.js')
    .then(withTexts)
    .then(async ({ load, start }) => ({ wasm: await load(), start }));
  const language = await loadLanguage(document.documentElement.lang).catch(failToLoad);
  const stage = createStage(find('stage-page'), language, ({ isChange }) => {
    // A menu can load alongside the simulation. A change needs none, and would only wait longer for its bytes.
    if (!isChange)
      Promise.all([import('../../core/session/thing-menu.js').then(withTexts), loadLateStyles()]).catch(() => {});
    return live;
  });
  stage.speed = currentEntry()?.speeds?.stage ?? 1;
  if (!dataset.frontPage) loadOffersLater(stage);
  const frontPage = dataset.frontPage ? new FrontPage(stage) : undefined;
  const startRecording = () => (frontPage ? frontPage.playRecording() : playRecording(stage, earlyKeys.signal));
  // A reload opens the run of this tab, and not the start of the story.
  const recording = resumes ? undefined : startRecording();
  /** @type {Promise<import('../../views/story/live-scenes.js').LiveScenes>} */
  const live = Promise.all([loaded, recording])
    .then(([{ wasm, start }]) => start(wasm, { stage, frontPage, resumes, earlyKeys }))
    .catch(failToLoad);
  loadFrontLater(live);
  await live.catch(async (error) => {
    await recording;
    // A recording still plays.
    if (stage.scenes?.current) stage.setError(error.message);
    else throw error;
  });
}

openPage().catch((error) => showStartError(error.message));
