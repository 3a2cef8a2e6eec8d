// What `cargo install --git` needs, without its minutes of compiling. `./build.sh test git` does it all.

import { build } from 'esbuild';
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { test } from 'node:test';
import { HOME } from '../crates/programs.js';

const run = (cwd, line, env) => {
  const [program, ...args] = line.split(' ');
  return execFileSync(program, args, { cwd, env: { ...process.env, ...env }, encoding: 'utf8', maxBuffer: 1e8 });
};
const copy = (files, to) => files.forEach((file) => cpSync(file, join(to, file)));
/** What the next commit would have. */
const FILES = run('.', 'git ls-files -z --cached --others --exclude-standard').split('\0').filter(existsSync);

/** What editors and file managers leave in a directory. */
const STRAYS = ['.DS_Store', '._no_sessions.toml', '.no_sessions.toml.swp', 'no_sessions.toml~'];

/** Runs build.rs in what cargo would check out, and writes the source that the program would contain to a folder. */
function writeEmbeddedSource() {
  const [checkout, source] = [join(HOME, 'checkout'), join(HOME, 'source')];
  copy(FILES, checkout);
  writeFileSync(join(checkout, '.cargo-ok'), '');
  for (const stray of STRAYS) writeFileSync(join(checkout, 'src/host/bug_runs', stray), '');
  run(checkout, 'rustc --edition 2024 build.rs -o ../build');
  run(HOME, './build', { CARGO_MANIFEST_DIR: checkout, OUT_DIR: HOME });
  const names = readFileSync(join(HOME, 'source.rs'), 'utf8').matchAll(/\("([^"]+)", include_bytes/g);
  for (const [, name] of names) cpSync(join(checkout, name), join(source, name));
  return source;
}
const SOURCE = writeEmbeddedSource();

test('the runs of injected bugs include no stray files', () => {
  const names = [...readFileSync(join(HOME, 'bug_runs.rs'), 'utf8').matchAll(/\("([^"]+)", include_bytes/g)];
  const committed = FILES.filter((file) => dirname(file) === 'src/host/bug_runs').map((file) => basename(file));
  assert.deepEqual(names.map(([, name]) => name).sort(), committed.sort());
});

test('only one package has a program, because cargo would not know which to install', () => {
  const withProgram = FILES.filter((file) => basename(file) === 'Cargo.toml')
    .flatMap((file) => JSON.parse(run(dirname(file), 'cargo metadata --no-deps --format-version 1')).packages)
    .filter(({ targets }) => targets.some(({ kind }) => kind.includes('bin')));
  assert.deepEqual([...new Set(withProgram.map(({ name }) => name))], ['raft-playground']);
});

test('cargo accepts the embedded source with its lock file', () => {
  // Unlike `cargo tree`, this also refuses a target whose file is missing, as a build does.
  run(SOURCE, 'cargo fetch --locked --target wasm32-unknown-unknown');
  run(join(SOURCE, 'tools/wasm-bindgen'), 'cargo metadata --no-deps --format-version 1');
});

test('the embedded source has all files that the compiler has read for the wasm', () => {
  const list = join(
    process.env.CARGO_TARGET_DIR ?? 'target',
    'fast/wasm32-unknown-unknown/release-lto/raft_playground.d',
  );
  const read = readFileSync(list, 'utf8')
    .trim()
    .split(/(?<!\\) /)
    .slice(1);
  const own = read.map((path) => relative('.', path.replaceAll('\\ ', ' '))).filter((path) => FILES.includes(path));
  assert.ok(own.includes('src/lib.rs'));
  assert.deepEqual(
    own.filter((path) => !existsSync(join(SOURCE, path))),
    [],
  );
});

test('the embedded source lacks only tests and workflows, and the build of the page imports none of them', async () => {
  const lacking = FILES.filter((file) => !existsSync(join(SOURCE, file)));
  assert.deepEqual(
    lacking.filter((file) => !/^(tests|www\/test|\.github)\//.test(file)),
    [],
  );
  const scripts = FILES.filter((file) => /^www\/(?!test\/).*\.js$/.test(file));
  const entryPoints = [
    ...scripts,
    'tools/bundle/bundle.mjs',
    'tools/bundle/function-order.mjs',
    'tools/shared/serve.mjs',
  ];
  // The build itself makes www/pkg/.
  const external = ['./www/pkg/*', '#languages', '#messages', '*.css?text'];
  const options = { bundle: true, splitting: true, write: false, format: 'esm', packages: 'external', outdir: 'out' };
  await build({ ...options, absWorkingDir: SOURCE, entryPoints, external, logLevel: 'error' });
});

test('a clone on Windows or macOS has the same files', () => {
  const clone = `${join(HOME, 'crlf')}/`;
  run('.', `git -c core.autocrlf=true checkout-index --prefix=${clone} build.sh www/scenarios/election.toml`);
  for (const file of ['build.sh', 'www/scenarios/election.toml'])
    assert.doesNotMatch(readFileSync(clone + file, 'utf8'), /\r/);
  assert.equal(new Set(FILES.map((file) => file.toLowerCase())).size, FILES.length, 'names differ only in their case');
  assert.deepEqual(
    FILES.filter((file) => /[:*?"<>|\\]|(^|\/)(aux|con|nul|prn)(\.|\/|$)/i.test(file)),
    [],
  );
});
