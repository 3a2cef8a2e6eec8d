// The Lab as a view of the page: it opens as the address says, and keeps picture, tab and compared protocols there.

import { joinSentences } from '../../core/model/punctuation.js';
import { parseOptions } from '../../core/session/url-options.js';
import { replaceOptions } from '../../core/widgets/address.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { onSystemThemeChange } from '../../core/widgets/theme.js';
import { compare } from './compare.js';
import { LabView } from './lab-view.js';
import { pictureOf } from './model/picture.js';
import { DEFAULT_PANELS, PANEL_NAMES } from './panels/index.js';

/** @typedef {import('../../core/session/app.js').App} App */

/**
 * @param {App} app
 * @param {import('../story/surroundings.js').Page} page
 * @param {{ isFromOtherView: boolean }} visit
 * @returns {Promise<{ setVisible(isVisible: boolean): void }>}
 */
export async function openLab(app, page, visit) {
  const { session } = app;
  const query = new URLSearchParams(location.search);
  const read = (/** @type {string} */ name) => query.get(name);
  const { panels, compared, errors } = parseOptions(read, session.wasm, PANEL_NAMES, DEFAULT_PANELS, app.language.tag);
  const [main, menuHost] = ['main', '.menus'].map((name) => /** @type {HTMLElement} */ (document.querySelector(name)));
  const lab = new LabView(main, app, { panels, areNamed: (read('panels') ?? 'all') !== 'all', menuHost, page });
  lab.choosePicture(pictureOf(location, visit));
  const hasScript = session.scenario.lines.length > 0;
  // Without scenes, only its lines tell what a script does.
  lab.tabs.choose(read('tab') ?? (hasScript && !page.stage.scenes?.total ? 'events' : null));
  // Columns show the logs themselves.
  if (lab.picture !== 'columns') lab.unfold('log');
  if (hasScript) lab.unfold('script');
  // A run that the user has changed must not start again for the comparison that its address names.
  else if (compared.length > 0 && !app.player.comparison && session.isUnchanged) await compare(app, compared);
  // Only the ring has room for a comparison.
  if (app.player.comparison && lab.picture === 'columns') lab.choosePicture('ring');

  const setVisible = (/** @type {boolean} */ isVisible) => {
    app.defaultPlace = isVisible ? 'header' : 'caption';
    lab.setVisible(isVisible);
  };
  const isNew = session.view.timeline.end_steps === 0 && !hasScript && !page.stage.playState.isPaused;
  setVisible(true);
  // A new cluster elects its leader by itself, as in the ring.
  if (isNew && lab.picture === 'columns' && !prefersStillness())
    page.stage.whenReady().then(() => page.stage.playback.play());
  app.subscribe(() => document.documentElement.dataset.view === 'lab' && updateAddress(lab, app));
  const allErrors = joinSentences([...errors, session.settingsError ?? ''].filter(Boolean), app.language.tag);
  if (allErrors) app.setFeedback('header', allErrors);
  onSystemThemeChange(() => app.update());
  await lab.whenDrawn();
  return { setVisible };
}

/**
 * Names only what the address would not open anyway.
 *
 * @param {LabView} lab
 * @param {App} app
 */
function updateAddress({ picture, tabs }, { compared }) {
  replaceOptions({
    ...(pictureOf(location) !== picture && { picture }),
    tab: tabs.chosen === tabs.names[0] ? undefined : tabs.chosen,
    beside: compared.join(',') || undefined,
  });
}
