// What the lecture editor remembers between visits.

import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { readPreference, savePreference } from '../core/widgets/preferences.js';
import { Drafts } from '../teaching/lecture/drafts.js';
import { findUnmarkedQuestion } from '../teaching/lecture/lecture-file.js';
import { copyQuestion, exampleQuestion } from '../teaching/lecture/question-editor.js';
import { useStorage } from './fake-storage.js';
import { wasm } from './packages.js';

const file = (title) => `title = "${title}"\n[[part]]\nslide = "One"\n[[part]]\nslide = "Two"`;
const blank = (title) => ({ title, subtitle: '', end: '', part: [] });
const open = () => Drafts.open(file('Example'), wasm);
const titles = ({ current, previous }) => [current.title, previous?.title];

beforeEach(() => void useStorage({ 'raft-playground.lecture': file('Mine') }));

test('a new question has no correct choice, and survives a reload', async () => {
  const drafts = await open();
  drafts.edit(() => (drafts.current.part[1].question = [copyQuestion(exampleQuestion('en'))]));
  assert.deepEqual(findUnmarkedQuestion((await open()).current), { part: 1, question: 0 });
});

test('a lecture without parts and the draft that it replaced both survive a reload', async () => {
  const drafts = await open();
  drafts.switchTo(blank('Blank'));
  drafts.edit(() => (drafts.current.title = 'New'));
  const reloaded = await open();
  assert.deepEqual(titles(reloaded), ['New', 'Mine']);
  assert.equal(reloaded.discardedBy(reloaded.previous), undefined);
  reloaded.switchTo(reloaded.previous);
  assert.deepEqual(titles(await open()), ['Mine', 'New']);
  assert.equal(reloaded.discardedBy(blank('Third')).title, 'New');
});

test('a lecture that was never edited does not displace a draft', async () => {
  (await open()).switchTo(blank('First'));
  const drafts = await open();
  assert.equal(drafts.discardedBy(blank('Second')), undefined);
  drafts.switchTo(blank('Second'));
  assert.deepEqual(titles(drafts), ['Second', 'Mine']);
});

test('an earlier release can read the lecture and edit it', async () => {
  (await open()).switchTo(wasm.read_lecture(file('New')));
  assert.equal(wasm.read_lecture(readPreference('lecture')).title, 'New');
  savePreference('lecture', file('Edited there'));
  assert.deepEqual(titles(await open()), ['Edited there', 'Mine']);
});

test('the stored lecture stays if there is no room to set it aside', async (t) => {
  const drafts = await open();
  t.mock.method(localStorage, 'setItem').mock.mockImplementationOnce(() => {
    throw new Error('The storage is full.');
  });
  drafts.switchTo(blank('Blank'));
  assert.ok(drafts.hasFailedToStore);
  assert.deepEqual(titles(await open()), ['Mine', undefined]);
});
