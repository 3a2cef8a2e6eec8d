import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AutosaveStore } from '../core/session/autosave-store.js';
import { KEY } from '../core/session/saved-run.js';
import { serialize } from '../core/session/saved-session.js';
import { fakeStorage } from './fake-storage.js';

/** @param {Storage} storage */
const storeIn = (storage) => new AutosaveStore(() => storage);

const session = { run: { text: 'title = "“ü” 🦀 \ud800"\nseed = 1\n' } };
/** The stored form of this session. */
const VALUE = serialize(session);
const stored = { session, json: VALUE };

test('a saved session loads again', () => {
  const storage = fakeStorage();
  assert.equal(storeIn(storage).load(), undefined);
  assert.equal(storeIn(storage).save(VALUE), undefined);
  assert.deepEqual(storeIn(storage).load(), { stored });
});

test('a session of format 1 loads as its shown branch and the others', () => {
  const old = JSON.stringify({ format: 1, sum: '9b8b4cf9', saved: [{ name: 'Raft', text: 'seed = 1\n' }], current: 0 });
  const { session: migrated } = storeIn(fakeStorage({ [KEY]: old })).load().stored;
  assert.deepEqual(migrated, { run: { name: 'Raft', text: 'seed = 1\n', others: [] } });
});

test('a damaged session moves to a backup and is reported once', () => {
  const damaged = [
    '',
    'null',
    '[]',
    '{}',
    '7',
    VALUE.slice(0, -1),
    VALUE.replace('seed = 1', 'seed = 2'),
    VALUE.replace('"format":2', '"format":"2"'),
    VALUE.replace('"format":2', '"format":0'),
    JSON.stringify({ format: 1, sum: '0', saved: [], current: 0 }),
    JSON.stringify({ format: 1, sum: '0', saved: [null], current: 0 }),
    JSON.stringify({ format: 1, sum: '0', saved: [{ name: 1, text: '' }], current: 0 }),
  ];
  for (const value of damaged) {
    const storage = fakeStorage({ [KEY]: value });
    const store = storeIn(storage);
    const { error, backupKey } = /** @type {{ error: string, backupKey: string }} */ (store.load());
    assert.match(error, /damaged.*“raft-playground\.work\.aside\.1”/, value);
    assert.equal(storage.items.get(backupKey), value);
    assert.equal(store.load(), undefined, 'reported once');
    assert.equal(store.save(VALUE), undefined);
    assert.deepEqual(store.load(), { stored });
    assert.equal(storage.items.get(backupKey), value);
  }
});

test('the checksum detects each changed character', () => {
  for (let at = 0; at < VALUE.length; at += 1) {
    const changed = VALUE.slice(0, at) + (VALUE[at] === '0' ? '1' : '0') + VALUE.slice(at + 1);
    assert.notEqual(storeIn(fakeStorage({ [KEY]: changed })).load()?.error, undefined, changed);
  }
});

test('a session of a newer version stays where it is', () => {
  const newer = '{"format":3,"things":[]}';
  const storage = fakeStorage({ [KEY]: newer });
  const store = storeIn(storage);
  assert.match(store.load()?.error ?? '', /newer version/);
  assert.match(store.save(VALUE) ?? '', /newer version/);
  assert.deepEqual(Object.fromEntries(storage.items), { [KEY]: newer });

  // Earlier releases moved it to a backup.
  const full = fakeStorage({ [`${KEY}.aside.1`]: newer }, VALUE.length + KEY.length);
  assert.match(storeIn(full).save(VALUE) ?? '', /storage is full/);
  assert.deepEqual([...full.items.values()], [newer]);
});

test('other work moves the last session to a list of ten', () => {
  const storage = fakeStorage();
  const numbered = (seed) => serialize({ run: { text: `seed = ${seed}` } });
  for (let seed = 1; seed <= 12; seed += 1) storeIn(storage).save(numbered(seed));
  const store = storeIn(storage);
  assert.deepEqual(
    store.list().map(({ json }) => json),
    [12, 11, 10, 9, 8, 7, 6, 5, 4, 3].map(numbered),
  );
  store.adopt({ json: numbered(7) });
  store.save(numbered(70));
  assert.deepEqual(
    store.list().map(({ json }) => json),
    [70, 12, 11, 10, 9, 8, 6, 5, 4, 3].map(numbered),
  );
});

test('saving before loading overwrites nothing', () => {
  const storage = fakeStorage({ [KEY]: 'damaged' });
  assert.equal(storeIn(storage).save(VALUE), undefined);
  assert.deepEqual([...storage.items.values()], ['damaged', VALUE]);
});

test('the last three backups stay', () => {
  const storage = fakeStorage({ 'raft-playground.theme': 'dark', [`${KEY}.aside.none`]: 'not a backup' });
  for (let round = 1; round <= 12; round += 1) {
    storage.items.set(KEY, `damaged ${round}`);
    storeIn(storage).load();
  }
  assert.deepEqual(Object.fromEntries(storage.items), {
    'raft-playground.theme': 'dark',
    [`${KEY}.aside.none`]: 'not a backup',
    [`${KEY}.aside.10`]: 'damaged 10',
    [`${KEY}.aside.11`]: 'damaged 11',
    [`${KEY}.aside.12`]: 'damaged 12',
  });
});

test('a full storage is reported and keeps the last session', () => {
  const storage = fakeStorage({}, 400);
  const store = storeIn(storage);
  const large = serialize({ run: { text: 'x'.repeat(500) } });
  assert.equal(store.save(VALUE), undefined);
  assert.match(store.save(large) ?? '', /storage is full.*as a file/);
  assert.deepEqual(storeIn(storage).load(), { stored });
});

test('old backups make room for the session, new backups do not', () => {
  const old = { [`${KEY}.aside.1`]: 'x'.repeat(200), [`${KEY}.aside.2`]: 'y'.repeat(50) };
  const storage = fakeStorage(old, 100 + VALUE.length);
  assert.equal(storeIn(storage).save(VALUE), undefined);
  assert.deepEqual([...storage.items.keys()], [`${KEY}.aside.2`, KEY]);

  const full = fakeStorage({ [KEY]: 'damaged'.repeat(40) }, 320);
  const store = storeIn(full);
  store.load();
  assert.match(store.save(VALUE) ?? '', /storage is full/);
  assert.deepEqual([...full.items.keys()], [`${KEY}.aside.1`]);
});

test('a damaged session without room for a backup is not overwritten', () => {
  const storage = fakeStorage({ [KEY]: 'damaged' }, KEY.length + 'damaged'.length);
  const store = storeIn(storage);
  assert.deepEqual(store.load()?.error?.includes(`“${KEY}”`), true);
  assert.match(store.save(VALUE) ?? '', /storage is full/);
  assert.deepEqual(Object.fromEntries(storage.items), { [KEY]: 'damaged' });
});

test('a forbidden storage is reported and never throws', () => {
  const forbidden = () => {
    throw new DOMException('no', 'SecurityError');
  };
  for (const open of [forbidden, () => /** @type {any} */ (null), () => ({ ...fakeStorage(), setItem: forbidden })]) {
    const store = new AutosaveStore(/** @type {() => Storage} */ (open));
    assert.equal(store.load(), undefined);
    assert.match(store.save(VALUE) ?? '', /storage is blocked/);
  }
});
