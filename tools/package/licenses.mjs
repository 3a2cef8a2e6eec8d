// Collects the license notices of the software that the page and the binary contain.
import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const WASM = 'wasm32-unknown-unknown';
/** The name of a file with notices. */
const NOTICE = /^(licen[cs]e|copying|notice)/i;

/** @param {string} command with its arguments */
function run(command) {
  const [program, ...args] = command.split(' ');
  return execFileSync(program, args, { encoding: 'utf8', maxBuffer: 1e8, stdio: 'pipe' }).trim();
}

/** The npm packages in the built page, from its source maps. */
export function listPackages() {
  const maps = readdirSync('dist', { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.map'));
  /** @type {string[]} */
  const sources = maps.flatMap((name) => JSON.parse(readFileSync(join('dist', name), 'utf8')).sources);
  return [...new Set(sources.flatMap((path) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []))].sort();
}

/** The crates in the wasm or in a program, besides ours and the standard library, each with its version. */
export function listCrates(target = WASM) {
  const tree = run(`cargo tree --locked --target ${target} --edges normal,no-proc-macro --prefix none`);
  const crates = tree
    .split('\n')
    .slice(1)
    .map((line) => line.split(' '));
  return [...new Map(crates.map(([name, version]) => [name + version, [name, version.slice(1)]])).values()].sort();
}

/**
 * Whether a path is a file with notices. Directories can have such a name too, like `LicenseProtection` in windows-sys.
 *
 * @param {string} path
 */
const isNotice = (path) => NOTICE.test(basename(path)) && statSync(path).isFile();

/**
 * The notices of a package. Where it offers a choice, this is the MIT licence.
 *
 * @param {string} folder
 */
function readNotice(folder) {
  const all = readdirSync(folder).filter((name) => isNotice(join(folder, name)));
  const names = all.filter((name) => !/apache/i.test(name) || all.length === 1);
  if (names.length === 0) throw new Error(`${folder} has no license file.`);
  return names.map((name) => readFileSync(join(folder, name), 'utf8').trim()).join('\n\n');
}

/**
 * Rust has the notices of its standard library only as a page for all systems. These are the parts that wasm contains.
 */
function readRustNotice() {
  const folder = join(run('rustc --print sysroot'), 'share/doc/rust/licenses');
  const holders = `The Rust Project Developers (core, alloc, std, compiler_builtins),
Alex Crichton (dlmalloc, cfg-if, rustc-demangle), Amanieu d'Antras (hashbrown)`;
  const mit = readFileSync(join(folder, 'MIT.txt'), 'utf8').replace('<year> <copyright holders>', holders);
  return `${mit}\nIts tables of Unicode characters:\n\n${readFileSync(join(folder, 'Unicode-3.0.txt'), 'utf8')}`.trim();
}

/**
 * The crates of a target, with their folders and the names of their licences.
 *
 * @param {string} target
 */
function findCrates(target) {
  /** @type {{ packages: { name: string, version: string, license: string, manifest_path: string }[] }} */
  const { packages } = JSON.parse(run(`cargo metadata --locked --format-version 1 --filter-platform ${target}`));
  return listCrates(target)
    .flatMap(([name, version]) => packages.filter((each) => each.name === name && each.version === version))
    .map((crate) => ({ ...crate, folder: dirname(crate.manifest_path) }));
}

/**
 * Prints each text once, below the names of all that have it.
 *
 * @param {string} introduction
 * @param {string[][]} notices
 */
function joinNotices(introduction, notices) {
  /** The headings of each text. @type {Map<string, string>} */
  const headings = new Map();
  for (const [name, text] of notices) headings.set(text, `${headings.get(text) ?? ''}== ${name}\n`);
  const sections = [...headings].map(([text, heading]) => `${heading}\n${text.replaceAll('\r', '')}\n`);
  return [`${introduction}\n`, ...sections].join('\n\n');
}

/**
 * The notices of the native code in the program for a target.
 *
 * @param {string} target
 */
export function programNotices(target) {
  const notices = findCrates(target).flatMap(({ name, version, license, folder }) => {
    // A crate can contain C code with notices of its own.
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
      isNotice(join(folder, path)),
    );
    const texts = files.sort().map((path) => readFileSync(join(folder, path), 'utf8').trim());
    const heading = `${name} ${version} (Rust; ${license})`;
    return (texts.length > 0 ? texts : ['This crate names its licence, but has no copy of it.']).map((text) => [
      heading,
      text,
    ]);
  });
  // The package musl-tools, which has the C compiler for this target, brings this file.
  if (target.endsWith('musl')) notices.push(['musl', readFileSync('/usr/share/doc/musl/copyright', 'utf8').trim()]);
  return joinNotices(
    'The program also contains the following software. The source of each crate is on crates.io.',
    notices,
  );
}

/** The text of www/LICENSES.txt. */
export function pageNotices() {
  const notices = [
    ['Raft Playground (or, at your option, under the Apache License 2.0)', readFileSync('LICENSE-MIT', 'utf8').trim()],
    ...listPackages().map((name) => [`${name} (npm)`, readNotice(join('node_modules', name))]),
    ...findCrates(WASM).map(({ name, folder }) => [`${name} (Rust)`, readNotice(folder)]),
    ['The standard library of Rust', readRustNotice()],
  ];
  return joinNotices('The files in this folder contain the following software.', notices);
}
