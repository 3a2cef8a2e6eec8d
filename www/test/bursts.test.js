// Many requests that wait at once, as after quick clicks, share a scene.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadLanguage } from '../core/texts/languages.js';
import { RUN } from '../shell/front-page/run.js';
import { playOut } from '../teaching/recorder/play-out.js';
import { openShared, openStage, textOf } from './stories.js';
import { CAPTIONS, isTranslated } from './translated.js';

const german = await loadLanguage('de');
const ALL_EQUAL = 'n3 leads, and all logs are equal.';

/** A run at the end of its script. On the front page, n3 leads five servers, which hold x, y and z. */
async function openAtEnd(text = RUN) {
  const stage = await openStage(text);
  await stage.move(() => stage.scenes.goTo(100));
  return stage;
}

/** Takes each step as an action of its own, before any consequence has played. */
async function takeQuickly({ app, source }, steps) {
  for (const step of steps) {
    app.apply('caption', step);
    assert.equal(app.feedback('caption'), '');
    await source.whenReady();
  }
}

/** Puts of new keys, from the clients in turn. */
const writes = (count, clients = 5) =>
  Array.from({ length: count }, (_, i) => `put c${(i % clients) + 1} k${i} ${i} to n3`);

/** The captions of all scenes that follow these steps. */
async function consequencesOf(stage, steps) {
  await takeQuickly(stage, steps);
  return (await stage.letTimeRun()).slice(1);
}

function assertGermanSummary({ scenes }, expected) {
  const { sentence, event } = scenes.all.findLast((scene) => scene.event?.kind === 'burst-answered');
  if (isTranslated('de', ...CAPTIONS)) assert.equal(german.translate(sentence, event), expected);
}

for (const count of [3, 5, 25, 100]) {
  test(`with a server down, ${count} quick writes take one scene, and the cluster ends calm`, async () => {
    const stage = await openAtEnd();
    await stage.act('crash n5');
    assert.deepEqual(await consequencesOf(stage, writes(count)), [
      `All ${count} waiting writes are stored and answered.`,
      'n3 leads with 4 of 5 servers, which is still a majority.',
    ]);
    assert.equal(stage.scenes.current.ending, 'calm');
    assert.equal(stage.session.view.committed, 3 + count);
    assertGermanSummary(stage, `Alle ${count} wartenden Schreibanfragen sind gespeichert und beantwortet.`);
  });
}

test('two requests are still told one by one', async () => {
  const told = await consequencesOf(await openAtEnd(), writes(2));
  assert.ok(told.includes('n3 appends k1=1 to its log.'));
  assert.ok(told.includes('Client 1 hears that k0=0 is stored.'));
  assert.ok(told.includes('Client 2 hears that k1=1 is stored.'));
});

test('the caption counts each kind of answer, and appears with the last one', async () => {
  const stage = await openAtEnd();
  const steps = ['get c1 x', 'delete c2 y', 'put c3 z 9', 'put c4 k 1', 'get c5 none', 'delete c1 none'];
  assert.deepEqual(await consequencesOf(stage, steps), [
    'All 6 waiting requests are answered: 1 stored, 1 deleted, 2 read, 2 refused.',
    ALL_EQUAL,
  ]);
  assertGermanSummary(
    stage,
    'Alle 6 wartenden Anfragen sind beantwortet: 1 gespeichert, 1 gelöscht, 2 gelesen, 2 abgelehnt.',
  );
  const { frames, cue } = stage.scenes.earlier.at(-1);
  const isWaiting = ({ clients }) => clients.some(({ request, answer }) => request && !answer);
  assert.deepEqual([frames[cue - 1], frames[cue]].map(isWaiting), [true, false]);
});

test('a disconnected client does not hold up a burst, and the caption does not say “all”', async () => {
  const stage = await openAtEnd();
  const disconnect = stage.session.view.nodes.map(({ id }) => `loss c5--${id} 100%`);
  const [summary] = await consequencesOf(stage, [...disconnect, ...writes(5)]);
  assert.equal(summary, '4 of 5 waiting requests are answered: 4 stored.');
  assertGermanSummary(stage, '4 von 5 wartenden Anfragen sind beantwortet: 4 gespeichert.');
  assert.equal(stage.scenes.current.ending, 'calm');
});

test('a burst that outlasts a scene goes on in the next one', async () => {
  const stage = await openAtEnd();
  const [first, ...rest] = await consequencesOf(stage, writes(100, 1));
  assert.match(first, /^(\d+) of 100 waiting requests are answered: \1 stored\.$/);
  assert.deepEqual(rest, ['All 100 waiting writes are stored and answered.', ALL_EQUAL]);
});

test('the sum includes the answers that came before other news, and the next burst starts at zero', async () => {
  const stage = await openAtEnd();
  assert.deepEqual(await consequencesOf(stage, ['set snapshot_every 12', ...writes(25)]), [
    'n3 takes a snapshot of its store up to entry 12.',
    'All 25 waiting writes are stored and answered.',
    ALL_EQUAL,
  ]);
  assert.ok((await consequencesOf(stage, writes(3))).includes('All 3 waiting requests are answered: 3 refused.'));
});

test('an election and a discarded entry keep their scenes during a burst', async () => {
  const stage = await openAtEnd();
  const told = await consequencesOf(stage, ['isolate n3', ...writes(25)]);
  assert.match(told.join('\n'), /wins term \d[^]*^All 25 waiting writes are stored/m);
  assert.ok(told.length <= 6, told.join('\n'));
  const afterHealing = await consequencesOf(stage, ['heal', ...writes(25)]);
  assert.match(afterHealing.join('\n'), /^n3 discards the uncommitted/m);
  assert.equal(stage.scenes.current.ending, 'calm');
});

test('skipped retries are named, and the sum still follows', async () => {
  const stage = await openAtEnd();
  const cutAnswers = [1, 2, 3, 4, 5].map((client) => `cut n3->c${client}`);
  await takeQuickly(stage, [...cutAnswers, ...writes(5)]);
  await stage.move(() => stage.scenes.next());
  assert.match(stage.scenes.current.sentence, /recognizes the retry/);
  const told = await consequencesOf(stage, ['heal']);
  assert.match(told.at(-3), /recognizes the retry/);
  assert.deepEqual(told.slice(-2), ['All 5 waiting writes are stored and answered.', ALL_EQUAL]);
});

test('without a majority, no caption speaks of answers', async () => {
  const stage = await openAtEnd();
  const told = await consequencesOf(stage, ['crash n1', 'crash n2', 'crash n4', ...writes(10)]);
  assert.doesNotMatch(told.join('\n'), /answered/);
  assert.equal(stage.scenes.current.ending, 'stuck');
});

test('an injected bug is not told again for each request', async () => {
  const stage = await openAtEnd(RUN.replace('num_nodes = 5', 'num_nodes = 4\nbug = "half_quorum"'));
  const told = await consequencesOf(stage, ['crash n1', 'crash n2', ...writes(25)]);
  assert.equal(told.filter((sentence) => sentence.startsWith('Bug:')).length, 1);
  assert.equal(stage.scenes.current.ending, 'calm');
});

test('a violation ends a burst with its own caption', async () => {
  const stage = await openAtEnd(textOf('longest_log_wins'));
  const told = await consequencesOf(stage, ['put c1 a 1', 'put c1 b 2', 'put c1 c 3']);
  assert.match(told.at(-1), /^A guarantee is broken/);
  assert.equal(stage.scenes.current.ending, 'broken');
});

test('a link that was shared during a burst opens at its moment, and sums up the rest', async () => {
  const stage = await openAtEnd();
  await takeQuickly(stage, writes(25));
  const shared = await openShared(stage.session);
  assert.equal(shared.session.view.hash, stage.session.view.hash);
  await shared.move(() => shared.scenes.next());
  assert.equal(shared.scenes.current.sentence, 'All 25 waiting writes are stored and answered.');
});

test('requests that a script leaves waiting keep a scene each', async () => {
  const { scenes, move } = await openAtEnd(RUN.replace(/'''\n$/, `${writes(3, 1).join('\n')}\n'''`));
  await move(() => scenes.next());
  assert.equal(scenes.current.sentence, 'Client 1 hears that k0=0 is stored. 2 more requests are waiting.');
});

test('the recorder still stops after 20 answers, because its drafts rely on that moment', async () => {
  const stage = await openAtEnd();
  await takeQuickly(stage, writes(25));
  const { isCalm, sentences } = playOut(stage.session);
  assert.deepEqual([isCalm, sentences.length, stage.session.view.steps], [false, 20, 343]);
});
