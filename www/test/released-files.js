// What each release wrote: tests/released/RELEASE/FOLDER/.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../tests/released/', import.meta.url));

/**
 * The file of this name from each release that has one.
 *
 * @param {string} name
 * @param {'page' | 'site' | 'stored' | 'test-runs'} [folder]
 */
export function releasedFiles(name, folder = 'page') {
  const files = readdirSync(root)
    .map((release) => ({ release, path: join(root, release, folder, name) }))
    .filter(({ path }) => existsSync(path));
  assert.ok(files.length > 0, `no release has ${name}`);
  return files.map((file) => ({ ...file, text: readFileSync(file.path, 'utf8') }));
}
