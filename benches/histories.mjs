// Time and peak memory of `check` for a million requests, linearizable and with one stale read.
//
//   node benches/histories.mjs [program] [requests] [part of a name]
//
// A simulated store answers each request at one moment between its call and its return. One request in 100 gets no
// answer, and half of these take effect. Memory is read from /proc, so this needs Linux.
import { spawn } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { IS_SMOKE } from './smoke.mjs';

const DEFAULT_SIZE = IS_SMOKE ? 100 : 1_000_000;
const [PROGRAM = 'target/release-lto/raft-playground', SIZE = DEFAULT_SIZE, FILTER = ''] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'raft-playground-'));
process.on('exit', () => rmSync(folder, { recursive: true }));
const FILE = join(folder, 'history');

const LOADS = [
  { name: '30 clients, 1000 keys', clients: 30, keys: 1000 },
  { name: '3 clients, 1 key', clients: 3, keys: 1 },
];
const REGISTER = { model: 'register', ops: ['read', 'write', 'cas'], values: Infinity, asEvents: false };
const STORES = [
  { ...REGISTER, name: 'register' },
  { ...REGISTER, name: 'register, five values', values: 5 },
  { ...REGISTER, name: 'register, five values, EDN', values: 5, asEvents: true },
  { ...REGISTER, name: 'kv', model: 'kv', ops: ['get', 'get', 'put', 'append', 'cas', 'delete'] },
  { ...REGISTER, name: 'create', model: 'create', ops: ['get', 'put', 'delete'] },
];

/**
 * @typedef {{ client: number, op: string, key: string, value?: string, from?: string | null, call: number,
 *   return?: number, result?: { ok: boolean, value?: string } }} Request
 */

/**
 * Carries out a request.
 *
 * @param {Map<string, string>} state
 * @param {Request} request
 * @param {string} model
 */
function apply(state, { op, key, value = '', from }, model) {
  const old = state.get(key);
  if (op === 'get' || op === 'read') return { ok: old !== undefined, value: old };
  if (op === 'delete') return { ok: state.delete(key) || model === 'kv' };
  const ok = op === 'cas' ? (old ?? null) === from : model !== 'create' || old === undefined;
  if (ok) state.set(key, op === 'append' ? (old ?? '') + value : value);
  return { ok };
}

/**
 * @param {Request} request
 * @param {string} type
 * @param {number} time
 */
function event({ client, op, key, value, from, result }, type, time) {
  const inner = op === 'cas' ? `[${from ?? 'nil'} ${value}]` : (value ?? result?.value ?? 'nil');
  return `{:index ${time}, :time ${time}000, :type :${type}, :process ${client}, :f :${op}, :value [${key} ${inner}]}`;
}

/**
 * Writes the file.
 *
 * @param {typeof LOADS[0]} load
 * @param {typeof STORES[0]} store
 * @param {boolean} isStale
 */
function generate({ clients, keys }, { model, ops, values, asEvents }, isStale) {
  let seed = 1;
  const random = (/** @type {number} */ below) => (seed = (seed * 48271) % 2147483647) % below;
  /** @type {Map<string, string>} */
  const state = new Map();
  /** @type {Map<number, { request: Request, isLost: boolean }>} */
  const running = new Map();
  /** @type {string[]} */
  const lines = [];
  let [time, started] = [0, 0];
  const flush = () => appendFileSync(FILE, `${lines.splice(0).join('\n')}\n`);
  /** @param {Request} request */
  const start = (request) => asEvents && lines.push(event(request, 'invoke', time));
  /**
   * @param {Request} request
   * @param {boolean} isLost
   */
  const finish = (request, isLost) => {
    const type = isLost ? 'info' : request.result?.ok || request.op === 'read' ? 'ok' : 'fail';
    const end = isLost ? { result: undefined } : { return: time };
    lines.push(asEvents ? event(request, type, time) : JSON.stringify({ ...request, ...end }));
  };
  writeFileSync(FILE, '');
  while (started < Number(SIZE) || running.size > 0) {
    time += 1;
    const client = random(clients);
    const { request, isLost = false } = running.get(client) ?? {};
    if (request?.result) {
      finish(request, isLost);
      running.delete(client);
    } else if (request) {
      request.result = isLost && random(2) ? { ok: false } : apply(state, request, model);
    } else if (started < Number(SIZE)) {
      const [op, key] = [ops[random(ops.length)], String(random(keys))];
      const value = ['get', 'read', 'delete'].includes(op)
        ? undefined
        : String(values < Infinity ? random(values) : started);
      const from = op === 'cas' ? (random(2) ? (state.get(key) ?? null) : String(random(5))) : undefined;
      const next = { client, op, key, value, from, call: time };
      running.set(client, { request: next, isLost: random(100) === 0 });
      start(next);
      started += 1;
    }
    if (lines.length >= 10_000) flush();
  }
  // With a value that no other request writes, so that no lost write can explain the read. `create` needs the deletes.
  const [read, write] = model === 'register' ? ['read', 'write'] : ['get', 'put'];
  const last = model === 'register' ? [write, write, read] : ['delete', write, 'delete', write, read];
  for (const [index, op] of last.entries()) {
    /** @type {Request} */
    const request = {
      client: 0,
      op,
      key: String(keys - 1),
      value: op === write ? `-${index + 1}` : undefined,
      call: (time += 1),
    };
    start(request);
    time += 1;
    const result = apply(state, request, model);
    finish(
      { ...request, result: isStale && op === read ? { ok: true, value: `-${last.indexOf(write) + 1}` } : result },
      false,
    );
  }
  flush();
}

/**
 * @param {string} model
 * @returns {Promise<string>}
 */
function measure(model) {
  const start = performance.now();
  const child = spawn(PROGRAM, ['check', FILE, '--model', model], { timeout: 120_000, killSignal: 'SIGKILL' });
  let [output, megabytes] = ['', 0];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const timer = setInterval(() => {
    const peak = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1];
    if (peak) megabytes = Number(peak) / 1024;
  }, 2);
  child.on('exit', () => clearInterval(timer));
  return new Promise((done) => {
    child.on('close', () => {
      const seconds = ((performance.now() - start) / 1000).toFixed(2);
      const verdict = /(not )?linearizable|undecided/.exec(output)?.[0] ?? `no verdict (${output.trim()})`;
      const size = /these (\d+) requests|this request/.exec(output);
      const conflict = size ? `, conflict of ${size[1] ?? 1}${output.includes('ran out') ? ' (not minimal)' : ''}` : '';
      done(`${verdict}${conflict}, ${seconds} s, ${megabytes.toFixed(0)} MB`);
    });
  });
}

for (const [load, store] of LOADS.flatMap((load) => STORES.map((store) => /** @type {const} */ ([load, store])))) {
  for (const isStale of [false, true]) {
    const name = `${load.name}; ${store.name}; ${isStale ? 'stale read' : 'correct'}`;
    if (!name.includes(FILTER)) continue;
    generate(load, store, isStale);
    const result = await measure(store.model);
    console.log(`${name} (${(statSync(FILE).size / 2 ** 20).toFixed(0)} MB): ${result}`);
    if (!result.startsWith(isStale ? 'not linearizable' : 'linearizable')) process.exitCode = 1;
  }
}
