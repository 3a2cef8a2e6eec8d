// Checks the arguments of `raft-playground/sim`. One that can be ignored gets a warning instead of an error, because
// calls such as `settings.map(createCluster)` pass extra ones.

/** @typedef {import('../tools/npm/sim.js').NewRequest} NewRequest */

const REQUIRED_FIELDS = ['client', 'operation', 'key'];
const REQUEST_FIELDS = [...REQUIRED_FIELDS, 'value', 'to', 'by'];

/** @type {Set<string>} */
const warnings = new Set();

/**
 * Prints each warning only once, because the call may be in a loop.
 *
 * @param {string} text
 */
export function warn(text) {
  if (!warnings.has(text)) console.warn(`raft-playground/sim: ${text}`);
  warnings.add(text);
}

/** @param {unknown} value */
const isGiven = (value) => value !== undefined && value !== null;

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
export const isRecord = (value) => Object.prototype.toString.call(value) === '[object Object]';

/**
 * The bindings would take a number for a broken text.
 *
 * @param {unknown} value
 */
const optionalText = (value) => (isGiven(value) ? String(value) : undefined);

/**
 * @param {string} signature such as `tick(duration)`
 * @param {unknown[]} extra the arguments after those of the signature
 */
export function warnOfExtra(signature, extra) {
  if (extra.some(isGiven)) warn(`${signature} ignores extra arguments`);
}

/**
 * @param {unknown} options the second argument of `createCluster`
 * @returns {string | undefined}
 */
export function readWasmUrl(options) {
  if (!isRecord(options)) {
    if (isGiven(options)) warn('createCluster() ignores its second argument: expected options, such as { wasmUrl }');
    return undefined;
  }
  const unknown = Object.keys(options).find((name) => name !== 'wasmUrl');
  if (unknown) warn(`createCluster() ignores the option \`${unknown}\`: expected wasmUrl`);
  return optionalText(options.wasmUrl);
}

/**
 * In a scenario file, `requests_per_client` turns traffic on. Here only `traffic` does, which is easy to miss.
 *
 * @param {object} settings valid ones
 */
export function warnOfMissingTraffic(settings) {
  const given = Object.entries(settings).filter(([, value]) => isGiven(value));
  // The simulator also accepts spellings such as `requestsPerClient`.
  const names = given.map(([name]) => name.toLowerCase().replace(/[-_\s]/g, ''));
  if (names.includes('requestsperclient') && !names.includes('traffic')) {
    warn('createCluster() sends no requests for `requests_per_client` alone: add `traffic: true`');
  }
}

/** @param {Record<string, unknown>} fields */
const toRequest = ({ client, operation, key, value, to, by }) =>
  /** @type {NewRequest} */ ({
    client: String(client),
    operation: String(operation),
    key: optionalText(key) ?? '',
    value: optionalText(value),
    to: optionalText(to),
    by: optionalText(by),
  });

/**
 * An empty value doesn't count, because it only fills the place before `to`.
 *
 * @param {NewRequest} request
 */
const hasUnusedValue = ({ operation, value }) => ['get', 'delete'].includes(operation) && Boolean(value);

/** @param {Record<string, unknown>} fields */
function readNamedRequest(fields) {
  const unknown = Object.keys(fields).find((name) => !REQUEST_FIELDS.includes(name));
  if (unknown) throw new Error(`unknown request field \`${unknown}\`: expected ${REQUEST_FIELDS.join(', ')}`);
  const missing = REQUIRED_FIELDS.find((name) => !isGiven(fields[name]));
  if (missing) throw new Error(`the request has no \`${missing}\`: expected ${REQUIRED_FIELDS.join(', ')}`);
  const request = toRequest(fields);
  if (hasUnusedValue(request)) throw new Error(`\`value\` applies only to a put, not to a ${request.operation}`);
  return request;
}

/** @param {unknown[]} args of `submit` */
export const isPositional = ([first, second]) => !isRecord(first) || typeof second === 'string';

/**
 * @param {unknown[]} args of `submit`, in either form
 * @returns {NewRequest}
 */
export function readRequest(args) {
  if (!isPositional(args)) {
    const [fields, ...others] = args;
    warnOfExtra('submit(request)', others);
    return readNamedRequest(/** @type {Record<string, unknown>} */ (fields));
  }
  const [client, operation, key, value, to, ...extra] = args;
  warnOfExtra('submit(client, operation, key, value, to)', extra);
  const request = toRequest({ client, operation, key, value, to });
  if (hasUnusedValue(request)) {
    warn(`submit() ignores the value of a ${operation}. To choose a node, use submit({ client, operation, key, to })`);
  }
  return request;
}
