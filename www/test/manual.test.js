// The manual: its sidebar, its links and its search.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { readGroups } from '../../tools/manual/manual-contents.mjs';
import { htmlOf } from '../../tools/manual/manual-text.mjs';
import { readManual, searchedSections } from '../../tools/manual/manual.mjs';
import { createSearch } from '../manual/search.js';

const DOCS = new URL('../../dist/docs/', import.meta.url);
const pages = readdirSync(DOCS, { recursive: true }).filter((name) => name.endsWith('.html'));
/** Without the header, which all pages of the site share. */
const read = (name) => readFileSync(new URL(name, DOCS), 'utf8').replace(/<header.*<\/header>/, '');
const manual = await readManual('.');
const search = createSearch(searchedSections(manual));

function isBroken(href, from) {
  const { hash, pathname } = new URL(href, new URL(from, DOCS));
  const file = new URL(pathname.replace(/\/$/, '/index.html'), DOCS);
  return !existsSync(file) || (hash && !read(file).includes(` id="${hash.slice(1)}"`));
}

test('each link and each result of the search has its target', () => {
  assert.ok(pages.length > 20);
  const links = pages.flatMap((name) =>
    [...read(name).matchAll(/<(?:a href|img src)="(?!\w+:)(.*?)"/g)].map(([, href]) => [href, name]),
  );
  const results = JSON.parse(read('sections.json')).map(({ href }) => [href, 'index.html']);
  assert.deepEqual(
    [...links, ...results].filter(([href, name]) => isBroken(href, name)),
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

test('what each reader searches for is among the first results', () => {
  const wanted = {
    'qr code': 'classroom.html#start',
    'how do I embed a figure': 'embedding.html',
    mdbook: 'embedding/mdbook.html',
    panels: 'embedding.html#attributes',
    porcupine: 'histories.html#events-of-jepsen-and-porcupine',
    porcu: 'histories.html#events-of-jepsen-and-porcupine',
    porcupnie: 'histories.html#events-of-jepsen-and-porcupine',
    fuzzer: 'swarm.html',
    'model checker': 'exploring.html',
    '--json': 'command-line.html#json',
    'pre-vote': 'scenarios.html#raft-options',
    PreVote: 'scenarios.html#raft-options',
  };
  for (const [query, href] of Object.entries(wanted)) {
    const first = search(query)
      .slice(0, 5)
      .map((result) => result.href);
    assert.ok(first.includes(href), `${query} finds ${first.join(' ')}`);
  }
  for (const query of ['zzzzqq', '--', '<']) assert.deepEqual(search(query), []);
});

test('an option is not the word in it, and a result shows the line with the match', () => {
  const section = (href, text) => ({ href, page: 'Page', heading: 'Heading', text });
  const long = `Another line.\n${'before '.repeat(20)}--json${' after'.repeat(30)}`;
  const [result, ...others] = createSearch([section('word', 'It prints JSON.'), section('option', long)])('--json');
  assert.deepEqual([result.href, others], ['option', []]);
  const passage = result.passage.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('');
  assert.match(passage, /^… (before ){1,5}\[--json\]( after)+ …$/);
});
