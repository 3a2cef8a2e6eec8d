// What the stage tells by itself: the consequences of an action, and runs without sentences of their own.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { playOut } from '../teaching/recorder/play-out.js';
import { knownTotal } from '../views/story/buttons.js';
import { wordsBefore } from '../views/story/display.js';
import { unpackRecording } from '../views/story/recording.js';
import { loadLanguage } from '../core/texts/languages.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { contradictions, openShared, openStage, textOf } from './stories.js';
import { CAPTIONS, isTranslated } from './translated.js';

const german = await loadLanguage('de');

/** Five servers, of which n1 leads. */
async function openCalm() {
  const stage = await openStage(textOf('election'));
  await stage.move(() => stage.scenes.goTo(100));
  return stage;
}

const inGerman = ({ sentence, event }) => german.translate(sentence, event);
const assertTold = (sentences, patterns) => assert.match(sentences.join('\n'), new RegExp(`^${patterns.join('\n')}$`));

function assertReadable(scene) {
  const { sentence, event } = scene;
  const translated = german.translate(sentence, event);
  if (isTranslated('de', ...CAPTIONS)) assert.notEqual(translated, sentence);
  for (const text of [sentence, translated]) {
    assert.match(text, /^(?:\p{Lu}|[nc]\d|\d).*\.$/u);
    assert.doesNotMatch(text, /[`{}]|->|undefined|false|\b(\w+) \1\b|,,|'s [A-Z]|by hand/);
  }
  // The checks word a violation.
  assert.ok(sentence.length <= 85 || event.kind === 'broken', sentence);
  assert.deepEqual(contradictions(scene), []);
}

test('every scene of a shipped story ends in the state that its sentence describes', () => {
  const folder = new URL('../pkg/recordings/', import.meta.url);
  const scenes = readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .flatMap((file) => unpackRecording(JSON.parse(readFileSync(new URL(file, folder)))).scenes);
  assert.deepEqual(scenes.flatMap(contradictions), []);
  const { frames } = scenes.find(({ sentence }) => sentence === 'n5 restarts, and only its own log holds y=3.');
  for (const sentence of ['n5 takes y=3, but crashes.', 'n5 leads.', 'All five hold y=2.', 'y=2 is committed.'])
    assert.equal(contradictions({ sentence, frames }).length, 1, sentence);
});

test('a scenario without sentences comes in several scenes, which are short, true and also German', async () => {
  for (const { name, text } of shippedScenarios.filter((scenario) => !/^say /m.test(scenario.text))) {
    const { session, scenes, move } = await openStage(text);
    const maxScenes = session.view.traffic ? 5 : 60;
    for (assertReadable(scenes.current); !scenes.isOver && scenes.number < maxScenes; assertReadable(scenes.current)) {
      const { sentence, to } = scenes.current;
      await move(() => scenes.next());
      assert.equal(scenes.current.from, to);
      assert.ok(scenes.current.sentence !== sentence || session.view.traffic, `${name}: ${sentence}`);
    }
    assert.ok(scenes.number >= 3 && (scenes.isOver || session.view.traffic), name);
    session.close();
  }
});

test('after a crash of the leader the election follows, and the clock of the Lab is that of the stage', async () => {
  const { app, session, scenes, act, move } = await openCalm();
  assertTold(await act('crash n1'), [
    'The leader n1 crashes.',
    'n(\\d)’s election timer runs out, so it asks for votes in term 2.',
    'n\\d asks for votes in term 2, too.',
    'A majority votes for n\\1, so it leads term 2.',
    'n\\1 leads with 4 of 5 servers, which is still a majority.',
  ]);
  assert.deepEqual(
    session.view.messages.filter(({ lost }) => lost === undefined),
    [],
  );
  assert.ok(session.view.now > 150_000);
  assert.equal(app.player.now, session.view.now);
  await move(() => scenes.goTo(7));
  assert.equal(app.player.now, 0);
});

test('a write is told up to its answer, and one that the store refuses as refused', async () => {
  const { act } = await openCalm();
  const start = (value) => [`Client 1 asks n1 to store x=${value}.`, `n1 appends x=${value} to its log.`];
  const end = 'n1 leads, and all logs are equal.';
  assert.deepEqual(await act('put c1 x 7 to n1'), [
    ...start(7),
    'A majority stores x=7, so n1 commits it.',
    'Client 1 hears that x=7 is stored.',
    end,
  ]);
  assert.deepEqual(await act('put c1 x 8 to n1'), [
    ...start(8),
    'n1 commits x=8, but its store refuses it: x already has a value.',
    'Client 1 hears that x=8 was refused: x already has a value.',
    end,
  ]);
});

test('where the cluster cannot become calm, the last scene says why', async () => {
  const { scenes, act } = await openCalm();
  assert.equal((await act('isolate n5')).at(-1), 'n1 leads, while n5 asks for votes in vain.');
  await act('crash n5');
  await act('crash n4');
  assert.equal(
    (await act('crash n3')).at(-1),
    'Only 2 of 5 servers are running: no majority, so nothing can be committed.',
  );
  assert.equal((await act('put c1 x 1 to n1')).at(-1), 'n1 reaches only 2 of 5 servers, so it can’t commit x=1.');
  assert.equal(scenes.current.ending, 'stuck');
  assert.ok((await act('restart n3')).includes('Client 1 hears that x=1 is stored.'));
  assert.equal((await act('traffic on')).length, 1 + 20);
  assert.deepEqual([scenes.current.ending, scenes.current.bound], ['busy', 20]);
});

test('an action in the middle of a story ends its script, also in a link, and Undo brings it back', async () => {
  const { app, session, scenes, source, act, move } = await openStage(textOf('leader_crash'));
  await move(() => scenes.next());
  assert.deepEqual(await act('crash n3'), ['n3 crashes.', 'n1 leads with 2 of 3 servers, which is still a majority.']);
  const shared = await openShared(session);
  assert.deepEqual([shared.session.view.hash, shared.session.notice], [session.view.hash, undefined]);
  assert.equal(shared.scenes.current.sentence, scenes.current.sentence);
  app.run('undo');
  await source.whenReady();
  await move(() => scenes.next());
  assert.deepEqual([scenes.number, scenes.current.sentence], [3, 'The leader crashes.']);
});

test('the reader can act meanwhile, and the same steps give the same run without a stage', async () => {
  const one = await openCalm();
  const other = await openCalm();
  for (const { app, scenes, source, move } of [one, other]) {
    app.apply('caption', 'crash n1');
    await source.whenReady();
    await move(() => scenes.next());
  }
  const { id } = one.session.view.nodes.find(({ node }) => node.mark === 'seeking');
  const [, ...sentences] = await one.act(`crash ${id}`);
  assert.match(sentences.at(-1), /leads with 3 of 5 servers/);
  assert.equal(one.session.branches().length, 1);
  other.session.apply(`crash ${id}`);
  assert.deepEqual(playOut(other.session), { isCalm: true, sentences });
  assert.equal(other.session.view.hash, one.session.view.hash);
});

test('a step right after an action does not skip its scene', async () => {
  const { app, scenes, act } = await openCalm();
  await act('crash n5');
  app.apply('caption', 'restart n5');
  await scenes.next();
  assert.equal(scenes.current.sentence, 'n5 restarts with what is on its disk.');
});

test('a calm cluster goes on with one round of heartbeats at a time, in the same scene', async () => {
  const { scenes, act, move } = await openCalm();
  await act('crash n5');
  const { number, current } = scenes;
  for (const round of [1, 2]) {
    assert.ok(scenes.canIdle);
    await move(() => scenes.idle());
    assert.deepEqual([scenes.number, scenes.current.sentence], [number, current.sentence]);
    assert.equal(scenes.current.to - current.to, round * (1 + 4 + 3));
  }
});

test('the stage tells what has happened in the Lab, also on another branch', async () => {
  const { app, session, scenes, source, move } = await openStage(textOf('leader_crash'));
  await move(() => scenes.goTo(3));
  source.isVisible = false;
  // As many steps as before, but other ones.
  await app.seekStep(session.view.steps - 1);
  app.apply('caption', 'crash n2');
  source.isVisible = true;
  await source.whenReady();
  assert.deepEqual([scenes.number, scenes.current.sentence], [3, 'n2 crashes.']);
});

test('a counterexample is told in scenes up to its violation, wherever it opens', async () => {
  const first = await openStage(textOf('older_disk').replace(/^(?:say|note|expect) .*\n/gm, ''));
  await first.move(() => first.scenes.goTo(100));
  const last = await openShared(first.session);
  for (const { scenes } of [first, last]) {
    assert.ok(scenes.number >= 6);
    assert.match(scenes.current.sentence, /^A guarantee is broken: .*n1.*term 1/);
    if (isTranslated('de', ...CAPTIONS)) {
      assert.match(
        inGerman(scenes.current),
        /^Die Garantie „[a-z ]+“ ist verletzt: n1 und n3 führen beide Amtszeit 1\.$/,
      );
    }
  }
  await last.move(() => last.scenes.goTo(1));
  assert.equal(last.scenes.current.sentence, 'n2’s disk is backed up.');
});

test('an action plays its consequences also where a scene ends after its last step', async () => {
  const { act } = await openStage(`num_nodes = 3\nscript = '''\nsay "Time passes."\ntimeout n1\nat 249ms\n'''`);
  assert.match((await act('crash n1')).at(-1), /leads with 2 of 3 servers/);
});

const openWith = async (settings, script = 'timeout n1\nsettle') => {
  const stage = await openStage(`${settings}\nscript = '''\n${script}\n'''`);
  await stage.move(() => stage.scenes.goTo(100));
  return stage;
};

test('a bug that wins or commits without a majority is not told as a majority', async () => {
  const { act } = await openWith('num_nodes = 4\nbug = "half_quorum"');
  const told = (await act('partition n1 n2 | n3 n4')).join('\n');
  assert.match(told, /^Bug: n[34] leads term \d with too few votes\./m);
  assert.doesNotMatch(told, /A majority/);
  const { scenes, source, app, move } = await openWith('num_nodes = 4\nbug = "half_quorum"');
  for (const step of ['crash n3', 'crash n4', 'put c1 x 1 to n1']) app.apply('caption', step);
  await source.whenReady();
  for (let count = 0; count < 5 && !/commits/.test(scenes.current.sentence); count += 1)
    await move(() => scenes.next());
  assert.match(scenes.current.sentence, /n1 commits x=1 with too few copies/);
});

test('the sides of a partition include the nodes that its step does not name', async () => {
  const { session, scenes, source, app } = await openCalm();
  for (const [groups, sentence] of [
    ['n1 | n2 | n3', 'The network splits into 4 parts.'],
    ['n1 | n2', 'The network splits into 3 parts.'],
    ['n1 n2 n3', 'The network splits: n4 and n5 cannot reach n1, n2 and n3.'],
    ['n1 n2 n3 n4 n5', 'All servers can reach each other.'],
  ]) {
    app.apply('caption', `partition ${groups}`);
    await source.whenReady();
    assert.equal(scenes.current.sentence, sentence);
    assertReadable(scenes.current);
  }
  session.close();
});

test('Multi-Paxos is stuck without a majority of its acceptors', async () => {
  const { scenes, act } = await openWith('protocol = "multi_paxos"', 'put c1 x 1\nat 2s');
  await act('crash n1');
  if (isTranslated('de', ...CAPTIONS)) {
    assert.equal(inGerman(scenes.current), 'Leader 1 führt und erreicht 4 der anderen Server.');
  }
  const last = (await act('crash n2')).at(-1);
  assert.equal(last, 'No server can reach a majority of the acceptors, so nothing can be chosen.');
  assert.equal(scenes.current.ending, 'stuck');
  assert.match((await act('put c1 y 2')).at(-1), /of the acceptors, so client 1 must wait/);
});

test('a sentence waits for the step that it tells, and until then nothing false stands there', async () => {
  const { scenes, move } = await openStage(textOf('joint_consensus'));
  while (!scenes.isOver) {
    const last = scenes.current;
    await move(() => scenes.next());
    const { sentence, frames, cue } = scenes.current;
    const at = (index, words) => contradictions({ ...words, frames: frames.slice(0, index + 1) });
    assert.deepEqual(at(cue, { sentence }), []);
    if (/^A majority votes/.test(sentence)) assert.notDeepEqual(at(cue - 1, { sentence }), []);
    const before = wordsBefore(scenes.current, last);
    assert.equal(before === last, !last.isState);
    assert.deepEqual(at(cue - 1, before), []);
  }
});

test('an action has its sentence at once, and a state is not kept until the next one', async () => {
  const { app, scenes, source, act, move } = await openCalm();
  app.apply('caption', 'crash n5');
  await source.whenReady();
  assert.equal(scenes.current.cue, undefined);
  await act('crash n4');
  const state = { ...scenes.current, sentence: 'n1 leads.' };
  await act('crash n1');
  await move(() => scenes.goTo(scenes.numberAt(state.to) + 2));
  const before = wordsBefore(scenes.current, { ...state, to: scenes.current.from });
  assert.match(before.sentence, /^Only 2 of 5 servers are running/);
});

test('writes in a row say that they wait, have different keys, and are told by their answers', async () => {
  const { scenes, source, act } = await openCalm();
  for (let i = 0; i < 2; i += 1) {
    scenes.write('n1');
    await source.whenReady();
  }
  assertReadable(scenes.current);
  assert.deepEqual(await act(() => scenes.write('n1')), [
    'Client 1 sends one request at a time, so c=3 must wait.',
    'All 3 waiting writes are stored and answered.',
    'n1 leads, and all logs are equal.',
  ]);
  assert.deepEqual(
    scenes.app.session.view.nodes[0].node.store.filter(([key]) => 'abc'.includes(key)),
    Object.entries({ a: '1', b: '2', c: '3' }),
  );
  scenes.write('n1');
  await source.whenReady();
  assert.deepEqual(await act(() => scenes.write('n1')), [
    'Client 1 sends one request at a time, so e=5 must wait.',
    'Client 1 hears that d=4 is stored. One more request is waiting.',
    'Client 1 hears that e=5 is stored.',
    'n1 leads, and all logs are equal.',
  ]);
});

test('a single server has no majority and no votes, and nothing is committed twice', async () => {
  const { act } = await openStage(textOf('task_one_server'));
  assert.deepEqual((await act('restart n1')).slice(1), [
    'n1 needs no other server, so it leads term 2.',
    'n1 needs no other server to commit a read of x.',
    'Client 2 hears that x is 1.',
  ]);
});

test('after a change of members, only new entries and members count', async () => {
  const { scenes, move } = await openStage(textOf('joint_consensus'));
  await move(() => scenes.goTo(15));
  assert.equal(scenes.current.sentence, 'A majority stores the no-op, so n3 commits it.');
  await move(() => scenes.goTo(100));
  await move(() => scenes.next());
  assert.equal(scenes.current.sentence, 'n3 leads and can reach all other members.');
});

test('after the end of a story, a scene has only its number', async () => {
  const { scenes, move } = await openCalm();
  assert.equal(knownTotal(scenes), scenes.number);
  await move(() => scenes.next());
  assert.equal(knownTotal(scenes), undefined);
});
