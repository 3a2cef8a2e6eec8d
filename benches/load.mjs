// How long a first visit takes on a slow phone: until the picture moves, until the invited click has crashed the
// leader, and until another one is elected; and, in visits of their own, until each of the three recorded buttons
// has answered, and until a first action that needs the simulation has happened.
//
//   node benches/load.mjs [folder of the built page] [visits] [fast]
//
// It uses the phone of slow-phone.mjs; with `fast`, nothing is slowed down. The visitor clicks as soon as the picture
// moves. Prints the median of the visits: the seconds, with the goals of the project as peers, and the bytes of all
// files that have arrived by then.
import { visit } from '../tools/shared/visit.mjs';
import { compressingServer, openPhone } from './slow-phone.mjs';
import { IS_SMOKE } from './smoke.mjs';

const VISITS = Number(process.argv[3] ?? (IS_SMOKE ? 1 : 5));
const IS_SLOW = process.argv[4] !== 'fast' && !IS_SMOKE;
const GOALS = {
  first_moving_picture: 1.5,
  invited_click: 3.2,
  second_leader: 15,
  crash_button: 3.2,
  write_button: 3.2,
  split_button: 3.2,
  other_first_action: 5,
};

/** @typedef {keyof typeof GOALS} Goal */
/** @typedef {{ seconds: number, bytes: number }} Cost */
/**
 * A kind of visit: the selectors of what the visitor clicks, and the goal that is reached once the caption has `words`.
 *
 * @typedef {{ goal: Goal, clicks: string[], words: string }} Visitor
 */

/** @type {Visitor[]} */
const VISITORS = [
  // No recording covers an action on a paused stage.
  { goal: 'other_first_action', clicks: ['[data-do="play"]', '[data-do="write"]'], words: 'to store' },
  { goal: 'crash_button', clicks: ['button[data-do="crash"]'], words: 'crashes' },
  { goal: 'write_button', clicks: ['button[data-do="write"]'], words: 'to store' },
  { goal: 'split_button', clicks: ['button[data-do="split"]'], words: 'splits' },
  { goal: 'invited_click', clicks: ['.stage .head.crown'], words: 'crashes' },
];

/**
 * Runs in the page, and sets `window.costs` when the last goal is on screen.
 *
 * @param {Visitor} visitor
 */
function pursue(visitor) {
  const find = (/** @type {string} */ selector) =>
    [...document.querySelectorAll(selector)].find((element) => element.getBoundingClientRect().width > 0);
  let picture = '';
  /** Each returns whether its goal is on screen. */
  const goals = {
    first_moving_picture() {
      const before = picture;
      picture = find('.stage .message')?.getAttribute('transform') ?? '';
      // The frame before this one has been painted.
      if (before === '' || picture === '' || before === picture) return false;
      if (!visitor.clicks.every(find)) return false;
      for (const selector of visitor.clicks) find(selector)?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      return true;
    },
    [visitor.goal]: () => find('.sentence')?.textContent?.includes(visitor.words),
    ...(visitor.goal === 'invited_click' && {
      second_leader: () => find('.stage .head.crashed') && find('.stage .head.crown'),
    }),
  };
  const open = Object.entries(goals);
  /** @type {Record<string, Cost>} */
  const costs = {};
  const look = () => {
    const [goal, isReached] = open[0];
    if (isReached()) {
      const files = /** @type {PerformanceResourceTiming[]} */ (
        ['navigation', 'resource'].flatMap((type) => performance.getEntriesByType(type))
      );
      const bytes = files.reduce((sum, file) => sum + file.encodedBodySize, 0);
      costs[goal] = { seconds: performance.now() / 1000, bytes };
      open.shift();
    }
    if (open.length > 0) requestAnimationFrame(look);
    else Object.assign(window, { costs });
  };
  requestAnimationFrame(look);
}

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {string} url
 * @param {Visitor} visitor
 * @returns {Promise<Record<Goal, Cost>>}
 */
async function measure(browser, url, visitor) {
  const page = await openPhone(browser, { isSlow: IS_SLOW });
  await page.addInitScript(pursue, visitor);
  await page.goto(url, { waitUntil: 'commit' });
  const read = () => /** @type {any} */ (window).costs;
  const costs = await (await page.waitForFunction(read, undefined, { polling: 500 })).jsonValue();
  await page.close();
  return costs;
}

await visit(compressingServer(process.argv[2] ?? 'dist'), async (browser, url) => {
  const visits = [];
  for (let i = 0; i < VISITS; i += 1) {
    const costs = /** @type {Record<Goal, Cost>} */ ({});
    for (const visitor of VISITORS) Object.assign(costs, await measure(browser, url, visitor));
    visits.push(costs);
  }
  for (const [goal, peer] of Object.entries(GOALS)) {
    const costs = visits.map((each) => each[/** @type {Goal} */ (goal)]);
    const { seconds, bytes } = costs.sort((a, b) => a.seconds - b.seconds)[Math.floor(VISITS / 2)];
    console.log(
      `bench ${goal} s ours=${seconds.toFixed(2)} peer=${peer} ratio=${(seconds / peer).toFixed(2)} bytes=${bytes}`,
    );
  }
});
