// What people with an iPhone do: they watch a story, and scan the QR code of a lecture.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { staticServer } from '../../tools/shared/serve.mjs';
import { KEYS, WebKit } from './browser.js';

const server = staticServer('dist');
/** @type {WebKit} */
let browser;
let page = '';

before(async () => {
  await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
  page = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}/`;
  browser = await WebKit.start();
});
after(async () => {
  await browser?.close();
  server.close();
});

const isReady = () => document.documentElement.dataset.ready !== undefined;
const readSteps = () => document.querySelector('.bar-time')?.textContent?.trim();
const readHash = () => /** @type {any} */ (window).raftPlayground.session.view.hash;

test('the front page runs, and a click crashes its leader', async () => {
  await browser.open(page);
  await browser.waitFor(isReady);
  await browser.run(() => {
    document.querySelector('.stage-figure .head.crown')?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  await browser.waitFor(() => /** @type {any} */ (window).raftPlayground.session.view.nodes[2].up === false);
});

test('a story plays, scene by scene', async () => {
  await browser.open(`${page}?view=stage`);
  await browser.waitFor(isReady);
  assert.match(await browser.waitFor(readSteps), /1 of \d+/);
  assert.equal(await browser.run(() => document.querySelectorAll('.stage-figure .head').length), 5);
  // The first press ends the motion of the first scene.
  for (let i = 0; i < 2; i += 1) await browser.press(KEYS.PageDown);
  await browser.waitFor(() => document.querySelector('.bar-time')?.textContent?.includes('2 of'));
  assert.notEqual(await browser.run(() => document.querySelector('.sentence')?.textContent?.trim()), '');
});

test('the link of a QR code opens the same moment', async () => {
  await browser.open(`${page}?story=election&scene=100`);
  await browser.waitFor(isReady);
  await browser.run(() => {
    /** @type {HTMLElement} */ (document.querySelector('.bar-actions button')).click();
  });
  await browser.waitFor(() => document.querySelector('.sentence')?.textContent?.includes('4 of 5 servers'));
  // The dialog would hold a scene that still moves, and take the session back to the step on screen.
  await browser.waitFor(() => {
    const { playState, isMoving, isBusy } = /** @type {any} */ (window).raftPlayground.stage;
    return !playState.isPlaying && !isMoving && !isBusy;
  });
  const hash = await browser.run(readHash);
  await browser.press('q');
  const link = await browser.waitFor(
    () => /** @type {HTMLAnchorElement | null} */ (document.querySelector('.qr-code-dialog a'))?.href,
  );
  await browser.open('about:blank');
  await browser.open(String(link));
  await browser.waitFor(isReady);
  assert.equal(await browser.run(readHash), hash);
  assert.equal(await browser.run(() => document.documentElement.dataset.view), 'stage');
});
