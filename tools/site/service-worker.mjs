// Adds the service worker to the hosted site, along with the scripts that connect the pages to it.
import { transform } from 'esbuild';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pageTexts } from '../../www/core/texts/page.js';
import { siteTexts } from '../../www/site/pages/texts.js';
import { LANGUAGES } from '../shared/languages.mjs';
import { listFiles } from '../shared/output-directory.mjs';
import { TARGET, readStyles } from '../shared/styles.mjs';
import { integrityOf } from './earlier-builds.mjs';
import { planDownloads, readOfflineFiles } from './offline-files.mjs';

const SOURCES = 'www/site/pages';

/** The stored pages that a visitor reads. A figure in a frame is part of someone else's page. */
const OFFERS_RELOAD = /^(index|test|(stories|teach|learn|docs)\/.*)\.html$/;

/**
 * @param {string} folder
 * @param {string} page
 * @param {string} script at the root of the site
 */
async function addScript(folder, page, script) {
  const depth = page.split('/').length - 1;
  const root = '../'.repeat(depth) || './';
  const html = await readFile(join(folder, page), 'utf8');
  // The browser holds back a worker's messages until the deferred scripts have run, so these miss none.
  const element = `<script defer src="${root}${script}"></script>`;
  await writeFile(join(folder, page), html.replace('</body>', `  ${element}\n  </body>`));
}

/** @param {string} folder */
async function writeReloadOffer(folder) {
  const texts = LANGUAGES.map((tag) => {
    const { reload, close } = pageTexts(tag).notLoaded;
    return [tag, { outdated: siteTexts(tag).outdated, reload, close }];
  });
  const { code } = await transform(await readFile(join(SOURCES, 'reload-offer.js'), 'utf8'), {
    define: { 'self.offerTexts': JSON.stringify(Object.fromEntries(texts)) },
    format: 'iife',
    target: TARGET,
    minify: true,
  });
  await writeFile(join(folder, 'reload-offer.js'), code);
  await writeFile(join(folder, 'reload-offer.css'), await readStyles(join(SOURCES, 'styles/reload-offer.css')));
}

/**
 * Lets the web app start the service worker, and the pages switch to a new version.
 *
 * @param {string} folder
 */
export async function registerServiceWorker(folder) {
  await cp(join(SOURCES, 'register-worker.js'), join(folder, 'register-worker.js'));
  await addScript(folder, 'index.html', 'register-worker.js');

  await writeReloadOffer(folder);
  const pages = listFiles(folder).filter((name) => OFFERS_RELOAD.test(name));
  for (const page of pages) await addScript(folder, page, 'reload-offer.js');
}

/**
 * Writes the service worker, with the checksums of all files, and the packs that it downloads.
 *
 * @param {string} folder
 * @param {{ answer: number, files: number }} [patience] see the worker; tests must not depend on their speed
 */
export async function addServiceWorker(folder, patience = { answer: 3000, files: 20_000 }) {
  const files = await readOfflineFiles(folder);
  const downloads = planDownloads(files);
  const packs = downloads.flatMap(({ pack }) => pack ?? []);
  for (const { name, bytes } of packs) await writeFile(join(folder, name), bytes);

  const checksums = [...files, ...packs].map(({ name, bytes }) => [name, integrityOf(bytes)]);
  const lines = [
    // earlier-builds.mjs expects this list first.
    `self.files = ${JSON.stringify(Object.fromEntries(checksums), undefined, 1)};`,
    `self.downloads = ${JSON.stringify(downloads.map((download) => ({ ...download, pack: download.pack?.name })))};`,
    `self.patience = ${JSON.stringify(patience)};`,
    '',
    await readFile(join(SOURCES, 'service-worker.js'), 'utf8'),
  ];
  await writeFile(join(folder, 'service-worker.js'), lines.join('\n'));
}
