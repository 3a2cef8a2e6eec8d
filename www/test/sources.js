// The sources of the page, for tests that read them.

import { readFileSync, readdirSync } from 'node:fs';

/** The path and the text of each source file in a folder, which is relative to this file. */
export function readSources(folder, extension = /\.m?js$/) {
  const root = new URL(folder, import.meta.url);
  return readdirSync(root, { recursive: true })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => extension.test(path) && !/^(pkg|test)\//.test(path))
    .map((path) => ({ path, text: readFileSync(new URL(path, root), 'utf8') }));
}

export const sources = readSources('../');
