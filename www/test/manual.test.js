// The manual: its sidebar and its links.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { readGroups } from '../../tools/manual/manual-contents.mjs';
import { redirectsOf } from '../../tools/manual/manual-redirects.mjs';
import { htmlOf } from '../../tools/manual/manual-text.mjs';
import { pageOf, readManual } from '../../tools/manual/manual.mjs';

const DOCS = new URL('../../dist/docs/', import.meta.url);
const pages = readdirSync(DOCS, { recursive: true }).filter((name) => name.endsWith('.html'));
/** Without the header, which all pages of the site share. */
const read = (name) => readFileSync(new URL(name, DOCS), 'utf8').replace(/<header.*<\/header>/, '');
const manual = await readManual('.');

function isBroken(href, from) {
  const { hash, pathname } = new URL(href, new URL(from, DOCS));
  const file = new URL(pathname.replace(/\/$/, '/index.html'), DOCS);
  return !existsSync(file) || (hash && !read(file).includes(` id="${hash.slice(1)}"`));
}

test('each link has its target', () => {
  assert.ok(pages.length > 20);
  const links = pages.flatMap((name) =>
    [...read(name).matchAll(/<(?:a href|img src)="(?!\w+:)(.*?)"/g)].map(([, href]) => [href, name]),
  );
  assert.deepEqual(
    links.filter(([href, name]) => isBroken(href, name)),
    [],
  );
});

// Other sites link to these. If a section moves or gets a new title, add it to tools/manual/moved-sections.json.
test('each page and section that has been published keeps its URL', () => {
  const published = JSON.parse(readFileSync('tests/golden/manual-anchors.json', 'utf8'));
  const urls = Object.entries(published).flatMap(([source, anchors]) => {
    const page = pageOf(source).replace('docs/', '');
    return [page, ...anchors.map((anchor) => `${page}#${anchor}`)];
  });
  assert.deepEqual(
    urls.filter((url) => isBroken(url, 'index.html')),
    [],
  );
});

test('old anchors are in the map, not in the text', () => {
  const withAnchors = manual.pages.filter(({ markdown }) => markdown.includes('<a id='));
  assert.deepEqual(
    withAnchors.map(({ source }) => source),
    [],
  );
});

test('a redirect stops the build if it leads nowhere or hides a heading', () => {
  const redirect = (from, to) => redirectsOf('docs/install.md', manual.pages, { [`docs/install.md#${from}`]: to });
  assert.deepEqual(redirect('old', 'docs/limits.md'), [
    { oldAnchor: 'old', source: 'docs/limits.md', anchor: 'limits', heading: 'Limits' },
  ]);
  assert.throws(() => redirect('old', 'docs/limits.md#gone'), /limits.md#gone does not exist/);
  assert.throws(() => redirect('platform-support', 'docs/limits.md'), /is a heading again/);
});

test('the sidebar marks each page, and a page that is in no group stops the build', () => {
  for (const name of pages.filter((page) => page !== 'index.html')) {
    const [sidebar] = /<nav class="sidebar".*?<\/nav>/s.exec(read(name));
    const marked = [...sidebar.matchAll(/href="([^"]*)" aria-current/g)].map(([, href]) => href);
    assert.deepEqual(marked, [name.split('/').at(-1)]);
  }
  assert.throws(() => readGroups(manual.readme, ['docs/page.md', 'docs/new.md']), /docs\/new\.md is in no group/);
});

test('an address of the page becomes a link, unless it has a placeholder', () => {
  const html = htmlOf('`?story=partition&scene=3` and `?story=NAME`', '../', String);
  assert.deepEqual(html.match(/href="[^"]*"/g), ['href="../?story=partition&amp;scene=3"']);
});
