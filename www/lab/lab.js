// The Lab: all instruments for the run of the app. It loads when the user opens it first.

import { parseOptions } from '../app/url-options.js';
import { ClusterView } from './cluster-view.js';
import { Header } from './panels/header.js';
import { PANEL_NAMES } from './panels/index.js';
import { onSystemThemeChange } from '../ui/theme.js';

/** @typedef {import('../app/app.js').App} App */

/** @param {App} app @returns {Promise<void>} resolves when the cluster is visible */
export function openLab(app) {
  const query = new URLSearchParams(location.search);
  const { panels, errors } = parseOptions((name) => query.get(name), app.session.protocols, PANEL_NAMES);
  const view = new ClusterView(app, document.body, panels);
  const host = /** @type {HTMLElement} */ (document.querySelector('.header'));
  host.hidden = !panels.includes('header');
  if (!host.hidden) {
    app.defaultPlace = 'header';
    const header = new Header(host, app);
    app.subscribe(() => header.render());
    header.render();
  }
  const { settingsError } = app.session;
  const allErrors = settingsError ? [...errors, settingsError] : errors;
  if (allErrors.length > 0) app.setFeedback(app.defaultPlace, allErrors.join(' '));
  onSystemThemeChange(() => app.update());
  return view.firstFrame;
}
