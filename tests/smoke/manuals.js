// Chooses between the samples of today's manual and those of the last release, which must keep working.
// With `SAMPLES=released`, the tests run all of the release's samples instead of today's.

import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

const { SAMPLES = '' } = process.env;
assert.ok(['', 'released'].includes(SAMPLES), `SAMPLES must be "released" or empty, not "${SAMPLES}"`);

const folders = globSync('tests/released/*/manual');
assert.equal(folders.length, 1, 'tests/released/ must have the samples of exactly one release');
/** The last release's pages, reduced to their samples, and the files that those use. */
export const RELEASED = folders[0];
/** The directory of the manual whose samples all run. */
export const MANUAL = SAMPLES === 'released' ? RELEASED : '.';

/** For a test that is too slow to follow two versions of a page. */
export const readPage = (page) => readFileSync(join(MANUAL, page), 'utf8');

/** The paths of the pages in either manual. */
export function listPages() {
  const pages = [MANUAL, RELEASED].flatMap((cwd) => globSync(['README.md', 'docs/**/*.md'], { cwd }));
  return [...new Set(pages)].sort();
}

/**
 * The versions of a page that a quick test follows: today's, and the release's if its sample differs.
 *
 * @param {string} page
 * @param {(markdown: string) => unknown} readSample picks what the test runs
 * @returns {{ path: string, sample: any }[]}
 */
export function readVersions(page, readSample) {
  const paths = [MANUAL, RELEASED].map((folder) => join(folder, page)).filter(existsSync);
  assert.ok(paths.length > 0, `no manual has the page ${page}`);
  const [first, second] = paths.map((path) => ({ path, sample: readSample(readFileSync(path, 'utf8')) }));
  return second && !isDeepStrictEqual(first.sample, second.sample) ? [first, second] : [first];
}

/** The code blocks in this language. */
export function readBlocks(markdown, language) {
  const blocks = markdown.matchAll(new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 'gs'));
  return Array.from(blocks, ([, code]) => code);
}
