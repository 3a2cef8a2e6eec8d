// Names the fields of JSON values, for the lists in tests/released/.

/** Fields with a few fixed words, which programs compare. Their values are listed too. */
const WORDS = ['verdict', 'status', 'weight', 'op', 'lost.why', 'name', 'breaks', 'needs', 'model', 'format', 'code'];
/** Objects whose keys are data, such as the names of nodes. */
const MAPS = ['changed', 'orders', 'keys', 'judged', 'with', 'state.match', 'peers', 'addresses'];

/**
 * The fields of a value, such as `nodes.timers.due` and `weight=detail`.
 *
 * @param {unknown} value
 * @returns {string[]} with repetitions
 */
export function listFields(value, path = '') {
  if (Array.isArray(value)) return value.flatMap((element) => listFields(element, path));
  if (typeof value === 'string' && WORDS.includes(path)) return [`${path}=${value}`];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const field = path ? `${path}.${MAPS.includes(path) ? '*' : key}` : key;
    return [field, ...listFields(inner, field)];
  });
}
