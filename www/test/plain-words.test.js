// Outside the Lab, the interface says "story" and "scene". A newcomer need not learn the simulator's other terms.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { transform } from 'esbuild';
import { sources } from './sources.js';

const WORDS = 'scenarios?|stages?|branch(?:es)?|seeds?';
/** One of them beside another word, so that class names, keys, attributes and paths don't count. */
const IN_PROSE = new RegExp(`[\\p{L}}] (?:${WORDS})(?![\\p{L}=-])|(?<![\\p{L}.-])(?:${WORDS}) \\p{L}`, 'iu');

/** Files whose texts may use these words. */
const EXEMPT = [
  /^views\/lab\//,
  // The Lab's dialog for branches.
  /^core\/dialogs\/(texts\/)?branch/,
  // Console warnings about the attribute `scenario`.
  /^shell\/embed\/attribute-warnings/,
];

/** Single texts that may use them. */
const ALLOWED = [
  // Only the Lab shows these.
  'New branch “',
  'Back to my branch',
  // This names a URL parameter that the user has typed.
  'Seed must be a non-negative integer',
  // Nobody sees these: lists of classes and attributes.
  '"g stage',
  'scenario src scene',
];

/** Without comments, and with every name shortened, only the strings of a module still contain words. */
async function stringsOf(text) {
  const options = { minify: true, mangleProps: /./, treeShaking: false, charset: 'utf8', format: 'esm' };
  const { code } = await transform(text, options);
  return code.replace(/(import|export)\{.*?\}/g, '');
}

test('no text outside the Lab says scenario, stage, branch or seed', async () => {
  const found = [];
  for (const { path, text } of sources) {
    if (EXEMPT.some((pattern) => pattern.test(path))) continue;
    const strings = ALLOWED.reduce((rest, allowed) => rest.replaceAll(allowed, ''), await stringsOf(text));
    const at = strings.search(IN_PROSE);
    if (at >= 0) found.push(`${path}: ${strings.slice(at, at + 60)}`);
  }
  assert.deepEqual(found, []);
});
