import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeLink } from '../core/session/share-link.js';
import { fileName, readDropped, readScenarioFile } from '../core/dialogs/files.js';
import { wasm } from './packages.js';

const MAX_BYTES = 10 * 2 ** 20;
const TEXT = 'num_nodes = 3\n# → ü\n';
/**
 * @param {BlobPart} content
 * @param {string} [name]
 */
const createFile = (content, name = 'mine.toml') => new File([content], name);
/** @param {{ files?: File[], text?: string }} content */
const createTransfer = ({ files = [], text = '' }) => ({ files, text });

test('a file name consists of title and time', () => {
  const names = {
    'raft-1.234s.toml': 'raft',
    'multi-paxos-1.234s.toml': 'multi_paxos',
    'figure-8-e-an-entry-of-its-own-makes-it-1.234s.toml': 'Figure 8, (e): an entry of its own makes it safe',
    'uber-alles-1.234s.toml': ' Über/alles… ',
    '漢字-1.234s.toml': '漢字',
    'raft-playground-1.234s.toml': '“…”',
    [`${'x'.repeat(40)}-1.234s.toml`]: 'x'.repeat(90),
  };
  for (const [name, title] of Object.entries(names)) assert.equal(fileName(title, 1_234_000), name);
  assert.equal(fileName('raft', 0), 'raft-0.000s.toml');
});

test('a file may contain a scenario or a link', async () => {
  assert.deepEqual(await readScenarioFile(wasm, createFile(TEXT)), { text: TEXT });
  assert.deepEqual(await readScenarioFile(wasm, createFile(`\ufeff${TEXT}`)), { text: TEXT });
  const link = `https://example.org/${await encodeLink(TEXT)}\n`;
  assert.deepEqual(await readScenarioFile(wasm, createFile(link, 'link.txt')), { text: TEXT });
});

test('other files get an error with their name', async () => {
  const errorOf = async (/** @type {File} */ file) => (await readScenarioFile(wasm, file)).error ?? '';
  const picture = createFile(new Uint8Array([0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 13, 0, 0]), 'x.png');
  assert.match(await errorOf(picture), /^“x.png”, line 1: this is not UTF-8 text. Save the file as UTF-8.$/);
  assert.match(await errorOf(createFile('a\0b')), /not UTF-8 text/);
  assert.match(await errorOf(createFile('x'.repeat(MAX_BYTES + 1))), /the limit for a story is 10 MB/);
  const folder = Object.assign(createFile(TEXT, 'folder'), { arrayBuffer: () => Promise.reject(new Error('no')) });
  assert.match(await errorOf(folder), /Cannot read “folder”/);
});

test('a drop contains one file or one text', async () => {
  const errorOf = async (/** @type {Parameters<typeof readDropped>[1]} */ transfer) =>
    (await readDropped(wasm, transfer)).error ?? '';
  assert.deepEqual(await readDropped(wasm, createTransfer({ files: [createFile(TEXT)] })), { text: TEXT });
  assert.deepEqual(await readDropped(wasm, createTransfer({ text: TEXT })), { text: TEXT });
  assert.deepEqual(await readDropped(wasm, createTransfer({ text: `http://x/${await encodeLink(TEXT)}` })), {
    text: TEXT,
  });
  assert.match(await errorOf(createTransfer({ files: [createFile(TEXT), createFile(TEXT)] })), /one file, not 2/);
  assert.match(await errorOf(createTransfer({})), /Drop a story/);
  assert.match(await errorOf(createTransfer({ text: 'x'.repeat(MAX_BYTES + 1) })), /the limit for a story is 10 MB/);
});
