// A new language needs new files and no change of code.

import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { TRANSLATIONS } from '../../tools/shared/languages.mjs';

/** The scripts, styles, pages and data of the page and of its build. */
const FILES = ['www', 'tools']
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((path) => join(folder, path).replaceAll('\\', '/')))
  .filter((path) => /\.(m?js|css|html|json)$/.test(path) && !/^www\/(pkg|test)\/|\/target\//.test(path));

/**
 * @param {string} path
 * @param {string} tag
 */
const isTextOf = (path, tag) => new RegExp(`/texts/${tag}[/.]`).test(path);

test('only the texts of a translation name its tag', () => {
  for (const tag of TRANSLATIONS) {
    const found = FILES.filter((path) => !isTextOf(path, tag)).flatMap((path) =>
      readFileSync(path, 'utf8')
        .split('\n')
        .flatMap((line, at) => (new RegExp(`\\b${tag}\\b`).test(line) ? [`${path}:${at + 1}`] : [])),
    );
    assert.deepEqual(found, []);
  }
});

test('the stage and every product find the files of a made-up language', async (t) => {
  const copy = mkdtempSync(join(tmpdir(), 'language-'));
  t.after(() => rmSync(copy, { recursive: true }));
  const load = (path) => import(pathToFileURL(join(copy, path)).href);
  for (const path of ['package.json', ...FILES]) cpSync(path, join(copy, path));
  for (const path of FILES.filter((file) => isTextOf(file, 'de'))) {
    const own = join(copy, path.replace('/texts/de', '/texts/xx'));
    mkdirSync(dirname(own), { recursive: true });
    writeFileSync(own, readFileSync(path, 'utf8').replace(/\bde\.js\b/g, 'xx.js'));
  }
  await (await load('tools/bundle/language-files.mjs')).writeLanguageFiles(join(copy, 'www'));
  assert.ok((await load('www/pkg/languages.js')).LANGUAGES.includes('xx'));
  assert.ok((await load('tools/shared/languages.mjs')).COURSE_LANGUAGES.includes('xx'));

  const { ENGLISH, loadLanguage, withTexts } = await load('www/core/texts/languages.js');
  const language = await loadLanguage('xx-YY');
  assert.equal(language.tag, 'xx');
  assert.notEqual(language.texts.wait, ENGLISH.texts.wait);

  const products = FILES.filter((path) => readFileSync(path, 'utf8').includes(' = translated('));
  assert.ok(products.includes('www/teaching/recorder/texts.js'));
  for (const path of products) {
    const [textsIn] = Object.values(await load(path).then(withTexts));
    assert.notDeepEqual(textsIn('xx'), textsIn('en'), path);
    assert.deepEqual(Object.keys(textsIn('xx')).sort(), Object.keys(textsIn('en')).sort(), path);
  }
});
