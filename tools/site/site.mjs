// Makes the hosted site from dist/. docs/hosting/reference.md lists its files.
//
//   node tools/site/site.mjs [folder] [--url https://example.org/raft/] [--check]
//
// With --check, it only checks its arguments and looks for conflicts in the folder, which needs no dist/.
import { zipSync } from 'fflate';
import { statSync } from 'node:fs';
import { appendFile, cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { policyFor, policyIn } from '../shared/csp.mjs';
import { OutputDirectory, copyBuiltFiles, listFiles } from '../shared/output-directory.mjs';
import { sitePage } from '../shared/site-page.mjs';
import { findEarlierBuild } from './earlier-builds.mjs';
import { planSite } from './file-plan.mjs';
import { readOfflineFiles } from './offline-files.mjs';
import { addServiceWorker, registerServiceWorker } from './service-worker.mjs';
import { addStoryPages } from './story-pages.mjs';

const ZIP = 'raft-playground.zip';
/** These would not become smaller. */
const ALREADY_COMPRESSED = /\.(png|zip)$/;
/** Hosts compress smaller files quickly as they send them, and two copies of each would triple the files to upload. */
const MIN_PRECOMPRESSED_BYTES = 500_000;

/** The folders that have pages. */
const FOLDERS = ['s', 'stories', 'teach', 'learn', 'docs', 'room', 'cluster', 'minimal'];

const HOW_TO_START = `Raft Playground, for a computer without a network

Browsers load this page only from a web server. Python has one. Open a terminal in this folder and run:

  python3 start.py                                    (Windows: py start.py)

Then open this address:

  http://127.0.0.1:8080/                              the page
  http://127.0.0.1:8080/teach/                        the lectures

Any other server works too, such as "python3 -m http.server", if it sends .js files as text/javascript.
`;

/**
 * A host shows it at any depth, so it names files from the top.
 *
 * @param {string} root the path of the site
 */
const notFound = (root) =>
  sitePage({
    root,
    title: 'Not found',
    styles: ['overview.css'],
    body: `<div class="overview"><main id="content" tabindex="-1"><div class="page-head"><h1>There is no such page</h1></div>
<div class="links"><a href="${root}">Go to the front page</a> <a href="${root}stories/">Search the stories</a></div></main></div>`,
  });

/**
 * @param {string} folder
 * @param {number} level from 0 to 9
 */
async function addZip(folder, level) {
  const files = (await readOfflineFiles(folder)).map(({ name, bytes }) => [`raft-playground/${name}`, bytes]);
  const text = new TextEncoder().encode(HOW_TO_START);
  const zip = zipSync(
    {
      'raft-playground/HOW-TO-START.txt': text,
      'raft-playground/start.py': await readFile('www/site/pages/start.py'),
      ...Object.fromEntries(files),
    },
    { level: /** @type {9} */ (level) },
  );
  await writeFile(join(folder, ZIP), zip);
}

/**
 * Rules for hosts that read a file _headers, such as Netlify and Cloudflare Pages.
 *
 * @param {string} index the first page
 */
function headers(index) {
  const policy = (/** @type {string} */ file) => [`Content-Security-Policy: ${policyFor(file)}`];
  const frame = policy('frame.html');
  const first = [`Content-Security-Policy: ${policyIn(index)}`];
  /** @type {Record<string, string[]>} */
  const rules = {
    // Other sites load the element with its files.
    '/*': ['Access-Control-Allow-Origin: *', 'X-Content-Type-Options: nosniff'],
    ...{ '/': first, '/index.html': first },
    ...Object.fromEntries(FOLDERS.map((name) => [`/${name}/*`, policy('index.html')])),
    // Some hosts leave out `.html`.
    ...{ '/frame.html': frame, '/frame': frame },
    // Their names contain a checksum.
    '/chunks/*': ['Cache-Control: public, max-age=31536000, immutable'],
    '/raft_bg.wasm': ['Content-Type: application/wasm'],
    '/fast_bg.wasm': ['Content-Type: application/wasm'],
  };
  return Object.entries(rules)
    .map(([path, lines]) => `${path}\n${lines.map((line) => `  ${line}\n`).join('')}`)
    .join('');
}

/**
 * Writes `.br` and `.gz` next to each large file, for servers that send them.
 *
 * @param {string} folder
 * @param {number} level
 */
async function compress(folder, level) {
  const isLarge = (/** @type {string} */ name) => statSync(join(folder, name)).size >= MIN_PRECOMPRESSED_BYTES;
  const names = listFiles(folder).filter((name) => isLarge(name) && !ALREADY_COMPRESSED.test(name));

  // The best level of gzip is 9, that of brotli 11.
  const params = { [constants.BROTLI_PARAM_QUALITY]: level === 9 ? constants.BROTLI_MAX_QUALITY : level };
  await Promise.all(
    names.map(async (name) => {
      const path = join(folder, name);
      const bytes = await readFile(path);
      await writeFile(`${path}.br`, await promisify(brotliCompress)(bytes, { params }));
      await writeFile(`${path}.gz`, await promisify(gzip)(bytes, { level }));
    }),
  );
}

/**
 * @param {string} text
 * @returns {string} with a slash at the end
 */
function parseUrl(text) {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.search || url.hash) {
    throw new Error(`invalid site URL "${text}": expected something like --url https://example.org/raft/`);
  }
  return url.href.replace(/\/?$/, '/');
}

/**
 * @param {string} from the built page
 * @param {string} to the folder of the site, in which the user's own files stay
 * @param {{ url?: string, stories?: string[], level?: number }} [options] `url` is the address of the site. Tests make
 *   only some stories, and compress less.
 */
export async function makeSite(from, to, { url, stories, level = 9 } = {}) {
  const address = url === undefined ? undefined : parseUrl(url);
  await new OutputDirectory(to, findEarlierBuild).update((fresh) =>
    writeSite(from, fresh, { address, stories, level }),
  );
  // Without this file, GitHub Pages would leave out some files. Its content doesn't matter, so an existing one will do.
  await appendFile(join(to, '.nojekyll'), '');
}

/**
 * @param {string} from the built page
 * @param {string} to an empty folder
 * @param {{ address?: string, stories?: string[], level: number }} options
 */
async function writeSite(from, to, { address, stories, level }) {
  copyBuiltFiles(from, to);
  await cp('www/site/pages/open-story.js', join(to, 'open-story.js'));
  await addStoryPages(to, address, stories);
  // The zip has no service worker: at the address of a local server, it would also answer for the user's other pages.
  await addZip(to, level);
  await registerServiceWorker(to);
  await writeFile(join(to, '404.html'), notFound(address ? new URL(address).pathname : '/'));
  await writeFile(join(to, '_headers'), headers(await readFile(join(to, 'index.html'), 'utf8')));
  await addServiceWorker(to);
  await compress(to, level);
}

/** @param {string[]} args */
async function main(args) {
  const { values, positionals } = parseArgs({
    args,
    options: { url: { type: 'string' }, check: { type: 'boolean' } },
    allowPositionals: true,
  });
  if (positionals.length > 1) throw new Error(`expected one directory, but got "${positionals.join('" and "')}"`);
  const [folder = 'target/site'] = positionals;
  const url = values.url === undefined ? undefined : parseUrl(values.url);
  await new OutputDirectory(folder, findEarlierBuild).check(await planSite());
  if (values.check) return;

  await makeSite('dist', folder, { url });
  console.log(`The site is in ${folder}/. docs/hosting.md says how to publish it.`);
  if (!url) console.log('Chats show a picture for its links if you add --url with the address of the site.');
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  main(process.argv.slice(2)).catch((error) => {
    console.error(`site: ${error.message}`);
    process.exitCode = 1;
  });
}
