// The built simulation in Node, and what the page must know of it before it has loaded.
import { readFile, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * The packages by their addresses. A second start would take the memory from the runs of the first.
 *
 * @type {Map<string, Promise<any>>}
 */
const started = new Map();

/**
 * @param {string} script its address
 * @param {string} wasm
 */
async function start(script, wasm) {
  const exported = await import(script);
  await exported.default({ module_or_path: await readFile(wasm) });
  return exported;
}

/** @param {string} wasm the path of a package's `NAME_bg.wasm`. Its script is next to it. */
export async function loadSimulation(wasm) {
  // With its time in the address, Node loads a rebuilt package again.
  const script = `${pathToFileURL(resolve(wasm.replace('_bg.wasm', '.js'))).href}?${(await stat(wasm)).mtimeMs}`;
  if (!started.has(script)) started.set(script, start(script, wasm));
  return started.get(script);
}

/**
 * The simulation, as the page has it.
 *
 * @param {string} from the page's sources
 * @returns {Promise<import('../../www/core/session/wasm.js').Wasm>}
 */
export const openWasm = (from) => loadSimulation(join(from, 'pkg/raft/raft_bg.wasm'));

/**
 * The attributes of the element that describe a cluster. Everything else is for the page around it.
 *
 * @param {{ counts: { name: string }[] }[]} protocols
 */
export function settingNames(protocols) {
  const counts = protocols.flatMap((protocol) => protocol.counts.map(({ name }) => name));
  const short = counts.map((name) => name.replace('num_', ''));
  return [...new Set(['protocol', 'nodes', 'seed', 'traffic', 'overwrite', 'bug', ...short, ...counts])];
}
