// Files and links: a scenario, and a last line with the rest of the session.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { decodeText } from '../core/model/decode-text.js';
import { deserialize, serialize } from '../core/session/saved-session.js';
import { openText, wasm } from './packages.js';
import { releasedFiles } from './released-files.js';
import { openInNewPage, openPage, settle } from './saved-page.js';
import { textOf } from './stories.js';

const inRing = { isOnStage: false };
const branchNames = ({ session }) => session.branches().map(({ name }) => name);

/** A run with three writes, which the user has left before them. */
async function rewoundRun(t) {
  const page = await openPage(t, inRing);
  for (const key of ['a', 'b', 'ü']) {
    await page.app.seekTime(page.session.view.now + 500_000);
    page.app.apply('caption', `put c1 ${key} 1`);
  }
  await page.app.seekTime(400_000);
  return page;
}

async function runWithTwoBranches(t) {
  const page = await rewoundRun(t);
  page.app.apply('caption', 'crash n1');
  return page;
}

test('a link keeps the future of its branch, so an action there starts another', async (t) => {
  const { whole, session } = await rewoundRun(t);
  // Releases up to 0.1.7 wrote the scenario alone.
  for (const text of [whole.writeLink(), session.script()]) {
    const page = await openInNewPage(t, text, inRing);
    assert.equal(page.session.view.hash, session.view.hash);
    page.app.apply('caption', 'crash n1');
    assert.deepEqual(
      page.session.branches().map((branch) => branch.manual_steps),
      [3, 1],
    );
  }
});

test('the timed lines of an author are not taken for steps of the user', async (t) => {
  const page = await openInNewPage(t, 'script = "at 1s crash n1"', inRing);
  await page.app.seekTime(2_000_000);
  const opened = await openInNewPage(t, page.whole.writeLink(), inRing);
  assert.deepEqual([opened.app.canUndo, opened.session.scenario.lines], [false, ['at 1s crash n1']]);
});

test('a link to a scene of an own story opens that scene, and all others can be reached', async (t) => {
  const story = `script = '''\nsay "A"\nsay "B"\ntimeout n1\nsay "C"\nsettle\nsay "D"\nsay "E"\ncrash n1\n'''`;
  for (const text of [story, textOf('partition')]) {
    const page = await openInNewPage(t, text);
    const { total } = page.scenes;
    for (let number = 1; number <= total; number += 1) {
      await page.stage.navigation.goTo(number);
      const opened = await openInNewPage(t, page.whole.writeLink());
      const shown = ({ scenes, stage }) => [scenes.number, scenes.total, stage.sentence];
      assert.deepEqual(shown(opened), shown(page));
      await opened.stage.navigation.goTo(1);
      await opened.stage.navigation.goTo(total);
      assert.equal(opened.stage.sentence, opened.session.outline.scenes.at(-1).sentence);
    }
  }
});

test('after Undo, or back on its branch, a story is unchanged and has its scenes', async (t) => {
  const page = await openInNewPage(t, textOf('partition'));
  const { app, session, scenes, stage } = page;
  await stage.navigation.goTo(7);
  for (const returnToStory of [() => app.run('undo'), () => app.switchBranch(1)]) {
    await stage.navigation.goToStep(scenes.all[5].from + 2);
    assert.ok(app.apply('caption', 'crash n5'), app.feedback('caption'));
    await settle(page);
    assert.equal(session.isUnchanged, false);
    returnToStory();
    await settle(page);
    assert.ok(session.isUnchanged && scenes.number >= 6);
    const written = session.outline.scenes.slice(0, scenes.all.length).map(({ sentence }) => sentence);
    assert.deepEqual(
      scenes.all.map(({ sentence }) => sentence),
      written,
    );
  }
});

test('a changed story of 0.1.7 keeps its earlier scenes, and its last caption is about the action', async (t) => {
  const page = await openInNewPage(t, textOf('election'));
  await page.stage.navigation.goTo(3);
  page.app.apply('caption', 'crash n2');
  const { scenes, session, app } = await openInNewPage(t, page.session.script());
  assert.deepEqual([scenes.all[1].sentence, app.canUndo], [session.outline.scenes[1].sentence, true]);
  assert.match(scenes.current.sentence, /n2.* crash/);
});

test('a file is a scenario for other readers, and opens whole however an editor saves it', async (t) => {
  const page = await runWithTwoBranches(t);
  page.app.renameBranch(1, 'Zürich “1” \\n');
  const { text } = page.whole.writeFile();
  const plain = openText(text);
  plain.tick(0);
  assert.equal(plain.view().hash, page.session.view.hash);

  const utf16 = decodeText(Buffer.from(`\ufeff${text}`, 'utf16le')).text;
  for (const saved of [text.replaceAll('\n', '\r\n'), `# Mine\n${text.trimEnd()}`, utf16]) {
    const opened = await openInNewPage(t, saved, inRing);
    assert.deepEqual([branchNames(opened), opened.app.feedback('caption')], [branchNames(page), '']);
  }
});

test('if only its scenario can be used, a file opens with that and says why', async (t) => {
  const { text } = (await runWithTwoBranches(t)).whole.writeFile();
  for (const [changed, warning] of [
    [text.replace('crash n1', 'crash n2'), /was edited after it was saved/],
    [text.slice(0, text.indexOf('opens_at')), /has no script/],
    [text.slice(0, -50), /damaged or cut off/],
    [text.replace('{"format":2', '{"format":3'), /a newer version/],
  ]) {
    const opened = await openInNewPage(t, changed, inRing);
    assert.equal(branchNames(opened).length, 1);
    assert.match(opened.app.feedback('caption'), warning);
  }
});

test('a file with nothing to run is refused, and the run stays', async (t) => {
  const { whole, session } = await runWithTwoBranches(t);
  const { runId } = session;
  const saved = session.script();
  const script = saved.indexOf('script =');
  for (const [text, error] of [
    ['', /nothing to run/],
    ['# A comment\n\n', /nothing to run/],
    ['title = "A story"\nstory = "About Raft"\n', /nothing to run/],
    [saved.slice(0, script), /nothing to run/],
    [saved.slice(0, script + 20), /the file ends before the three quotes/],
  ]) {
    assert.match((await whole.openText(text)).message, error, text);
    assert.equal(session.runId, runId);
  }
});

test('every scenario that a release has stored opens at the same moment as it does without a session', async (t) => {
  const page = await openPage(t, inRing);
  const names = ['branch-shown.toml', 'branch-other.toml', 'traced.toml', 'recorded-story.toml'];
  for (const { release, text } of names.flatMap((name) => releasedFiles(name, 'stored'))) {
    await page.session.open(text);
    const { hash, now } = page.session.view;
    assert.equal((await page.whole.openText(text)).status, 'done', release);
    assert.deepEqual([page.session.view.hash, page.session.view.now], [hash, now], release);
  }
});

// Never write these two files anew: users have files like them.
test('files with a session of format 2 keep their meaning', async (t) => {
  const read = (name) => readFileSync(new URL(`../../tests/golden/session-of-a-${name}.toml`, import.meta.url), 'utf8');
  const story = await openInNewPage(t, read('story'));
  const shown = [story.scenes.number, story.stage.sentence, story.session.view.hash];
  assert.deepEqual(shown, [5, 'n4 votes for n1 in term 1.', 'f4aac95498dc1bde']);
  story.app.run('undo');
  await settle(story);
  assert.deepEqual([story.scenes.number, story.scenes.isScripted], [3, true]);

  const { app } = await openInNewPage(t, read('comparison'), inRing);
  app.switchBranch(1);
  await app.seekTime(900_000);
  const hashes = app.player.allSessions.map(({ view }) => view.hash);
  assert.deepEqual(hashes, ['2d5540f06cd38f32', 'd19bfc2a7609e50f']);
});

test('a tree that replays differently opens as far as it can, and says so', async (t) => {
  const saved = (await runWithTwoBranches(t)).whole.save();
  const page = await openPage(t, inRing);
  const changed = deserialize(serialize(JSON.parse(JSON.stringify(saved).replace('"crash n1"]', '"restart n1"]'))));
  assert.equal((await page.whole.restore(changed)).status, 'done');
  assert.match(page.app.feedback('caption'), /differs from the saved one/);
  assert.deepEqual([page.session.isAsSaved, page.session.branches()[0].manual_steps], [false, 3]);
});

test('scenes and a comparison that no release has written leave the run as it is', async (t) => {
  const story = await openInNewPage(t, textOf('election'));
  await story.stage.navigation.goTo(2);
  const saved = story.whole.save();
  saved.stage.scenes.facts[0].to = 1e12;
  const move = { steps: 0, now: 1e15, taken: ['crash n1'] };
  const actions = Array(10_000).fill([move, move]);
  const shown = Array(10_000).fill([0, 10_000]);
  saved.comparison = { settings: [{ protocol: 'multi_paxos' }], moments: [move], actions, shown, branches: [] };
  const page = await openPage(t);
  assert.equal((await page.whole.restore(saved)).status, 'done');
  await settle(page);
  assert.equal(page.stage.sentence, story.stage.sentence);
});

test('no wrong number in a tree makes the simulation panic or hang', async (t) => {
  const page = await openInNewPage(t, textOf('election'));
  await page.stage.navigation.goTo(2);
  for (const step of [3, 2]) {
    await page.stage.navigation.goToStep(step);
    page.app.apply('caption', 'crash n2');
    await settle(page);
  }
  page.app.run('undo');
  const json = JSON.stringify(page.whole.save().run.tree);
  const numbers = [...json.matchAll(/(?<=[:[,])\d+(?=[,\]}])/g)];
  assert.ok(numbers.length > 50);
  for (const { index, 0: number } of numbers) {
    for (const wrong of ['0', '1', '2', '977', '-1', 'null']) {
      const tree = JSON.parse(json.slice(0, index) + wrong + json.slice(index + number.length));
      let core;
      try {
        core = wasm.Playground.restore(tree);
        while (core.continue_seek(1e6) === undefined);
        for (const call of ['view', 'branches', 'script', 'script_position', 'save', 'step', 'redo']) core[call]();
      } catch (error) {
        assert.equal(error.constructor, Error, `${json.slice(index - 30, index)}${wrong}: ${error}`);
      }
      core?.free();
    }
  }
});
