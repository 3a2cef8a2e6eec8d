// The recipes of docs/embedding/, without the tools that they are for. `./build.sh test hosts` uses the tools.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { Browser, checkFigure, checkSimulation, checkTheme, readRecipe, writeProject } from '../hosts/host.js';

const browser = new Browser();
after(() => browser.close());

test('each recipe has files to write, and loads only files of ours that the build has', async () => {
  const recipes = readdirSync('docs/embedding').filter((page) => page !== 'reference.md');
  for (const page of recipes) {
    const files = Object.values(await readRecipe(page.replace('.md', '')));
    assert.ok(files.length > 0, page);
    assert.doesNotMatch(files.join(), /npm\/raft-playground/, `${page}: the package is on no CDN`);
    for (const [, file] of files.join().matchAll(/raft\/([\w-]+\.js)/g)) assert.ok(existsSync(`dist/${file}`), page);
  }
});

test('the figure of the recipes has the texts and buttons that the tests of all tools look for', async () => {
  const { 'index.html': html } = await readRecipe('html');
  const local = html.replace('src="raft/', `src="${await browser.serve('dist')}`);
  const page = await browser.open(await browser.serve(await writeProject('smoke', { 'index.html': local })));
  await checkFigure(page);
  await checkTheme(page, () => page.evaluate(() => void (document.body.style.background = 'black')));
  await checkSimulation(page);
});

test('the figure of the README works in a file on disk', async () => {
  const [, html] = /```html\n(.*?)```/s.exec(readFileSync('README.md', 'utf8'));
  const local = html.replace('http://127.0.0.1:8080/', await browser.serve('dist'));
  const folder = await writeProject('readme', { 'figure.html': local });
  await checkFigure(await browser.open(pathToFileURL(join(folder, 'figure.html')).href));
});
