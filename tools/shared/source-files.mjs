// Lists and copies the files in a source directory. Editors and file managers leave their own files there, such as
// `.DS_Store`, `.election.toml.swp`, `._election.toml` and `election.toml~`, and the build must ignore those.
import { cp, readdir } from 'node:fs/promises';
import { join } from 'node:path';

/** @param {string} path relative, with slashes */
export const isHidden = (path) => path.split('/').some((name) => name.startsWith('.'));

/**
 * @param {string} folder
 * @param {string} extension such as `.toml`
 * @returns {Promise<string[]>} sorted paths with slashes, relative to the folder, including those in its subdirectories
 */
export async function listSourceFiles(folder, extension) {
  const paths = await readdir(folder, { recursive: true });
  return paths
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith(extension) && !isHidden(path))
    .sort();
}

/**
 * @param {string} from
 * @param {string} to
 * @param {string} extension such as `.toml`
 */
export async function copySourceFiles(from, to, extension) {
  for (const path of await listSourceFiles(from, extension)) await cp(join(from, path), join(to, path));
}
