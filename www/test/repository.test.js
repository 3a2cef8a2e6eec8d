// The site links to the repository only if the build knows its URL, and never reveals credentials.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { htmlOf } from '../../tools/manual/manual-text.mjs';
import { findRepository } from '../../tools/shared/repository.mjs';
import { runItYourself } from '../../tools/site/front-page.mjs';
import { footer } from '../../tools/site/overview-parts.mjs';
import { siteTexts } from '../site/pages/texts.js';

const PUBLIC = 'https://git.example.org/ada/raft';

function makeClone(t, remote) {
  const folder = mkdtempSync(join(tmpdir(), 'clone-'));
  t.after(() => rmSync(folder, { recursive: true }));
  execFileSync('git', ['init', '--quiet'], { cwd: folder, stdio: 'pipe' });
  if (remote) execFileSync('git', ['remote', 'add', 'origin', remote], { cwd: folder });
  return folder;
}

test('an https remote gives its URL without credentials, and any other remote gives none', (t) => {
  for (const [remote, expected] of [
    [PUBLIC, PUBLIC],
    [`${PUBLIC}.git/`, PUBLIC],
    ['https://ada:se%40cret@git.example.org/ada/raft.git', PUBLIC],
    ['https://token@git.example.org/ada/raft?token=secret#main', PUBLIC],
    ['https://git.example.org:8443/raft.git', 'https://git.example.org:8443/raft'],
    ['git@git.example.org:ada/raft.git', undefined],
    ['ssh://git@git.example.org/ada/raft.git', undefined],
    ['http://git.example.org/ada/raft.git', undefined],
    ['/home/ada/raft', undefined],
    [undefined, undefined],
  ]) {
    assert.equal(findRepository(makeClone(t, remote), {}), expected, remote);
  }
});

test('a source without git does not take the remote of a repository around it', (t) => {
  const source = join(makeClone(t, PUBLIC), '.cache');
  mkdirSync(source);
  assert.equal(findRepository(source, {}), undefined);
});

test('the setting replaces the remote, or turns the links off', (t) => {
  const clone = makeClone(t, 'https://git.example.org/private/raft');
  const find = (value) => findRepository(clone, { RAFT_PLAYGROUND_REPOSITORY: value });
  assert.equal(find('https://ada:secret@git.example.org/ada/raft/'), PUBLIC);
  assert.equal(find(''), undefined);
  assert.throws(() => find('git.example.org/ada/raft'), /invalid RAFT_PLAYGROUND_REPOSITORY: expected an https URL/);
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
