// The manual: its sidebar and its links.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { readGroups } from '../../tools/manual/manual-contents.mjs';
import { htmlOf } from '../../tools/manual/manual-text.mjs';
import { readManual } from '../../tools/manual/manual.mjs';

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
