// Compares the plain data of frames. A scene needs thousands of comparisons, for which `JSON.stringify` is too slow.

/**
 * Whether two values have the same content. A field that is undefined counts as missing.
 *
 * @param {any} a
 * @param {any} b
 * @param {Set<string>} [ignored] names of fields, at any depth
 * @returns {boolean}
 */
export function sameData(a, b, ignored) {
  if (a === b) return true;
  if (!(a instanceof Object && b instanceof Object)) return false;
  if (Array.isArray(a)) return a.length === b.length && a.every((item, at) => sameData(item, b[at], ignored));

  // These loops allocate nothing, unlike `Object.keys`.
  for (const name in a) {
    if (!ignored?.has(name) && !sameData(a[name], b[name], ignored)) return false;
  }
  for (const name in b) {
    if (a[name] === undefined && b[name] !== undefined && !ignored?.has(name)) return false;
  }
  return true;
}
