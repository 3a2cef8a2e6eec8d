// What every editor remembers: over reloads, between tabs, and when the storage is full.

import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { Drafts } from '../core/drafts/drafts.js';
import { useStorage, useTab } from './fake-storage.js';

const load = () => new Drafts('logs', (value) => typeof value === 'string');
const textsOf = ({ current, others }) => [current, ...others.map(({ value }) => value)];

function openInNewTab() {
  useTab();
  return load();
}

beforeEach(() => {
  useStorage();
  useTab();
});

test('only what was edited is stored, and a draft takes one key however often it changes', () => {
  const drafts = load();
  drafts.open('example');
  assert.equal(localStorage.length, 0);
  for (const text of ['a', 'ab', 'abc']) drafts.change(text);
  assert.deepEqual([textsOf(openInNewTab()), localStorage.length], [['abc'], 1]);
});

test('two tabs that change the same draft keep both versions, and each reloads its own', () => {
  const olderTab = useTab();
  const older = load();
  older.change('both');
  const newerTab = useTab();
  const newer = load();
  newer.change('both, newer');
  assert.deepEqual([older.notice, newer.notice], ['otherTab', undefined]);

  useTab(olderTab);
  older.change('both, older');
  assert.equal(older.notice, 'otherTab');
  assert.deepEqual(textsOf(load()), ['both, older', 'both, newer']);
  useTab(newerTab);
  assert.deepEqual(textsOf(load()), ['both, newer', 'both, older']);
});

test('typing through the text of another draft leaves that draft alone', () => {
  const drafts = load();
  drafts.change('ab');
  drafts.open('');
  for (const text of ['a', 'ab', 'abc']) drafts.change(text, 'field');
  assert.deepEqual(textsOf(drafts), ['abc', 'ab']);
});

test('Undo takes back typing as a whole, but stops where a text was typed over', () => {
  const drafts = load();
  drafts.open('');
  for (const text of ['a long', 'a long sentencf', 'a long sentence', 'x', 'xy']) drafts.change(text, 'field');
  drafts.change('xyz', 'another field');
  const undone = [];
  while (drafts.canUndo) {
    drafts.undo();
    undone.push(drafts.current);
  }
  assert.deepEqual(undone, ['xy', 'a long sentence', '']);
});

test('Undo and Redo survive a reload, and cross from one draft to another without harming either', () => {
  const first = load();
  for (const text of ['a1', 'a2']) first.change(text);
  first.open('b1');
  first.change('b2');
  const seen = ['undo', 'undo', 'undo', 'redo', 'redo', 'redo'].map((direction) => {
    load()[direction]();
    return textsOf(load()).join(' ');
  });
  assert.deepEqual(seen, ['b1 a2', 'a2 b1', 'a1 b1', 'a2 b1', 'b1 a2', 'b2 a2']);
});

test('the history of a long draft stays small', () => {
  const drafts = load();
  for (let count = 0; count < 100; count += 1) drafts.change(`${count}`.padEnd(20_000));
  assert.ok([...sessionStorage.items.values()].join('').length < 300_000);
});

test('a deleted draft can be restored', () => {
  const drafts = load();
  drafts.change('mine');
  drafts.open('example');
  drafts.delete(drafts.others[0]);
  assert.equal(localStorage.length, 0);
  drafts.undelete(drafts.others[0]);
  assert.deepEqual([textsOf(drafts), textsOf(openInNewTab())], [['example', 'mine'], ['mine']]);
});

test('a full storage is reported, keeps the last saved version, and loses nothing on the page', () => {
  const drafts = load();
  drafts.change('saved');
  localStorage.room = 0;
  drafts.change('unsaved');
  assert.deepEqual([drafts.notice, load().current, load().notice], ['notStored', 'unsaved', 'notStored']);
  drafts.open('example');
  assert.deepEqual(textsOf(drafts).sort(), ['example', 'saved', 'unsaved']);

  localStorage.room = Infinity;
  drafts.open('unsaved');
  assert.deepEqual([drafts.notice, openInNewTab().current], [undefined, 'unsaved']);
});

test('a reload finds the last change even if the storage of the tab is full', () => {
  const drafts = load();
  drafts.change('old');
  sessionStorage.room = 0;
  drafts.change('new');
  assert.deepEqual(textsOf(load()), ['new']);
});

test('without any storage, editing and Undo still work', () => {
  const get = () => assert.fail('forbidden');
  for (const name of ['localStorage', 'sessionStorage']) {
    Object.defineProperty(globalThis, name, { get, configurable: true });
  }
  const drafts = load();
  for (const text of ['a', 'b']) drafts.change(text);
  drafts.undo();
  assert.deepEqual([drafts.current, drafts.notice], ['a', 'notStored']);
});

test('damaged drafts and those of a newer version are skipped, and stay as they are', () => {
  const texts = ['{', 'null', '{"format":1,"value":7}', '{"format":2,"value":"newer"}'];
  const stored = Object.fromEntries(texts.map((text, at) => [`raft-playground.draft.logs.${at}`, text]));
  const storage = useStorage(stored);
  sessionStorage.setItem('raft-playground.draft.logs', '{"format":1,"current":{"text":"7"},"past":[],"future":[]}');
  const drafts = load();
  assert.deepEqual([textsOf(drafts), drafts.notice], [[undefined], 'newer']);
  drafts.change('mine');
  assert.deepEqual(Object.keys(stored).map(storage.getItem), texts);
});
