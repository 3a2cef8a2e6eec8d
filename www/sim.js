// `raft-playground/sim`: the simulation for a front end of your own, in browsers and in Node. See docs/sim.md.

import { isRefusal } from './core/model/errors.js';
import init, { Playground, read_time as readTime } from './pkg/raft/raft.js';
import {
  isPositional,
  isRecord,
  readRequest,
  readWasmUrl,
  warn,
  warnOfExtra,
  warnOfMissingTraffic,
} from './sim-arguments.js';

/** @typedef {import('../tools/npm/sim.js').ClientRequest} ClientRequest */
/** @typedef {import('../tools/npm/sim.js').Duration} Duration */
/** @typedef {import('../tools/npm/sim.js').Settings} Settings */
/** @typedef {import('../tools/npm/sim.js').SimulatedCluster} SimulatedCluster */

/** As long as `when` waits in a scenario. */
const DEFAULT_LIMIT = '60s';
/** A check for typos reads the whole run, so it would slow down a program that generates ever new steps. */
const MAX_CHECKED_LINES = 1000;

/** @type {{ wasmUrl?: string, done: Promise<void> } | undefined} */
let loading;

/** @param {string} [wasmUrl] */
async function instantiate(wasmUrl) {
  const url = wasmUrl ?? new URL('raft_bg.wasm', import.meta.url).href;
  // Node cannot fetch a file. An import of its module for files would break the bundlers of web pages.
  const files = Reflect.get(globalThis, 'process')?.getBuiltinModule?.('node:fs');
  if (files && !/^(https?|data|blob):/.test(url)) {
    await init({ module_or_path: files.readFileSync(url.startsWith('file:') ? new URL(url) : url) });
  } else {
    await init({ module_or_path: wasmUrl });
  }
}

/** @param {string} [wasmUrl] */
async function load(wasmUrl) {
  loading ??= { wasmUrl, done: instantiate(wasmUrl) };
  if (wasmUrl !== undefined && wasmUrl !== loading.wasmUrl) {
    warn('createCluster() ignores this wasmUrl, because only the first call loads the wasm');
  }
  const name = loading.wasmUrl ?? 'raft_bg.wasm';
  await loading.done.catch((cause) => {
    loading = undefined;
    const advice = "pass the URL of the package's raft_bg.wasm, as in createCluster(settings, { wasmUrl })";
    throw new Error(`cannot load ${name} (${cause.message}): ${advice}`, { cause });
  });
}

/**
 * @param {[string, unknown][]} entries of settings
 * @returns {string | undefined} why no cluster can start with them
 */
function findError(entries) {
  try {
    new Playground(/** @type {Settings} */ (Object.fromEntries(entries))).free();
    return undefined;
  } catch (error) {
    return /** @type {Error} */ (error).message;
  }
}

/**
 * The wasm words its errors for a file, where they appear with their line, so some of them name no setting.
 *
 * @param {string} message
 * @param {Settings} settings
 */
function nameSettings(message, settings) {
  // What remains is what the error needs.
  let causes = Object.entries(settings);
  for (const entry of [...causes]) {
    const others = causes.filter((each) => each !== entry);
    if (findError(others) === message) causes = others;
  }
  const isNamed = causes.some(([name]) => message.includes(`\`${name}\``) || message.includes(`\`${name} =`));
  if (isNamed || causes.length === 0) return message;
  return `${causes.map(([name]) => `\`${name}\``).join(' with ')}: ${message}`;
}

/** @param {Settings} settings */
function startCore(settings) {
  try {
    return new Playground(settings);
  } catch (error) {
    if (isRefusal(error) && isRecord(settings)) error.message = nameSettings(error.message, settings);
    throw error;
  }
}

/**
 * A text without a unit, such as the value of an input field, counts as microseconds.
 *
 * @param {Duration} duration
 */
function toMicros(duration) {
  const number = Number(duration);
  if (typeof duration === 'number' || !Number.isNaN(number)) return number;
  if (typeof duration === 'string') return readTime(duration);
  throw new Error("invalid duration: expected microseconds, or a text such as '500ms'");
}

/**
 * @param {string} message
 * @param {string} kind
 */
const refusal = (message, kind, values = {}) => Object.assign(new Error(message), { kind, values });

/** Runs a cluster one event at a time, because a client remembers only its latest response. */
class Driver {
  /** @type {Playground | undefined} */
  #core;
  /**
   * The submitted requests without a response, by client and oldest first. No list is empty.
   *
   * @type {Map<string, { seq: number, request: ClientRequest }[]>}
   */
  #waiting = new Map();
  /** The events from before the first step, until they are read. */
  #startEvents;
  /** @type {Set<string>} */
  #checkedLines = new Set();

  /** @param {Playground} core */
  constructor(core) {
    this.#core = core;
    this.#startEvents = core.unread_events();
  }

  get core() {
    if (!this.#core) throw new Error('this cluster cannot be used after free(): create another with createCluster()');
    return this.#core;
  }

  get #now() {
    return this.core.time_after(0);
  }

  /**
   * Warns if a line is valid but looks like a mistake, such as `300m` for `300ms`.
   *
   * @param {string} line as in a scenario's script
   */
  warnOfTypo(line) {
    if (this.#checkedLines.has(line) || this.#checkedLines.size >= MAX_CHECKED_LINES) return;
    this.#checkedLines.add(line);
    const warning = this.core.step_warning(line);
    if (warning) warn(warning);
  }

  /** @param {Duration} duration */
  #timeAfter(duration) {
    // The wasm checks only whole steps, and `until` is the one that takes just a time.
    if (typeof duration === 'string') this.warnOfTypo(`until ${duration}`);
    return this.core.time_after(toMicros(duration));
  }

  #collectResponses() {
    for (const [client, queue] of this.#waiting) {
      const [{ seq, request }] = queue;
      const response = this.core.response(client, seq);
      if (!response) continue;
      Object.assign(request, { done: true }, response);
      queue.shift();
      if (queue.length === 0) this.#waiting.delete(client);
    }
  }

  /**
   * @param {number} deadline
   * @returns {'event' | 'violation' | 'deadline'} `violation` for the event that first violates an invariant
   */
  #stepUntil(deadline) {
    const wasSafe = !this.core.has_violation();
    if (!this.core.step_until(deadline)) return 'deadline';
    this.#collectResponses();
    return wasSafe && this.core.has_violation() ? 'violation' : 'event';
  }

  step() {
    const hasEvent = this.core.step();
    this.#collectResponses();
    return hasEvent;
  }

  /** @param {Duration} duration */
  tick(duration) {
    const deadline = this.#timeAfter(duration);
    for (let count = 0; ; count += 1) {
      const outcome = this.#stepUntil(deadline);
      if (outcome === 'deadline') return count;
      if (outcome === 'violation') return count + 1;
    }
  }

  /**
   * @param {unknown} condition
   * @returns {() => string | undefined} says why the condition doesn't hold, if it doesn't
   */
  #readCondition(condition) {
    if (typeof condition === 'string') {
      const text = this.core.read_condition(condition);
      return () => this.core.why_unmet(text);
    }
    if (typeof condition !== 'function') {
      throw new Error("invalid condition: expected a text such as 'leader', or a function such as () => request.done");
    }
    return () => {
      const result = condition();
      // Every request, promise or function would count as true.
      if (result?.done === false) throw new Error('the condition returned a request: expected () => request.done');
      if (result instanceof Promise) throw new Error('the condition returned a promise: expected a plain function');
      if (typeof result === 'function') throw new Error('the condition returned a function: add () to call it');
      return result ? undefined : `the function returns ${result}`;
    };
  }

  /**
   * @param {string | (() => unknown)} condition
   * @param {Duration} limit
   */
  runUntil(condition, limit = DEFAULT_LIMIT) {
    const start = this.#now;
    const deadline = this.#timeAfter(limit);
    const whyUnmet = this.#readCondition(condition);
    const name = typeof condition === 'string' ? `\`${condition}\`` : 'the condition';
    let outcome = 'event';
    for (let why = whyUnmet(); why !== undefined; why = whyUnmet()) {
      if (outcome === 'deadline') {
        const message = `${name} does not hold after ${(deadline - start) / 1000}ms: ${why}`;
        throw refusal(message, 'limit-reached', { limit: deadline - start });
      }
      if (outcome === 'violation') {
        const [invariant] = this.core.view().broken;
        const message = `${invariant} was violated before ${name} held: see view().violation`;
        throw refusal(message, 'violation', { invariant });
      }
      outcome = this.#stepUntil(deadline);
    }
    return this.#now - start;
  }

  /** @param {import('../tools/npm/sim.js').NewRequest} fields */
  submit({ client, operation, key, value, to, by }) {
    const node = to === 'leader' ? this.core.working_leader() : to;
    if (to && !node) throw refusal("no node leads a quorum: omit `to`, or call runUntil('leader') first", 'no-leader');
    this.core.submit(client, operation, key, value, node, by);
    /** @type {ClientRequest} */
    const request = { client, operation, key, submitted: this.#now, done: false };
    const queue = this.#waiting.get(client) ?? [];
    queue.push({ seq: this.core.last_request(client), request });
    this.#waiting.set(client, queue);
    return request;
  }

  /** @param {string} step */
  apply(step) {
    this.core.apply(step);
    this.warnOfTypo(step);
    // The step may have delivered a response.
    this.#collectResponses();
  }

  leader() {
    const id = this.core.working_leader();
    return id === undefined ? undefined : this.core.view().nodes.find((card) => card.id === id);
  }

  events() {
    return this.#startEvents.splice(0).concat(this.core.unread_events());
  }

  free() {
    this.#core?.free();
    this.#core = undefined;
  }
}

/**
 * Adds a warning about arguments beyond the parameters of a function.
 *
 * @template {(...args: any[]) => unknown} F
 * @param {string} signature
 * @param {F} call without default or rest parameters
 */
const checked = (signature, call) =>
  /** @type {F} */ (
    (...args) => {
      warnOfExtra(signature, args.slice(call.length));
      return call(...args);
    }
  );

/**
 * @param {Settings} [settings]
 * @param {unknown} [options]
 * @param {unknown[]} extra
 * @returns {Promise<SimulatedCluster>}
 */
export async function createCluster(settings = {}, options = {}, ...extra) {
  warnOfExtra('createCluster(settings, options)', extra);
  if (Symbol.iterator in Object(settings)) warn('createCluster() reads settings only from a plain object');
  await load(readWasmUrl(options));
  const driver = new Driver(startCore(settings));
  for (const [name, value] of Object.entries(settings ?? {})) driver.warnOfTypo(`set ${name} ${value}`);
  warnOfMissingTraffic(settings);

  const submit = (/** @type {unknown[]} */ ...args) => {
    const request = driver.submit(readRequest(args));
    // Programs return the positional call from callbacks that must return nothing, such as a React effect.
    return isPositional(args) ? undefined : request;
  };

  // Programs destructure and spread a cluster, so its methods are own properties that need no `this`.
  return {
    step: checked('step()', () => driver.step()),
    tick: checked('tick(duration)', (duration) => driver.tick(duration)),
    runUntil: checked('runUntil(condition, limit)', (condition, limit) => driver.runUntil(condition, limit)),
    submit: /** @type {SimulatedCluster['submit']} */ (submit),
    apply: checked('apply(step)', (step) => driver.apply(String(step))),
    leader: checked('leader()', () => driver.leader()),
    events: checked('events()', () => driver.events()),
    view: checked('view(fromSlot)', (fromSlot) => driver.core.view(fromSlot)),
    why: checked('why(question)', (question) => driver.core.why(String(question))),
    free: checked('free()', () => driver.free()),
  };
}
