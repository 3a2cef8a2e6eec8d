// A job in a worker, as the page sees it. The worker starts with the first command.

import { errorMessage } from '../model/errors.js';
import { createWorker } from './create-worker.js';
import { sessionTexts } from './texts.js';

/** @typedef {import('./job-runner.js').JobCommand} JobCommand */
/** @typedef {import('./job-runner.js').JobReport} JobReport */
/** @typedef {Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror'>} JobWorker */

/**
 * @param {string | undefined} message there is none if the script of the worker has not loaded
 * @param {string} tag
 */
function explainError(message, tag) {
  const texts = sessionTexts(tag).worker;
  // Firefox before 114 takes a module for a classic script.
  if (/import(\.meta| declarations) may only/.test(message ?? '')) return texts.oldFirefox;
  return message ? texts.stopped({ reason: message }) : texts.notLoaded;
}

/** @template Status depends on the kind of job */
export class WorkerJob {
  #createWorker;
  #onChange;
  #tag;
  /** @type {JobWorker | undefined} */
  #worker;
  /** How many commands went to this worker, and how many of them were for previous jobs. */
  #sent = 0;
  #sentBeforeStart = 0;

  /** @type {Status | undefined} the last report; undefined until the first one */
  status;
  /** How long it has worked, in milliseconds. */
  elapsed = 0;
  isRunning = false;
  /** Empty if there is none. */
  error = '';

  /**
   * @param {() => void} onChange
   * @param {() => JobWorker} [create]
   * @param {string} [tag] the language of `error`
   */
  constructor(onChange, create = createWorker, tag = 'en') {
    this.#tag = tag;
    this.#onChange = onChange;
    this.#createWorker = create;
  }

  /**
   * @param {string} kind see worker.js
   * @param {Record<string, unknown>} options
   */
  start(kind, options) {
    this.status = undefined;
    this.elapsed = 0;
    this.#sentBeforeStart = this.#sent;
    this.#send({ ...options, command: 'start', kind });
  }

  stop() {
    this.isRunning = false;
    this.#post({ command: 'stop' });
    this.#onChange();
  }

  /** Continues after `stop`. */
  resume() {
    this.#send({ command: 'resume' });
  }

  /** Continues after a result. */
  skip() {
    this.#send({ command: 'skip' });
  }

  /** Ends the worker, which frees its memory. */
  terminate() {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#sent = 0;
    this.#sentBeforeStart = 0;
    this.isRunning = false;
  }

  /**
   * A count per second of work; undefined before the first report.
   *
   * @param {number} count
   */
  ratePerSecond(count) {
    return this.elapsed > 0 ? (count * 1000) / this.elapsed : undefined;
  }

  /** @param {JobCommand} command */
  #send(command) {
    this.error = '';
    this.isRunning = true;
    try {
      this.#worker ??= this.#connect();
      this.#post(command);
    } catch (error) {
      // For example if the element is on a page of another origin.
      this.isRunning = false;
      this.error = sessionTexts(this.#tag).worker.notStarted({ reason: errorMessage(error) });
    }
    this.#onChange();
  }

  /** @param {JobCommand} command */
  #post(command) {
    if (!this.#worker) return;
    this.#worker.postMessage(command);
    this.#sent += 1;
  }

  #connect() {
    const worker = this.#createWorker();
    // After `terminate` an old worker may still report.
    worker.onmessage = ({ data }) => worker === this.#worker && this.#receive(data);
    worker.onerror = (event) => {
      if (worker !== this.#worker) return;
      this.terminate();
      this.error = explainError(event.message, this.#tag);
      this.#onChange();
    };
    return worker;
  }

  /** @param {JobReport} report */
  #receive(report) {
    if ('error' in report) {
      if (report.received <= this.#sentBeforeStart) return;
      this.error = report.error;
      this.isRunning = false;
    } else {
      // A report from before the last command would undo that command. A newer one follows.
      if (report.received < this.#sent) return;
      this.status = report.status;
      this.elapsed = report.elapsed;
      this.isRunning = report.isRunning;
    }
    this.#onChange();
  }
}
