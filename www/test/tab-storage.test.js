// Each entry of the browser's history has a run of its own.

import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { KEY } from '../core/session/saved-run.js';
import { storageOfEntry } from '../shell/startup/saving/tab-storage.js';

/** A storage whose keys are its properties, with room for so many characters. */
function useStorage(room = Infinity) {
  const methods = {
    getItem: (key) => storage[key] ?? null,
    removeItem: (key) => delete storage[key],
    setItem(key, value) {
      if (Object.values({ ...storage, [key]: value }).join('').length > room) throw new Error('full');
      storage[key] = value;
    },
  };
  const storage = Object.create(methods);
  Object.defineProperty(globalThis, 'sessionStorage', { value: storage, configurable: true });
  return storage;
}

const save = (id, value) => storageOfEntry(id).setItem(KEY, value);
const load = (id) => storageOfEntry(id).getItem(KEY);

beforeEach(() => void useStorage());

test('the last twenty entries keep their runs', () => {
  for (let id = 10; id <= 30; id += 1) save(`${id}`, `run ${id}`);
  save('30', 'later');
  assert.deepEqual(['10', '11', '30'].map(load), [null, 'run 11', 'later']);
});

test('in a full storage the oldest runs give way, and a run that never fits is an error', () => {
  useStorage(10);
  for (const id of ['1', '2', '3']) save(id, 'abcd');
  assert.deepEqual(['1', '2', '3'].map(load), [null, 'abcd', 'abcd']);
  assert.throws(() => save('4', 'a'.repeat(11)), /full/);
});

test('an entry of an earlier release finds the run of its tab', () => {
  useStorage().setItem(KEY, 'old');
  assert.deepEqual([undefined, '1'].map(load), ['old', null]);
});
