// After a repair or an operator's command, the first question stays with it, although old writes are copied meanwhile.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { questionsAt } from '../views/why/questions.js';
import { wasm } from './packages.js';
import { openStage } from './stories.js';

const WRITE = 'put c1 a 4 to n1';
const FIRST_WRITE = 'put c1 x 1 to n1';
const CLUSTER = 'num_nodes = 3\npre_vote = true\ntraffic = false';

/** The stage plays the consequences of each step, and ends with a caption. */
async function firstQuestionOnStage(steps) {
  const { session, scenes, act } = await openStage(`${CLUSTER}\nscript = "timeout n1\\nsettle"`);
  for (const step of [FIRST_WRITE, ...steps]) await act(step);
  return questionsAt(session.view, session.events, undefined, scenes.current.event)[0];
}

/** In the Lab, time runs on. */
async function firstQuestionInLab(steps) {
  const session = new Session(wasm, {});
  await session.open(CLUSTER);
  for (const step of ['timeout n1', FIRST_WRITE, ...steps]) {
    assert.equal(session.apply(step), undefined);
    await session.seekTime(session.view.now + 1_000_000);
  }
  return questionsAt(session.view, session.events)[0];
}

for (const [expected, ...steps] of [
  ['node n3', 'crash n3', WRITE, 'restart n3'],
  ['node n3', 'pause n3', WRITE, 'resume n3'],
  ['node n3', 'isolate n3', WRITE, 'heal'],
  ['node n3', 'cut n1--n3', WRITE, 'heal n1--n3'],
  ['node n3', 'crash n3', WRITE, 'tell n1 compact', 'restart n3'],
  ['node n3', 'isolate n3', WRITE, 'tell n1 compact', 'heal'],
  ['client c1', 'crash n2', 'crash n3', WRITE, 'restart n2'],
  ['node n1', 'tell n1 compact'],
  ['node n2', 'tell n2 compact'],
  ['node n4', 'start n4', 'tell n1 add n4'],
  ['entry 4', 'crash n3', WRITE, 'restart n3', 'put c1 b 5 to n1'],
]) {
  test(`the first question is \`${expected}\` after ${steps.join(', ')}`, async () => {
    assert.equal(await firstQuestionOnStage(steps), expected, 'on the stage');
    assert.equal(await firstQuestionInLab(steps), expected, 'in the Lab');
  });
}
