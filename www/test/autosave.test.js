// What replaces the stored session, and what does not. The simulation is the real one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { App } from '../core/session/app.js';
import { AutosaveStore } from '../core/session/autosave-store.js';
import { KEY } from '../core/session/saved-run.js';
import { Autosave } from '../core/session/autosave.js';
import { serialize } from '../core/session/saved-session.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { WholeSession } from '../shell/startup/saving/whole-session.js';
import { LiveScenes } from '../views/story/live-scenes.js';
import { Scenes } from '../views/story/scenes.js';
import { Session } from '../core/session/session.js';
import { fakeStorage } from './fake-storage.js';
import { wasm } from './packages.js';
import { releasedFiles } from './released-files.js';
import { shippedScenarios } from './shipped-scenarios.js';

/**
 * @param {Storage} storage of the browser
 * @param {Storage} [own] of the tab, which makes this a reload
 */
async function openTab(storage, own) {
  const tabStorage = own ?? fakeStorage();
  const tab = createTab({ browser: new AutosaveStore(() => storage), tab: new AutosaveStore(() => tabStorage) });
  return { ...tab, tabStorage, error: await tab.autosave.restore(own !== undefined) };
}

function createTab(stores) {
  const session = new Session(wasm, {});
  const app = new App(session, new SessionPlayer(session));
  const autosave = new Autosave(app, new WholeSession(new LiveScenes(app), { isVisible: false }), stores);
  /** Takes a step, and lets the time pass after which that is saved. */
  const act = (step) => {
    app.apply('caption', step);
    autosave.saveIfChanged();
  };
  return { app, session, autosave, act };
}

/** A storage with a run in which the user has crashed n1. */
async function storageWithWork() {
  const storage = fakeStorage();
  (await openTab(storage)).act('crash n1');
  return storage;
}

/**
 * The last step of each session, newest first.
 *
 * @param {Autosave} autosave
 */
const stepsIn = ({ sessions }) => sessions.map(({ session }) => session.summary.lastStep);

for (const { release, text } of releasedFiles('storage.json')) {
  test(`the session of ${release} opens whole, and stays as it is`, async () => {
    const { storage: content, meant } = JSON.parse(text);
    const storage = fakeStorage(content);
    const { session, autosave } = await openTab(storage);
    assert.equal((await autosave.open(autosave.sessions[0])).status, 'done');
    const branches = session.branches();
    assert.deepEqual(new Set(branches.map(({ name }) => name)), new Set(meant.session.branches));
    assert.equal(branches.find(({ current }) => current)?.name, meant.session.current);
    assert.equal(session.view.hash, meant.session.hash);
    // That session starts from typed logs, so the page says which terms it has inferred.
    assert.match(session.notice ?? '', release === 'aa8033db' ? /^n2, n3, n4 and n5 start in term 5[^.]*\.$/ : /^$/);
    await session.seekTime(session.view.now + 100_000);
    autosave.save();
    assert.deepEqual(Object.fromEntries(storage.items), content);
  });
}

test('opening and watching replace nothing, and a reload shows what the tab showed', async () => {
  const storage = await storageWithWork();
  const before = new Map(storage.items);
  const { app, session, autosave, tabStorage } = await openTab(storage);
  const story = shippedScenarios.find(({ name }) => name === 'leader_crash')?.text ?? '';
  const scenes = new Scenes(session);
  for (const watch of [
    () => session.seekTime(500_000),
    () => app.start({ seed: '9' }),
    () => app.open('open', 'opens_at = "1s"\nscript = "at 600ms crash n2"', { isPaused: true }),
    () => app.open('open', story, { isPaused: true }),
    () => scenes.next(),
    () => scenes.next(),
    () => scenes.next(),
    () => scenes.back(),
  ]) {
    await watch();
    autosave.save();
    assert.deepEqual(storage.items, before, String(watch));
  }
  const reloaded = await openTab(storage, tabStorage);
  reloaded.autosave.save();
  assert.equal(reloaded.session.view.hash, session.view.hash);
  assert.deepEqual(storage.items, before);
});

test('a resumed run with inferred terms replaces its stored session, although it opens with a notice', async () => {
  const storage = fakeStorage();
  const first = await openTab(storage);
  await first.app.open('open', wasm.read_logs('1 2\n1\n1').scenario, { isPaused: true });
  first.act('crash n1');

  const { session, autosave, act } = await openTab(storage);
  await autosave.open(autosave.sessions[0]);
  assert.match(session.notice, /start in term 2/);
  act('crash n2');
  assert.deepEqual(stepsIn(autosave), ['crash n2']);
});

test('a new entry of the history gets the run, although that has not changed', async () => {
  const entries = { lab: fakeStorage(), stage: fakeStorage() };
  let entry = 'lab';
  const tab = new AutosaveStore(() => entries[entry]);
  const { app, autosave, act } = createTab({ browser: new AutosaveStore(fakeStorage), tab, entryId: () => entry });
  act('crash n1');

  entry = 'stage';
  autosave.saveIfChanged();

  const reloaded = await openTab(fakeStorage(), entries.stage);
  assert.equal(reloaded.session.view.hash, app.session.view.hash);
});

test('steps, undo and changes of branches continue one session, also after a reload', async () => {
  const storage = await storageWithWork();
  const first = await openTab(storage);
  await first.autosave.open(first.autosave.sessions[0]);
  first.act('crash n2');
  assert.deepEqual(stepsIn(first.autosave), ['crash n2']);

  const { app, session, autosave, act } = await openTab(storage, first.tabStorage);
  act('crash n3');
  app.run('undo');
  autosave.save();
  assert.deepEqual(stepsIn(autosave), ['crash n2']);
  await autosave.open(autosave.sessions[0]);
  app.renameBranch(session.view.timeline.branch, 'mine');
  autosave.save();
  assert.deepEqual(
    autosave.sessions.map((stored) => stored.session.summary.branches),
    [['first run', 'mine']],
  );
});

test('two tabs keep one session each, and only a step brings one to the front', async () => {
  const storage = fakeStorage();
  const one = await openTab(storage);
  const other = await openTab(storage);
  one.act('crash n1');
  other.act('crash n2');
  await one.session.seekTime(500_000);
  one.autosave.save();
  assert.deepEqual(stepsIn(one.autosave), ['crash n2', 'crash n1']);
  one.act('crash n3');
  assert.deepEqual(stepsIn(one.autosave), ['crash n3', 'crash n2']);
});

test('a session that does not open whole is kept, whatever the user does next', async () => {
  const good = { name: 'good', text: 'seed = 1\n' };
  const bad = { name: 'bad', text: 'script = "explode n1"\n' };
  for (const run of [bad, { ...good, others: [bad] }]) {
    const json = serialize({ run });
    const storage = fakeStorage({ [KEY]: json });
    const { app, autosave, act, error } = await openTab(storage, fakeStorage());
    assert.match(error ?? app.feedback('caption'), /could not be opened/);
    autosave.save();
    assert.equal(storage.getItem(KEY), json);
    act('crash n1');
    assert.equal(autosave.sessions[1].json, json);
  }
});

test('a storage that is full or blocked is reported once, and the run stays', async () => {
  const blocked = new AutosaveStore(() => {
    throw new DOMException('no', 'SecurityError');
  });
  const storage = fakeStorage({}, 10);
  const full = new AutosaveStore(() => storage);
  for (const [store, expected] of [
    [blocked, /storage is blocked/],
    [full, /storage is full/],
  ]) {
    const { session, autosave, act } = createTab({ browser: store, tab: store });
    const errors = [];
    autosave.onError = (error) => errors.push(error);
    for (const step of ['crash n1', 'crash n2']) act(step);
    assert.equal(errors.length, 1);
    assert.match(errors[0], expected);
    assert.equal(session.view.timeline.undo, 'crash n2');
  }
});

test('a restore that is cancelled reports no error, and keeps the session', async () => {
  const storage = await storageWithWork();
  const { app, session, autosave, act } = await openTab(storage);
  // An earlier error must not be taken for the reason.
  for (const earlierError of [undefined, 'This file is broken.']) {
    app.setFeedback('open', earlierError);
    const restoring = autosave.restore(true);
    session.cancelLoading();
    assert.equal(await restoring, undefined);
  }
  act('crash n2');
  assert.deepEqual(stepsIn(autosave), ['crash n2', 'crash n1']);
});
