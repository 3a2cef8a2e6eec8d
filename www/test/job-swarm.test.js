// Workers that share the seeds of a search: whatever their number and timing, the page shows what one worker finds.

import assert from 'node:assert/strict';
import test from 'node:test';
import { JobRunner } from '../core/session/job-runner.js';
import { SwarmJob } from '../views/break-it/job-swarm.js';

/**
 * Stands for the fuzzer in wasm. Each step runs one seed, or shrinks a failure by one.
 *
 * The settings: the seeds that `fail`, the one that `throws`, and the seed before which the exploration finds a
 * `schedule`.
 */
function createFuzzer({ settings: { fail = [], throws, schedule }, seed: first, only }, passed) {
  const stride = only?.stride ?? 1;
  let seed = only?.first ?? first;
  let seeds = 0;
  let found = undefined;
  let explores = schedule !== undefined && !only;
  return {
    advance() {
      if (found) found = { ...found, left: Math.max(found.left - 1, 0) };
      else if (explores && seed === schedule) [found, explores] = [{ seed: undefined, left: 3 }, false];
      else if (seed === throws) throw new Error(`seed ${seed} throws`);
      else {
        seeds += 1;
        if (fail.includes(seed)) found = { seed, left: 3 };
        else {
          passed.push(seed);
          seed += stride;
        }
      }
      return found?.left !== 0;
    },
    status: () => ({ seed, seeds, steps: 10 * seeds, states: explores ? 1 : undefined, found }),
    skip() {
      if (found?.seed !== undefined) seed += stride;
      found = undefined;
    },
  };
}

/** A search whose workers and messages take turns at random. `shown` has each failure that the page has seen. */
function createSearch(cores, random = 1, maxWorkers = Infinity) {
  const workers = [];
  const passed = [];
  const shown = [];
  const below = (bound) => (random = (random * 48271) % 0x7fffffff) % bound;
  const createWorker = () => {
    if (workers.filter((worker) => !worker.isTerminated).length >= maxWorkers) throw new Error('too many workers');
    const commands = [];
    const slices = [];
    const reports = [];
    let now = 0;
    const clock = { now: () => (now += 20 + below(60)), defer: (slice) => slices.push(slice) };
    const runner = new JobRunner(
      { fuzz: (options) => createFuzzer(options, passed) },
      (data) => reports.push(() => worker.onmessage({ data })),
      clock,
    );
    const worker = {
      queues: [commands, slices, reports],
      postMessage: (command) => commands.push(() => runner.run(command)),
      terminate() {
        worker.isTerminated = true;
        worker.queues = [reports];
      },
    };
    workers.push(worker);
    return worker;
  };
  const onChange = () => {
    const found = job.status?.found;
    const name = found && (found.seed ?? 'schedule');
    if (found && name !== shown.at(-1)) shown.push(name);
  };
  const job = new SwarmJob(onChange, cores, createWorker);
  /** Returns whether there is still something to do. */
  const run = (turns) => {
    for (let turn = 0; turn < turns; turn += 1) {
      const queues = workers.flatMap((worker) => worker.queues).filter((queue) => queue.length > 0);
      if (queues.length === 0) return false;
      queues[below(queues.length)].shift()();
    }
    return true;
  };
  const finish = () => assert.ok(!run(100_000), 'all workers come to rest');
  const countWorkers = () => workers.filter((worker) => !worker.isTerminated).length;
  return { job, workers, passed, shown, run, finish, below, countWorkers };
}

/** Calls a test with several numbers of workers, each with many timings. */
function forAllTimings(check) {
  for (const cores of [1, 2, 3, 8])
    for (let random = 1; random <= 25; random += 1) check(createSearch(cores, random), cores);
}

test('failures come in the order of their seeds, also with stops in between', () => {
  const fail = [21, 22, 24, 40, 48, 90];
  forAllTimings(({ job, passed, shown, run, finish, below, countWorkers }, cores) => {
    job.start({ fail }, 5);
    for (const seed of fail) {
      job.skip();
      run(below(30));
      job.stop();
      assert.equal(job.isRunning, false);
      run(below(30));
      job.resume();
      finish();
      assert.deepEqual([job.status.found, job.isRunning], [{ seed, left: 0 }, false]);
    }
    assert.deepEqual(shown, fail);
    assert.equal(countWorkers(), cores);
    for (let seed = 5; seed < 90; seed += 1) assert.equal(passed.includes(seed), !fail.includes(seed), `seed ${seed}`);
  });
});

test('one worker explores, and the others join when only seeds are left', () => {
  forAllTimings(({ job, shown, finish, countWorkers }, cores) => {
    job.start({ fail: [4, 30, 31], schedule: 30 }, 1);
    for (const workers of [1, 1, cores, cores]) {
      job.skip();
      finish();
      assert.equal(countWorkers(), workers);
    }
    assert.deepEqual(shown, [4, 'schedule', 30, 31]);
  });
});

test('an error comes after the failures of lower seeds, and the next start is free of it', () => {
  forAllTimings(({ job, finish }) => {
    job.start({ fail: [30, 33], throws: 32 }, 1);
    finish();
    assert.deepEqual([job.status.found, job.error], [{ seed: 30, left: 0 }, '']);
    job.skip();
    finish();
    assert.deepEqual([job.status.found, job.error, job.isRunning], [undefined, 'seed 32 throws', false]);
    job.start({ fail: [20] }, 1);
    finish();
    assert.deepEqual([job.status.found.seed, job.error], [20, '']);
  });
});

test('the progress adds up all workers, which rest after a stop and end with the page', () => {
  const { job, passed, run, finish, countWorkers } = createSearch(4);
  job.start({}, 1);
  assert.deepEqual([job.status, job.elapsed, countWorkers()], [undefined, 0, 1]);
  run(300);
  job.stop();
  finish();
  const { seed, seeds, steps } = job.status;
  assert.deepEqual([seeds, steps], [new Set(passed).size, 10 * seeds]);
  assert.ok(seed > 20 && !passed.includes(seed) && job.elapsed > 0);
  job.terminate();
  assert.equal(countWorkers(), 0);
});

test('if a further worker cannot start or breaks down, one worker goes on', () => {
  const refused = createSearch(4, 1, 2);
  refused.job.start({ fail: [50] }, 1);
  refused.finish();
  assert.deepEqual([refused.shown, refused.job.error, refused.countWorkers()], [[50], '', 1]);

  const { job, workers, shown, run, finish } = createSearch(4);
  job.start({ fail: [500] }, 1);
  run(100);
  job.stop();
  workers[2].onerror({ message: 'out of memory' });
  finish();
  assert.deepEqual([shown, job.error, job.isRunning], [[], '', false], 'it stays stopped');
  job.resume();
  finish();
  assert.deepEqual(shown, [500]);
});

test('there are at most 32 workers', () => {
  const { job, run, countWorkers } = createSearch(256);
  job.start({}, 1);
  run(100);
  assert.equal(countWorkers(), 32);
});
