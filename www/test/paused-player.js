// A real `StoryPlayer` without its buttons, paused at the end of its first scene.

import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { App } from '../core/session/app.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { ENGLISH } from '../core/texts/languages.js';
import { LiveScenes } from '../views/story/live-scenes.js';
import { StoryPlayer } from '../views/story/player.js';
import { Surroundings } from '../views/story/surroundings.js';
import { fakeHost } from './fake-figure.js';
import { wasm } from './packages.js';
import { ROOMS } from './stage-boxes.js';

mock.method(Surroundings.prototype, 'render', () => {});

export async function openPlayer(t, scenes, language = ENGLISH) {
  const root = fakeHost(ROOMS.laptop);
  root.querySelector = (selector) => (/\.(stage|sentence)$/.test(selector) ? root : null);
  root.getRootNode = () => root;
  const controller = new AbortController();
  const player = new StoryPlayer(root, {
    language,
    goLive: async () => scenes,
    signal: controller.signal,
    isInteractive: false,
  });
  // This leaves out the table for screen readers, which needs a real document.
  controller.abort();
  const errors = [];
  player.setError = (error) => errors.push(error);
  t.after(() => assert.deepEqual(errors, []));
  await player.open(scenes);
  player.finishMotion();
  player.playback.pauseNow();
  return player;
}

export async function openLive(t, text, language) {
  const session = new Session(wasm, {});
  const app = new App(session, new SessionPlayer(session, false));
  assert.ok(await app.open('open', text, { isPaused: true }));
  return openPlayer(t, new LiveScenes(app), language);
}
