// What the tests of all tools share: a project with the files of a recipe, and a browser that opens the finished site.
import { chromium } from '@playwright/test';
import { execFile } from 'node:child_process';
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, extname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { browsers, openPage } from '../../tools/shared/browsers.js';
import { staticServer, TYPES } from '../../tools/shared/serve.mjs';
import { inlineElement } from '../../www/core/model/inline-element.js';
import { readPage } from '../smoke/manuals.js';

const FOLDER = resolve('target/hosts');
/** The longest time for one command and for one test, in milliseconds. */
export const LIMIT = 600_000;

/** @param {string} cwd @param {string} command @param {string[]} args */
function execute(cwd, command, args) {
  const env = { ...process.env, NODE_OPTIONS: '' };
  return promisify(execFile)(command, args, { cwd, env, maxBuffer: 1e8, timeout: LIMIT });
}

/** Runs a command in this folder. @param {string} cwd @param {string} command @param {string[]} args */
export const run = async (cwd, command, ...args) => (await execute(cwd, command, args)).stdout;

/** Like `run`, but also returns stderr. @param {string} cwd @param {string} command @param {string[]} args */
export async function runLogged(cwd, command, ...args) {
  const { stdout, stderr } = await execute(cwd, command, args);
  return stdout + stderr;
}

/**
 * The files that a page of docs/embedding/ tells its reader to write. The line above each block of code names its file.
 *
 * @param {string} name
 * @returns {Promise<Record<string, string>>}
 */
export async function readRecipe(name) {
  const text = readPage(`docs/embedding/${name}.md`);
  const blocks = text.matchAll(/`([^`\n]+)`[^`\n]*:\n\n```\w+\n(.*?\n)```/gs);
  return Object.fromEntries([...blocks].map(([, path, content]) => [path, content]));
}

/** Makes a new project. @param {string} name @param {Record<string, string>} files @returns {Promise<string>} its folder */
export async function writeProject(name, files) {
  const cwd = join(FOLDER, name);
  await rm(cwd, { recursive: true, force: true });
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(cwd, path)), { recursive: true });
    await writeFile(join(cwd, path), text);
  }
  return cwd;
}

/** Copies the built files to where a recipe says. @param {string} cwd @param {string} path */
export const copyBuild = (cwd, path) => cp('dist', join(cwd, path), { recursive: true });

/** Installs our packed package, and others from the registry. @param {string} cwd @param {string[]} others */
export async function installPackages(cwd, ...others) {
  const filename = (await run(cwd, 'npm', 'pack', '--loglevel=error', resolve('target/npm'))).trim();
  await run(cwd, 'npm', 'install', '--no-audit', '--no-fund', '--loglevel=error', `./${filename}`, ...others);
}

/** The packages that sites can load from the CDN. @param {string[]} others besides our own */
export async function fillCdn(...others) {
  await installPackages(await writeProject('cdn', { 'package.json': '{ "private": true }' }), ...others);
}

/** Answers like the CDN. All other sites are out of reach. @param {import('@playwright/test').Route} route */
async function answerCdn(route) {
  const [, name, version, path] =
    /^https:\/\/cdn\.jsdelivr\.net\/npm\/([^/@]+)@([\d.]+)\/([^?]+)/.exec(route.request().url()) ?? [];
  if (!name) return route.abort();
  const folder = join(FOLDER, 'cdn/node_modules', name);
  const installed = JSON.parse(await readFile(join(folder, 'package.json'), 'utf8')).version;
  if (!`${installed}.`.startsWith(`${version}.`)) return route.fulfill({ status: 404 });
  const headers = { 'access-control-allow-origin': '*' };
  return route.fulfill({ path: join(folder, path), contentType: TYPES[extname(path)], headers });
}

/** Serves sites, and opens them in a browser. */
export class Browser {
  /** @type {import('@playwright/test').Browser | undefined} */
  #browser;
  /** @type {import('node:http').Server[]} */
  #servers = [];

  /** @param {string} folder may still be empty @returns {Promise<string>} its address */
  async serve(folder) {
    const server = staticServer(folder, false);
    this.#servers.push(server);
    await new Promise((done) => server.listen(0, '127.0.0.1', () => done(undefined)));
    const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
    return `http://127.0.0.1:${port}/`;
  }

  /** @param {string} url @param {import('@playwright/test').BrowserContextOptions} [options] */
  async open(url, options) {
    this.#browser ??= await chromium.launch(browsers.chromium.launchOptions);
    const page = await openPage(this.#browser, options);
    await page.route(/^https:/, answerCdn);
    await page.goto(url);
    return page;
  }

  async close() {
    await this.#browser?.close();
    for (const server of this.#servers) server.close();
  }
}

/**
 * The figure shows the scene of the recipes. A key that presses its button does nothing else in the page.
 *
 * @param {import('@playwright/test').Page} page
 */
export async function checkFigure(page) {
  const figure = page.locator('raft-playground');
  await figure.getByText('n1 appends y=2, but only n2 gets a copy.').waitFor();
  await figure.getByRole('button', { name: 'Next' }).press('Space');
  await figure.getByText('n1 crashes and restarts as a follower.').waitFor();
}

/** The reader can change the cluster. This loads the simulation. @param {import('@playwright/test').Page} page */
export async function checkSimulation(page) {
  const figure = page.locator('raft-playground');
  await figure.evaluate((element) => element.setAttribute('controls', 'full'));
  await figure.getByRole('button', { name: 'Try it yourself' }).click();
  await figure.locator('.stage').getByRole('button', { name: /^n3,/ }).click({ button: 'right' });
  await figure.getByRole('menuitem', { name: 'Crash', exact: true }).click();
  await figure
    .locator('.stage')
    .getByRole('button', { name: /^n3,.*crashed/ })
    .waitFor();
}

/**
 * The figure follows the theme of the page.
 *
 * @param {import('@playwright/test').Page} page
 * @param {() => Promise<void>} chooseDark
 */
export async function checkTheme(page, chooseDark) {
  await page.locator('raft-playground [data-theme="light"]').waitFor();
  await chooseDark();
  await page.locator('raft-playground [data-theme="dark"]').waitFor();
}

const [GUIDE_FIGURE, GUIDE_SCENARIO] = /<div>.*?<pre hidden>\n(.*?)\n<\/pre>.*?<\/div>/s.exec(
  readPage('docs/embedding.md'),
);
/** The guide's story, with a blank line and characters that mean something in Markdown, HTML and Vue. */
export const SCENARIO = GUIDE_SCENARIO.replace('settle\n', 'settle\n\n# 1 < 2 & {{ 3 4 }}\n');
/** Two figures with that story: as the guide writes it, and as "Embed" does. */
export const INLINE = `${GUIDE_FIGURE}\n\n${inlineElement(SCENARIO)}\n`;

/** @param {import('@playwright/test').Page | import('@playwright/test').Locator} scope @param {string} text */
export const waitForSentence = (scope, text) => scope.locator('.sentence', { hasText: text }).waitFor();

/** Each figure of the page has both scenes of that story. @param {import('@playwright/test').Page} page */
export async function checkInline(page, count = 2) {
  for (let i = 0; i < count; i += 1) {
    const figure = page.locator('raft-playground').nth(i);
    await waitForSentence(figure, 'n1 wins the first election.');
    await figure.getByRole('button', { name: 'Next' }).click();
    await waitForSentence(figure, 'The leader crashes.');
  }
}
