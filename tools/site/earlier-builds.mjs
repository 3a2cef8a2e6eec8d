// Recognizes the files of a site, a dist/ or an npm package from the releases up to 0.1.5, which wrote no manifest.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { withUnixLineEndings } from '../shared/output-directory.mjs';
import { originalOf, planSite } from './file-plan.mjs';

/** What the service workers of those releases did not list. */
const UNLISTED = /^(room\/|cluster\/|all_protocols)|^s\/.*\.(png|json)$|^(404\.html|service-worker\.js|.*\.zip)$/;
/** What those releases built, and today's plan lacks. */
const DISCONTINUED = ['all_protocols.js', 'all_protocols_bg.wasm'];
/** What a site has beyond dist/. */
const ONLY_IN_SITE =
  /^(s\/|pack-|reload-offer\.)|^(404\.html|_headers|(open-story|register-worker|service-worker)\.js|.*\.zip)$/;
/** What the npm package has beyond dist/. */
const ONLY_IN_PACKAGE = [
  /^(package\.json|custom-elements\.json|README\.md|LICENSE-APACHE|LICENSE-MIT)$/,
  /^(raft-playground|react|sim|wasm|wasm\/input)\.d\.ts$/,
  /^bin\/(npx|serve)\.mjs$/,
];
/** Their chunks had no directory of their own. */
const CHUNK = /^((room|search)\/)?[\w.-]+-[A-Z2-7]{8}\.js$/;
/** A chunk imports or exports something, unless the bundler has left nothing of its code. */
const MINIFIED_MODULE = /\b(import|export)[{"]|^(\/\/# sourceMappingURL=.*)?\s*$/;
/** The lines of their `_headers`. */
const HEADER_LINES = [
  /^\/(\*|index\.html|frame(\.html)?|chunk-\*|\w+_bg\.wasm|(s|stories|teach|learn|docs|room|cluster)\/\*)?$/,
  /^ {2}(Access-Control-Allow-Origin: \*|X-Content-Type-Options: nosniff|Content-Type: application\/wasm)$/,
  /^ {2}(Cache-Control: public, max-age=31536000, immutable|Content-Security-Policy: .*)$/,
];

/**
 * A checksum as the service worker lists it.
 *
 * @param {Buffer} bytes
 */
export const integrityOf = (bytes) => `sha256-${createHash('sha256').update(bytes).digest('base64')}`;

/** @type {import('../shared/output-directory.mjs').FindEarlierBuild} */
export async function findEarlierBuild(folder, names) {
  if (!names.includes('raft_bg.wasm')) return [];
  const textOf = (/** @type {string} */ name) => (names.includes(name) ? readFileSync(join(folder, name), 'utf8') : '');
  const { hasFile } = await planSite();
  // A name alone proves too little: `notes-SEMESTER.js` looks like a chunk.
  const chunks = new Set(names.filter((name) => CHUNK.test(name) && MINIFIED_MODULE.test(textOf(name))));
  const hasOurName = (/** @type {string} */ name) =>
    hasFile(name) || chunks.has(originalOf(name)) || DISCONTINUED.includes(originalOf(name));

  const [, list] = /^self\.files = (\{[^}]*\});/.exec(textOf('service-worker.js')) ?? [];
  if (list) {
    const listed = new Map(Object.entries(JSON.parse(list)));
    return names.filter((name) => isFromSite(folder, name, listed, hasOurName));
  }

  // Without our page, this is someone's own site, into which they have copied the files of a figure.
  const index = textOf('index.html');
  if (!index.includes('<title>Raft Playground</title>') || !index.includes('./main.js')) return [];
  // These builds kept no checksums, so an edit to one of their files cannot be noticed.
  const isPackage = textOf('package.json').includes('"name": "raft-playground"');
  return names.filter((name) => {
    if (ONLY_IN_PACKAGE.some((pattern) => pattern.test(name))) return isPackage;
    return hasOurName(name) && !ONLY_IN_SITE.test(name);
  });
}

/**
 * Whether a file is part of an earlier site and, as far as that site lets us tell, unedited.
 *
 * @param {string} folder
 * @param {string} name
 * @param {Map<string, string>} listed the checksums in its service worker
 * @param {(name: string) => boolean} hasOurName
 */
function isFromSite(folder, name, listed, hasOurName) {
  const path = join(folder, name);
  if (name === '_headers') {
    const lines = readFileSync(path, 'utf8').trim().split(/\r?\n/);
    return lines.every((line) => HEADER_LINES.some((pattern) => pattern.test(line)));
  }

  const original = originalOf(name);
  const isKnown = listed.has(original) || (UNLISTED.test(original) && hasOurName(original));
  if (!isKnown) return false;

  // A compressed copy also tells what the file was when it was built.
  const hasCopy = existsSync(`${path}.gz`);
  const built = listed.get(name) ?? (hasCopy ? integrityOf(gunzipSync(readFileSync(`${path}.gz`))) : undefined);
  if (built === undefined) {
    // Only this one of the remaining names is also likely to be a user's choice.
    return name !== '404.html' || readFileSync(path, 'utf8').includes('Raft Playground</title>');
  }
  const bytes = readFileSync(path);
  return built === integrityOf(bytes) || built === integrityOf(withUnixLineEndings(bytes));
}
