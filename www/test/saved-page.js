// The page without its DOM: a session, a stage that stands still unless a test moves it, and what saves them.

import assert from 'node:assert/strict';
import { App } from '../core/session/app.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { WholeSession } from '../shell/startup/saving/whole-session.js';
import { LiveScenes } from '../views/story/live-scenes.js';
import { wasm } from './packages.js';
import { openPlayer } from './paused-player.js';

/** A page with a new cluster. Without `isOnStage` it shows the Lab's ring. */
export async function openPage(t, { isOnStage = true } = {}) {
  const session = new Session(wasm, {});
  const app = new App(session, new SessionPlayer(session, false));
  const scenes = new LiveScenes(app);
  const stage = await openPlayer(t, scenes);
  stage.setVisible(isOnStage);
  const page = { app, session, scenes, stage, whole: new WholeSession(scenes, stage) };
  await settle(page);
  return page;
}

/** Waits until the stage shows all that has happened. */
export async function settle({ stage, session }) {
  do {
    await new Promise((done) => setTimeout(done));
    await stage.whenReady();
  } while (stage.isBusy || session.isTravelling);
}

/** Opens a file or a link in a new page. */
export async function openInNewPage(t, text, options) {
  const page = await openPage(t, options);
  assert.deepEqual((await page.whole.openText(text)).status, 'done', page.app.feedback('open'));
  await settle(page);
  return page;
}
