// Starts a cluster with the options in the URL, and connects views, dialogs, links and autosave to it.
//
// The Lab and all dialogs load when the user opens them first.

import { App } from '../../core/session/app.js';
import { messageOf } from '../../core/session/result.js';
import { SessionPlayer } from '../../core/session/session-player.js';
import { Session } from '../../core/session/session.js';
import { parseOptions } from '../../core/session/url-options.js';
import { loadWasm } from '../../core/session/wasm.js';
import { SharedRuns } from './shared-runs.js';
import { withTexts } from '../../core/texts/catalogs.js';
import { currentEntry, replaceOptions } from '../../core/widgets/address.js';
import { listenToKeys } from '../../core/widgets/keyboard.js';
import { showLoadError, watchLoadErrors } from '../../core/widgets/load-errors.js';
import { prefersStillness } from '../../core/widgets/motion.js';
import { loadLateStyles } from '../../core/widgets/styles.js';
import { toggleDark, toggleLargeText } from '../../core/widgets/theme.js';
import { Views } from './views.js';

/** @typedef {import('../../core/session/panels.js').DialogRequests} DialogRequests */
/** @typedef {import('../../core/session/panels.js').PanelRequests} PanelRequests */
/** @typedef {import('../../core/session/panels.js').PlainPanelName} PlainPanelName */
/** @typedef {import('../../core/session/wasm.js').Wasm} Wasm */
/** @typedef {import('./saving/saved-work.js').SavedWork} SavedWork */

/** The dialogs that an address can open, with `?show=`. @type {Map<string | null, PlainPanelName>} */
const DIALOG_LINKS = new Map([
  ['sessions', 'sessions'],
  ['open', 'open-file'],
  ['lecture-editor', 'edit-lecture'],
  ['logs', 'type-logs'],
]);

/**
 * @param {string} className
 * @returns {HTMLElement}
 */
const find = (className) => /** @type {HTMLElement} */ (document.querySelector(`.${className}`));

/**
 * Loads the simulation, and meanwhile the modules that `start` waits for: afterwards, each would cost a request's time.
 */
export function load() {
  watchLoadErrors();
  const modules = [
    import('./saving/saved-work.js'),
    import('../../core/session/menus.js'),
    location.hash && import('../../core/session/share-link.js'),
  ];
  // `start` imports them again, and handles their errors.
  Promise.allSettled(modules);
  return loadWasm();
}

/**
 * @param {Wasm} wasm
 * @param {object} page what main.js has started
 * @param {import('../../views/story/player.js').StoryPlayer} page.stage
 * @param {import('../front-page/front-page.js').FrontPage} [page.frontPage]
 * @param {boolean} page.resumes whether the tab's own run opens again
 * @param {AbortController} page.earlyKeys ends when the app takes the keys
 */
export async function start(wasm, { stage, frontPage, resumes, earlyKeys }) {
  const query = new URLSearchParams(location.search);
  // Break it opens the run of its bug by itself.
  if (document.documentElement.dataset.view === 'break') query.delete('bug');
  const options = parseOptions((name) => query.get(name), wasm, [], [], stage.language.tag);
  const session = new Session(wasm, options.settings);
  const player = new SessionPlayer(session, !prefersStillness());
  player.clock.speed = currentEntry()?.speeds?.clock ?? options.speed;
  const app = new App(session, player);
  app.language = stage.language;
  // For tests, and for experiments in the browser's console.
  Object.assign(window, { raftPlayground: { session, player, stage } });
  const menus = import('../../core/session/menus.js').then(withTexts).catch(() => showLoadError('menus'));
  showFailures(app);
  addThemeCommands(app);

  const views = new Views(app, stage, frontPage, () => sharedRuns.hasUnreadLink);
  const { place } = views;
  /** @type {Promise<SavedWork> | undefined} */
  let loadingWork;
  const loadWork = () =>
    (loadingWork ??= import('./saving/saved-work.js')
      .then(withTexts)
      .then(({ SavedWork }) => new SavedWork(views.scenes, stage, place)));
  const dialogs = new Dialogs(app, views, loadWork);
  /** @type {SharedRuns} */
  const sharedRuns = new SharedRuns(app, place, loadWork);
  const openAddress = async () => {
    // The front page restores nothing, so it does not wait for the autosave.
    const opening = frontPage && !resumes ? views.start({ isFresh: true }) : undefined;
    await opening;
    const work = await loadWork();
    const { runId } = session;
    const error = await work.autosave.restore(resumes, place.id === undefined);
    // The user's own changes are more important than the link with which they began.
    const isFresh = session.runId === runId && !(await sharedRuns.openLink());
    await (opening ?? views.start({ isFresh }));
    if (error) app.setFeedback(app.defaultPlace, error);
    work.start();
  };
  await app.load(() => place.follow(openAddress));
  const { actionWithKey } = (await menus) ?? {};
  listenToKeys(document, app, app.signal, actionWithKey);
  // Keys that have waited are pressed again now, so the app must be listening already.
  earlyKeys.abort();
  document.documentElement.dataset.ready = 'true';
  dialogs.preload();
  if (query.has('check')) app.show('check', { isExample: query.get('check') === 'example' });
  if (query.has('record')) app.show('record');
  const dialog = DIALOG_LINKS.get(query.get('show'));
  if (dialog) {
    replaceOptions({ show: undefined });
    app.show(dialog);
  }
  return views.scenes;
}

/** @param {App} app */
function showFailures(app) {
  const host = find('failures');
  app.subscribe(() => {
    if (!app.session.failure && host.childElementCount === 0) return;
    app.load(async () => (await import('../../core/dialogs/failure.js').then(withTexts)).renderFailure(host, app));
  });
}

/** @param {App} app */
function addThemeCommands(app) {
  app.addPanel('large-text', () => {
    toggleLargeText();
    app.update();
  });
  app.addPanel('dark', () => {
    toggleDark();
    // The user's choice wins over the URL, also after a reload.
    replaceOptions({ theme: undefined });
    app.update();
  });
}

/** The dialogs of the page. */
class Dialogs {
  #host = find('dialogs');

  /**
   * @param {App} app
   * @param {Views} views
   * @param {() => Promise<SavedWork>} loadWork
   */
  constructor(app, views, loadWork) {
    const host = this.#host;
    /**
     * @template {keyof DialogRequests} Name
     * @param {Name} name
     * @param {(request: PanelRequests[Name]) => Promise<unknown>} open
     */
    const add = (name, open) =>
      app.addPanel(name, (request) =>
        app.load(async () => {
          await loadLateStyles();
          return open(request);
        }),
      );
    add('sessions', async () => {
      const work = await loadWork();
      const { sessions } = work.autosave;
      if (sessions.length !== 1) {
        (await import('./dialogs/sessions.js').then(withTexts)).openSessions(host, app, work);
        return;
      }
      const error = messageOf(await work.resume(sessions[0]));
      if (error) app.setFeedback(app.defaultPlace, error);
    });
    add('seek', async () => (await import('./dialogs/seek.js').then(withTexts)).openSeek(host, app));
    add('branches', async () =>
      (await import('../../core/dialogs/branches.js').then(withTexts)).openBranches(host, app),
    );
    const share = async (/** @type {{ refusedText?: string, wantsToOpen?: boolean }} */ request) => {
      const [{ openShare }, work] = await Promise.all([import('./dialogs/share.js').then(withTexts), loadWork()]);
      openShare(host, { work, shared: views.shared, ...request });
    };
    add('share', (request) => share({ refusedText: request?.text }));
    add('open-file', () => share({ wantsToOpen: true }));
    add('check', async (request) => {
      const { isTestRun, keepRun } = await import('../../addons/tester/dropped-run.js');
      if (request?.file && (await isTestRun(request.file))) return location.assign(await keepRun(request.file));
      (await import('../../addons/history/check-dialog.js')).openCheck(host, request);
      const dialog = host.querySelector('.check-dialog');
      // The history checker has no translations.
      dialog?.setAttribute('lang', 'en');
      views.place.addDialog('check', dialog);
    });
    add('help', async () => (await import('./dialogs/help.js').then(withTexts)).openHelp(host, app));
  }

  /** Loads dialogs that take keys: a slow load would take the user's next keys for shortcuts. */
  preload() {
    loadLateStyles();
    const dialogs = [() => import('./dialogs/seek.js'), () => import('../../teaching/lecture/questions.js')];
    // Opening a dialog imports it again, and reports the error.
    for (const load of dialogs)
      load()
        .then(withTexts)
        .catch(() => {});
  }
}
