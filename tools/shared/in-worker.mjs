// Runs a function on another thread, so that the build's long simulations use all cores.
import { once } from 'node:events';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';

/**
 * Calls an exported function in a new thread. Its arguments and its result are copied, so they must be plain data.
 *
 * @param {string} module the URL of the module that exports it
 * @param {string} name
 * @param {unknown[]} args
 * @returns {Promise<any>} rejects with the function's error
 */
export async function callInWorker(module, name, ...args) {
  const worker = new Worker(new URL(import.meta.url), { workerData: { module, name, args } });
  const [result] = await once(worker, 'message');
  return result;
}

/** @param {{ module: string, name: string, args: unknown[] }} call */
async function answer({ module, name, args }) {
  const exported = await import(module);
  parentPort?.postMessage(await exported[name](...args));
}

// Awaiting this would deadlock, because the called module imports this one.
if (!isMainThread) void answer(workerData);
