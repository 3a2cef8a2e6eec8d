// The background worker: it does what takes long, with the wasm package that is built for speed.

import { historyJobs } from '../../addons/history/history-job.js';
import { JobRunner } from '../../core/session/job-runner.js';
import { errorMessage } from '../../core/model/errors.js';
import init, { Explorer, Fuzzer, JudgedHistory, check_linearizability, scenario_entries } from '../../pkg/fast/fast.js';

/** @typedef {import('../../core/session/job-runner.js').Job} Job */

/** @type {Record<string, (options: any) => Job>} */
const KINDS = {
  // Runs clusters with random faults until an invariant fails, then shrinks the failing run.
  fuzz({ settings, seed, only }) {
    const fuzzer = new Fuzzer(settings, seed);
    if (only) fuzzer.run_only(only.first, only.stride);
    return {
      advance: (steps) => fuzzer.advance(steps),
      status: () => fuzzer.status(),
      skip: () => fuzzer.skip_failure(),
      free: () => fuzzer.free(),
    };
  },
  // Tries all schedules from a moment on, until an invariant fails or the limit of states is reached.
  explore({ script, bounds }) {
    const explorer = new Explorer(scenario_entries(script), bounds);
    return {
      advance: (steps) => explorer.advance(steps),
      status: () => ({ ...explorer.status(), gaps: explorer.gaps(), memory: explorer.memory() }),
      skip: () => explorer.double_max_states(),
      free: () => explorer.free(),
    };
  },
  // Checks whether the history of the clients is linearizable.
  checkHistory({ script }) {
    /** @type {object} */
    let report = {};
    const advance = () => {
      report = check_linearizability(scenario_entries(script));
      return false;
    };
    return { advance, status: () => report };
  },
  // Checks a history file. Only workers have this reader, so the types of the DOM lack it.
  historyFile: historyJobs(JudgedHistory, (file) =>
    new /** @type {any} */ (self).FileReaderSync().readAsArrayBuffer(file),
  ),
};

/** @param {import('../../core/session/job-runner.js').JobReport} report */
const send = (report) => postMessage(report);
const clock = { now: () => performance.now(), defer: (/** @type {() => void} */ work) => void setTimeout(work) };
const runner = init().then(() => new JobRunner(KINDS, send, clock));

addEventListener('message', async ({ data }) => {
  try {
    (await runner).run(data);
  } catch (error) {
    // The package did not load. That is the answer to all commands, also to later ones.
    send({ error: errorMessage(error), received: Infinity });
  }
});
