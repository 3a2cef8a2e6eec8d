// The program as it is published, and the crates that it writes. Node does not work for any of them.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { HOME, TARGET } from './user.js';

export const PROGRAM = join(HOME, 'bin/raft-playground');
const START = new Date();

/** All crates share their compiled dependencies. */
export const env = {
  ...process.env,
  CARGO_TARGET_DIR: join(TARGET, 'crates'),
  PATH: [join(HOME, 'bin'), process.env.PATH].join(delimiter),
  RUST_BACKTRACE: '0',
};

/** Packs the crate, installs it, and deletes its source. */
export function installProgram() {
  execFileSync('cargo', ['package', '--quiet', '--locked', '--allow-dirty', '--no-verify']);
  const version = execFileSync('cargo', ['pkgid'], { encoding: 'utf8' })
    .trim()
    .replace(/.*[#@]/, '');
  mkdirSync(join(HOME, 'bin'));
  for (const name of ['node', 'npm']) writeFileSync(join(HOME, 'bin', name), '#!/bin/sh\nexit 127\n', { mode: 0o755 });
  const source = join(HOME, `raft-playground-${version}`);
  execFileSync('tar', ['--extract', '--file', join(TARGET, `package/raft-playground-${version}.crate`)], { cwd: HOME });
  const install = ['install', '--quiet', '--locked', '--debug', '--path', source, '--root', HOME];
  execFileSync('cargo', install, { cwd: HOME, env });
  rmSync(source, { recursive: true });
}

/** Runs the installed program. @param {...string} args */
export const playground = (...args) => execFileSync(PROGRAM, args, { cwd: HOME, env, encoding: 'utf8' });

/** Writes a crate, and returns its folder. @param {string} command @param {string} name @param {...string} options */
export function newCrate(command, name, ...options) {
  const folder = join(HOME, name);
  rmSync(folder, { recursive: true, force: true });
  playground(command, name, ...options);
  // With the same time, cargo does not compile the library again when a test writes the same crate again.
  const library = join(folder, 'raft-playground');
  for (const file of ['.', ...readdirSync(library, { recursive: true, encoding: 'utf8' })])
    utimesSync(join(library, file), START, START);
  // A new version of a dependency must not fail this test.
  cpSync('Cargo.lock', join(folder, 'Cargo.lock'));
  return folder;
}

/** @param {string} folder @param {...string} args */
export function cargo(folder, ...args) {
  const { status, stdout, stderr } = spawnSync('cargo', args, {
    cwd: folder,
    env,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  });
  return { status, output: stdout + stderr };
}
