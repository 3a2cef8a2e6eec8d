// What a scene points at reaches its frames. The Rust tests check which pointers there are.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { packRecording } from '../../tools/bundle/pack-recording.mjs';
import { Session } from '../core/session/session.js';
import { tellRun } from '../teaching/lecture/told-run.js';
import { unpackRecording } from '../views/story/recording.js';
import { Scenes } from '../views/story/scenes.js';
import { wasm } from './packages.js';

const STORY = `num_nodes = 3
script = '''
say "n1 leads."
point server n1
timeout n1
settle
expect leader n1
point entry 1 on n2 n3
say "n1 knows of the copies."
point matchIndex leader
say "n2 crashes."
crash n2
'''`;
const SERVER = { kind: 'servers', nodes: ['n1'] };
const ENTRIES = { kind: 'entries', nodes: ['n2', 'n3'], first: 1, last: 1 };

async function open(text) {
  const session = new Session(wasm, {});
  assert.equal(await session.open(text), undefined);
  return { session, scenes: new Scenes(session) };
}

const pointersOf = ({ frames }) => frames.map(({ pointers }) => pointers);

test('a pointer shows from its line until its scene ends, live and in a recording', async () => {
  const { scenes } = await open(STORY);
  assert.equal(await scenes.goTo(3), undefined);
  const told = scenes.all.map(({ sentence, name, frames, notes }) => ({ sentence, name, frames, notes }));
  const [first, second, third] = told.map(pointersOf);
  assert.deepEqual(first, [...first.slice(1).map(() => [SERVER]), [SERVER, ENTRIES]]);
  assert.deepEqual(second, [[{ kind: 'matchIndex', nodes: ['n1'], indexes: { n2: 1, n3: 1 } }]]);
  assert.deepEqual(third, [undefined, undefined]);
  assert.deepEqual(told[0].notes, []);

  const recording = unpackRecording(JSON.parse(packRecording({ title: '', epoch: 'term', scenes: told })));
  assert.deepEqual(recording.scenes.map(pointersOf), [first, second, third]);
});

test('a link to the end of a scene has its pointers, and tidying keeps the lines', async () => {
  for (const story of [STORY, STORY.replace('settle', 'when same kv\nwhen commit n2 = 1\nwhen commit n3 = 1')]) {
    const { session, scenes } = await open(wasm.tidy_scenario(story));
    await scenes.next();
    const shared = await open(session.script());
    assert.equal(await shared.scenes.catchUp(), undefined);
    assert.deepEqual(pointersOf(shared.scenes.current).at(-1), [SERVER, ENTRIES]);
  }
});

test('a missing target is an error for the author, and the story goes on', async () => {
  const { scenes } = await open(STORY.replace('entry 1', 'entry 2'));
  assert.match(await scenes.next(), /`point entry 2 on n2 n3` failed: n2 has no entry 2 \(its log ends at 1\)/);
  assert.deepEqual(pointersOf(scenes.current).at(-1), [SERVER]);
  assert.equal(await scenes.goTo(3), undefined);
});

test('after a change in the Lab a missing target is no error, not even in a story that is made of the run', async () => {
  const { session } = await open(STORY);
  assert.equal(session.apply('crash n3'), undefined);
  await session.travel('scene');
  for (const text of [session.script(), await tellRun(wasm, session)]) {
    const { scenes } = await open(text);
    assert.equal((await scenes.catchUp()) ?? (await scenes.goTo(2)), undefined);
    assert.ok(scenes.all.flatMap(pointersOf).every((pointers = []) => pointers.length < 2));
  }
});

test('an automatic caption points from its cue on', async () => {
  const { session, scenes } = await open(STORY);
  await scenes.goTo(3);
  session.apply('put c1 x 1 to n1');
  await scenes.catchUp();
  while (scenes.current.event.kind !== 'committed' && !scenes.isSettled) await scenes.next();
  const { cue, frames } = scenes.current;
  const copies = [{ kind: 'entries', nodes: ['n1', 'n3'], first: 2, last: 2 }];
  assert.ok(cue > 1);
  assert.deepEqual(
    pointersOf(scenes.current),
    frames.map((_, at) => (at < cue ? undefined : copies)),
  );
});
