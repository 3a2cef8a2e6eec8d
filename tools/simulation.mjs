// The built simulation in Node, and what the page must know of it before it has loaded.
import { readFile, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** @param {string} wasm the path of a package's `NAME_bg.wasm`. Its script is next to it. */
export async function loadSimulation(wasm) {
  const script = pathToFileURL(resolve(wasm.replace('_bg.wasm', '.js'))).href;
  // With its time in the address, Node loads a rebuilt package again.
  const exported = await import(`${script}?${(await stat(wasm)).mtimeMs}`);
  await exported.default({ module_or_path: await readFile(wasm) });
  return exported;
}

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
