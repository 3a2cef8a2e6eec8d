// `./build.sh release npm` with the real npm and a registry on this computer, and `./build.sh package` without its
// builds.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { System } from './system.js';

const RELEASE = `cd; echo 'version = "0.1.0"' >Cargo.toml
npm_package() { mkdir -p target/npm; echo '{ "name": "raft-playground", "version": "0.1.0" }' >target/npm/package.json; }
release npm`;

test('a version is published once, and after that a release and its dry run still succeed', async (t) => {
  const uploads = [];
  const registry = createServer(async (request, response) => {
    if (request.method === 'PUT') uploads.push(Buffer.concat(await request.toArray()));
    response.writeHead(uploads.length > 0 ? 200 : 404, { 'cache-control': 'no-store' }).end(uploads[0] ?? '{}');
  }).listen(0, '127.0.0.1');
  t.after(() => registry.close());
  await once(registry, 'listening');
  const address = `//127.0.0.1:${registry.address().port}/`;
  const system = new System(t);
  const variables = {
    PATH: `${join(system.home, 'bin')}:${process.env.PATH}`,
    npm_config_registry: `http:${address}`,
    npm_config_update_notifier: 'false',
  };
  const login = `echo '${address}:_authToken=test' >~/.npmrc`;
  const { status, stderr } = await system.run(`${login}; ${RELEASE}; release npm --dry-run; release npm`, variables);
  assert.equal(status, 0, stderr);
  assert.equal(uploads.length, 1);
  assert.equal(stderr.match(/Version 0.1.0 is already published/g).length, 2);
});

const [, VERSION] = /^version = "(.*)"/m.exec(readFileSync('Cargo.toml', 'utf8'));

/** Runs `package` in this repository. What would take minutes only prints its command. */
function runPackage(t, tag, crateSize = 1000) {
  const system = new System(t, { 'musl-tools': { 'musl-gcc': '' } });
  const printing = (name) => [name, `echo ${name} "$@"`];
  const rustc = 'echo x86_64-unknown-linux-gnu';
  system.write('bin', { ...Object.fromEntries(['node', 'npm', 'rustup'].map(printing)), cc: '', chromium: '', rustc });
  system.write('bin', { cargo: 'echo cargo "$@"; [ "$1" != info ]' });
  mkdirSync(join(system.home, 'package'));
  writeFileSync(join(system.home, `package/raft-playground-${VERSION}.crate`), Buffer.alloc(crateSize));
  const commands = `build() { :; }; need_npm() { :; }; tar() { :; }; package ${tag}`;
  return system.run(commands, { CARGO_TARGET_DIR: system.home });
}

test('package accepts the version and the changelog, and makes every part with a script that exists', async (t) => {
  const { status, stdout, stderr } = await runPackage(t, `v${VERSION}`);
  assert.equal(status, 0, stderr);
  const parts = ['cargo package', 'cargo test', 'archive.mjs x86_64-unknown-linux-musl', 'npm publish', 'site.mjs'];
  assert.match(stdout, new RegExp(parts.join('.*'), 's'));
  assert.match(stdout, /npm publish .*--dry-run/);
  for (const [, script] of stdout.matchAll(/^node (\S+)/gm)) assert.ok(existsSync(script), script);
});

test('package refuses the tag of another version', async (t) => {
  assert.match((await runPackage(t, 'v0.1.0')).stderr, /tag v0.1.0 does not match/);
});

test('package fails if the crate is larger than the 10 MiB that crates.io accepts', async (t) => {
  const limit = 10 * 2 ** 20;
  assert.equal((await runPackage(t, '', limit)).status, 0);
  const { status, stderr } = await runPackage(t, '', limit + 1);
  assert.equal(status, 1);
  assert.match(stderr, /is 10485761 bytes, but crates.io accepts at most 10 MiB/);
});

test('every job in a container lets git read the checkout before it builds', () => {
  const jobs = readdirSync('.github/workflows')
    .flatMap((file) => readFileSync(`.github/workflows/${file}`, 'utf8').split(/^ {2}(?=[\w-]+:$)/m))
    .filter((job) => job.includes('container:'));
  assert.ok(jobs.length >= 6);
  for (const job of jobs) assert.match(job.split('./build.sh')[0], /safe\.directory "\$GITHUB_WORKSPACE"/);
});

test('site stops at a conflict before it installs a browser or builds anything', async (t) => {
  const system = new System(t);
  system.write('bin', { node: `exec '${process.execPath}' "$@"` });
  mkdirSync(join(system.home, 'pages'));
  writeFileSync(join(system.home, 'pages/404.html'), 'mine');
  const commands = 'build() { echo slow; }; need_browsers() { echo slow; }; need_npm() { :; }; site ~/pages';
  const { status, stdout, stderr } = await system.run(commands);
  assert.equal(status, 1);
  assert.match(stderr, /pages\/404\.html/);
  assert.doesNotMatch(stdout, /slow/);
});
