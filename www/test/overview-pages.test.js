// The pages Stories and Teach and the front page, as the build has written them.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LANGUAGES, TRANSLATIONS } from '../../tools/shared/languages.mjs';
import { OVERVIEW_PAGES } from '../../tools/site/overview-pages.mjs';
import { LECTURES } from '../core/model/lectures.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { loadLanguage } from '../core/texts/languages.js';
import { needs } from './translated.js';
import { themeTitle } from '../../tools/site/story-cards.mjs';

const SITE = 'https://site.example/raft/';

const read = (path) => readFileSync(`dist/${path}`, 'utf8');
const pages = [
  ...OVERVIEW_PAGES.map((page) => ({ ...page, html: read(`${page.folder}index.html`) })),
  ...LANGUAGES.map((tag) => ({ tag, place: 'front', folder: '', html: JSON.parse(read(`front-${tag}.json`)) })),
];
const pagesOf = (wanted) => pages.filter(({ place }) => place === wanted);
const stories = shippedScenarios.filter(({ text }) => !/^goal /m.test(text));

const linksIn = ({ folder, html }) =>
  [...html.matchAll(/ (?:href|src)="(.*?)"/g)]
    .map(([, link]) => new URL(link.replaceAll('&amp;', '&'), SITE + folder))
    .filter(({ origin }) => origin === new URL(SITE).origin);
const optionsIn = (page, name) => linksIn(page).flatMap(({ searchParams }) => searchParams.getAll(name));

test('every link leads to a file of the site, also if that lies in a folder of its host', () => {
  for (const page of pages) {
    const links = linksIn(page);
    assert.ok(links.length > 10);
    for (const { href, pathname } of links) {
      const file = pathname.replace('/raft/', 'dist/').replace(/\/$/, '/index.html');
      assert.ok(href.startsWith(SITE) && existsSync(file), `${page.place}, ${page.tag}: ${href}`);
    }
    for (const name of optionsIn(page, 'story')) assert.ok(existsSync(`dist/scenarios/${name}.toml`), name);
  }
});

test('each story is listed once, and no task is', () => {
  const names = stories.map(({ name }) => name).sort();
  for (const page of pagesOf('stories')) {
    assert.deepEqual(optionsIn(page, 'story').sort(), names, page.tag);
  }
});

test('Stories starts with four numbered stories', () => {
  for (const page of pagesOf('stories')) {
    const [html] = page.html.match(/<ol class="cards">.*?<\/ol>/s);
    const names = ['election', 'replication', 'leader_crash', 'partition'];
    assert.deepEqual(optionsIn({ ...page, html }, 'story'), names, page.tag);
    assert.deepEqual(optionsIn(page, 'story').slice(0, 4), names, page.tag);
    assert.deepEqual(html.match(/(?<=<b>)\d/g), ['1', '2', '3', '4'], page.tag);
  }
});

test('stories without narration are listed apart', () => {
  const names = stories.filter(({ text }) => !/^say /m.test(text)).map(({ name }) => name);
  for (const page of pagesOf('stories')) {
    const [, html] = page.html.split(/id="unnarrated"|<ol class="results"/);
    assert.deepEqual(optionsIn({ ...page, html }, 'story').sort(), names.sort(), page.tag);
  }
});

test('a card counts scenes as the bar does, without inserted ones', () => {
  const [{ html }] = pagesOf('stories');
  assert.match(html, /<b>Figure 8<\/b> <small>12 scenes/);
  assert.match(html, /<b>Snapshot<\/b> <small>8 scenes/);
});

test('each card has a picture of its own, without a sentence', () => {
  for (const { html } of pagesOf('stories')) {
    const pictures = html.match(/<svg class="stage-marks".*?<\/svg>/g);
    assert.equal(new Set(pictures).size, 12);
    for (const picture of pictures) {
      const words = [...picture.matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => text);
      assert.ok(words.includes('n3'));
      for (const text of words) assert.ok(text.length <= 'needs 3 copies'.length, text);
    }
  }
});

test('Teach leads to each lecture, to its editor and to the recorder', () => {
  for (const page of pagesOf('teach')) {
    assert.deepEqual([...new Set(optionsIn(page, 'lecture'))], Object.keys(LECTURES));
    assert.ok(optionsIn(page, 'show').includes('lecture-editor') && optionsIn(page, 'record').length > 0);
  }
});

test('Teach leads to the export for Moodle and Canvas, and to the lab with its stages', () => {
  for (const page of pagesOf('teach')) {
    const links = linksIn(page);
    const { hash } = links.find(({ pathname, hash }) => pathname.endsWith('/exercises.html') && hash);
    assert.match(read('docs/exercises.html'), new RegExp(`id="${hash.slice(1)}".*Moodle and Canvas`));
    assert.ok(links.some(({ pathname }) => pathname.endsWith('/docs/lab.html')));
    if (page.tag === 'en') assert.match(page.html, /<li>One primary<\/li>/);
  }
});

test('the front page shows what the checker finds in the example, and how to install the program', () => {
  const [{ html }] = pagesOf('front');
  assert.match(html, /write 1 → OK.*lines 1 and 2.*read → &quot;2&quot;.*read → &quot;1&quot;.*these 3 requests/);
  const [command] = /cargo install --locked (--git|--path \.)/.exec(html);
  assert.ok(readFileSync('docs/install.md', 'utf8').includes(command));
});

test('the front page leads to the experiments, and says how many there are', () => {
  const { length } = readFileSync('docs/experiments.md', 'utf8').match(/^\*\*\d+\. /gm);
  for (const { html, tag } of pagesOf('front')) {
    assert.equal(/docs\/experiments\.html"[^>]*>(\d+) /.exec(html)?.[1], String(length), tag);
  }
});

test('a translation keeps its language in links, and marks only titles as English that it lacks', async () => {
  for (const tag of TRANSLATIONS) {
    for (const page of pages.filter((each) => each.tag === tag)) {
      const switches = LANGUAGES.map((other) => `?lang=${other}`);
      const opening = linksIn(page).filter(
        ({ pathname, search }) => pathname === '/raft/' && !switches.includes(search),
      );
      for (const { searchParams, href } of opening) assert.equal(searchParams.get('lang'), tag, href);
      assert.match(page.html, /hreflang="en">English</);
    }
    const { translate } = await loadLanguage(tag);
    const { html } = pagesOf('stories').find((page) => page.tag === tag);
    const english = new Set([...html.matchAll(/story=(\w+)[^>]*><span lang="en">/g)].map(([, name]) => name));
    for (const name of english) {
      const { title } = stories.find((story) => story.name === name);
      assert.equal(translate(title), title, name);
    }
  }
});

test('chats find a title and a description without the address of the site', () => {
  for (const folder of ['', ...OVERVIEW_PAGES.map((page) => page.folder)]) {
    const html = read(`${folder}index.html`);
    const [, description = ''] =
      /og:title" content="(?!undefined)\p{L}.*\s.*og:description" content="([^"]*)/u.exec(html) ?? [];
    // In bytes, because a Chinese character says as much as three letters.
    assert.ok(Buffer.byteLength(description) >= 50, folder);
    assert.doesNotMatch(html, /og:(image|url)/);
  }
});

test('every theme has a heading that can be translated', () => {
  const keys = new Proxy({}, { get: () => 'from the catalog' });
  for (const { theme } of stories) assert.equal(themeTitle({ themes: keys }, theme), 'from the catalog', theme);
});

test('the example history and the stages of the lab are translated', needs('de', 'site-pictures'), () => {
  const germanHtml = (place) => pagesOf(place).find(({ tag }) => tag === 'de').html;
  assert.match(germanHtml('front'), />1 schreiben → OK<.*>Zeilen 1 und 2</);
  assert.match(germanHtml('teach'), /<li>Verlust und Duplikate</);
});
