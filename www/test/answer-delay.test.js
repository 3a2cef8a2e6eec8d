// An open "Why?" panel computes nothing until the stepping pauses and its waiting state has been painted.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ENGLISH } from '../core/texts/languages.js';
import { AnswerDelay } from '../views/why/answer-delay.js';
import { Inquiry } from '../views/why/inquiry.js';
import { openStage } from './stories.js';

const KEY_REPEAT_DELAY = 500;
const LONG_PAUSE = 1000;

/** A panel with its first answer. Frames and time pass only in `wait`. */
async function openPanel({ mock }, stage) {
  const { app, session, source, letTimeRun } = await openStage('num_nodes = 3\ntraffic = false');
  await letTimeRun();
  source.isVisible = false;

  mock.timers.enable({ apis: ['setTimeout'] });
  const frames = new Set();
  globalThis.requestAnimationFrame = (callback) => {
    frames.add(callback);
    return callback;
  };
  globalThis.cancelAnimationFrame = (callback) => frames.delete(callback);
  const wait = (milliseconds) => {
    for (const callback of frames) callback();
    frames.clear();
    mock.timers.tick(milliseconds);
  };

  const inquiry = new Inquiry(app, ENGLISH, stage);
  const delay = new AnswerDelay(update);
  function update() {
    inquiry.notice();
    inquiry.update(delay);
  }
  const step = () => {
    session.travel('event');
    if (stage) stage.frame = { step: session.view.steps };
    update();
  };
  update();
  wait(0);
  const why = mock.method(session.wasm.Playground.prototype, 'why');
  return { app, session, inquiry, delay, update, step, wait, countAnswers: () => why.mock.callCount() };
}

test('a series of steps gets one answer, about its last step', async (context) => {
  const { session, inquiry, update, step, wait, countAnswers } = await openPanel(context);
  for (let i = 0; i < 5; i += 1) {
    step();
    wait(KEY_REPEAT_DELAY);
    assert.deepEqual([countAnswers(), inquiry.isPending], [0, true]);
  }
  // An update without a step must not prolong the wait.
  update();
  wait(KEY_REPEAT_DELAY);
  assert.deepEqual([countAnswers(), inquiry.isPending], [1, false]);
  assert.equal(inquiry.reply.answer.origin.steps, session.view.steps);
});

test('a step that the panel has not seen yet restarts the wait, and closing the panel ends it', async (context) => {
  const { session, delay, step, wait, countAnswers } = await openPanel(context);
  step();
  session.travel('event');
  wait(LONG_PAUSE);
  delay.cancel();
  wait(LONG_PAUSE);
  assert.equal(countAnswers(), 0);
});

test('going back to the moment of the answer needs no new one', async (context) => {
  const { session, inquiry, update, step, wait, countAnswers } = await openPanel(context);
  step();
  session.seekStep(session.view.steps - 1);
  update();
  wait(LONG_PAUSE);
  assert.deepEqual([countAnswers(), inquiry.isPending], [0, false]);
});

test('a question shows at once and is answered after one paint, even if the run plays on', async (context) => {
  const { app, inquiry, update, step, wait, countAnswers } = await openPanel(context);
  app.player.toggle();
  app.select({ kind: 'node', id: 'n2' });
  update();
  context.mock.timers.tick(LONG_PAUSE);
  assert.deepEqual([countAnswers(), inquiry.isPending, inquiry.menu.question], [0, true, 'node n2']);
  step();
  wait(0);
  assert.deepEqual([countAnswers(), inquiry.isPending, inquiry.reply.question], [1, false, 'node n2']);
});

test('while the Lab plays, an outdated answer waits for Pause', async (context) => {
  const { app, session, inquiry, update, wait, countAnswers } = await openPanel(context);
  app.player.toggle();
  session.apply('crash n1');
  update();
  wait(LONG_PAUSE);
  app.player.pause();
  update();
  assert.deepEqual([countAnswers(), inquiry.isPending], [0, true]);
  wait(LONG_PAUSE);
  assert.deepEqual([countAnswers(), inquiry.isPending], [1, false]);
});

test('the endless heartbeats of an idle stage neither hold an answer back nor outdate it', async (context) => {
  const stage = { isVisible: false, playback: { isRunning: true }, scenes: { current: { isIdle: true } } };
  const { session, inquiry, step, wait, countAnswers } = await openPanel(context, stage);
  stage.isVisible = true;
  const follower = session.view.nodes.find(({ node }) => node.role === 'follower');
  session.apply(`crash ${follower.id}`);
  const pending = [];
  for (let i = 0; i < 4; i += 1) {
    step();
    pending.push(inquiry.isPending);
    wait(KEY_REPEAT_DELAY);
  }
  assert.deepEqual([countAnswers(), pending], [1, [true, true, false, false]]);
});
