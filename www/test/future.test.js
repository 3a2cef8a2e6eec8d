import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { App } from '../core/session/app.js';
import { explain } from '../core/session/explain.js';
import { Future } from '../views/why/future.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { MAX_LETTERS, electionLines, entryLines } from '../teaching/lecture/answers.js';
import { loadLanguage } from '../core/texts/languages.js';
import { wasm } from './packages.js';
import { CLAIMS, needs } from './translated.js';

const read = (path) => readFileSync(new URL(path, import.meta.url));

/** The story of Figure 8 at (c), where a majority has entry 2. */
async function figure8(session) {
  assert.equal(await session.open(String(read('../scenarios/figure_8_overwritten.toml'))), undefined);
  while (session.view.steps < 84) await session.travel('event');
  return 2;
}

async function figure8Revisited(session) {
  await figure8(session);
  while (session.view.steps < 100) await session.travel('event');
  await session.seekStep(83);
  return 2;
}

/** A run without a script, between two events, in which only the leader has an entry. */
async function lonelyLeader(session) {
  await session.seekTime(500_000);
  const { id } = session.view.nodes.find(({ node }) => node.role === 'leader');
  for (const step of [`isolate ${id}`, `put c1 a 1 to ${id}`]) assert.equal(session.apply(step), undefined);
  await session.seekTime(530_001);
  return session.view.last_slot;
}

async function ask(prepare) {
  const session = new Session(wasm, { seed: 1 });
  const app = new App(session, new SessionPlayer(session));
  const slot = await prepare(session);
  const { claims, origin } = explain(session, `entry ${slot}`);
  const futureOf = (kind) =>
    new Future(
      app,
      origin,
      claims.find((claim) => claim.kind === kind),
    );
  const { holder } = claims.find(({ kind }) => kind === 'can-be-overwritten').values;
  const entry = () => session.view.nodes.find(({ id }) => id === holder).node.slots.find(({ index }) => index === slot);
  return { app, session, claims, futureOf, entry };
}

const atOnce = async () => {};

for (const [name, prepare, travel, wait] of [
  ['a story', figure8, atOnce, atOnce],
  ['a story, after a travel back', figure8, (app) => app.seekStep(9), atOnce],
  ['the past of a story', figure8Revisited, atOnce, atOnce],
  ['the live end of a run', lonelyLeader, atOnce, atOnce],
  ['a run that has gone on, without motion', lonelyLeader, (app) => app.seekTime(2_000_000), undefined],
]) {
  test(`both futures of an entry are branches, and the user's branch stays: ${name}`, async () => {
    const { app, session, futureOf, entry } = await ask(prepare);
    const asked = session.view;
    const { text } = entry();
    await travel(app);
    const [own] = session.branches();
    const [overwritten, committed] = ['can-be-overwritten', 'can-be-committed'].map(futureOf);

    await overwritten.play(wait);
    assert.notEqual(entry()?.text, text);
    await committed.play(wait);
    assert.deepEqual([entry().text, entry().committed], [text, true]);
    await overwritten.play(wait);
    assert.notEqual(entry()?.text, text);
    assert.deepEqual([app.feedback('inspector'), app.player.isPlaying, overwritten.isPlaying], ['', false, false]);
    assert.deepEqual(
      [session.scriptPosition.next, session.scriptPosition.failed],
      [session.scenario.lines.length, undefined],
    );
    assert.equal(session.view.timeline.end_steps, asked.steps + overwritten.length);

    await overwritten.leave();
    const [first, ...others] = session.branches();
    assert.deepEqual(first, own);
    assert.match(others.map(({ name }) => name).join(), /^n\d overwrites entry \d,n\d commits entry \d$/);
    assert.equal(session.view.steps, asked.steps);
  });
}

for (const [question, kind, ending] of [
  ['entry n3 2', 'can-be-overwritten', 'Now n3’s entry 2 from term 2 is replaced by n1’s, from term 3.'],
  ['entry n3 4', 'can-be-overwritten', 'Now n3’s entry 4 from term 2 is discarded, because n1 does not have it.'],
  ['entry n3 2', 'can-be-committed', 'Now n3’s entry 2 from term 2 is committed.'],
]) {
  test(`a future ends with the step that decides its entry, and says so: ${ending}`, async () => {
    const session = new Session(wasm, {});
    await session.open('[given]\nn1.log = "1 3"\nn2.log = "1"\nn3.log = "1 2 2 2"');
    const { claims, origin } = explain(session, question);
    const claim = claims.find((each) => each.kind === kind);
    const future = new Future(new App(session, new SessionPlayer(session)), origin, claim);
    const isUndecided = () => {
      const entry = session.view.nodes[2].node.slots[claim.values.slot - 1];
      return entry?.epoch.number === 2 && !entry.committed;
    };

    await future.play();
    assert.deepEqual([isUndecided(), future.ending], [false, ending]);
    await session.seekStep(session.view.steps - 1);
    assert.deepEqual([isUndecided(), future.ending], [true, undefined]);
  });
}

/** n1 leads, until it and n2 crash at 500 ms. */
async function lostMajority() {
  const session = new Session(wasm, { seed: 1, num_nodes: 3 });
  session.apply('timeout n1');
  await session.seekTime(500_000);
  for (const step of ['crash n1', 'crash n2']) session.apply(step);
  await session.seekTime(1_000_000);
  return [session, 'leader'];
}

async function brokenGuarantee() {
  const session = new Session(wasm, {});
  await session.open(String(read('../scenarios/any_log_wins.toml')));
  while (!session.view.violation) await session.travel('event');
  return [session, 'violation'];
}

for (const [prepare, name, isPast, isGood] of [
  [lostMajority, /^After Restart n\d$/, false, ({ nodes }) => nodes.some(({ node }) => node.role === 'leader')],
  [brokenGuarantee, /^Replay without: The bug \w+ is injected$/, true, ({ violation }) => !violation],
]) {
  test(`an experiment plays from where it leaves the run, without its heartbeats: ${prepare.name}`, async () => {
    const [session, question] = await prepare();
    const app = new App(session, new SessionPlayer(session));
    const { claims, origin } = explain(session, question);
    const asked = session.view;
    const [own] = session.branches();
    const cause = claims.find(({ experiment }) => experiment);
    const future = new Future(app, origin, cause);
    const shown = [];
    await future.play(async () => shown.push(session.view.steps));
    assert.match(future.name, name);
    assert.deepEqual([shown[0], shown[0] < asked.steps], [cause.experiment.shared_steps, isPast]);
    assert.ok(shown.length <= 24 && shown.length < future.length / 3, `${shown}`);
    assert.deepEqual([isGood(asked), isGood(session.view)], [false, true]);
    assert.equal(session.view.steps, session.view.timeline.end_steps);
    await future.leave();
    assert.deepEqual([session.view.hash, session.branches()[0]], [asked.hash, own]);
  });
}

test('whatever the user does stops a future, whose branch is complete all the same', async () => {
  const { app, session, futureOf } = await ask(figure8);
  const future = futureOf('can-be-overwritten');
  for (const act of [() => future.stop(), () => app.run('play'), () => app.seekStep(87)]) {
    await future.play(async () => future.position === 3 && act());
    assert.deepEqual([future.position, future.isPlaying], [3, false]);
    assert.equal(session.view.timeline.end_steps, 84 + future.length);
  }
});

test('an election stays on screen for longer than a message that is dropped', async () => {
  const { claims, futureOf } = await ask(figure8);
  const pauses = [];
  await futureOf('can-be-overwritten').play(async (pause) => pauses.push(pause));
  const after = (start) => pauses[claims[1].schedule.findIndex((step) => step.startsWith(start)) + 1];
  assert.ok(after('timeout n5') >= 600 && after('drop') < 100, String(pauses));
});

for (const [tag, verdict, reason, election] of [
  ['en', /can still be overwritten: n5/, /from term 2, and a leader/, /^n1: yes\. n1 leads/],
  ['de', /kann noch überschrieben werden: n5/, /aus Amtszeit 2, und ein Leader/, /^n1: ja\. n1 ist Leader/],
]) {
  test(
    `${tag}: a lecture has room for an entry’s verdict and each candidate`,
    needs(tag, ...CLAIMS, 'lecture'),
    async () => {
      const { session } = await ask(figure8);
      const language = await loadLanguage(tag);
      const text = entryLines(explain(session, 'entry 2'), language).join('');
      assert.match(text, verdict);
      assert.match(text, reason);
      assert.ok(text.length <= MAX_LETTERS);
      const lines = electionLines(explain(session, 'elections').claims, language);
      assert.deepEqual(
        lines.slice(0, 5).map((line) => line.slice(0, 2)),
        ['n1', 'n2', 'n3', 'n4', 'n5'],
      );
      assert.match(lines[0], election);
      assert.match(lines[3], /n\d, n\d (refuse, too|lehnen ab)\.$/);
    },
  );
}

test('a lecture does not call a discarded entry committed because its replacement is', async () => {
  const session = new Session(wasm, { seed: 1 });
  const slot = await lonelyLeader(session);
  const { id } = session.view.nodes.find(({ node }) => node.last_slot === slot);
  await session.seekTime(1_500_000);
  session.apply('heal');
  await session.seekTime(1_800_000);
  const text = entryLines(explain(session, `entry ${id} ${slot}`), await loadLanguage('en')).join(' ');
  assert.match(text, /^n\d discarded its entry/);
  assert.doesNotMatch(text, /Entry \d+ is committed/);
});

test('a lecture says why no candidate can win, and takes no experiment for a reason', async () => {
  const [session] = await lostMajority();
  const lines = electionLines(explain(session, 'elections').claims, await loadLanguage('en'));
  assert.match(lines.at(-1), /needs votes from two of .* only n3 is running/);
  assert.doesNotMatch(lines.join(' '), /restart/);
});
