// Chunks are the scripts whose names end in a hash of their content. There are hundreds, so they have a directory of
// their own, next to the entry points that load them.
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { listFiles } from '../shared/output-directory.mjs';

/** The template for esbuild. */
export const CHUNK_NAMES = 'chunks/[name]-[hash]';
export const CHUNK = /(^|\/)chunks\/[\w.-]+-[A-Z2-7]{8}\.js$/;

const RELATIVE_IMPORT = /\b(?:from|import\(?) ?"(\.\.?\/[\w./-]+\.js)"/g;
/** The scripts of the wasm packages are the only entry points that a chunk imports. */
const PACKAGE_IMPORT = /"\.\/((?:raft|fast)\.js)"/g;
const FILE_URL = /new URL\((["`])(?:\.\/)?([^"`]+)\1, ?import\.meta\.url\)/g;

/**
 * A source cannot know whether it ends up in an entry point or in a chunk, so it names files relative to the entry
 * points. esbuild doesn't adjust those names.
 *
 * @param {string} name
 * @param {string} code
 */
function rebaseChunk(name, code) {
  if (code.replace(FILE_URL, '').includes('import.meta')) {
    throw new Error(`${name} uses import.meta, which a chunk can do only as new URL('./FILE', import.meta.url)`);
  }
  return code.replace(PACKAGE_IMPORT, '"../$1"').replace(FILE_URL, 'new URL($1../$2$1,import.meta.url)');
}

/**
 * Makes the chunks work from their directory, and removes those that nothing loads. esbuild writes a chunk for each
 * `import()`, even if it then removes that import as dead code.
 *
 * @param {string} folder with the built files
 */
export function finishChunks(folder) {
  const scripts = listFiles(folder).filter((name) => name.endsWith('.js'));
  const used = new Set(scripts.filter((name) => !CHUNK.test(name)));

  // The loop also visits the chunks that it adds.
  for (const name of used) {
    const path = join(folder, name);
    if (CHUNK.test(name)) writeFileSync(path, rebaseChunk(name, readFileSync(path, 'utf8')));
    for (const [, specifier] of readFileSync(path, 'utf8').matchAll(RELATIVE_IMPORT)) {
      const imported = posix.join(posix.dirname(name), specifier);
      if (!existsSync(join(folder, imported))) throw new Error(`${name} imports ${imported}, which wasn't built`);
      used.add(imported);
    }
  }

  for (const name of scripts.filter((name) => !used.has(name))) {
    rmSync(join(folder, name));
    rmSync(join(folder, `${name}.map`), { force: true });
  }
}
