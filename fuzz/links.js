// The fuzz target for links: the text in a fragment, and the options in a query.
// `./build.sh fuzz links` runs it.
import assert from 'node:assert/strict';
import { isUtf8 } from 'node:buffer';
import { deflateSync } from 'node:zlib';
import { decodeLink, encodeLink, readPastedText } from '../www/core/session/share-link.js';
import { parseOptions } from '../www/core/session/url-options.js';

const COUNTS = [{ name: 'num_nodes', label: 'nodes', min: 1, max: 9, value: 5 }];
const PROTOCOLS = /** @type {ReturnType<import('../www/core/session/wasm.js').Wasm['protocols']>} */ (
  ['raft', 'paxos'].map((protocol) => ({ protocol, title: protocol, counts: COUNTS }))
);
/** Stands in for the wasm package, so that this target needs no build. */
const WASM = {
  protocols: () => PROTOCOLS,
  read_switch: (/** @type {string} */ text) => (['on', 'off'].includes(text) ? text === 'on' : undefined),
};
/** What mail and chat programs put around a link. */
const MARKS = [
  ['', ''],
  ['<', '>.'],
  ['_', '_'],
  ['__', '__'],
  ['“', '” Look!'],
];

/** @param {string} text */
async function checkPasted(text) {
  const result = await readPastedText(text);
  assert.ok((result.text === undefined) !== (result.error === undefined), 'either a text or an error');
}

/** @param {string} text */
async function checkRoundTrip(text) {
  const [before, after] = MARKS[text.length % MARKS.length];
  assert.deepEqual(await readPastedText(`${before}https://example.org/${await encodeLink(text)}${after}`), { text });
}

/** @param {Buffer} bytes that are not UTF-8 */
async function checkRefused(bytes) {
  const result = await decodeLink(`#v1.${deflateSync(bytes).toString('base64url')}`);
  assert.match(result?.error ?? '', /damaged/);
}

/** @param {string} text */
function checkOptions(text) {
  const query = new URLSearchParams(text);
  const { speed, settings } = parseOptions((name) => query.get(name), WASM, ['log', 'events']);
  assert.ok(speed > 0 && Number.isFinite(speed), 'a speed');
  assert.match(String(settings.seed), /^\d+$/);
}

/** @param {Buffer} bytes */
export async function checkLink(bytes) {
  const text = bytes.toString();
  checkOptions(text);
  await Promise.all([checkPasted(text), isUtf8(bytes) ? checkRoundTrip(text) : checkRefused(bytes)]);
}
