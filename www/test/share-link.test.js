// A link gives back its text. Whatever happens to it on the way becomes an error, and never an exception.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { constants, deflateRawSync, deflateSync } from 'node:zlib';
import { MAX_BYTES, decodeLink, encodeLink, readPastedText } from '../core/session/share-link.js';
import { createRandom } from './hostile.js';
import { shippedScenarios } from './shipped-scenarios.js';

/** As long as the address of a page usually is. */
const PAGE = 'https://school.example.org/teaching/raft-playground/march/';

async function checkRoundTrip(text) {
  const link = await encodeLink(text);
  assert.match(link, /^#v1\.[\w-]+$/);
  assert.deepEqual(await decodeLink(link), { text });
  return link;
}
const errorOf = async (fragment) => (await decodeLink(fragment))?.error ?? '';
const linkWith = (bytes) => `#v1.${Buffer.from(bytes).toString('base64url')}`;

test('a link gives back its text', async () => {
  for (const text of ['', ' ', 'a', '\ufeffnum_nodes = 3\r\n', 'n1 → n2: “ü” 漢字 🦀\n', '\0', '#v1.']) {
    await checkRoundTrip(text);
  }
  const random = createRandom(7);
  for (let round = 0; round < 60; round += 1) {
    const points = Array.from(
      { length: random(300) },
      () => [random(0x80), random(0xd800), 0xe000 + random(0x102000)][random(3)],
    );
    await checkRoundTrip(String.fromCodePoint(...points));
  }
});

test('a link may contain 400 kB', async () => {
  const random = createRandom(1);
  const lines = Array.from({ length: 4000 }, () => `at ${random(9e6)}us put c${random(3) + 1} a val_${random(100)}`);
  await checkRoundTrip(lines.join('\n'));
  await checkRoundTrip('x'.repeat(MAX_BYTES));
  await assert.rejects(encodeLink('x'.repeat(MAX_BYTES + 1)), /the limit is 400 kB/);
  await assert.rejects(encodeLink('ü'.repeat(MAX_BYTES / 2 + 1)), /the limit is 400 kB/);
});

test('a link to a shipped scenario is so short that no program cuts it', async () => {
  for (const { name, text } of shippedScenarios) {
    const link = PAGE + (await checkRoundTrip(text));
    assert.ok(link.length < 2000, `${name}: ${link.length}`);
  }
});

test('other fragments are ignored', async () => {
  for (const fragment of ['', '#', '#v', '#help', '#version', '#v.1', 'v1.abcd', '#x1.abcd']) {
    assert.equal(await decodeLink(fragment), undefined, fragment);
  }
});

test('a link of a newer page has its own error', async () => {
  for (const fragment of ['#v2.abc', '#v17.', '#v2', '#v10.eJx']) assert.match(await errorOf(fragment), /newer/);
  for (const fragment of ['#v0.abcd', '#v1', '#v01.abcd', '#v1:abcd']) assert.match(await errorOf(fragment), /damaged/);
});

test('a link without valid base64url, zlib and UTF-8 is damaged', async () => {
  const link = await encodeLink('num_nodes = 3');
  const text = Buffer.from('num_nodes = 3');
  const withWrongChecksum = deflateSync(text);
  withWrongChecksum[withWrongChecksum.length - 1] ^= 1;
  const damaged = ['#v1.', '#v1.a', '#v1.aaaaa', '#v1.AAAA', `${link}A`, `${link}AAAA`];
  damaged.push(linkWith(deflateRawSync(text)), linkWith(withWrongChecksum));
  damaged.push(linkWith(deflateSync(Buffer.from([0xff, 0xfe]))));
  for (const fragment of damaged) assert.match(await errorOf(fragment), /damaged/, fragment);
});

test('a missing or changed character is an error, or changes nothing', async () => {
  const text = shippedScenarios.find(({ name }) => name === 'election').text.slice(0, 200);
  const link = await encodeLink(text);
  const random = createRandom(3);
  const letters = 'ABCXYZabcxyz0189-_';
  let errors = 0;
  for (let at = 0; at < link.length; at += 1) {
    const other = (letters + '=.%é \n')[random(letters.length + 6)];
    for (const changed of [
      link.slice(0, at),
      link.slice(0, at) + link.slice(at + 1),
      link.slice(0, at) + other + link.slice(at + 1),
      link.slice(0, at) + other + link.slice(at),
    ]) {
      const result = await decodeLink(changed);
      // Without "#v1" it is another fragment.
      if (result === undefined) assert.ok(at < 3, changed);
      else if (result.error === undefined) assert.equal(result.text, text, changed);
      else errors += 1;
    }
  }
  assert.ok(errors > 3.5 * link.length, `${errors} of ${4 * link.length}`);
});

test('unpacking stops at the limit', async () => {
  assert.match(await errorOf(linkWith(deflateSync(Buffer.alloc(MAX_BYTES + 1)))), /the limit is 400 kB/);
  const bomb = linkWith(deflateSync(Buffer.alloc(100_000_000), { strategy: constants.Z_RLE }));
  const before = process.memoryUsage().rss;
  assert.match(await errorOf(bomb), /the limit is 400 kB/);
  const growth = process.memoryUsage().rss - before;
  assert.ok(growth < 50_000_000, `${growth} bytes more`);
  assert.match(await errorOf(`#v1.${'A'.repeat(2 * MAX_BYTES)}`), /the limit is 400 kB/);
});

test('text after a link does not matter', async () => {
  const text = 'num_nodes = 3\nscript = "crash n1"\n';
  const link = await encodeLink(text);
  const marks = '. , ) > ). >. " ” ’ ] } | * _ __ ! ? ; : … = %3E %20 &gt; \\'.split(' ');
  for (const mark of marks) {
    assert.deepEqual(await decodeLink(link + mark), { text }, mark);
    for (const pasted of [`(${PAGE}${link}${mark}`, `${PAGE}${link}${mark} Look at n3!\nIt crashes.`]) {
      assert.deepEqual(await readPastedText(pasted), { text }, pasted);
    }
  }
});

test('a link that ends with "_" or "-" may stand between such marks', async () => {
  // Compression differs between versions of Node, but stored bytes do not.
  for (const text of ['title = "ap"\n', 'title = "ao"\n']) {
    const link = linkWith(deflateSync(text, { level: 0 }));
    assert.match(link, /[_-]$/);
    for (const mark of ['_', '__', '___', '--']) {
      assert.deepEqual(await readPastedText(`_${PAGE}${link}${mark}`), { text }, link + mark);
    }
  }
});

test('a link of the largest size that consists of marks is refused', async () => {
  assert.match(await errorOf(`#v1.${'_'.repeat(2 * MAX_BYTES - 6)}a_`), /damaged/);
});

test('an old browser gets its own errors', async () => {
  const { CompressionStream, DecompressionStream } = globalThis;
  const link = await encodeLink('seed = 1');
  try {
    Object.assign(globalThis, { CompressionStream: undefined, DecompressionStream: undefined });
    await assert.rejects(encodeLink('seed = 1'), /too old to create a link/);
    assert.match(await errorOf(link), /too old to open/);
    assert.match(await errorOf('#v2.abc'), /newer/);
  } finally {
    Object.assign(globalThis, { CompressionStream, DecompressionStream });
  }
});

test('a pasted text is a scenario, or contains a link', async () => {
  const text = 'num_nodes = 3\nscript = "crash n1"\n';
  const link = await encodeLink(text);
  const half = link.length / 2;
  for (const pasted of [
    link,
    PAGE + link,
    `  ${PAGE}?seed=3&nodes=5${link}\n`,
    `<${PAGE}${link}>`,
    `“http://127.0.0.1:8080/${link}”`,
    `${PAGE}${link.slice(0, half)}\r\n  ${link.slice(half)}`,
  ]) {
    assert.deepEqual(await readPastedText(pasted), { text }, pasted);
  }
  for (const scenario of [text, `#v1.2 of my story\n${text}`, `# ${PAGE}${link}\n${text}`, '', 'nonsense']) {
    assert.deepEqual(await readPastedText(scenario), { text: scenario });
  }
  const errorFor = async (pasted) => (await readPastedText(pasted)).error ?? '';
  assert.match(await errorFor(`${PAGE}?seed=3`), /does not contain a run/);
  assert.match(await errorFor(`${PAGE}#help`), /does not contain a run/);
  assert.match(await errorFor(link.slice(0, half)), /damaged/);
  assert.match(await errorFor(`${PAGE}#v3.abc`), /newer/);
});
