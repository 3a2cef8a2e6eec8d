// A search in the background for a run that breaks a guarantee: with random faults, or through all schedules.

import { WorkerJob } from '../../core/session/job.js';
import { findLeader, overwrites } from '../../core/model/selectors.js';
import { clusterWithout, suggestionFor } from './bug-runs.js';
import { defaultBounds } from './explore-text.js';
import { SwarmJob } from './job-swarm.js';
import { breakTexts } from './texts.js';

/** @typedef {import('./rules.js').Rule} Rule */
/** @typedef {import('./explore-text.js').Bounds} Bounds */

/**
 * `explore` begins with a new cluster, and `here` with the moment on screen.
 *
 * @typedef {'fuzz' | 'explore' | 'here'} Method
 */

/**
 * What was started.
 *
 * @typedef {{ method: Method, rules: Rule[], protocol: string, bounds: Bounds, runId: number }} Subject
 */

export const MAX_SEED = 0xffffffff;

/**
 * With more servers, hardly any exploration ends.
 *
 * @param {string} protocol
 */
export const smallCluster = (protocol) => ({ protocol, ...(protocol === 'raft' && { num_nodes: 3 }) });

export class Search {
  #app;
  #onChange;
  #seedError = '';
  /** The bounds that differ from the defaults. @type {Bounds} */
  #chosen = {};
  /** The rules that the next search switches off. @type {Rule[]} */
  rules = [];
  /** @type {Method} */
  method = 'fuzz';
  seedText = '1';
  /** Undefined before the start and after the end. @type {Subject | undefined} */
  subject;
  swarm;
  /** @type {WorkerJob<import('./explore-text.js').JobStatus>} */
  explorer;

  /**
   * @param {import('../../core/session/app.js').App} app
   * @param {() => void} onChange
   */
  constructor(app, onChange) {
    this.#app = app;
    this.#onChange = onChange;
    this.swarm = new SwarmJob(onChange, undefined, undefined, app.language.tag);
    this.explorer = new WorkerJob(onChange, undefined, app.language.tag);
    app.signal.addEventListener('abort', () => this.end());
  }

  /** The language of the app. */
  get tag() {
    return this.#app.language.tag;
  }

  get #protocol() {
    return this.rules[0]?.protocol ?? this.#app.session.vocabulary.protocol;
  }

  get #job() {
    return this.subject && (this.subject.method === 'fuzz' ? this.swarm : this.explorer);
  }

  get isRunning() {
    return this.#job?.isRunning ?? false;
  }

  /** Empty if there is none. */
  get error() {
    return this.#seedError || (this.#job?.error ?? '');
  }

  /** The run, once it is as short as it gets. */
  get found() {
    const found = this.#job?.status?.found;
    return found && (!('done' in found) || found.done) ? found : undefined;
  }

  /** Whether the user has stopped it before its end. */
  get isStopped() {
    if (!this.subject || this.isRunning || this.error || this.found) return false;
    return this.subject.method === 'fuzz' || (this.explorer.status?.status ?? 'running') === 'running';
  }

  // ------------------------------------------------------------------------------------------------ options

  /** What the bounds can be, and the protocol's word for an epoch. */
  get options() {
    const { wasm, protocols } = this.#app.session;
    const epoch = protocols.find(({ protocol }) => protocol === this.#protocol)?.epoch ?? '';
    return { ...wasm.explore_options(this.#protocol), epoch };
  }

  /**
   * The chosen bounds, as far as the protocol has them.
   *
   * @returns {Bounds}
   */
  get bounds() {
    const { limits, invariants } = this.options;
    const bounds = defaultBounds(limits);
    for (const name of Object.keys(bounds)) bounds[name] = this.#chosen[name] ?? bounds[name];
    if (!invariants.some(({ name }) => name === bounds.invariant)) bounds.invariant = '';
    return bounds;
  }

  /**
   * The next search begins with this seed, and does not go on after the last find.
   *
   * @param {string} text
   */
  chooseSeed(text) {
    this.seedText = text;
    this.end();
    this.#onChange();
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  chooseBound(name, value) {
    this.#chosen = { ...this.#chosen, [name]: value };
    this.#onChange();
  }

  /** How one of the extra steps is read, if it looks like a typing mistake. */
  get stepWarning() {
    const steps = this.bounds.may.split(';');
    return steps.map((step) => step && this.#app.session.stepWarning(step)).find(Boolean);
  }

  /**
   * Chooses bounds within which the lack of a rule shows, as far as they are known.
   *
   * @param {Rule} rule
   */
  suggestBounds(rule) {
    const { wasm, view } = this.#app.session;
    this.#chosen = { invariant: rule.breaks, ...Object.fromEntries(suggestionFor(wasm, rule)?.bounds ?? []) };
    // Without a leader, the exploration first needs one.
    if (this.method !== 'here' || !findLeader(view)) this.#chosen.epochs = String(Number(this.bounds.epochs) + 1);
  }

  // ------------------------------------------------------------------------------------------------ commands

  start() {
    // A worker never returns memory, so each search gets new ones.
    this.end();
    const { method, rules, bounds } = this;
    const seed = Number(this.seedText);
    const isSeed = this.seedText !== '' && Number.isInteger(seed) && seed >= 0 && seed <= MAX_SEED;
    if (method === 'fuzz' && !isSeed) {
      this.#seedError = breakTexts(this.tag).search.firstRunError({ max: MAX_SEED });
      return this.#onChange();
    }
    this.subject = { method, rules, protocol: this.#protocol, bounds, runId: this.#app.session.runId };
    if (method === 'fuzz') this.swarm.start(this.#swarmSettings(), seed);
    else this.explorer.start('explore', { script: this.#scriptToExplore(), bounds });
  }

  /** The swarm adds the settings that a bug needs. They are made for the default store. */
  #swarmSettings() {
    const protocol = this.#protocol;
    if (this.rules.length > 0) return { protocol, bug: this.rules.map(({ name }) => name).join(' ') };
    return { protocol, ...(overwrites(this.#app.session.settings) && { overwrite: true }) };
  }

  #scriptToExplore() {
    const { session, player } = this.#app;
    if (this.method === 'explore')
      return clusterWithout(session.wasm, this.rules, smallCluster(this.#protocol), { isExplored: true });
    const script = player.readNow((current) => current.script());
    player.pause();
    return script;
  }

  stop() {
    this.#job?.stop();
  }

  /** Continues after `stop`. */
  resume() {
    this.#job?.resume();
  }

  /** Continues after a run that random faults have found, or with twice the limit of states. */
  skip() {
    this.#job?.skip();
  }

  /** Ends the workers, and forgets what they have found. */
  end() {
    this.swarm.terminate();
    this.explorer.terminate();
    this.subject = undefined;
    this.#seedError = '';
  }
}
