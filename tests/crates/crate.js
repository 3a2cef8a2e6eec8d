// The program as it is published, and the crates that it writes. Node does not work for any of them.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, globSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { makeArchive } from '../../tools/package/archive.mjs';
import { unpack } from './archive.js';
import { HOME, TARGET } from './user.js';

export const PROGRAM = join(HOME, 'bin/raft-playground');
/** Each crate replaces the last one here. With the same path and the same times, cargo compiles their library once. */
export const CRATE = join(HOME, 'hello');
const START = new Date();

/** All crates share their compiled dependencies. */
export const env = {
  ...process.env,
  CARGO_TARGET_DIR: join(TARGET, 'crates'),
  CARGO_INCREMENTAL: undefined,
  PATH: [join(HOME, 'bin'), process.env.PATH].join(delimiter),
  RUST_BACKTRACE: '0',
};

/** What the feature `serve` adds. */
const BINDGEN = ['wasm-bindgen-cli-support', 'walrus', 'wasmparser', 'wasm-encoder', 'gimli'];
const unoptimized = (/** @type {string} */ name) => `--config=profile.dev.package.${name}.opt-level=0`;

/** Packs the crate, makes an archive from it as a release does, and unpacks that. */
export function installProgram() {
  execFileSync('cargo', ['package', '--quiet', '--locked', '--allow-dirty', '--no-verify']);
  const host = execFileSync('rustc', ['--print', 'host-tuple'], { encoding: 'utf8' }).trim();
  const archive = join(HOME, 'program.tar.gz');
  // This program only writes and serves files.
  const flags = ['--quiet', '--debug', unoptimized('raft-playground')];
  makeArchive(host, { archive, flags, env: { ...env, CARGO_INCREMENTAL: '0' } });
  unpack(archive, join(HOME, 'bin'));
  for (const name of ['node', 'npm']) writeFileSync(join(HOME, 'bin', name), '#!/bin/sh\nexit 127\n', { mode: 0o755 });
}

/** Runs the installed program. @param {...string} args */
export const playground = (...args) => execFileSync(PROGRAM, args, { cwd: HOME, env, encoding: 'utf8' });

/** @param {'new-protocol' | 'new-lab'} command @param {...string} options */
export function newCrate(command, ...options) {
  rmSync(CRATE, { recursive: true, force: true });
  playground(command, basename(CRATE), ...options);
  const library = join(CRATE, 'raft-playground');
  for (const file of ['.', ...readdirSync(library, { recursive: true, encoding: 'utf8' })])
    utimesSync(join(library, file), START, START);
  // A new version of a dependency must not fail this test.
  cpSync('Cargo.lock', join(CRATE, 'Cargo.lock'));
}

/** @param {string[]} command */
function runInCrate([program, ...args]) {
  const { status, stdout, stderr } = spawnSync(program, args, { cwd: CRATE, env, encoding: 'utf8', maxBuffer: 1e8 });
  return { status, output: stdout + stderr };
}

/**
 * Optimizing the native code takes longer than all that it does here. The cargo that `serve` starts does not get these
 * flags, so the wasm is the one that users get.
 *
 * @param {...string} args
 */
export function cargoCommand(...args) {
  const [, name] = /^name = "(.*)"/m.exec(readFileSync(join(CRATE, 'Cargo.toml'), 'utf8')) ?? [];
  return ['cargo', ...[name, 'raft-playground', ...BINDGEN].map(unoptimized), ...args];
}

/** @param {...string} args */
export const cargo = (...args) => runInCrate(cargoCommand(...args));

/**
 * Like `cargo test`, but with the library that this clone has optimized already: for tests with long searches.
 *
 * @param {...string} filters
 */
export function testOptimized(...filters) {
  const debug = join(TARGET, 'debug');
  const tests = join(HOME, 'tests');
  const profile = ['opt-level=1', 'lto=off', 'debug-assertions', 'strip=debuginfo', `incremental=${HOME}/incremental`];
  const dependencies = globSync('build/*/*/out', { cwd: debug }).map((path) => `-Ldependency=${join(debug, path)}`);
  const library = ['--extern', `raft_playground=${debug}/libraft_playground.rlib`, ...dependencies];
  const flags = ['--edition=2024', ...profile.map((option) => `-C${option}`), ...library];
  const built = runInCrate(['rustc', '--test', 'src/lib.rs', '-o', tests, ...flags]);
  if (built.status !== 0) return built;
  const { status, output } = runInCrate([tests, ...filters]);
  return { status, output: built.output + output };
}
