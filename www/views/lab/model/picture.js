// Which picture of the Lab an address opens.

/** The label of each picture, by its name in the address. */
export const PICTURES = { columns: 'Columns', ring: 'Ring', diagram: 'Diagram' };

/** @typedef {keyof typeof PICTURES} Picture */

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
  const named = query.get('picture') ?? '';
  if (Object.hasOwn(PICTURES, named)) return /** @type {Picture} */ (named);
  if (isFromOtherView) return 'columns';
  return hash.startsWith('#v') || [...query.keys()].some((name) => SETTINGS.test(name)) ? 'ring' : 'columns';
}
