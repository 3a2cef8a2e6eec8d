// "Add the current run": any run becomes a named part of a lecture that has scenes, and stays the same run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { decodeLink, encodeLink } from '../core/session/share-link.js';
import { App } from '../core/session/app.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { WholeSession } from '../shell/startup/saving/whole-session.js';
import { MAX_LENGTH, shortLink } from '../shell/startup/dialogs/qr-code.js';
import { Scenes } from '../views/story/scenes.js';
import { tellRun } from '../teaching/lecture/told-run.js';
import { wasm } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { needs } from './translated.js';

async function open(text) {
  const session = new Session(wasm, {});
  assert.equal(await session.open(shippedScenarios.find(({ name }) => name === text)?.text ?? text), undefined);
  return session;
}

/** @returns the title and the sentences of the part, whose end is compared with that of the session */
async function tell(session) {
  const text = await tellRun(wasm, session);
  const { title, scenes } = wasm.read_outline(text);
  const part = await open(text);
  assert.equal(part.view.steps, 0);
  while (part.scriptPosition.next < part.scenario.lines.length && !part.scriptPosition.failed)
    await part.travel('scene');
  assert.equal(part.scriptPosition.failed, undefined);
  assert.equal(part.view.hash, session.view.hash);
  return [title, ...scenes.map(({ sentence }) => sentence)];
}

test('a run of the Lab gets a title, and a scene for each action and for what follows', async () => {
  const session = new Session(wasm, { num_nodes: 3 });
  assert.equal(await tellRun(wasm, session), undefined);
  for (const [at, step] of ['put c1 a 1', 'crash leader', 'resume'].entries()) {
    await session.seekTime((at + 1) * 700_000);
    assert.equal(session.apply(step), undefined);
  }
  await session.seekTime(2_500_000);
  const [title, ...sentences] = await tell(session);
  assert.equal(title, 'A run of Raft');
  assert.match(sentences.join('\n'), /lead[^]*a=1[^]*crash[^]*lead[^]*restart/);
});

test('the title names the protocol in the language of the page', needs('zh-Hans', 'vocabulary'), async () => {
  const session = new Session(wasm, { protocol: 'two_phase_commit' });
  await session.seekTime(700_000);
  assert.equal(session.apply('crash n2'), undefined);
  assert.match(wasm.read_outline(await tellRun(wasm, session, 'zh-Hans')).title, /两阶段提交/);
});

test('a story keeps its scenes, up to where the user has changed it', async () => {
  const session = await open('leader_crash');
  const scenes = new Scenes(session);
  await scenes.goTo(2);
  const whole = wasm.read_outline(await tellRun(wasm, session)).scenes.map(({ sentence }) => sentence);
  assert.equal(whole.length, scenes.total);
  session.apply('crash n2');
  const [title, ...sentences] = await tell(session);
  assert.deepEqual([title, ...sentences.slice(0, 2)], ['Leader crash', ...whole.slice(0, 2)]);
  assert.match(sentences.slice(2).join('\n'), /^.*n2 crashes.*$/);
});

test('a script without sentences gets some', async () => {
  const all = shippedScenarios.filter(({ text }) => /^script/m.test(text) && !/^(say|goal) /m.test(text));
  for (const { name } of all.filter((_, at) => at % 12 === 0)) {
    const session = await open(name);
    await session.travel('scene');
    assert.ok((await tell(session)).length > 1, name);
  }
});

test('Figure 8 fits into a QR code also after a change, and opens at the same moment', async () => {
  const session = await open('figure_8_overwritten');
  await new Scenes(session).goTo(8);
  session.apply('crash n2');
  const whole = new WholeSession({ app: new App(session, new SessionPlayer(session)) }, { isVisible: false });
  const page = 'https://example.org/raft-playground/?view=stage';
  const link = await shortLink(wasm, async (shorten) => page + (await encodeLink(whole.writeLink(shorten))));
  assert.ok(link.length <= MAX_LENGTH, `${link.length} characters`);
  const opened = await open((await decodeLink(new URL(link).hash)).text);
  assert.deepEqual([opened.view.hash, opened.notice], [session.view.hash, undefined]);
});
