import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Session } from '../../../../www/core/session/session.js';
import { loadPhoneLanguage } from '../../../../www/addons/room/phone-language.js';
import { PhonePoll } from '../../../../www/addons/room/phone-poll.js';
import { PhoneWrite } from '../../../../www/addons/room/phone-write.js';
import { codeIn } from '../../../../www/addons/room/room-code.js';
import { fileName } from '../../../../www/addons/room/take-home.js';
import { tellScene } from '../../../../www/addons/room/tell-scene.js';
import { problemOf } from '../../../../www/core/model/key-value-rules.js';
import { ENGLISH } from '../../../../www/core/texts/languages.js';
import { fakePage, settle } from './fake-room-server.js';
import { wasm } from '../../../../www/test/packages.js';
import { CAPTIONS, isTranslated } from '../../../../www/test/translated.js';

const OPEN = { id: 1, phase: 'open', text: 'Who?', kind: 'nodes', choices: ['n1', 'n2', 'n3'] };
const room = (more) => ({ type: 'room', poll: { ...OPEN, ...more } });

function openPoll(t, more) {
  const page = fakePage(t);
  const connection = page.connect({ onChange: () => poll.update() });
  const poll = new PhonePoll(connection, () => poll.update());
  page.socket.greet();
  page.socket.push(room(more));
  const confirm = () => {
    page.socket.push({ type: 'you', answer: page.socket.sent.at(-1).choices });
    page.socket.reply();
    return settle();
  };
  return { page, poll, confirm, status: () => poll.status(ENGLISH).text };
}

test('quick taps become one more answer, which has arrived only when the room server says so', async (t) => {
  const { page, poll, confirm, status } = openPoll(t);
  for (const id of ['n3', 'n2', 'n1', 'n2', 'c1']) poll.choose(id);
  await confirm();
  assert.equal(status(), 'Sending…');
  await confirm();
  assert.match(status(), /has arrived/);
  poll.choose();
  assert.deepEqual(
    page.socket.sent.map(({ choices }) => choices),
    [['n3'], ['n1', 'n3'], []],
  );
});

test('a double tap leaves no answer, and not the answer "None"', async (t) => {
  const { page, poll, confirm, status } = openPoll(t);
  for (const id of ['n3', 'n3']) poll.choose(id);
  await confirm();
  assert.equal(poll.chosen, undefined);
  await confirm();
  assert.deepEqual(
    page.socket.sent.map(({ choices }) => choices),
    [['n3'], undefined],
  );
  assert.equal(status(), 'Tap all that apply.');
});

test('a second vote begins afresh, and a question with one right choice takes one', (t) => {
  const own = { kind: 'one', choices: ['A', 'B'] };
  const { page, poll, status } = openPoll(t, own);
  for (const id of ['A', 'B']) poll.choose(id);
  assert.deepEqual(poll.chosen, ['B']);
  page.socket.push(room({ ...own, id: 2, vote: 2 }));
  assert.deepEqual(
    [poll.chosen, status()],
    [undefined, 'Discuss it with your neighbors, then vote again. Tap your answer.'],
  );
});

test('yes takes the place of no, and a second tap keeps it', (t) => {
  const { poll } = openPoll(t, { kind: 'yes-no', choices: ['yes', 'no'] });
  for (const id of ['no', 'yes', 'yes']) poll.choose(id);
  assert.deepEqual(poll.chosen, ['yes']);
});

test('an answer that is lost with the connection is sent again', async (t) => {
  const { page, poll, confirm, status } = openPoll(t);
  poll.choose('n2');
  page.socket.onclose();
  await settle();
  assert.match(status(), /Not sent yet/);
  page.wait(500);
  page.socket.greet();
  await confirm();
  assert.deepEqual([poll.chosen, status()], [['n2'], '✓ Your answer has arrived. You can still change it.']);
});

test('a late or refused answer does not look counted, and does not go to the next poll', async (t) => {
  const { page, poll, status } = openPoll(t);
  poll.choose('n2');
  page.socket.reply({ error: 'the disk is full' });
  await settle();
  assert.deepEqual([poll.chosen, status()], [undefined, 'Your choice was not counted: the disk is full.']);
  poll.choose('n2');
  page.socket.push(room({ phase: 'closed' }));
  page.socket.reply({ error: 'this question is closed' });
  await settle();
  assert.deepEqual([poll.chosen, status()], [undefined, 'Your answer did not arrive in time.']);
  page.socket.push(room({ id: 2 }));
  assert.deepEqual([page.socket.sent.length, status()], [2, 'Tap all that apply.']);
});

test('the verdict is about the answer that the room server has', (t) => {
  const choices = OPEN.choices.map((id) => ({ id, is_right: id === 'n1', reason: '' }));
  const { page, poll, status } = openPoll(t, { phase: 'revealed', graded: { kind: 'nodes', choices } });
  assert.equal(status(), 'You did not answer.');
  page.socket.push({ type: 'you', answer: ['n2'] });
  assert.deepEqual([status(), ...poll.ticks.values()], ['Not quite.', 'missed', 'wrong', 'open']);
  page.socket.push({ type: 'you', answer: ['n1'] });
  poll.choose('n3');
  assert.equal(status(), 'Right.');
});

test('a code can be typed in lowercase, with spaces or in full width', () => {
  for (const text of ['RKMD', ' rk-md ', 'ＲＫＭＤ', 'ｒｋ　ｍｄ']) assert.equal(codeIn(text), 'RKMD', text);
  assert.equal(codeIn(null), '');
});

test('a word is checked by the rules of the room server', () => {
  const words = ['“x”', '<b>', 'ä'.repeat(32), 'ä'.repeat(33), '', 'a\u00a0b', 'a\u202e', 'a\u0085', '\ud800'];
  const problems = [undefined, undefined, undefined, 'long', 'empty', 'spaces', 'hidden', 'hidden', 'hidden'];
  assert.deepEqual(words.map(problemOf), problems);
});

test('a write tells its place, its client and its answer, and marks the client until that goes to somebody else', () => {
  const connection = {};
  const write = new PhoneWrite(connection, () => {});
  const show = (id, more, isMoving = false) => {
    Object.assign(connection, { scene: { id }, you: { write: { key: 'x', value: '1', ...more } } });
    return [write.status(ENGLISH, { isMoving }).text, write.look(ENGLISH) !== undefined];
  };
  const done = { client: 'c4', answer: 'OK', isOk: true };
  assert.deepEqual(show(1, { place: 12 }), ['x=1 is number 12 in the queue.', false]);
  assert.deepEqual(show(2, { client: 'c4' }), ['You are client 4, and wait for the answer to x=1.', true]);
  assert.match(show(2, done, true)[0], /wait for the answer/);
  assert.deepEqual(show(2, done), ['✓ The cluster has answered x=1 with OK.', true]);
  assert.equal(show(3, done)[1], false);
  const noAnswer = { client: 'c4', answer: 'no answer', phrase: { kind: 'no-answer', values: {} }, isOk: false };
  assert.match(show(3, noAnswer)[0], /may or may not be committed/);
});

test('a write whose reply was lost is followed once the room server tells of it', async (t) => {
  const page = fakePage(t);
  const write = new PhoneWrite(page.connect(), () => {});
  page.socket.greet();
  const submitted = write.submit({ elements: { namedItem: () => ({ value: 'x' }) } });
  page.socket.onclose();
  await submitted;
  assert.match(write.status(ENGLISH, { isMoving: false }).text, /before the server replied/);
  page.wait(500);
  page.socket.greet();
  page.socket.push({ type: 'you', write: { key: 'x', value: 'x', place: 3 } });
  assert.equal(write.status(ENGLISH, { isMoving: false }).text, 'x=x is number 3 in the queue.');
});

test('a file to take home is named with its room and the date of its user', () => {
  assert.equal(fileName('KQ7M', 'part-2', new Date(2026, 3, 1, 23, 59)), 'raft-KQ7M-2026-04-01-part-2.toml');
});

test('a scene without a sentence tells its event, or else how things stand', async () => {
  const session = new Session(wasm, {});
  assert.equal(session.apply('crash n1'), undefined);
  const before = session.view;
  assert.equal(session.apply('crash n2'), undefined);
  const { narration } = session.query((core) => core.cut_action(before.steps, before.event_count));
  // A room server counts the steps of the run, and the stage the frames of the scene.
  const scene = { views: [before, session.view], narration: { ...narration, cue: session.view.steps } };
  session.close();
  const told = tellScene(scene);
  assert.deepEqual([told.sentence, told.cue], ['n2 crashes.', 1]);
  if (isTranslated('de', ...CAPTIONS)) {
    assert.match((await loadPhoneLanguage('de')).translate(told.sentence, told.event), /^n2 stürzt ab/);
  }
  const saying = { kind: 'nobody-leads', values: {}, text: '' };
  assert.equal(tellScene({ ...scene, narration: { saying } }).sentence, 'There is no leader at the moment.');
  assert.deepEqual(tellScene({ views: scene.views, sentence: 'Look.' }), { sentence: 'Look.' });
});

test('a phone fetches the German of its lecture, this story and the next, and again after a failure', async (t) => {
  const fetch = t.mock.method(globalThis, 'fetch', async (path) => new Response(readFileSync(`dist/room/${path}`)));
  fetch.mock.mockImplementationOnce(() => Promise.reject(new TypeError('offline')));
  const parts = ['one_server', 'election', 'replication', 'partition'].map((story) => ({ story }));
  const language = await loadPhoneLanguage('de', () => {});
  language.loadStories({ title: 'Raft in ten minutes', parts, part: 1 });
  await settle();
  language.loadStories({ title: 'Raft in ten minutes', parts, part: 1 });
  assert.deepEqual(
    fetch.mock.calls.map(({ arguments: [path] }) => path),
    ['ten_minutes', 'election', 'replication', 'ten_minutes'].map((name) => `./stories-de/${name}.json`),
  );

  // A renamed copy of a built-in lecture can have the slides of any.
  fetch.mock.resetCalls();
  language.loadStories({ title: 'Week 5', parts, part: 1 });
  assert.deepEqual(
    fetch.mock.calls.map(({ arguments: [path] }) => path),
    ['in_practice', 'how_raft_works', 'building_on_raft'].map((name) => `./stories-de/${name}.json`),
  );
});
