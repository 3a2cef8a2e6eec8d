// `raft-playground serve`, with the program and the page of this clone.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { before, describe, test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { expect, HOME, newPage, serve, TARGET, waitUntilReady } from '../crates/user.js';

const start = (/** @type {string[]} */ ...args) => serve([join(TARGET, 'debug/raft-playground'), 'serve', ...args]);
const story = (/** @type {string} */ sentence) =>
  `script = '''\nsay "Start."\ntimeout n1\nsay "${sentence}"\nsettle\n'''\n`;
const lecture = (/** @type {string} */ title) => `title = "${title}"\n[[part]]\nscenario = "election"\n`;

/** Saves a file as editors do: under another name first. @param {string} name @param {string} text */
function save(name, text) {
  writeFileSync(join(HOME, 'new'), text);
  renameSync(join(HOME, 'new'), join(HOME, name));
}

describe('HTTP', () => {
  /** @type {Awaited<ReturnType<typeof serve>>} */
  let running;
  before(async () => {
    save('http.toml', story('Hello.'));
    running = await start('http.toml');
  });

  /** @param {string} path @param {import('node:http').RequestOptions} [options] */
  async function ask(path, options) {
    const [response] = await once(request(running.url, { path, ...options }).end(), 'response');
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  }

  test('files are compressed if the browser accepts that, and HEAD has no body', async () => {
    const wasm = readFileSync('dist/raft_bg.wasm');
    assert.ok((await ask('/raft_bg.wasm')).body.equals(wasm));
    const { body } = await ask('/raft_bg.wasm', { headers: { 'accept-encoding': 'gzip' } });
    assert.ok(gunzipSync(body).equals(wasm));
    const head = await ask('/raft_bg.wasm', { method: 'HEAD' });
    assert.deepEqual(
      [head.status, head.headers['content-type'], head.headers['content-length'], head.body.length],
      [200, 'application/wasm', String(wasm.length), 0],
    );
    assert.equal((await ask('/raft_bg.wasm', { method: 'POST' })).status, 405);
  });

  test('only the names of this computer get an answer', async () => {
    const hosts = { 'LocalHost:1': 200, '[::1]:80': 200, 'example.org': 403, 'localhost.example.org': 403 };
    for (const [host, status] of Object.entries(hosts)) {
      for (const path of ['/build.json', '/scenarios/your_file.toml'])
        assert.equal((await ask(path, { headers: { host } })).status, status, host);
    }
  });

  test('other sites may load the element, but not the file of the user', async () => {
    const allowed = async (/** @type {string} */ path) => (await ask(path)).headers['access-control-allow-origin'];
    const paths = ['/raft-playground.js', '/scenarios/your_file.toml', '/build.json'];
    assert.deepEqual(await Promise.all(paths.map(allowed)), ['*', undefined, undefined]);
  });

  test('there are no files outside of the page', async () => {
    for (const path of ['/../Cargo.toml', '/%2e%2e/Cargo.toml', '/http.toml', `/${join(HOME, 'http.toml')}`])
      assert.equal((await ask(path)).status, 404, path);
  });

  test('many connections that open at once get an answer', { timeout: 60_000 }, async () => {
    // As on a busy machine: the connections wait until the server runs again.
    running.server.kill('SIGSTOP');
    const sockets = Array.from({ length: 30 }, () => connect(Number(new URL(running.url).port), '127.0.0.1'));
    await Promise.all(sockets.map((socket) => once(socket, 'connect')));
    running.server.kill('SIGCONT');
    for (const socket of sockets) socket.write('GET /build.json HTTP/1.1\r\nHost: localhost\r\n\r\n');
    await Promise.all(sockets.map((socket) => once(socket, 'data')));
    for (const socket of sockets) socket.destroy();
  });
});

test('a file that is missing or wrong is refused', async () => {
  await assert.rejects(start('missing.toml'), /status 2\n.*cannot read missing.toml/);
  save('wrong.toml', 'num_nodes = 99\n');
  await assert.rejects(start('wrong.toml'), /status 2\n.*wrong.toml:1:13/);
});

test('a shipped scenario or lecture opens by its name', async () => {
  for (const [name, query] of Object.entries({ partition: 'story', ten_minutes: 'lecture' })) {
    const { url } = await start(name);
    assert.equal((await fetch(url)).url, `${url}?${query}=${name}`);
  }
});

test('the run of an injected bug opens by its name', async () => {
  const page = await newPage();
  await page.goto((await start('bug/always_truncate')).url);
  await waitUntilReady(page);
  await expect(page).toHaveTitle(/with the bug always_truncate/);
});

test('the page follows a scenario file, stays at its scene, and shows its errors', async () => {
  save('my story.toml', story('First.'));
  const page = await newPage();
  await page.goto((await start('my story.toml')).url);
  await waitUntilReady(page);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.sentence')).toHaveText('First.');
  save('my story.toml', story('Second.').replace('n1', 'n9'));
  await expect(page.locator('.failure')).toContainText('my story.toml:3');
  save('my story.toml', story('Second.'));
  await expect(page.locator('.sentence')).toHaveText('Second.');
  await expect(page.locator('.failure')).toHaveCount(0);
  // Without scenes it opens in the Lab, with all its lines.
  save('my story.toml', 'script = """\ntimeout n1\nexpect no leader\n"""\n');
  await expect(page.getByRole('tabpanel')).toContainText('expect no leader');
});

test('a saved run of `test` opens at its finding, and follows its file', async () => {
  const run = readFileSync('tests/addons/tester/saved-run-1/run.json', 'utf8');
  save('run.json', run.slice(0, 2000));
  await assert.rejects(start('run.json'), /status 2\n.*run.json is damaged/);
  save('run.json', run);
  const page = await newPage();
  await page.goto((await start('run.json')).url);
  await expect(page.locator('.sentence')).toHaveText(JSON.parse(run).findings[0].text);
  save('run.json', run.replace('"text":"', '"text":"Again: '));
  await expect(page.locator('.sentence')).toContainText('Again: ');
});

test('both windows of a lecture follow its file', async () => {
  save('talk.toml', lecture('First talk'));
  const projector = await newPage();
  await projector.goto((await start('talk.toml')).url);
  await waitUntilReady(projector);
  const presenter = await projector.context().newPage();
  await presenter.goto(projector.url().replace('lecture=your_file', '').replace('projector=', 'presenter='));
  await expect(presenter.locator('.lecture-card')).toContainText('First talk');
  save('talk.toml', lecture('Second talk'));
  for (const page of [projector, presenter]) await expect(page.locator('.lecture-card')).toContainText('Second talk');
});
