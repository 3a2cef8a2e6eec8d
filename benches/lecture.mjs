// Presents the ten-minute lecture with the keys of a remote control: how many presses each part needs, how long its
// figures move, and how large the smallest texts are on an old projector.
//
//   node benches/lecture.mjs dist
import { openPage } from '../tools/shared/browsers.js';
import { staticServer } from '../tools/shared/serve.mjs';
import { visit } from '../tools/shared/visit.mjs';
import { IS_SMOKE } from './smoke.mjs';

const [folder = 'dist'] = process.argv.slice(2);
const SIZE = { width: 1024, height: 768 };

/** Runs in the page: the lowest text in percent of the height, and the lowest line of the sentence. */
function measureTexts() {
  const share = (/** @type {Element} */ element) =>
    (parseFloat(getComputedStyle(element).fontSize) * (element instanceof SVGElement ? scaleOf(element) : 1)) /
    innerHeight;
  const scaleOf = (/** @type {SVGElement} */ element) =>
    Math.abs(/** @type {SVGGraphicsElement} */ (element).getScreenCTM()?.a ?? 1);
  const figure = [...document.querySelectorAll('.stage text')].map(share).filter((each) => each > 0);
  return { sentence: share(/** @type {Element} */ (document.querySelector('.sentence'))), figure: Math.min(...figure) };
}

await visit(staticServer(folder), async (browser, url) => {
  const page = await openPage(browser, { viewport: SIZE, reducedMotion: IS_SMOKE ? 'reduce' : 'no-preference' });
  await page.goto(`${url}?lecture=ten_minutes`);
  await page.waitForSelector('html[data-ready]');
  const card = page.locator('.stage-page[data-card]');
  await card.waitFor();
  const readPlace = () => page.evaluate(() => /** @type {any} */ (window).raftPlayground.session.scenario.title);
  const isStill = () => /** @type {any} */ (window).raftPlayground.stage.isMoving === false;
  /** @type {Map<string, { presses: number, seconds: number, sentence: number, figure: number }>} */
  const parts = new Map();
  do {
    await page.keyboard.press('PageDown');
    const start = Date.now();
    // The title page is a card like the last page, and stays until the first part has loaded.
    if (parts.size === 0) await card.waitFor({ state: 'detached' });
    await page.waitForTimeout(60);
    await page.waitForFunction(isStill, undefined, { polling: 20 });
    const seconds = (Date.now() - start) / 1000;
    if (await card.count()) break;
    // A slide has neither a motion nor a figure to measure.
    if (await page.locator('.slide').count()) continue;
    const title = await readPlace();
    const { sentence, figure } = await page.evaluate(measureTexts);
    const part = parts.get(title) ?? { presses: 0, seconds: 0, sentence: 1, figure: 1 };
    parts.set(title, {
      presses: part.presses + 1,
      seconds: part.seconds + seconds,
      sentence: Math.min(part.sentence, sentence),
      figure: Math.min(part.figure, figure),
    });
  } while (!IS_SMOKE);
  const percent = (/** @type {number} */ share) => `${(share * 100).toFixed(1)} %`;
  console.log('presses  seconds  sentence  smallest text  part');
  for (const [title, { presses, seconds, sentence, figure }] of parts) {
    const cells = [String(presses).padStart(7), seconds.toFixed(0).padStart(8), percent(sentence).padStart(9)];
    console.log(`${cells.join(' ')} ${percent(figure).padStart(14)}  ${title}`);
  }
});
