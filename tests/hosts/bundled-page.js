// A page that needs each kind of file in the npm package, all of which a bundler has to find and copy.
import assert from 'node:assert/strict';
import { checkFigure, checkSimulation } from './host.js';
import { isTranslated } from '../../www/test/translated.js';

export const FIGURE = '<raft-playground scenario="figure_8_overwritten" scene="3"></raft-playground>';

/** With server-side rendering, this also runs in Node. */
export const SCRIPT = `import 'raft-playground';
import { createCluster } from 'raft-playground/sim';
if (typeof window !== 'undefined') createCluster().then((cluster) => (window.hasStepped = cluster.step()));
`;

const replaceFigure = (page, html) =>
  page.locator('raft-playground').evaluate((figure, html) => void (figure.outerHTML = html), html);

/** Uses a recording, a scenario file, the simulator, a translation and the background worker. */
export async function checkPackage(page) {
  await checkFigure(page);
  await checkSimulation(page);
  await page.waitForFunction(() => window.hasStepped);

  await replaceFigure(page, '<raft-playground lang="de" scenario="partition" scene="3"></raft-playground>');
  await page.locator('.sentence', { hasText: isTranslated('de', 'stories') ? 'Netz' : /\w/ }).waitFor();

  await replaceFigure(page, '<raft-playground nodes="3" traffic="on" speed="1" panels="history"></raft-playground>');
  await page.locator('.history', { hasText: /number \d+ in the order/ }).waitFor();
}

/** Like `checkPackage`, and nothing may go wrong on the way. */
export async function checkBundledPage(browser, url) {
  const page = await browser.open('about:blank');
  const errors = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await page.goto(url);
  await checkPackage(page).catch((cause) => assert.fail([cause.stack, ...errors].join('\n')));

  // The bundle has no images to print, so even a figure far down must load.
  await replaceFigure(page, `<p style="height: 9000px"></p>${FIGURE}`);
  await page.locator('.sentence').waitFor();
  assert.deepEqual(errors, []);
  await page.close();
}
