// How long ordinary actions block the page, and how its memory grows with the reader's writes.
//
//   node benches/stalls.mjs [folder of the built page] [rounds]
//
// Each round prepares four runs in the Lab, and then takes the same actions in each, by keyboard. A result is the CPU
// time of the longest task on the page's main thread, from Chromium's trace, so it includes style, layout and garbage
// collection. The table has the median of the rounds. The peer is 200 ms, up to which a response counts as good in
// Core Web Vitals.
//
// The heap is that of JavaScript after a garbage collection. Each write on the stage plays all its consequences.
import { openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { visit } from '../tools/shared/visit.mjs';
import { fillNetwork } from './fill-network.mjs';
import { median } from './measure.mjs';
import { IS_SMOKE } from './smoke.mjs';

/** @import { Browser, Page } from '@playwright/test' */
/** @typedef {{ name: string, query: string, prepare: (page: Page) => Promise<unknown> }} Run */
/** @typedef {{ name: string, pid: number, tid: number, tdur?: number, args: { name?: string } }} TraceEvent */

const LIMIT = 200;
const ROUNDS = IS_SMOKE ? 1 : Number(process.argv[3] ?? 3);
const FEW_WRITES = IS_SMOKE ? 1 : 30;
const MANY_WRITES = IS_SMOKE ? 2 : 300;
/** An action counts as over when the stage has had nothing to do for this many milliseconds. */
const QUIET_TIME = IS_SMOKE ? 50 : 500;

/** @type {Run[]} */
const ALL_RUNS = [
  { name: '5 writes', query: 'nodes=5', prepare: (page) => page.evaluate(writeInLab, 5) },
  { name: '300 writes in 10 min', query: 'nodes=5', prepare: (page) => page.evaluate(writeInLab, 300) },
  { name: '10 s of traffic', query: 'nodes=5&clients=3&traffic=on', prepare: (page) => page.evaluate(runFor, 10) },
  {
    name: '9 servers, 300 messages in flight',
    query: 'nodes=9&clients=9&traffic=on',
    prepare: (page) => page.evaluate(fillNetwork, 300),
  },
];
const RUNS = ALL_RUNS.slice(0, IS_SMOKE ? 1 : undefined);

/**
 * In the order in which they are taken.
 *
 * @type {Record<string, (page: Page) => Promise<unknown>>}
 */
const ACTIONS = {
  'Lab to stage': switchToStage,
  Write: (page) => page.keyboard.press('c'),
  Undo: (page) => page.keyboard.press('u'),
  Reload: reload,
  Back: (page) => page.keyboard.press('ArrowLeft'),
  'Write during Back': writeDuringBack,
  'Go to an event': goToMiddle,
  'One event forward': (page) => page.keyboard.press('>'),
  'Why?': askWhy,
};

await visit(staticServer(process.argv[2] ?? 'dist'), async (browser, url) => {
  const columns = [];
  for (const run of RUNS) {
    const rounds = [];
    while (rounds.length < ROUNDS) rounds.push(await measureActions(browser, url, run));
    columns.push(rounds);
    console.error(`measured: ${run.name}`);
  }
  reportStalls(columns);
  await reportHeap(browser, url);
});

/** @param {Record<string, number>[][]} columns the rounds of each run */
function reportStalls(columns) {
  const printRow = (/** @type {unknown[]} */ cells) => console.log(`| ${cells.join(' | ')} |`);
  printRow(['Action', ...RUNS.map(({ name }) => name)]);
  let worst = 0;
  for (const action of Object.keys(ACTIONS)) {
    const times = columns.map((rounds) => Math.round(median(rounds.map((round) => round[action]))));
    printRow([action, ...times]);
    // why.mjs has the target for the answers.
    if (action !== 'Why?') worst = Math.max(worst, ...times);
  }
  console.log(`bench longest_task ms ours=${worst} peer=${LIMIT} ratio=${(worst / LIMIT).toFixed(2)}`);
}

/**
 * @param {Browser} browser
 * @param {string} url
 */
async function reportHeap(browser, url) {
  const page = await openLab(browser, url, 'nodes=5');
  await page.evaluate(runFor, 1);
  await switchToStage(page);
  const devTools = await page.context().newCDPSession(page);
  const megabytesAfter = async (/** @type {number} */ writes) => {
    for (let i = 0; i < writes; i += 1) await page.evaluate(writeOnStage);
    await devTools.send('HeapProfiler.collectGarbage');
    const { usedSize } = await devTools.send('Runtime.getHeapUsage');
    return usedSize / 1e6;
  };

  const early = await megabytesAfter(FEW_WRITES);
  const late = await megabytesAfter(MANY_WRITES - FEW_WRITES);
  const name = `heap_after_${MANY_WRITES}_and_${FEW_WRITES}_writes`;
  console.log(`bench ${name} MB ours=${late.toFixed(1)} peer=${early.toFixed(1)} ratio=${(late / early).toFixed(2)}`);
}

/**
 * @param {Browser} browser
 * @param {string} url
 * @param {string} query
 */
async function openLab(browser, url, query) {
  // The page's Content Security Policy would refuse the expressions that this file passes as text.
  const page = await openPage(browser, { viewport: { width: 1280, height: 720 }, bypassCSP: true });
  await page.goto(`${url}?${query}&seed=1&speed=1/1000`);
  await page.waitForSelector('html[data-ready]');
  await page.evaluate('raftPlayground.player.pause()');
  return page;
}

/**
 * @param {Browser} browser
 * @param {string} url
 * @param {Run} run
 */
async function measureActions(browser, url, { query, prepare }) {
  const page = await openLab(browser, url, query);
  await prepare(page);
  await page.evaluate(waitUntilQuiet, QUIET_TIME);

  /** @type {Record<string, number>} */
  const times = {};
  for (const [name, act] of Object.entries(ACTIONS)) {
    await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline', '__metadata'] });
    await act(page);
    await page.evaluate(waitUntilQuiet, QUIET_TIME);
    const trace = await browser.stopTracing();
    times[name] = longestTask(JSON.parse(trace.toString()).traceEvents);
  }
  await page.context().close();
  return times;
}

/**
 * @param {TraceEvent[]} events
 * @returns {number} milliseconds of CPU time
 */
function longestTask(events) {
  const threadOf = (/** @type {TraceEvent} */ { pid, tid }) => `${pid} ${tid}`;
  const mainThreads = new Set(events.filter(({ args }) => args?.name === 'CrRendererMain').map(threadOf));
  const tasks = events.filter((event) => event.name === 'RunTask' && mainThreads.has(threadOf(event)));
  if (tasks.length === 0) throw new Error('The trace has no task of the main thread.');
  return tasks.reduce((longest, { tdur = 0 }) => Math.max(longest, tdur), 0) / 1000;
}

/** @param {Page} page */
async function switchToStage(page) {
  await page.keyboard.press('w');
  await page.waitForFunction('raftPlayground.stage.frame');
}

/** @param {Page} page */
async function reload(page) {
  const step = await page.evaluate('raftPlayground.session.view.steps');
  await page.reload();
  await page.waitForSelector('html[data-ready]');
  await page.waitForFunction(`raftPlayground.stage.frame?.step === ${step}`);
}

/**
 * In a busy run, the second key arrives while the earlier scene is still being filmed.
 *
 * @param {Page} page
 */
async function writeDuringBack(page) {
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('c');
}

/** @param {Page} page */
async function goToMiddle(page) {
  const middle = await page.evaluate('Math.floor(raftPlayground.session.view.steps / 2)');
  await page.keyboard.press('g');
  await page.waitForSelector('[name="moment"]:focus');
  await page.keyboard.type(`#${middle}\n`);
  await page.waitForFunction(`raftPlayground.stage.frame.step === ${middle}`);
}

/**
 * Opens the panel, which chooses a question.
 *
 * @param {Page} page
 */
async function askWhy(page) {
  await page.locator('.stage-controls button:visible', { hasText: 'Why?' }).press('Enter');
  await page.waitForSelector('.explanation .reasons');
}

// ------------------------------------------------------------------------------------------------ in the page

/** @param {number} seconds */
function runFor(seconds) {
  const { session } = /** @type {any} */ (window).raftPlayground;
  session.runUntil(seconds * 1e6, Infinity);
}

/**
 * Writes every two seconds, and ends when the last write has had time to commit.
 *
 * @param {number} count
 */
function writeInLab(count) {
  const { session } = /** @type {any} */ (window).raftPlayground;
  for (let number = 1; number <= count; number += 1) {
    session.runUntil(number * 2e6, Infinity);
    session.apply(`put c1 x ${number}`);
  }
  session.runUntil(session.view.now + 200_000, Infinity);
}

async function writeOnStage() {
  const { session, stage } = /** @type {any} */ (window).raftPlayground;
  await stage.whenReady();
  const { committed } = session.view;
  stage.finishMotion();
  stage.scenes.write();
  await stage.whenReady();
  while (!stage.isSettled) await stage.navigation.step(1);
  if (session.view.committed === committed) throw new Error('A write was not committed.');
}

/** @param {number} quietTime in milliseconds */
async function waitUntilQuiet(quietTime) {
  const { session, stage } = /** @type {any} */ (window).raftPlayground;
  let busyAt = performance.now();
  while (performance.now() - busyAt < quietTime) {
    await new Promise(requestAnimationFrame);
    if (stage.isBusy || session.isTravelling) busyAt = performance.now();
  }
}
