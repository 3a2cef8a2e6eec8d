// What the build makes for the front door: its recording, and the documentation to which it links.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';

const DIST = new URL('../../dist/', import.meta.url);

test('the recording has a heartbeat for each follower, timers that move, and no empty entry', () => {
  const [picture] = /<svg class="wide".*?<\/svg>/s.exec(readFileSync(new URL('index.html', DIST), 'utf8'));
  assert.equal(picture.match(/class="message ping[^>]*data-tracks/g).length, 4);
  assert.equal(picture.match(/<circle[^>]*data-tracks/g).length, 4);
  assert.match(picture, />client</);
  assert.doesNotMatch(picture, /no-op/);
});

test('each link within the built documentation has its target', () => {
  const pages = readdirSync(new URL('docs/', DIST), { recursive: true }).filter((name) => name.endsWith('.html'));
  assert.ok(pages.length > 20);
  const broken = pages.flatMap((name) => {
    const page = new URL(`docs/${name}`, DIST);
    const links = [...readFileSync(page, 'utf8').matchAll(/<(?:a href|img src)="(?!\w+:)(.*?)"/g)];
    const isBroken = (href) => {
      const { hash, pathname } = new URL(href, page);
      const file = new URL(pathname.replace(/\/$/, '/index.html'), page);
      return !existsSync(file) || (hash && !readFileSync(file, 'utf8').includes(` id="${hash.slice(1)}"`));
    };
    return links.filter(([, href]) => isBroken(href)).map(([, href]) => `${name}: ${href}`);
  });
  assert.deepEqual(broken, []);
});

test('the first page of the documentation leads to every other page in its folder', () => {
  const contents = readFileSync(new URL('docs/index.html', DIST), 'utf8');
  const pages = readdirSync(new URL('docs/', DIST)).filter((name) => name.endsWith('.html') && name !== 'index.html');
  assert.deepEqual(
    pages.filter((name) => !contents.includes(`href="${name}"`)),
    [],
  );
});
