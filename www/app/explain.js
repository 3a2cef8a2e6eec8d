// Answers "Why?" questions about a session.
//
// A copy of the run in the full package answers them, so the session itself is not touched. The copy is reused until
// the session moves on.

import { runToGoal } from './long-run.js';
import { parseScenario } from './scenario-file.js';

/** @typedef {import('./session.js').Session} Session */
/** @typedef {import('../model/types.js').Answer} Answer */
/** The moment of a question. `script` is the run up to there, as a scenario. @typedef {{ script: string, branch: number, steps: number, at: number }} Origin */
/** @typedef {import('./wasm.js').Core & { why(question: string): Answer }} ExplainingCore */

export class Explainer {
  #session;
  /** @type {ExplainingCore | undefined} */
  #copy;
  /** The moment of the copy. */
  #moment = '';

  /** @param {Pick<Session, 'loadFullPackage' | 'script' | 'view' | 'runId'>} session */
  constructor(session) {
    this.#session = session;
  }

  /**
   * @param {string} question for example `leader`, `node n1` or `entry n1 3`
   * @returns {Promise<Answer & { origin: Origin }>}
   * @throws {Error} if there is no answer
   */
  async explain(question) {
    const full = await this.#session.loadFullPackage().catch((error) => {
      throw new Error(`Explanations could not be loaded: ${error.cause?.message ?? error.message}`);
    });
    const { view, runId } = this.#session;
    const origin = { script: this.#session.script(), branch: view.timeline.branch, steps: view.steps, at: view.now };
    const moment = `${runId} ${view.hash} ${view.steps} ${view.now}`;
    if (!this.#copy || this.#moment !== moment) {
      this.close();
      const copy = /** @type {ExplainingCore} */ (full.Playground.open(parseScenario(origin.script)));
      await runToGoal(copy);
      // Another question may have made a copy in the meantime.
      this.close();
      this.#copy = copy;
      this.#moment = moment;
    }
    try {
      return { ...this.#copy.why(question), origin };
    } catch (error) {
      // A core that has panicked must not be used again.
      if (error instanceof WebAssembly.RuntimeError) this.#copy = undefined;
      throw error;
    }
  }

  /** Frees the memory of the copy. */
  close() {
    this.#copy?.free();
    this.#copy = undefined;
  }
}
