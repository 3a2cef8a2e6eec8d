// Crates as users have them: outside of the repository, and with the library as it is published.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const TARGET = resolve(process.env.CARGO_TARGET_DIR ?? 'target');
const ROOT = mkdtempSync(join(tmpdir(), 'raft-playground-'));
const LIBRARY = join(ROOT, 'library');
process.on('exit', () => rmSync(ROOT, { recursive: true, force: true }));

/** All crates share their compiled dependencies. */
export const env = { ...process.env, CARGO_TARGET_DIR: join(TARGET, 'crates'), RUST_BACKTRACE: '0' };

/** Packs the library, and unpacks it as cargo would. */
export function installLibrary() {
  execFileSync('cargo', ['package', '--quiet', '--locked', '--allow-dirty', '--no-verify']);
  const version = execFileSync('cargo', ['pkgid'], { encoding: 'utf8' })
    .trim()
    .replace(/.*[#@]/, '');
  mkdirSync(LIBRARY);
  const packed = join(TARGET, `package/raft-playground-${version}.crate`);
  execFileSync('tar', ['--extract', '--file', packed, '--strip-components=1', '--directory', LIBRARY]);
}

/** Runs the command line of the playground. @param {...string} args */
export const playground = (...args) =>
  execFileSync(join(TARGET, 'debug/raft-playground'), args, { cwd: ROOT, encoding: 'utf8' });

/** Writes a crate, and returns its folder. @param {string} command @param {string} name @param {...string} options */
export function newCrate(command, name, ...options) {
  const folder = join(ROOT, name);
  rmSync(folder, { recursive: true, force: true });
  playground(command, name, '--library', LIBRARY, ...options);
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
