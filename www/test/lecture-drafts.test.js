// What the lecture editor remembers between visits.

import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { checksum } from '../core/session/saved-session.js';
import { readPreference, savePreference } from '../core/widgets/preferences.js';
import { adoptEarlierLectures, findDraftOf, lectureDrafts } from '../teaching/lecture/drafts.js';
import { findUnmarkedQuestion, writeLecture } from '../teaching/lecture/lecture-file.js';
import { copyQuestion, exampleQuestion } from '../teaching/lecture/question-editor.js';
import { useStorage, useTab } from './fake-storage.js';
import { wasm } from './packages.js';

const file = (title) => `title = "${title}"\n[[part]]\nslide = "One"\n[[part]]\nslide = "Two"`;
const blank = (title) => ({ title, subtitle: '', end: '', part: [] });
const titles = ({ current, others }) =>
  [current, ...others.map(({ value }) => value)].map(({ lecture }) => lecture.title);

async function openInNewTab() {
  useTab();
  const drafts = lectureDrafts();
  await adoptEarlierLectures(drafts, wasm, 'en');
  return drafts;
}

beforeEach(() => void useStorage({ 'raft-playground.lecture': file('Mine') }));

test('a new question has no correct choice, and is still there on the next visit', async () => {
  const drafts = await openInNewTab();
  const { lecture } = drafts.current;
  lecture.part[1].question = [copyQuestion(exampleQuestion('en'))];
  drafts.change({ lecture });
  assert.deepEqual(findUnmarkedQuestion((await openInNewTab()).current.lecture), { part: 1, question: 0 });
});

test('a lecture without parts and the draft that it replaced both stay', async () => {
  const drafts = await openInNewTab();
  drafts.open({ lecture: blank('Blank') });
  drafts.change({ lecture: blank('New') });
  assert.deepEqual(titles(await openInNewTab()), ['New', 'Mine']);
});

test('a lecture file leads to the draft that it was written from, or that was made of it', async () => {
  const drafts = await openInNewTab();
  const written = writeLecture(drafts.current.lecture);
  drafts.open({ lecture: blank('Blank') });
  drafts.change({ lecture: blank('Edited'), origin: checksum(file('Shipped')) });
  const found = [written, file('Shipped'), file('Other')].map((text) => findDraftOf(drafts, text)?.lecture.title);
  assert.deepEqual(found, ['Mine', 'Edited', undefined]);
});

test('an earlier lecture file counts beside the JSON if it was edited later', async () => {
  const state = { current: blank('Current'), previous: blank('Previous'), text: file('Current') };
  savePreference('lecture-drafts', JSON.stringify(state));
  assert.deepEqual(titles(await openInNewTab()), ['Mine', 'Current', 'Previous']);
});

test('an earlier lecture opens and stays if there is no room to move it', async () => {
  localStorage.room = 0;
  const drafts = await openInNewTab();
  assert.deepEqual([titles(drafts), drafts.notice], [['Mine'], 'notStored']);
  assert.equal(readPreference('lecture'), file('Mine'));
});

test('an earlier lecture that cannot be read stays', async () => {
  savePreference('lecture', 'format = 4');
  assert.equal((await openInNewTab()).current, undefined);
  assert.equal(readPreference('lecture'), 'format = 4');
});
