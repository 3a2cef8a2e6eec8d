// The cache of compiled dependencies, with the real cargo and a tiny crate that has one dependency.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { System } from './system.js';

// A dependency of ours, so it needs no download once anything has been built.
const [, VERSION] = /name = "strsim"\nversion = "(.*)"/.exec(readFileSync('Cargo.lock', 'utf8'));
const MANIFEST = `[package]\nname = "ours"\nedition = "2024"\n[dependencies]\nstrsim = "=${VERSION}"\n`;
const LONG_AGO = new Date('2020-01-01');

/** Builds and runs a new clone whose program prints its name. Returns that output, and what cargo has compiled. */
async function buildClone(system, name, variables = {}) {
  const clone = join(system.home, name);
  mkdirSync(join(clone, 'src'), { recursive: true });
  cpSync('.cargo', join(clone, '.cargo'), { recursive: true });
  cpSync('Cargo.lock', join(clone, 'Cargo.lock'));
  writeFileSync(join(clone, 'Cargo.toml'), MANIFEST);
  writeFileSync(join(clone, 'src/main.rs'), `fn main() { print!("${name} {}", strsim::levenshtein("a", "b")); }`);
  // Older than any build, so cargo would accept the program of another clone.
  utimesSync(join(clone, 'src/main.rs'), LONG_AGO, LONG_AGO);
  const { status, stdout, stderr } = await system.run(
    `cd ~/${name}; cargo fetch --quiet; restore_dependencies; cargo run; save_dependencies`,
    {
      PATH: process.env.PATH,
      CARGO_HOME: process.env.CARGO_HOME ?? join(homedir(), '.cargo'),
      RUSTUP_HOME: process.env.RUSTUP_HOME ?? join(homedir(), '.rustup'),
      ...variables,
    },
  );
  assert.equal(status, 0, stderr);
  assert.equal(stdout, `${name} 1`);
  return { compiled: stderr.match(/(?<=Compiling )\S+/g), stderr };
}

function listArchives(system) {
  const cache = join(system.home, '.cache/raft-playground/dependencies');
  const names = readdirSync(cache, { recursive: true }).filter((name) => name.endsWith('.tar'));
  return names.map((name) => join(cache, name));
}

test('a second clone compiles its own code and no dependency, and has nothing to save', async (t) => {
  const system = new System(t);
  assert.deepEqual((await buildClone(system, 'first')).compiled, ['strsim', 'ours']);
  const { compiled, stderr } = await buildClone(system, 'second');
  assert.deepEqual(compiled, ['ours']);
  assert.doesNotMatch(stderr, /saved/);
});

test('other flags get a cache of their own, and one that is no longer used is removed', async (t) => {
  const system = new System(t);
  await buildClone(system, 'first');
  const [unused] = listArchives(system);
  utimesSync(unused, LONG_AGO, LONG_AGO);
  const { compiled } = await buildClone(system, 'second', { RUSTFLAGS: '-Copt-level=1' });
  assert.deepEqual(compiled, ['strsim', 'ours']);
  assert.equal(listArchives(system).length, 1);
  assert.notEqual(listArchives(system)[0], unused);
});

test('a damaged cache is replaced', async (t) => {
  const system = new System(t);
  await buildClone(system, 'first');
  truncateSync(listArchives(system)[0], 20_000);
  assert.deepEqual((await buildClone(system, 'second')).compiled, ['strsim', 'ours']);
  assert.deepEqual((await buildClone(system, 'third')).compiled, ['ours']);
});

test('a cache that cannot be written is no failure', async (t) => {
  const system = new System(t);
  writeFileSync(join(system.home, '.cache'), '');
  assert.match((await buildClone(system, 'first')).stderr, /could not save compiled dependencies/);
});
