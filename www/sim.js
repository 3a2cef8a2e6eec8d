// `raft-playground/sim`: the simulation for a front end of your own, in browsers and in Node. See docs/sim.md.

import init, { Playground } from './pkg/raft/raft.js';

/** @type {Promise<unknown> | undefined} */
let loading;

function load() {
  const url = new URL('raft_bg.wasm', import.meta.url);
  // Node cannot fetch a file. An import of its module for files would break the bundlers of web pages.
  const files = url.protocol === 'file:' && Reflect.get(globalThis, 'process')?.getBuiltinModule?.('node:fs');
  return init(files ? { module_or_path: files.readFileSync(url) } : undefined);
}

/**
 * The bindings would take a number for a broken text.
 *
 * @param {unknown} value
 */
const optionalText = (value) => (value === undefined || value === null ? undefined : String(value));

/** @type {typeof import('../tools/npm/sim.js').createCluster} */
export async function createCluster(settings = {}) {
  loading ??= load();
  await loading.catch((error) => {
    loading = undefined;
    throw error;
  });
  const cluster = new Playground(settings);
  return {
    step: () => cluster.step(),
    tick: (micros) => cluster.tick(micros),
    submit: (client, operation, key, value, to) =>
      cluster.submit(String(client), String(operation), optionalText(key) ?? '', optionalText(value), optionalText(to)),
    apply: (step) => cluster.apply(String(step)),
    view: (fromSlot) => cluster.view(fromSlot),
    why: (question) => cluster.why(String(question)),
    free: () => cluster.free(),
  };
}
