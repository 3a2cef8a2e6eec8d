// A room server behind nginx with TLS and under a path, with the configuration of docs/classroom/administration.md, and
// the hosted site with that of docs/hosting.md.
//
//   ./build.sh test hosts
import { chromium } from '@playwright/test';
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { browsers, openPage } from '../../tools/shared/browsers.js';
import { makeSite } from '../../tools/site/site.mjs';
import { RoomServer, PROGRAM } from '../addons/room/e2e/room-server.js';
import { readPage } from '../smoke/manuals.js';
import { LIMIT, writeProject } from './host.js';

const [, RECIPE] = /```nginx\n(.*?)```/s.exec(readPage('docs/classroom/administration.md')) ?? [];
const CERTIFICATE = `req -x509 -newkey rsa:2048 -nodes -days 1 -keyout example.org.key -out example.org.pem -subj /CN=test
  -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE`;

/** nginx cannot choose one. */
async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await once(server.close(), 'close');
  return port;
}

/** @param {string} folder @param {string} server its block of the configuration */
async function startNginx(folder, server) {
  execFileSync('openssl', CERTIFICATE.split(/\s+/), { cwd: folder, stdio: 'ignore' });
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`);
  const http = `http { access_log off; ${paths.join(' ')} ${server} }`;
  writeFileSync(join(folder, 'nginx.conf'), `daemon off; master_process off; pid nginx.pid; events {} ${http}`);
  const env = { PATH: `${process.env.PATH}:/usr/sbin` };
  const args = ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'];
  const nginx = spawn('nginx', args, { env, stdio: 'inherit', timeout: LIMIT });
  // It writes this file once it listens.
  while (!existsSync(join(folder, 'nginx.pid'))) {
    assert.equal(nginx.exitCode, null);
    await setTimeout(20);
  }
  return nginx;
}

for (const [name, recipe] of [
  ['as the guide has it', RECIPE],
  ['keeping the path and the host', RECIPE.replace('8090/;', '8090; proxy_set_header Host $host;')],
]) {
  test(`nginx ${name}`, { timeout: LIMIT }, async (context) => {
    const port = await freePort();
    const url = `https://127.0.0.1:${port}/raft/`;
    const roomServer = new RoomServer(['--url', url]);
    context.after(() => roomServer.remove());
    await roomServer.start();
    const server = recipe.replace('8090', `${roomServer.port}`).replace('listen 443', `listen 127.0.0.1:${port}`);
    const nginx = await startNginx(roomServer.folder, server.replaceAll(/\/etc\/ssl\/(private\/)?/g, ''));
    context.after(() => nginx.kill('SIGKILL'));

    writeFileSync(
      join(roomServer.folder, 'mine.toml'),
      `title = 'Through the proxy'\nscript = 'say "It has arrived."'`,
    );
    const env = { ...roomServer.env, SSL_CERT_FILE: 'example.org.pem', RAFT_PLAYGROUND_KEY: roomServer.key };
    const applied = execFileSync(PROGRAM, ['apply', 'mine.toml', '--master', url], { cwd: roomServer.folder, env });
    assert.equal(String(applied), '1 created, 0 updated, 0 unchanged\n');

    const presenter = await roomServer.presenter();
    const { code } = await presenter.send({ do: 'start', definition: 'mine' });
    const browser = await chromium.launch(browsers.chromium.launchOptions);
    context.after(() => browser.close());
    const phone = await openPage(browser, { ignoreHTTPSErrors: true });
    await phone.goto(url + code.toLowerCase());
    await phone.getByText('Through the proxy').first().waitFor();
    assert.equal(phone.url(), `${url}room/?code=${code}`);
    await presenter.send({ do: 'next', room: code });
    await phone.getByText('It has arrived.').first().waitFor();
  });
}

test('nginx compresses the hosted site, and only its chunks are cached', { timeout: LIMIT }, async (context) => {
  const [, location] = /```nginx\n(.*?)```/s.exec(readPage('docs/hosting.md'));
  const folder = await writeProject('nginx', { 'www/index.html': '' });
  const site = join(folder, 'www/raft');
  await makeSite('dist', site, { stories: ['election'], level: 1 });
  // An earlier release precompressed every file, and an upload may leave those behind.
  writeFileSync(join(site, 'main.js.gz'), 'outdated');

  const port = await freePort();
  const server = `include /etc/nginx/mime.types; server { listen 127.0.0.1:${port}; root www; ${location} }`;
  const nginx = await startNginx(folder, server);
  context.after(() => nginx.kill('SIGKILL'));

  const chunk = `chunks/${readdirSync(join(site, 'chunks')).find((name) => name.startsWith('view-'))}`;
  for (const name of ['', 'main.js', 'lab.css', 'raft_bg.wasm', 'front-en.json', 'pictures/election-1.svg', chunk]) {
    const response = await fetch(`http://127.0.0.1:${port}/raft/${name}`);
    assert.equal(response.headers.get('content-encoding'), 'gzip', name);
    assert.equal(response.headers.get('access-control-allow-origin'), '*', name);
    assert.equal(response.headers.get('cache-control'), name === chunk ? 'max-age=31536000' : 'no-cache', name);
    const received = Buffer.from(await response.arrayBuffer());
    assert.ok(received.equals(readFileSync(join(site, name || 'index.html'))), name);
  }
});
