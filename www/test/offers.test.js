// What the page offers at the end of a story, and when.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parse } from 'smol-toml';
import { recordFrontPage } from '../../tools/bundle/recordings.mjs';
import { LANGUAGES } from '../../tools/shared/languages.mjs';
import { readRecording } from '../../tools/shared/picture.mjs';
import { openWasm } from '../../tools/shared/simulation.mjs';
import { Session } from '../core/session/session.js';
import { decodeLink } from '../core/session/share-link.js';
import { goToUntoldScene } from '../shell/startup/untold-scene.js';
import { hasStoryEnded, isAtRest } from '../views/story/story-end.js';
import { LiveScenes } from '../views/story/live-scenes.js';
import { RecordedScenes } from '../views/story/recorded-scenes.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { isTranslated } from './translated.js';

const wasm = await openWasm('www');
const stories = shippedScenarios.filter(({ theme }) => theme !== 'Tasks');
const narrated = stories.filter(({ text }) => /^say /m.test(text));
const unnarrated = stories.filter((story) => !narrated.includes(story));

const catalogIn = (tag) => JSON.parse(readFileSync(`dist/offers-${tag}.json`, 'utf8'));
const linksAfter = (catalog, name) =>
  catalog.stories.find((story) => story.name === name).offers.map(({ href }) => href);

const resting = (scenes) => ({ scenes, isMoving: false, isSettled: scenes.isSettled });
const moving = (scenes) => ({ ...resting(scenes), isMoving: true });

async function openLive(t, name) {
  const session = new Session(wasm, {});
  t.after(() => session.close());
  assert.equal(await session.open(stories.find((story) => story.name === name).text), undefined);
  const scenes = new LiveScenes({ session });
  await scenes.next();
  return scenes;
}

test('each story leads to the next of its kind, and the last one to Break it and the list', () => {
  const catalog = catalogIn('en');
  for (const kind of [narrated, unnarrated]) {
    const names = kind.map(({ name }) => name);
    assert.deepEqual(
      names.slice(0, -1).map((name) => linksAfter(catalog, name)[0]),
      names.slice(1).map((name) => `?story=${name}`),
    );
    assert.deepEqual(linksAfter(catalog, names.at(-1)), ['?view=break', './stories/']);
  }
});

test('a story offers the lesson that shows it or links to it, in the language of the page, but not the exam', () => {
  const english = catalogIn('en');
  const german = catalogIn('de');
  assert.deepEqual(linksAfter(english, 'election'), ['?story=higher_term', './learn/election.html']);
  assert.deepEqual(linksAfter(german, 'election'), ['?story=higher_term', './learn/de/election.html']);
  assert.equal(linksAfter(english, 'read_index')[1], './learn/partition.html');
  assert.deepEqual(linksAfter(english, 'wiped_disk'), ['?story=older_disk']);
  assert.equal(english.firstLesson.href, './learn/one-server.html');
  if (isTranslated('de', 'site')) assert.match(german.firstLesson.label, /^Lektion 1 · \d+ Min\.$/);
});

test('Figure 7 offers the history of its logs', async () => {
  const { search, hash } = new URL(linksAfter(catalogIn('de'), 'figure_7')[1], 'http://localhost/');
  assert.equal(search, '?view=stage');
  const { text } = await decodeLink(hash);
  assert.match(text, /expect log n7 = 1 1 1 2 2 2 3 3 3 3 3\n'''/);
  assert.doesNotMatch(text, /\[given/);
});

test('every page that is offered exists', () => {
  const offers = LANGUAGES.map(catalogIn).flatMap(({ firstLesson, stories }) => [
    firstLesson,
    stories.map(({ offers }) => offers),
  ]);
  const pages = offers.flat(2).filter(({ href }) => !href.startsWith('?'));
  assert.ok(pages.length > 50);
  for (const { href } of pages) assert.ok(existsSync(`dist/${href}`), href);
});

test('a story ends when its last scene rests, in its recording and live, until the reader goes back', async (t) => {
  const recorded = new RecordedScenes(await readRecording('www', 'leader_crash'));
  for (const scenes of [recorded, await openLive(t, 'leader_crash')]) {
    while (scenes.number < scenes.total) {
      assert.equal(hasStoryEnded(resting(scenes)), false, `scene ${scenes.number}`);
      await scenes.next();
    }
    assert.equal(hasStoryEnded(moving(scenes)), false);
    assert.equal(hasStoryEnded(resting(scenes)), true);
    await scenes.back();
    assert.equal(hasStoryEnded(resting(scenes)), false);
  }
});

test('an action takes the end back, also in the saved run', async (t) => {
  const scenes = await openLive(t, 'election');
  await scenes.goTo(scenes.total);
  assert.equal(scenes.app.session.apply('crash n1'), undefined);
  await scenes.catchUp();
  assert.equal(hasStoryEnded(resting(scenes)), false);

  const { session } = scenes.app;
  assert.equal(await session.open(session.script()), undefined);
  await scenes.next();
  await scenes.goTo(20);
  assert.ok(scenes.isOver);
  assert.equal(hasStoryEnded(resting(scenes)), false);
});

test('no shipped story ends with a line that looks like a saved step', () => {
  for (const { name, text } of stories) {
    const { wait, kind } = wasm.read_outline(text).lines.at(-1) ?? {};
    assert.notDeepEqual([wait, kind], ['at', 'step'], name);
  }
});

test('a scenario without narration ends with its script, or else with its last answer, and stays ended', async (t) => {
  for (const [name, lastWords] of [
    ['follower_read', /x is 1/],
    ['raft_kv', /all logs are equal/],
  ]) {
    const scenes = await openLive(t, name);
    while (!hasStoryEnded(resting(scenes)) && scenes.number < 50) await scenes.next();
    assert.match(scenes.current.sentence, lastWords);
    assert.equal(hasStoryEnded(moving(scenes)), false, name);
    await scenes.next();
    assert.equal(hasStoryEnded(moving(scenes)), true, name);
  }
});

test('so it does for a link to its end', async (t) => {
  const scenes = await openLive(t, 'pre_vote');
  await goToUntoldScene(scenes.app.session, 99);
  await scenes.catchUp();
  assert.equal(hasStoryEnded(resting(scenes)), true);
});

test('the front page waits until the election after the crash has been told', async () => {
  const scenes = new RecordedScenes(await recordFrontPage(wasm, 'crash'));
  for (scenes.next(); !scenes.isOver; scenes.next()) assert.equal(isAtRest(resting(scenes)), false);
  assert.equal(isAtRest(moving(scenes)), false);
  assert.equal(isAtRest(resting(scenes)), true);
});

test('each scenario without narration has a description that fits above the figure', () => {
  for (const { name, text } of unnarrated) {
    const description = String(parse(text).story).replace(/\s+/g, ' ');
    assert.ok(description.length > 100 && description.length <= 290, `${name}: ${description.length} characters`);
    assert.doesNotMatch(description, /`/, name);
  }
});
