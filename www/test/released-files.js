// What the page of each release wrote: tests/released/RELEASE/page/.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';

const root = new URL('../../tests/released/', import.meta.url);

/** The file of this name from each release that has one. @param {string} name */
export function releasedFiles(name) {
  const files = readdirSync(root)
    .map((release) => ({ release, url: new URL(`${release}/page/${name}`, root) }))
    .filter(({ url }) => existsSync(url));
  assert.ok(files.length > 0, `no release has ${name}`);
  return files.map(({ release, url }) => ({ release, text: readFileSync(url, 'utf8') }));
}
