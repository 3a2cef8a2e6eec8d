// A recorded story: its captions are true, its file plays the same scenes, and no change loses anything.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { Draft } from '../teaching/recorder/draft.js';
import { offerActions, offerWrite, writeStep } from '../teaching/recorder/offers.js';
import { storyDrafts } from '../teaching/recorder/storage.js';
import { MAX_SCENES, newStory } from '../teaching/recorder/story-file.js';
import { Scenes } from '../views/story/scenes.js';
import { recorderTexts } from '../teaching/recorder/texts.js';
import { useTranslation } from '../core/texts/catalogs.js';
import { fakeStorage, useStorage, useTab } from './fake-storage.js';
import { wasm } from './packages.js';

await useTranslation('de');
const words = recorderTexts('en');
const newSession = () => new Session(wasm, {});

/** A step that ends in `!` holds time. */
async function record(steps, servers = 5, tag = 'en') {
  useStorage();
  useTab();
  const draft = new Draft(newSession(), { tag, translate: (text) => text }, storyDrafts());
  await draft.open(newStory(servers));
  for (const step of steps)
    assert.equal(await draft.add({ step: step.replace('!', ''), isHeld: step.endsWith('!') }), undefined, step);
  return draft;
}

const captionsOf = (draft) => draft.played.map((_, at) => draft.captionOf(at));
const stepsOf = (draft) => draft.story.scenes.map(({ step }) => step).slice(1);

/**
 * Opens the file as the command line does, and compares each scene.
 *
 * @returns its questions
 */
async function playFile(draft) {
  const session = newSession();
  assert.equal(await session.open(draft.text), undefined);
  assert.equal(session.notice, undefined);
  assert.equal(session.scenario.title, draft.title);
  const scenes = new Scenes(session);
  const questions = [];
  for (const [at, { refusal, frames }] of draft.played.entries()) {
    if (refusal) continue;
    assert.equal(await scenes.next(), undefined);
    assert.equal(scenes.current.sentence, draft.captionOf(at));
    const shown = (list) => list.map(({ step, nodes, clients, cuts }) => ({ step, nodes, clients, cuts }));
    assert.deepEqual(shown(scenes.current.frames), shown(frames), `scene ${at + 1}`);
    questions.push(await scenes.question());
  }
  assert.ok(scenes.isOver);
  return questions.filter(Boolean);
}

test('each action becomes a scene whose caption says what has come of it', async () => {
  const draft = await record([
    'put c1 x 1 to n1',
    'partition n1 n2 | n3 n4 n5',
    'put c1 x 2 to n3',
    'heal',
    'get c2 x',
  ]);
  const leader = draft.played[2].view.nodes.slice(2).find(({ node }) => node.mark === 'crown');
  assert.deepEqual(captionsOf(draft), [
    'n1 leads these 5 servers.',
    'A client writes x=1. The entry is committed.',
    `The network splits: n1 and n2 cannot reach n3, n4 and n5. ${leader.id} wins term ${leader.node.epoch.number}.`,
    'A client writes x=2. The entry is committed.',
    'The network heals. n1 steps down. n1 and n2 catch up.',
    'A client reads x. It gets 2.',
  ]);
  await playFile(draft);
});

test('without a majority nothing is promised, and held time shows only the action', async () => {
  const draft = await record(['crash n2', 'crash n3', 'put c1 x 1 to n1', 'crash n1!', '', 'resume'], 3);
  assert.deepEqual(captionsOf(draft).slice(1, 6), [
    'n2 crashes. n1 still leads.',
    'n3 crashes. n1 still leads, but can’t reach a majority.',
    'A client writes x=1. It has no answer yet.',
    'The leader n1 crashes.',
    'Time passes. No server leads.',
  ]);
  await playFile(draft);
});

test('a scene ends before it is too long for the stage, and the next one goes on', async () => {
  const retried = await record(['isolate n1', 'put c1 x 1 to n1'], 3);
  assert.match(retried.captionOf(2), /^A client writes x=1\. n1 cannot commit it, but n[23] does\.$/);
  const draft = await record(['isolate n1', 'put c1 x 1 to n1'], 7);
  assert.equal(draft.captionOf(2), 'A client writes x=1. It has no answer yet.');
  while (draft.played.at(-1).view.committed === 0) assert.equal(await draft.add({ step: '' }), undefined);
  assert.equal(captionsOf(draft).at(-1), 'Time passes. x=1 is committed.');
  await playFile(draft);
});

test('whatever the buttons offer can be recorded, in both languages', async () => {
  for (const [tag, servers] of [
    ['en', 7],
    ['de', 4],
  ]) {
    const draft = await record([], servers, tag);
    for (let turn = 0, seed = servers; turn < 6; turn += 1) {
      const { view } = draft.played.at(-1);
      const steps = [...offerActions(view, words).flatMap(({ step }) => step ?? [])];
      steps.push(writeStep(offerWrite(draft.played), view));
      seed = (seed * 75 + 74) % 65537;
      assert.equal(await draft.add({ step: steps[seed % steps.length] }), undefined);
    }
    assert.doesNotMatch(draft.text, /undefined/);
    await playFile(draft);
  }
  assert.equal(writeStep('x = 1 2', (await record([])).played[0].view), undefined);
});

test('a caption, a question and a title stay text, also when the file is continued', async () => {
  const draft = await record(['crash n1']);
  for (const [typed, text = typed] of [
    ['She said "no" # twice \\o/ \\'],
    [`''' and """ end strings'`],
    ['<img src=x> &amp; 🎉'],
    [' two\nlines\u2028\u0085\u001b"\ncrash n2 \ud83d', 'two lines " crash n2'],
  ]) {
    draft.setCaption(typed);
    draft.setTitle(typed);
    draft.setQuestion({ text: typed, condition: 'now electable ?' });
    assert.deepEqual([draft.captionOf(1), draft.title], [text, text]);
    const [question] = await playFile(draft);
    assert.equal(question.text.replace(/[“”]/g, '"'), text);
    const other = await record([]);
    assert.ok(await other.openFile(draft.text));
    assert.equal(other.text, draft.text);
    assert.equal(other.story.scenes[0].caption, undefined);
  }
  draft.setCaption(' ');
  assert.equal(draft.captionOf(1), draft.played[1].caption);
});

test('a file names the current format, and is continued in each format that the recorder has written', async () => {
  const draft = await record(['crash n1']);
  const { text } = draft;
  const current = Number(/^format = (\d+)\n/.exec(new wasm.Playground({}).script())[1]);
  assert.ok(text.startsWith(`format = ${current}\n`));
  const newest = Number(/^format = (\d+)\n/.exec(wasm.tidy_scenario('script = "point server n1"'))[1]);
  for (let format = 1; format <= newest + 1; format += 1) {
    const isContinued = await draft.openFile(text.replace(/\d+/, format));
    assert.equal(isContinued, format >= 4 && format <= newest, `format ${format}`);
  }
});

test('`point` lines stay in their places through changes, and give the file their format', async () => {
  const draft = await record(['crash n1']);
  const pointing = draft.text
    .replace('format = 7', 'format = 8')
    .replace('crash n1\n', 'point server n1\ncrash n1\npoint server n2\n')
    .replace(/ms\n/, 'ms\npoint stores n2 n3\npoint commitIndex n2\n');
  assert.ok(await draft.openFile(pointing));
  assert.equal(draft.text, pointing);

  draft.setCaption('Look.');
  await draft.add({ step: 'restart n1' });
  await playFile(draft);
  const pointLines = (text) => text.match(/^point .*/gm);
  assert.deepEqual(pointLines(draft.text), pointLines(pointing));
  assert.equal(await draft.openFile(pointing.replace('point stores', 'at 9s point stores')), false);
});

test('a file is continued only if nothing of it would be lost', async () => {
  const draft = await record(['crash n1']);
  const { text } = draft;
  const changes = [
    ['noop = false', 'noop = false\nseed = 2'],
    ['crash n1\n', 'crash n1\ncrash n2\n'],
    ['crash n1\n', 'settle\n'],
    [/at \S+ms/, 'at 9000ms'],
    ['num_nodes = 5', 'num_nodes = 99'],
    [/^/, 'no TOML'],
  ];
  for (const [from, to] of changes) assert.equal(await draft.openFile(text.replace(from, to)), false, to);
  assert.equal(draft.text, text);
});

test('after a scene is removed the later ones play again, and one that cannot is kept', async () => {
  const draft = await record(['crash n1', 'put c1 x 1', 'restart n1', 'crash n1']);
  draft.setCaption('Only a follower.');
  const { text } = draft;
  await draft.remove(1);
  assert.deepEqual(stepsOf(draft), ['put c1 x 1', 'restart n1', 'crash n1']);
  assert.match(draft.played[2].refusal, /n1/);
  assert.deepEqual([draft.captionOf(3), draft.isOutdated(3)], ['Only a follower.', true]);
  assert.doesNotMatch(draft.text, /restart/);
  await playFile(draft);

  // An action before it makes it possible again.
  assert.equal(await draft.add({ step: 'crash n1' }, true), undefined);
  assert.ok(draft.played.every(({ refusal }) => !refusal));
  await playFile(draft);
  await draft.travel('undo');
  await draft.travel('undo');
  assert.equal(draft.text, text);
});

test('an action in an earlier scene replaces the later ones, unless it is refused', async () => {
  const draft = await record(['crash n2', 'crash n3']);
  draft.current = 1;
  assert.match(await draft.add({ step: 'crash n2' }), /n2/);
  assert.deepEqual(stepsOf(draft), ['crash n2', 'crash n3']);
  await draft.add({ step: 'restart n2' });
  assert.deepEqual(stepsOf(draft), ['crash n2', 'restart n2']);
  await playFile(draft);
  for (const typed of ['M', 'Mine']) draft.setCaption(typed);
  await draft.travel('undo');
  assert.equal(draft.story.scenes[2].caption, undefined);
  await draft.open({ ...newStory(3), scenes: Array(MAX_SCENES).fill({ step: '', isHeld: true }) });
  assert.match(await draft.add({ step: '' }), /at most 50 scenes/);
});

test('each question that is offered has the same answer in the file', async () => {
  const draft = await record(['put c1 x 1 to n1', 'put c1 y 2 to n1', 'crash n1!', 'timeout n3!', '']);
  const conditions = new Set();
  for (const at of [1, 4]) {
    draft.current = at;
    for (const { answer, ...question } of await draft.questions()) {
      draft.setQuestion(question);
      assert.deepEqual(await playFile(draft), [answer]);
      conditions.add(question.condition.replace(/\d/, ''));
    }
    draft.setQuestion(undefined);
  }
  assert.equal(conditions.size, 7);
  // A prediction waits for the scene that answers it.
  draft.current = 5;
  draft.setQuestion({ text: 'Who?', condition: 'leader ?' });
  assert.doesNotMatch(draft.text, /ask/);
  await draft.add({ step: 'restart n1' });
  assert.equal((await playFile(draft)).length, 1);
  // Without x=1, y=2 has another index.
  draft.current = 2;
  draft.setQuestion((await draft.questions()).find(({ entry }) => entry === 'y=2'));
  await draft.remove(1);
  assert.match(draft.text, /"Is y=2 committed now\?" now committed 1\n/);
  draft.setQuestion({ text: 'Is z=3 committed?', condition: 'now committed 1', entry: 'z=3' });
  assert.ok(draft.hasUnfitQuestion(1));
  assert.doesNotMatch(draft.text, /Is z=3/);
});

test('a question about the next commit follows the scenes before it', async () => {
  const draft = await record(['put c1 x 1 to n1', 'crash n2', 'put c1 y 2 to n1'], 3);
  draft.current = 2;
  draft.setQuestion({ text: 'Will it?', condition: 'committed 2' });
  await draft.remove(1);
  assert.equal(draft.hasUnfitQuestion(1), false);
  assert.match(draft.text, /ask "Will it\?" committed 1\n/);
});

test('a leader that is paused or replaced only believes that it leads', async () => {
  const last = async (steps) => captionsOf(await record(steps, 3)).at(-1);
  assert.equal(await last(['crash n2', 'pause n1']), 'n1 pauses. n1 still believes that it leads.');
  assert.equal(await last(['isolate n3']), 'n3 is cut off. n1 still leads.');
  assert.match(await last(['isolate n1', 'crash n2!', 'crash n3']), /n3 crashes\. n1 still believes that it leads\.$/);
});

test('a caption names the direction of a link, and all sides of a partition', async () => {
  const draft = await record(['cut n1->n2!', 'heal n1->n2!', 'partition n1 | n2!', 'partition n1 n2 n3!'], 3);
  assert.deepEqual(captionsOf(draft).slice(1), [
    'The link from n1 to n2 fails.',
    'The link from n1 to n2 heals.',
    'The network splits into 3 parts.',
    'The network heals.',
  ]);
});

test('a change of language outdates no caption', async () => {
  const draft = await record(['crash n2'], 3, 'de');
  draft.setCaption('Meiner.');
  const other = await record([]);
  await other.open(draft.story);
  assert.deepEqual([other.captionOf(1), other.isOutdated(1)], ['Meiner.', false]);
});

test('a story gets its captions in the language of its author, with the punctuation of that language', async () => {
  const draft = await record(['crash n1'], 5, 'zh-Hans');
  assert.doesNotMatch(draft.captionOf(1), /。 /);
  assert.ok(draft.text.includes(`say "${draft.captionOf(1)}"`));
  assert.equal(draft.played[1].english, 'The leader n1 crashes. n5 wins term 2.');
});

test('rewording the prewritten captions outdates no caption', async (context) => {
  const draft = await record(['crash n1']);
  draft.setCaption('Mine.');
  context.mock.method(words.outcomes, 'wins', ({ node }) => `${node} takes over.`);
  const later = await record([]);
  await later.open(JSON.parse(JSON.stringify(draft.story)));
  assert.match(later.played[1].caption, /takes over/);
  assert.deepEqual([later.captionOf(1), later.isOutdated(1)], ['Mine.', false]);
  assert.equal(later.story.scenes[1].caption.facts, 'leaderCrashes; wins n5 2', 'stored drafts rely on this form');
});

/** As the recorder stored it when it still compared sentences. */
const DRAFT_WITHOUT_FACTS =
  '{"title":"","servers":3,"scenes":[{"step":"","isHeld":true},{"step":"timeout n3","isHeld":false},' +
  '{"step":"timeout n2","isHeld":false,"caption":{"text":"The third term is n2’s.",' +
  '"replaces":"The election timer of n2 runs out. n2 wins term 3."}}],"format":1}';

test('a caption from an earlier release is outdated only once its scene changes', async () => {
  const draft = await record([]);
  await draft.open(JSON.parse(DRAFT_WITHOUT_FACTS));
  assert.deepEqual([draft.captionOf(2), draft.isOutdated(2)], ['The third term is n2’s.', false]);
  assert.equal(JSON.stringify(draft.story), DRAFT_WITHOUT_FACTS, 'the storage recognizes a story by its content');

  await draft.remove(1);
  assert.equal(draft.isOutdated(1), true);
  await draft.travel('undo');
  assert.equal(draft.isOutdated(2), false);

  for (const [step, isOutdated] of Object.entries({ 'put c1 x 1': false, 'timeout n1': true })) {
    draft.current = 1;
    await draft.add({ step }, true);
    assert.equal(draft.isOutdated(3), isOutdated, step);
    await draft.travel('undo');
  }
});

test('every change of a story is stored, and can be undone after a reload', async () => {
  const draft = await record(['crash n1', 'restart n1']);
  draft.setCaption('Mine.');
  const { text } = draft;
  await draft.remove(2);

  const drafts = storyDrafts();
  const reloaded = new Draft(newSession(), { tag: 'en', translate: (text) => text }, drafts);
  await reloaded.open(drafts.current);
  assert.deepEqual(stepsOf(reloaded), ['crash n1']);
  await reloaded.travel('undo');
  assert.deepEqual([reloaded.text, reloaded.current], [text, 2]);
  await reloaded.travel('redo');
  assert.deepEqual([stepsOf(reloaded), reloaded.current], [['crash n1'], 1]);
});

test('a story stays when another one is started, or opened from a file', async () => {
  const { text } = await record(['crash n3']);
  const draft = await record(['crash n1']);
  await draft.open(newStory(3));
  await draft.add({ step: 'crash n2' });
  assert.ok(await draft.openFile(text));
  const others = storyDrafts().others.map(({ value }) => value.scenes[1].step);
  assert.deepEqual(others, ['crash n2', 'crash n1']);
});

test('all stories of an earlier release become drafts, and each tab continues its own', () => {
  const story = (title) => JSON.stringify({ ...newStory(5), title, format: 1 });
  const key = 'raft-playground.story';
  const storage = useStorage({ [key]: story('A'), [`${key}.earlier`]: `[${story('B')},${story('C')}]` });
  const titlesInTab = (title) => {
    useTab(fakeStorage({ [key]: story(title) }));
    const { current, others } = storyDrafts();
    return [current, ...others.map(({ value }) => value)].map((each) => each.title).join('');
  };
  assert.equal(titlesInTab('A'), 'ABC');
  assert.equal(titlesInTab('C'), 'CAB');
  assert.deepEqual([storage.getItem(key), storage.length], [null, 3]);
});

test('an earlier story that cannot be read stays as it is', () => {
  for (const text of ['{', '{"scenes":[7]}', JSON.stringify({ ...newStory(5), format: 2 })]) {
    const storage = useStorage({ 'raft-playground.story': text });
    useTab();
    assert.equal(storyDrafts().current, undefined);
    assert.equal(storage.getItem('raft-playground.story'), text);
  }
});
