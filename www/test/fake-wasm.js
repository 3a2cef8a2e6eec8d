// A fake simulation, for tests of the code around it: one event every ten milliseconds, and a sample as its view. The
// steps `panic` and `violate` cause a panic and a violation.

import { samples, vocabulary } from './sample-views.js';

/**
 * @returns {{ wasm: import('../core/session/wasm.js').Wasm, countRuns(): number }} `countRuns` counts the runs whose
 *   memory is not freed
 */
export function createFakeWasm() {
  const counts = [
    { name: 'num_nodes', label: 'nodes', min: 1, max: 9, value: 5 },
    { name: 'num_clients', label: 'clients', min: 1, max: 9, value: 3 },
  ];

  class Playground {
    static runs = 0;
    #now = 0;
    #steps = 0;
    #goal = { goal: '', value: 0 };
    /** @type {number | undefined} */
    #violatedAt;
    /** @type {any[]} */
    #events = [];
    /** @param {any} settings */
    constructor(settings) {
      if (Number(settings.num_nodes) > 9) throw new Error('nodes must be 1 to 9');
      this.settings = settings;
      Playground.runs += 1;
    }
    get #due() {
      return (this.#steps + 1) * 10_000;
    }
    step() {
      this.#now = this.#due;
      this.#steps += 1;
      const number = this.#events.length + 1;
      const weight = ['detail', 'detail', 'story', 'detail', 'key'][number % 5];
      this.#events.push({ number, at: this.#now, who: 'n1', text: `Event ${number}`, section: '§1', weight });
      return true;
    }
    /**
     * @param {string} goal
     * @param {number} value
     */
    start_seek(goal, value) {
      this.#goal = { goal, value };
    }
    continue_seek() {
      const { goal, value } = this.#goal;
      if (goal !== 'until') return this.step();
      while (this.#due <= value) this.step();
      this.#now = value;
      return true;
    }
    seek_progress() {
      return undefined;
    }
    /** @param {string} step */
    apply(step) {
      if (step === 'panic') throw new WebAssembly.RuntimeError('unreachable');
      if (step === 'violate') this.#violatedAt = this.#now;
      else if (!/^(crash|restart|heal|resume|isolate)/.test(step)) throw new Error(`unknown step: ${step}`);
    }
    submit() {}
    view() {
      const { seed = '1' } = this.settings;
      const at = this.#violatedAt;
      return {
        ...samples.quiet,
        ...{ now: this.#now, due: this.#due, seed: String(seed), steps: this.#steps, event_count: this.#events.length },
        timeline: {
          ...{ since: this.#now, end: this.#now, end_steps: this.#steps },
          ...{ live: true, branch: 1, branches: 1, redo: false },
        },
        violation: at === undefined ? undefined : { sentence: 'One leader.', at, claims: [] },
      };
    }
    /** @param {number} since */
    events(since) {
      return this.#events.filter((event) => event.number > since);
    }
    script() {
      return 'seed 1';
    }
    free() {
      Playground.runs -= 1;
    }
  }
  const wasm = /** @type {any} */ ({ protocols: () => [{ ...vocabulary, counts }], Playground });
  return { wasm, countRuns: () => Playground.runs };
}
