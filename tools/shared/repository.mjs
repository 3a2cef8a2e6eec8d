// Where the source is hosted. Without a URL, the site and the npm package omit their links to it.
//
// The git remote is not used, because it may be private, and both are published.

const SETTING = 'RAFT_PLAYGROUND_REPOSITORY';

/**
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {string | undefined} a URL without a trailing slash
 */
export function findRepository(env = process.env) {
  const setting = env[SETTING];
  if (!setting) return undefined;

  const url = URL.parse(setting);
  if (url?.protocol !== 'https:') throw new Error(`invalid ${SETTING}: expected an https URL`);
  // A token can be in the user name or in the query.
  return url.origin + url.pathname.replace(/(\.git)?\/*$/, '');
}
