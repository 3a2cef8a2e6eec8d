// The recipes of docs/embedding/, without the tools that they are for. `./build.sh test hosts` uses the tools.

import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import {
  Browser,
  checkFigure,
  checkSimulation,
  checkTheme,
  readRecipe,
  waitForSentence,
  writeProject,
} from '../hosts/host.js';
import { MANUAL, readBlocks, readVersions } from './manuals.js';

const browser = new Browser();
after(() => browser.close());

test('each recipe has files to write, and loads only files of ours that the build has', async () => {
  const recipes = readdirSync(join(MANUAL, 'docs/embedding')).filter((page) => page !== 'reference.md');
  for (const page of recipes) {
    const files = Object.values(await readRecipe(page.replace('.md', '')));
    assert.ok(files.length > 0, page);
    assert.doesNotMatch(files.join(), /npm\/raft-playground/, `${page}: the package is on no CDN`);
    for (const [, file] of files.join().matchAll(/raft\/([\w-]+\.js)/g)) assert.ok(existsSync(`dist/${file}`), page);
  }
});

const readHtml = (page) => readBlocks(page, 'html');

/** Opens a page whose `raft/` is today's build. */
async function openWithBuild(html) {
  const local = html.replace('src="raft/', `src="${await browser.serve('dist')}`);
  return browser.open(await browser.serve(await writeProject('smoke', { 'index.html': local })));
}

for (const { path, sample } of readVersions('docs/embedding/html.md', (page) => readHtml(page)[0])) {
  test(`the figure of ${path} has the texts and buttons that the tests of all tools look for`, async () => {
    const page = await openWithBuild(sample);
    await checkFigure(page);
    await checkTheme(page, () => page.evaluate(() => void (document.body.style.background = 'black')));
    await checkSimulation(page);
  });
}

for (const { path, sample } of readVersions('docs/embedding.md', (page) => readHtml(page).join(''))) {
  test(`the figures of ${path} show a built-in story, an inline one and a linked scene`, async () => {
    const page = await openWithBuild(`<!doctype html>${sample}`);
    const [builtIn, inline, linked] = await page.locator('raft-playground').all();
    await waitForSentence(builtIn, 'n1 appends y=2, but only n2 gets a copy.');
    await inline.scrollIntoViewIfNeeded();
    await waitForSentence(inline, 'n1 wins the first election.');
    await page.locator('a[data-scene]').click();
    await waitForSentence(linked, 'n1 copies y=2 to n3, so three of five now hold it.');
  });
}

for (const { path, sample } of readVersions('docs/embedding/reference.md', (page) => readHtml(page)[0])) {
  test(`the iframe of ${path} shows its scene`, async () => {
    const page = await openWithBuild(sample);
    await waitForSentence(page.frameLocator('iframe'), 'The network splits, and n1 and n2 are cut off from the rest.');
  });
}

for (const { path, sample } of readVersions('README.md', (page) => readHtml(page)[0])) {
  test(`the figure of ${path} works in a file on disk`, async () => {
    const local = sample.replace('http://127.0.0.1:8080/', await browser.serve('dist'));
    const folder = await writeProject('readme', { 'figure.html': local });
    await checkFigure(await browser.open(pathToFileURL(join(folder, 'figure.html')).href));
  });
}
