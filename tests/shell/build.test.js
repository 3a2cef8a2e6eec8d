// `./build.sh build` and `serve` on macOS, which has bash 3.2 and lacks GNU's tools.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { System } from './system.js';

const SCRIPTS = ['build.sh', ...readdirSync('tools/shell').map((name) => `tools/shell/${name}`)];
const [, BINDGEN] = /^version = "(.*)"/m.exec(readFileSync('tools/wasm-bindgen/Cargo.toml', 'utf8'));

/** They write tiny files where the real ones write theirs. */
const TOOLS = {
  cargo: `out=$7/$\{11}/$9; mkdir -p "$out"; echo "$9" >"$out/raft_playground.wasm"`,
  'wasm-bindgen-web': `[ "$1" != --version ] || { echo wasm-bindgen-web ${BINDGEN}; exit; }; : >"$2/$3_bg.wasm"`,
  node: '[ "$1" = --version ] && echo v26.0.0 || echo node "$@"',
  npm: 'mkdir -p node_modules',
  ...{ 'wasm-opt': '', rustc: '', rustup: '', cc: '' },
};

test('serve and build need only the tools of POSIX, only build makes the wasm small, and a second build reuses the first', async (t) => {
  const system = new System(t);
  for (const name of ['apt-get', 'apt-cache', 'readlink', 'xz']) rmSync(join(system.home, 'bin', name));
  for (const path of execFileSync('bash', ['-c', 'type -P cksum gzip'], { encoding: 'utf8' }).trim().split('\n'))
    symlinkSync(path, join(system.home, 'bin', path.split('/').at(-1)));
  system.write('bin', TOOLS);
  const others = [
    'Cargo.lock',
    'package-lock.json',
    '.npmrc',
    'tools/bundle/function-order.mjs',
    'tools/wasm-bindgen/Cargo.toml',
  ];
  for (const file of [...SCRIPTS, ...others]) cpSync(file, join(system.home, 'clone', file));

  const first = await system.run('bash ~/clone/build.sh serve');
  assert.equal(first.status, 0, first.stderr);
  assert.doesNotMatch(first.stderr, /not found/);
  assert.match(first.stderr, /installing npm.*wasm-bindgen -> /s);
  assert.match(first.stdout, /node tools\/shared\/serve.mjs dist 8080\n$/);
  assert.doesNotMatch(first.stderr, /wasm-opt/);
  const published = await system.run('bash ~/clone/build.sh build');
  assert.equal(published.status, 0, published.stderr);
  assert.doesNotMatch(published.stderr, /not found/);
  assert.match(published.stderr, /wasm-opt -Oz/);
  assert.doesNotMatch((await system.run('bash ~/clone/build.sh build')).stderr, /installing npm|wasm-bindgen -> /);
});

test('a Mac whose cc is only a stub is told how to get the compiler', async (t) => {
  const system = new System(t);
  const stub = 'echo "xcode-select: note: No developer tools were found" >&2; exit 1';
  system.write('bin', { ...TOOLS, uname: 'echo Darwin', cc: stub });
  const { status, stderr } = await system.run('build_page local');
  assert.equal(status, 1);
  assert.match(stderr, /^xcode-select: note: No developer tools.*\nbuild.sh: .*run `xcode-select --install`.*\n$/);
});

test('on Debian, a cc that lacks the C library gets it', async (t) => {
  const system = new System(t, { gcc: {}, 'libc6-dev': { cc: '' } });
  system.write('bin', { cargo: '', cc: 'exit 1' });
  const { status, stderr } = await system.run('need_rust');
  assert.equal(status, 0, stderr);
  assert.deepEqual(system.list('installed'), ['gcc', 'libc6-dev']);
});

test('the scripts use nothing that came with bash 4', () => {
  const newer =
    /\b(mapfile|readarray|coproc|globstar|lastpipe)\b|\b(declare|local) -\w*[Anlug]|\$\{\w+(,|\^|@|\[-)|\|&|&>>|;&|\[ -v |\{\w+\}[<>]/;
  for (const file of SCRIPTS) {
    const text = readFileSync(file, 'utf8');
    assert.doesNotMatch(text, newer, file);
    assert.doesNotMatch(text, /wait -n/, file);
  }
});
