// Puts the files of a build into a directory that may also hold the user's own, such as a checkout of a Pages branch.
//
// The directory gets a manifest with the checksum of each file that we wrote. A later build replaces or removes only
// files that still match it, and refuses to start if any other file is in its way.
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join, posix } from 'node:path';

export const MANIFEST = '.raft-playground-files.json';
const FORMAT = 1;
/** A file is written under this name and then renamed, so that an interrupted build leaves no half of it. */
const PARTIAL = '.raft-playground-partial';
const MAX_NAMED_CONFLICTS = 10;

/**
 * What a build will write: its top-level directories, and its files.
 *
 * @typedef {{ folders: string[], hasFile: (name: string) => boolean }} Plan
 */
/**
 * Says which of these files a release wrote before there were manifests.
 *
 * @typedef {(folder: string, names: string[]) => Promise<string[]>} FindEarlierBuild
 */

/**
 * The regular files below a folder, as sorted paths with slashes. Follows no link, and skips Git's own files.
 *
 * @param {string} folder
 */
export const listFiles = (folder) => listEntries(folder).filter((name) => statOf(join(folder, name))?.isFile());

/**
 * Like `listFiles`, but with directories and links.
 *
 * @param {string} folder
 * @returns {string[]}
 */
function listEntries(folder) {
  if (!fs.existsSync(folder)) return [];
  const names = [];
  for (const entry of fs.readdirSync(folder, { withFileTypes: true })) {
    if (entry.name === '.git') continue;
    names.push(entry.name);
    if (!entry.isDirectory()) continue;
    for (const name of listEntries(join(folder, entry.name))) names.push(`${entry.name}/${name}`);
  }
  return names.sort();
}

/** @param {string} path */
const statOf = (path) => fs.lstatSync(path, { throwIfNoEntry: false });

/**
 * The bytes of a file without the line endings that Git can give it in a checkout on Windows.
 *
 * @param {Buffer} bytes
 */
export const withUnixLineEndings = (bytes) => Buffer.from(bytes.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');

/** @param {string} path */
function checksumOf(path) {
  const bytes = withUnixLineEndings(fs.readFileSync(path));
  return createHash('sha256').update(bytes).digest('base64');
}

/**
 * The directories that lead to a file, outermost first: `a` and `a/b` for `a/b/c`.
 *
 * @param {string} name
 * @returns {string[]}
 */
function parentsOf(name) {
  const parent = posix.dirname(name);
  return parent === '.' ? [] : [...parentsOf(parent), parent];
}

/**
 * @param {string} folder
 * @returns {[name: string, checksum: string][] | undefined} after an interrupted build, a name can occur twice
 */
function readManifest(folder) {
  const path = join(folder, MANIFEST);
  if (!fs.existsSync(path)) return undefined;

  let manifest;
  try {
    manifest = JSON.parse(fs.readFileSync(path, 'utf8'));
  } catch {
    // Reported below, like any other content that is no manifest.
  }
  if (manifest?.format > FORMAT) throw new Error(`a newer version wrote ${path}: upgrade, or choose another directory`);
  if (!Array.isArray(manifest?.files)) throw new Error(`${path} is damaged: restore it, or choose another directory`);
  return manifest.files;
}

/**
 * Copies what a build has written into `from`, without anything that the user has put beside it. The source maps stay
 * behind, because only developers need them.
 *
 * @param {string} from
 * @param {string} to
 */
export function copyBuiltFiles(from, to) {
  const manifest = readManifest(from);
  if (!manifest) throw new Error(`${join(from, MANIFEST)} is missing: run ./build.sh build first`);
  const names = manifest.map(([name]) => name).filter((name) => !name.endsWith('.map'));
  for (const name of names) fs.cpSync(join(from, name), join(to, name));

  // Browsers and bundlers would warn that the source maps are missing.
  for (const name of names.filter((name) => /\.(js|css)$/.test(name))) {
    const path = join(to, name);
    fs.writeFileSync(path, fs.readFileSync(path, 'utf8').replace(/^\/[/*]# sourceMappingURL=.*\n/m, ''));
  }
}

export class OutputDirectory {
  #folder;
  #findEarlierBuild;

  /**
   * @param {string} folder need not exist
   * @param {FindEarlierBuild} findEarlierBuild
   */
  constructor(folder, findEarlierBuild) {
    this.#folder = folder;
    this.#findEarlierBuild = findEarlierBuild;
  }

  /**
   * Throws if something of the user's is in the way of a build that has yet to run.
   *
   * @param {Plan} plan
   */
  async check({ folders, hasFile }) {
    const own = await this.#findOwnFiles();
    this.#refuseConflicts(listEntries(this.#folder).filter(hasFile), folders, own);
  }

  /**
   * Replaces our files with those of a new build. If the build fails or conflicts, the directory stays as it was.
   *
   * @param {(fresh: string) => Promise<void>} build writes into an empty folder
   */
  async update(build) {
    fs.mkdirSync('target', { recursive: true });
    const fresh = fs.mkdtempSync(join('target', 'build-'));
    try {
      await build(fresh);
      this.#replaceFiles(await this.#findOwnFiles(), fresh);
    } finally {
      fs.rmSync(fresh, { recursive: true, force: true });
    }
  }

  /** @param {string} name */
  #pathOf(name) {
    return join(this.#folder, name);
  }

  /** @returns {Promise<Map<string, string>>} the checksum of each file that we wrote and nobody has edited since */
  async #findOwnFiles() {
    const folder = this.#folder;
    const isDirectory = fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory() ?? folder !== '';
    if (!isDirectory) throw new Error(`"${folder}" is not a directory: choose another path`);

    const names = listFiles(folder);
    const manifest = readManifest(folder);
    if (!manifest) {
      const earlier = await this.#findEarlierBuild(folder, names);
      return new Map(earlier.map((name) => [name, checksumOf(this.#pathOf(name))]));
    }
    // Only files that we have found count, so a name in a manifest cannot lead out of the directory.
    const present = new Set(names);
    return new Map(manifest.filter(([name, sum]) => present.has(name) && sum === checksumOf(this.#pathOf(name))));
  }

  /**
   * @param {string[]} files that the build needs
   * @param {string[]} folders that it needs, each after its parent
   * @param {Map<string, string>} own
   */
  #refuseConflicts(files, folders, own) {
    /** @type {string[]} */
    const conflicts = [];
    for (const name of [...folders, ...files]) {
      if (parentsOf(name).some((parent) => conflicts.includes(parent))) continue;
      const found = statOf(this.#pathOf(name));
      if (!found) continue;
      const isUsable = folders.includes(name) ? found.isDirectory() : own.has(name);
      if (!isUsable) conflicts.push(name);
    }
    if (conflicts.length === 0) return;

    const lines = conflicts.slice(0, MAX_NAMED_CONFLICTS).map((name) => `  ${this.#pathOf(name)}\n`);
    if (conflicts.length > lines.length) lines.push(`  and ${conflicts.length - lines.length} more\n`);
    throw new Error(
      `the build would overwrite files that it didn't write, or that were edited since:\n${lines.join('')}` +
        'Move or rename them, or build into another directory. The directory is unchanged.',
    );
  }

  /**
   * @param {Map<string, string>} own
   * @param {string} fresh
   */
  #replaceFiles(own, fresh) {
    const names = listFiles(fresh);
    const built = new Map(names.map((name) => [name, checksumOf(join(fresh, name))]));
    this.#refuseConflicts(names, [...new Set(names.flatMap(parentsOf))], own);

    // If we are interrupted from here on, the next build must recognize both the old and the new files.
    this.#writeManifest([...own, ...built]);
    // Pages come last, so that a browser never gets one before its scripts.
    const isPage = (/** @type {string} */ name) => name.endsWith('.html');
    for (const name of [...names.filter((name) => !isPage(name)), ...names.filter(isPage)])
      this.#write(name, (partial) => fs.copyFileSync(join(fresh, name), partial));
    for (const name of own.keys()) if (!built.has(name)) this.#remove(name);
    this.#writeManifest([...built]);
  }

  /** @param {[name: string, checksum: string][]} files */
  #writeManifest(files) {
    // A line for each file keeps the diffs of a Pages branch small.
    const lines = files.map((file) => JSON.stringify(file)).join(',\n');
    this.#write(MANIFEST, (partial) => fs.writeFileSync(partial, `{"format": ${FORMAT}, "files": [\n${lines}\n]}\n`));
  }

  /**
   * @param {string} name
   * @param {(partial: string) => void} fill
   */
  #write(name, fill) {
    fs.mkdirSync(dirname(this.#pathOf(name)), { recursive: true });
    fill(this.#pathOf(PARTIAL));
    fs.renameSync(this.#pathOf(PARTIAL), this.#pathOf(name));
  }

  /**
   * Removes a file, and the directories that this leaves empty.
   *
   * @param {string} name
   */
  #remove(name) {
    fs.rmSync(this.#pathOf(name));
    for (const parent of parentsOf(name).reverse()) {
      if (fs.readdirSync(this.#pathOf(parent)).length === 0) fs.rmdirSync(this.#pathOf(parent));
    }
  }
}
