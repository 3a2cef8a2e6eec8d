import assert from 'node:assert/strict';
import test from 'node:test';
import { WorkerJob } from '../core/session/job.js';
import { JobRunner } from '../core/session/job-runner.js';

/**
 * A job that is done after some slices; with -1 it fails.
 *
 * @param {number} slices
 */
const createJob = (slices) => ({
  worked: 0,
  isFreed: false,
  /** @param {number} steps */
  advance(steps) {
    assert.ok(steps > 0);
    this.worked += 1;
    if (this.worked === 5 && slices === -1) throw new Error('it fails');
    return this.worked !== slices;
  },
  status() {
    return { seeds: this.worked };
  },
  skip() {
    slices += 4;
  },
  free() {
    this.isFreed = true;
  },
});

/**
 * A runner with a clock that advances 30 ms at each look.
 *
 * @param {Record<string, any>} jobs by kind
 */
function createRunner(jobs) {
  /** @type {any[]} */
  const reports = [];
  /** @type {(() => void)[]} */
  const deferred = [];
  let now = 0;
  const clock = { now: () => (now += 30), defer: (/** @type {() => void} */ work) => void deferred.push(work) };
  const kinds = Object.fromEntries(Object.entries(jobs).map(([kind, job]) => [kind, () => job]));
  const runner = new JobRunner(kinds, (report) => reports.push(report), clock);
  /** Runs what is deferred, and returns how much that was. */
  const runDeferred = () => {
    const works = deferred.splice(0);
    works.forEach((work) => work());
    return works.length;
  };
  return { runner, reports, runDeferred };
}

test('a job runs in slices and reports after each', () => {
  const job = createJob(9);
  const { runner, reports, runDeferred } = createRunner({ fuzz: job });
  runner.run({ command: 'start', kind: 'fuzz' });
  let slices = 0;
  while (runDeferred() > 0) slices += 1;
  assert.equal(job.worked, 9);
  assert.ok(slices > 2, 'between slices the worker can receive commands');
  // The last turn finds nothing to do.
  assert.deepEqual(
    reports.map(({ isRunning }) => isRunning),
    [...Array(slices - 2).fill(true), false],
  );
  assert.ok(reports[1].elapsed > reports[0].elapsed);
  runner.run({ command: 'skip' });
  while (runDeferred() > 0);
  assert.equal(job.worked, 13, 'it continues after the result');
});

test('a job can stop and resume, and another one replaces it', () => {
  const first = createJob(1000);
  const second = createJob(2);
  const { runner, reports, runDeferred } = createRunner({ fuzz: first, other: second });
  runner.run({ command: 'start', kind: 'fuzz' });
  runDeferred();
  runner.run({ command: 'stop' });
  const { worked } = first;
  runDeferred();
  assert.equal(runDeferred(), 0);
  assert.equal(first.worked, worked);
  assert.equal(reports.at(-1).isRunning, false);
  runner.run({ command: 'resume' });
  runner.run({ command: 'resume' });
  assert.equal(runDeferred(), 1, 'it runs only once');
  assert.ok(first.worked > worked);
  runner.run({ command: 'start', kind: 'other' });
  while (runDeferred() > 0);
  assert.ok(first.isFreed);
  assert.equal(second.worked, 2);
});

test('the runner reports errors', () => {
  const { runner, reports, runDeferred } = createRunner({ fuzz: createJob(-1) });
  runner.run({ command: 'start', kind: 'fuzz' });
  while (runDeferred() > 0);
  assert.deepEqual(reports.at(-1), { error: 'it fails', received: 1 });
  runner.run({ command: 'start', kind: 'unknown' });
  assert.ok(reports.at(-1).error);
});

/** The page's side of a job, with fake workers. */
function createWorkerJob() {
  /** @type {any[]} */
  const workers = [];
  const counts = { changes: 0 };
  /** @type {WorkerJob<any>} */
  const job = new WorkerJob(
    () => (counts.changes += 1),
    () => {
      /** @type {any} */
      const worker = { commands: [], isTerminated: false };
      worker.postMessage = (/** @type {any} */ command) => worker.commands.push(command);
      worker.terminate = () => (worker.isTerminated = true);
      worker.report = (/** @type {any} */ data) =>
        worker.onmessage({ data: { received: worker.commands.length, ...data } });
      workers.push(worker);
      return worker;
    },
  );
  return { job, workers, counts };
}

test('the page sends commands to one worker and keeps its last report', () => {
  const { job, workers, counts } = createWorkerJob();
  assert.equal(workers.length, 0, 'there is no worker before the first command');
  job.start('fuzz', { seed: 7 });
  const [worker] = workers;
  assert.deepEqual([job.isRunning, job.ratePerSecond(30)], [true, undefined]);
  worker.report({ status: { seeds: 30 }, isRunning: true, elapsed: 1500 });
  assert.deepEqual([job.isRunning, job.status, job.ratePerSecond(30)], [true, { seeds: 30 }, 20]);
  job.stop();
  assert.equal(job.isRunning, false);
  job.resume();
  worker.report({ status: { seeds: 31 }, isRunning: false, elapsed: 1600 });
  job.skip();
  assert.deepEqual(job.status, { seeds: 31 }, 'the last report stays until the next one');
  assert.deepEqual(worker.commands, [
    { command: 'start', kind: 'fuzz', seed: 7 },
    { command: 'stop' },
    { command: 'resume' },
    { command: 'skip' },
  ]);
  assert.equal(workers.length, 1);
  assert.ok(counts.changes >= 6);
});

test('a worker that cannot start says what is missing', () => {
  const { job, workers } = createWorkerJob();
  for (const [message, advice] of [
    ['SyntaxError: import declarations may only appear at top level of a module', /requires Firefox 114/],
    [undefined, /worker-src/],
  ]) {
    job.start('fuzz', {});
    workers.at(-1).onerror({ message });
    assert.match(job.error, advice);
  }
});

test('after an error the next start has a new worker', () => {
  const { job, workers } = createWorkerJob();
  job.start('fuzz', {});
  workers[0].report({ error: 'no such bug' });
  assert.deepEqual([job.isRunning, job.error], [false, 'no such bug']);
  job.start('fuzz', {});
  assert.equal(job.error, '');
  workers[0].onerror({ message: 'unreachable' });
  assert.match(job.error, /worker stopped: unreachable/);
  assert.ok(workers[0].isTerminated);
  job.start('fuzz', {});
  assert.equal(workers.length, 2);
  workers[0].report({ error: 'too late' });
  workers[0].onerror({ message: 'too late' });
  assert.deepEqual([job.error, job.isRunning], ['', true], 'the old worker is ignored');
});

test('a worker that cannot start is an error', () => {
  const create = () => {
    throw new Error('another origin');
  };
  const job = new WorkerJob(() => {}, create);
  job.start('fuzz', {});
  assert.match(job.error, /could not start: another origin/);
  assert.equal(job.isRunning, false);
});

/** The page's side and a runner. Messages between them wait until the test delivers them. */
function connect(/** @type {Record<string, any>} */ jobs) {
  const { job, workers } = createWorkerJob();
  const { runner, reports, runDeferred } = createRunner(jobs);
  const work = () => {
    for (const command of workers[0].commands.splice(0)) runner.run(command);
    return runDeferred();
  };
  const deliverReports = () => reports.splice(0).forEach(workers[0].report);
  return { job, work, deliverReports };
}

test('a late report does not undo a stop or a resume', () => {
  const { job, work, deliverReports } = connect({ fuzz: createJob(1000) });
  job.start('fuzz', {});
  work();
  job.stop();
  deliverReports();
  assert.equal(job.isRunning, false);
  work();
  job.resume();
  deliverReports();
  assert.equal(job.isRunning, true);
});

test('a result or an error just before a stop is not lost', () => {
  const { job, work, deliverReports } = connect({ fuzz: createJob(2) });
  const stopTooLate = (/** @type {string} */ kind) => {
    job.start(kind, {});
    work();
    job.stop();
    work();
    deliverReports();
  };
  stopTooLate('fuzz');
  assert.deepEqual(job.status, { seeds: 2 });
  stopTooLate('unknown');
  assert.notEqual(job.error, '');
});

test('a new job gets neither the result nor the error of the previous one', () => {
  for (const previous of [createJob(2), createJob(-1)]) {
    const { job, work, deliverReports } = connect({ previous, next: createJob(1000) });
    job.start('previous', {});
    while (work() > 0);
    job.start('next', {});
    deliverReports();
    assert.deepEqual([job.status, job.error, job.isRunning], [undefined, '', true]);
  }
});

test('a stop and a resume between two slices do not double the slices', () => {
  const { job, work } = connect({ fuzz: createJob(1000) });
  job.start('fuzz', {});
  work();
  job.stop();
  job.resume();
  assert.equal(work(), 1);
});
