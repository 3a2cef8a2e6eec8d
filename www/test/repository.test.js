// The site links to the repository only if the build is given its URL, and never reveals credentials.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { htmlOf } from '../../tools/manual/manual-text.mjs';
import { findRepository } from '../../tools/shared/repository.mjs';
import { runItYourself } from '../../tools/site/front-page.mjs';
import { footer } from '../../tools/site/overview-parts.mjs';
import { siteTexts } from '../site/pages/texts.js';

const PUBLIC = 'https://git.example.org/ada/raft';

const find = (value) => findRepository({ RAFT_PLAYGROUND_REPOSITORY: value });

test('only the setting names the repository, and its URL loses any credentials', () => {
  for (const [setting, expected] of [
    [PUBLIC, PUBLIC],
    [`${PUBLIC}.git/`, PUBLIC],
    ['https://ada:se%40cret@git.example.org/ada/raft.git', PUBLIC],
    ['https://token@git.example.org/ada/raft?token=secret#main', PUBLIC],
    ['https://git.example.org:8443/raft.git', 'https://git.example.org:8443/raft'],
    ['', undefined],
    [undefined, undefined],
  ]) {
    assert.equal(find(setting), expected, setting);
  }
});

test('a setting that is no https URL is an error', () => {
  for (const setting of [
    'git.example.org/ada/raft',
    'git@git.example.org:ada/raft.git',
    'http://git.example.org/raft',
  ]) {
    assert.throws(() => find(setting), /invalid RAFT_PLAYGROUND_REPOSITORY: expected an https URL/);
  }
});

test('the front page installs from the repository and links to it, or else from a clone', () => {
  const edition = { tag: 'en', root: './', words: siteTexts('en'), license: 'MIT' };
  const htmlFor = (repository) => footer({ ...edition, repository }, 'home', runItYourself({ ...edition, repository }));

  assert.ok(htmlFor(PUBLIC).includes(`<code>cargo install --locked --git ${PUBLIC}</code>`));
  assert.ok(htmlFor(PUBLIC).includes(`<a href="${PUBLIC}"><b>Source code</b></a>`));
  assert.match(htmlFor(undefined), /<code>cargo install --locked --path \.<\/code>.*in a clone/s);
  assert.doesNotMatch(htmlFor(undefined), /Source code|undefined|https:/);
});

test('in the manual, a link without a target becomes text', () => {
  const correct = (href) => (href === 'limits.md' ? 'limits.html' : undefined);
  const html = htmlOf('See [`src/`](../src) and [limits](limits.md).', '../', correct);
  assert.equal(html, '<p>See <code>src/</code> and <a href="limits.html">limits</a>.</p>\n');
});
