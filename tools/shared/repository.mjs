// Where the source is hosted, if the build can tell. Without a URL, the site and the npm package omit their links to
// it.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Overrides the git remote. An empty value omits the links, for a repository that visitors can't open. */
const SETTING = 'RAFT_PLAYGROUND_REPOSITORY';

/**
 * Turns the URL of an https remote into one that is safe to publish. A token can be in the user name or in the query.
 *
 * @param {string} remote
 * @returns {string | undefined} nothing for any other remote, because its web page can't be guessed
 */
function webUrlOf(remote) {
  if (!URL.canParse(remote)) return undefined;
  const { protocol, origin, pathname } = new URL(remote);
  if (protocol !== 'https:') return undefined;
  return origin + pathname.replace(/(\.git)?\/*$/, '');
}

/**
 * @param {string} folder the root of the source
 * @returns {string} empty if there is no such remote
 */
function readOrigin(folder) {
  // Git would search the parent directories, and could find an unrelated repository, such as the user's dotfiles.
  if (!existsSync(join(folder, '.git'))) return '';
  const { stdout } = spawnSync('git', ['config', '--get', 'remote.origin.url'], { cwd: folder, encoding: 'utf8' });
  return stdout?.trim() ?? '';
}

/**
 * @param {string} folder the root of the source
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {string | undefined} a URL without credentials or a trailing slash
 */
export function findRepository(folder, env = process.env) {
  const setting = env[SETTING];
  if (setting === undefined) return webUrlOf(readOrigin(folder));
  if (setting === '') return undefined;

  const url = webUrlOf(setting);
  if (!url) throw new Error(`invalid ${SETTING}: expected an https URL, or an empty value to omit the links`);
  return url;
}
