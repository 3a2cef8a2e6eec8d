// Which picture of the Lab an address opens.

/** Their names in the address. */
const PICTURES = /** @type {const} */ (['columns', 'ring', 'diagram']);

/** @typedef {(typeof PICTURES)[number]} Picture */

/** Addresses with one of these opened the ring before there was a choice, and still do. */
const SETTINGS =
  /^(protocol|seed|speed|traffic|overwrite|bug|panels|beside|num_\w+|nodes|clients|servers|acceptors|leaders|replicas)$/;

/**
 * @param {{ search: string, hash: string }} address
 * @param {{ isFromOtherView?: boolean }} [visit] all other views show columns, which stay, whatever opened the run
 * @returns {Picture}
 */
export function pictureOf({ search, hash }, { isFromOtherView = false } = {}) {
  const query = new URLSearchParams(search);
  const named = PICTURES.find((name) => name === query.get('picture'));
  if (named) return named;
  if (isFromOtherView) return 'columns';
  return hash.startsWith('#v') || [...query.keys()].some((name) => SETTINGS.test(name)) ? 'ring' : 'columns';
}
