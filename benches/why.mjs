// How long "Why?" takes in Chromium, with the package of the page: each question that the stage offers at the end of
// each scene of each shipped story, and one that uses the whole budget of the experiments.
//
//   node benches/why.mjs [folder of the built page] [repeats]
//
// A time is the shortest of some repeats. Each has a run of its own, because a run keeps what its first answer has
// recorded. The peer is the limit that the project has set for shipped stories.
import { chromium } from '@playwright/test';
import { browsers, openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { App } from '../www/core/session/app.js';
import { SessionPlayer } from '../www/core/session/session-player.js';
import { Session } from '../www/core/session/session.js';
import { questionsAt } from '../www/views/why/questions.js';
import { LiveScenes } from '../www/views/story/live-scenes.js';
import { wasm } from '../www/test/packages.js';
import { shippedScenarios } from '../www/test/shipped-scenarios.js';
import { IS_SMOKE } from './smoke.mjs';

/**
 * `text` is a scenario that opens at the moment of the question.
 *
 * @typedef {{ name: string, text: string, question: string }} Case
 */

const LIMIT = 200;
const REPEATS = IS_SMOKE ? 1 : Number(process.argv[3] ?? 3);
/** @type {Case} */
const WHOLE_BUDGET = {
  name: 'nine nodes, a heartbeat every millisecond, a crashed follower',
  text: `num_nodes = 9\nheartbeat = "1ms"\nopens_at = "400ms"\nscript = "timeout n1\\nat 200ms crash n9\\nput c1 a 1 to n1"`,
  question: 'node n9',
};

/**
 * @param {{ name: string, text: string }} story
 * @returns {Promise<Case[]>}
 */
async function listCases({ name, text }) {
  const session = new Session(wasm, {});
  const app = new App(session, new SessionPlayer(session, false));
  await app.open('open', text, { isPaused: true });
  const scenes = new LiveScenes(app);
  const cases = [];
  for (let number = 1; number <= Math.max(1, session.outline.scenes.length); number++) {
    await scenes.goTo(number);
    for (const question of questionsAt(session.view, session.events))
      cases.push({ name: `${name}, scene ${number}`, text: session.script(), question });
  }
  session.close();
  return cases;
}

const server = staticServer(process.argv[2] ?? 'dist');
await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const { channel, launchOptions } = browsers.chromium;
const browser = await chromium.launch({ channel, ...launchOptions });
try {
  const page = await openPage(browser);
  await page.goto(`http://127.0.0.1:${port}/?speed=1/1000`);
  await page.waitForSelector('html[data-ready]');
  const results = [];
  for (const story of shippedScenarios.slice(0, IS_SMOKE ? 1 : undefined))
    results.push(...(await page.evaluate(measure, { cases: await listCases(story), repeats: REPEATS })));
  results.sort((a, b) => b.time - a.time);
  const [{ time: worst }, { time: median }] = [results[0], results[results.length >> 1]];
  console.log(`bench why_worst_wasm ms ours=${worst.toFixed(1)} peer=${LIMIT} ratio=${(worst / LIMIT).toFixed(2)}`);
  const slow = results.filter(({ time }) => time > LIMIT).length;
  console.log(`  ${results.length} answers; median ${median.toFixed(1)} ms; ${slow} take longer than ${LIMIT} ms`);
  const longest = await page.evaluate(measure, { cases: [WHOLE_BUDGET], repeats: REPEATS });
  if (!longest[0].isBudgetSpent) throw new Error('The last question no longer uses the whole budget.');
  for (const { name, question, time } of [...results.slice(0, 10), ...longest])
    console.log(`  ${time.toFixed(1).padStart(7)} ms  ${name}: ${question}`);
} finally {
  await browser.close();
  server.close();
}

/**
 * Runs in the page.
 *
 * @param {{ cases: Case[], repeats: number }} options
 */
function measure({ cases, repeats }) {
  const { Playground } = /** @type {any} */ (window).raftPlayground.session.wasm;
  return cases.map(({ name, text, question }) => {
    let [time, isBudgetSpent] = [Infinity, false];
    for (let repeat = 0; repeat < repeats; repeat++) {
      const run = Playground.open_text(text, () => {});
      while (run.continue_seek(100_000) === undefined);
      const began = performance.now();
      const { claims } = run.why(question);
      time = Math.min(time, performance.now() - began);
      isBudgetSpent = claims.some((/** @type {{ kind: string }} */ { kind }) => kind === 'budget-spent');
      run.free();
    }
    return { name, question, time, isBudgetSpent };
  });
}
