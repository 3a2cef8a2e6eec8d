// Builds the release archive for a target, and says where it is. See tools/archive.mjs.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { programNotices } from './licenses.mjs';

const TARGET_DIR = resolve(process.env.CARGO_TARGET_DIR ?? 'target');
const [, VERSION] = /^version = "(.*)"/m.exec(readFileSync('Cargo.toml', 'utf8')) ?? [];
const CRATE = `raft-playground-${VERSION}`;
/**
 * The tar of Windows reads and writes zip files. That of Git for Windows, which may come first on the PATH, does not.
 */
export const TAR = process.platform === 'win32' ? `${process.env.SystemRoot}\\System32\\tar.exe` : 'tar';

/** @param {string} target */
export const archivePath = (target) =>
  join(TARGET_DIR, 'archives', `${CRATE}-${target}.${target.includes('windows') ? 'zip' : 'tar.gz'}`);

/**
 * The line that `sha256sum --check` reads.
 *
 * @param {string} file
 */
export const checksumOf = (file) =>
  `${createHash('sha256').update(readFileSync(file)).digest('hex')}  ${basename(file)}\n`;

/**
 * @param {string} target
 * @param {{ archive?: string, flags?: string[], env?: NodeJS.ProcessEnv }} [options] With other `flags` and `env` for
 *   cargo, tests build more quickly.
 */
export function makeArchive(target, { archive = archivePath(target), flags = releaseFlags(target), env } = {}) {
  // Outside of the clone, where cargo would take the crate for a part of its workspace.
  const work = mkdtempSync(join(tmpdir(), 'raft-playground-archive-'));
  const run = (/** @type {string} */ program, /** @type {string[]} */ ...args) =>
    execFileSync(program, args, { cwd: work, env, stdio: 'inherit' });
  try {
    run(TAR, '-xf', join(TARGET_DIR, 'package', `${CRATE}.crate`));
    run('cargo', 'install', '--locked', '--path', CRATE, '--root', '.', ...flags);
    const source = join(work, CRATE);
    const name = `${CRATE}-${target}`;
    const folder = join(work, name);
    cpSync(join(work, 'bin'), folder, { recursive: true });
    for (const file of ['LICENSE-APACHE', 'LICENSE-MIT']) cpSync(join(source, file), join(folder, file));
    cpSync('tools/package/archive-readme.txt', join(folder, 'README.txt'));
    const page = readFileSync(join(source, 'dist/LICENSES.txt'), 'utf8');
    writeFileSync(join(folder, 'LICENSES.txt'), `${page}\n\n${programNotices(target)}`);
    mkdirSync(resolve(archive, '..'), { recursive: true });
    // The ending of the name chooses the format.
    run(TAR, '-a', '-cf', archive, name);
    writeFileSync(`${archive}.sha256`, checksumOf(archive));
  } finally {
    rmSync(work, { recursive: true });
  }
}

/**
 * With the C library linked in, the program needs no DLL of Visual C++ on Windows, and no library at all on Linux.
 * macOS ignores the flag.
 *
 * @param {string} target
 */
function releaseFlags(target) {
  const isStatic = `--config=target.${target}.rustflags=['-Ctarget-feature=+crt-static']`;
  return ['--profile', 'release-lto', '--target', target, '--target-dir', join(TARGET_DIR, 'archive-build'), isStatic];
}
