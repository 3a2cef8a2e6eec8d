// Runs the benchmarks of `./build.sh bench` in their smallest form, so that a stale selector, member, flag or pattern
// shows at once. Nothing here depends on how long they take.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { PROGRAM } from '../addons/room/e2e/room-server.js';

const TIME_LIMIT = 600_000;
/** These are parts of the benchmarks. */
const MODULES = ['benches/fill-network.mjs', 'benches/measure.mjs', 'benches/slow-phone.mjs', 'benches/smoke.mjs'];

/** The commands of tools/shell/bench.sh, each as a list of words. They are only printed, and get the debug build. */
function listCommands() {
  const script = `set -euo pipefail
    . tools/shell/bench.sh
    for name in say build uname need_{rust,npm,browsers,etcd} die; do eval "$name() { :; }"; done
    guard() { "\${@:2}"; }
    node() { echo node "$@"; }
    cargo() { echo cargo "$@"; }
    TARGET_DIR=target run_benchmarks`;
  const lines = execFileSync('bash', ['-c', script], { encoding: 'utf8', timeout: TIME_LIMIT }).trim().split('\n');
  return lines.map((line) =>
    line.split(' ').map((word) => word.replace('target/release-lto/raft-playground', PROGRAM)),
  );
}

const commands = listCommands();
const argumentsOf = (program) => commands.filter(([first]) => first === program).map((words) => words.slice(1));
const scripts = [
  // Firefox is slow to start, and would repeat a script that also runs in Chromium.
  ...argumentsOf('node').filter((args) => !args.includes('firefox')),
  // `bench` leaves this one out, because it needs an older program.
  ['benches/searches.mjs', PROGRAM, PROGRAM, '--large'],
  // This one takes minutes, and measures reliability instead of speed.
  ['benches/mistakes.mjs', PROGRAM, '1', 'skip_up_to_date'],
];

test('every benchmark in JavaScript is run', () => {
  const files = readdirSync('benches').map((name) => `benches/${name}`);
  const known = new Set([...scripts.map(([file]) => file), ...MODULES]);
  assert.deepEqual(known, new Set(files.filter((file) => file.endsWith('.mjs'))));
});

test('the commands for cargo name packages and targets that exist', () => {
  const { packages } = JSON.parse(execFileSync('cargo', ['metadata', '--no-deps', '--format-version=1']));
  const known = packages.flatMap(({ name, targets }) => [
    `-p ${name}`,
    ...targets.map((target) => `--${target.kind[0]} ${target.name}`),
  ]);
  const texts = [...argumentsOf('cargo').flat(), readFileSync('docs/performance.md', 'utf8')];
  for (const flag of texts.join(' ').match(/(-p|--bench|--example) [\w-]+/g)) assert.ok(known.includes(flag), flag);
});

test('the native benchmarks print the lines and read the variables that wasm.mjs relies on', () => {
  const read = (file) => readFileSync(`benches/${file}`, 'utf8');
  assert.match(read('wasm.mjs'), /'events_per_second_native', { EVENTS, ROUNDS[^]*'explore_native', { STATES/);
  assert.match(read('events.rs'), /"EVENTS"[^]*"ROUNDS"[^]*"native"[^]*"bench events_per_second_{name} \S+ ours=/);
  assert.match(read('explore/main.rs'), /"STATES"[^]*== "explore_native"[^]*"bench explore_native \S+ ours=/);
});

describe('in its smallest form', { concurrency: 3 }, () => {
  for (const args of scripts) {
    test(args.join(' ').replaceAll(PROGRAM, 'PROGRAM'), async () => {
      const options = { env: { ...process.env, SMOKE: '1' }, timeout: TIME_LIMIT };
      const { stdout, stderr } = await promisify(execFile)(process.execPath, args, options);
      assert.match(stdout, /[1-9]/);
      // A short process may end before its memory has been read.
      assert.doesNotMatch(stdout + stderr, /(NaN|Infinity|undefined)(?! times the memory)/);
    });
  }
});

// To build benches/etcd takes half a minute, so this repeats its requests. It compares answers byte by byte.
test('a node takes the flags and requests of the comparison with etcd', { timeout: TIME_LIMIT }, async (t) => {
  const source = ['cluster', 'client', 'main'].map((name) => readFileSync(`benches/etcd/${name}.rs`, 'utf8')).join();
  const [flags] = /(?<=format!\(")node [^"]+/.exec(source);
  const folder = mkdtempSync(join(tmpdir(), 'raft-playground-'));
  const filled = flags.replace('{name}', 'n1').replace('{}', 'n1=127.0.0.1:0').replace('{client}', '127.0.0.1:0');
  execFileSync(PROGRAM, ['init', '--peers', 'n1=127.0.0.1:0', '--out', join(folder, 'created')]);
  const args = [...filled.split(' '), join(folder, 'created', 'n1')];
  const node = spawn(PROGRAM, args, { stdio: ['ignore', 'pipe', 'inherit'], timeout: TIME_LIMIT });
  const closed = once(node, 'close');
  t.after(async () => {
    node.kill('SIGKILL');
    await closed;
    rmSync(folder, { recursive: true });
  });
  let url;
  for await (const line of createInterface(node.stdout)) {
    url = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0];
    if (url) break;
  }
  assert.ok(url, 'the node has started');
  node.stdout.resume();

  async function call(method, path, body) {
    assert.ok(source.includes(path), `benches/etcd still asks for ${path}`);
    const response = await fetch(url + path.replace(/{.*?}/g, '1'), { method, body });
    assert.ok(response.ok && response.headers.has('content-length'), `${path}: ${response.status}`);
    return response.text();
  }
  const readStatus = async () => JSON.parse(await call('GET', '/v1/status'));
  while ((await readStatus()).leader !== 'n1') await sleep(20);
  assert.equal(await call('PUT', '/v1/keys/{key}?overwrite=true&id={:x}', '{"value":"v"}'), '{"ok":true}\n');
  assert.equal(await call('GET', '/v1/keys/{key}'), '{"ok":true,"value":"v"}\n');
  const { id, term, keys, snapshot_index: snapshot } = await readStatus();
  const { time } = JSON.parse(await call('GET', '/v1/watch?after={time}'));
  assert.equal(id, 'n1');
  assert.ok([term, keys, snapshot, time].every(Number.isInteger));
});
