// Lists what a build offers to JavaScript and to links, so that tests can check that no later release removes any of
// it.
/* global HTMLElement, customElements, location, window -- listMembers runs in the page */
import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { API, SymbolFlags } from 'typescript/sync';
import { releasedFiles } from '../../www/test/released-files.js';
import { listObserved, observeElement } from './element-names.mjs';
import { openPage } from '../shared/browsers.js';
import { staticServer } from '../shared/serve.mjs';
import { loadSimulation } from '../shared/simulation.mjs';

const PACKAGES = ['raft', 'fast', 'all_protocols'];
/** The files that others link to, import or load. Only our own pages name the other scripts and styles. */
const PUBLIC_FILES = [
  /\.(html|wasm|toml|svg|d\.ts)$/,
  new RegExp(`^(raft-playground|sim|${PACKAGES.join('|')})\\.js$`),
  /^(style\.css|LICENSES\.txt|custom-elements\.json|scenarios\/index\.json)$/,
];

/**
 * The names that a release had and that are gone.
 *
 * @param {string[]} kinds the first words of the lines to compare
 * @param {string[]} names today's
 */
export function findMissing(kinds, names) {
  const released = releasedFiles('names.txt', 'js').flatMap(({ release, text }) =>
    text
      .split('\n')
      .filter((name) => kinds.includes(name.split(' ')[0]))
      .map((name) => ({ release, name })),
  );
  if (released.length === 0) throw new Error(`no release lists any names of these kinds: ${kinds}`);
  return released.filter(({ name }) => !names.includes(name)).map(({ release, name }) => `${release}: ${name}`);
}

/**
 * The wasm packages of the built site, by their names.
 *
 * @returns {Promise<Record<string, any>>}
 */
export async function loadPackages(checkout = '.') {
  const load = async (/** @type {string} */ name) => [
    name,
    await loadSimulation(join(checkout, `dist/${name}_bg.wasm`)),
  ];
  return Object.fromEntries(await Promise.all(PACKAGES.map(load)));
}

/**
 * Exports with the members of classes: `export raft Playground.view`.
 *
 * @param {Record<string, any>} packages
 */
export const listExports = (packages) =>
  Object.entries(packages).flatMap(([file, exports]) =>
    Object.entries(exports).flatMap(([name, value]) => {
      const members = [value, value.prototype ?? {}].flatMap((each) => Object.getOwnPropertyNames(each));
      const own = members.filter((member) => !/^(__.*|length|name|prototype|constructor)$/.test(member));
      return [name, ...own.map((member) => `${name}.${member}`)].map((path) => `export ${file} ${path}`);
    }),
  );

/**
 * The types that a file declares, with their fields: `View.now`.
 *
 * @param {string} path
 */
function listDeclared(path) {
  using api = new API();
  const program = api.createProgram([resolve(path)], { lib: ['lib.es5.d.ts'], types: [] });
  const { checker } = program.getProject();
  const file = program.getSourceFile(resolve(path));
  const module = file && checker.getSymbolAtLocation(file);
  if (!module) throw new Error(`${path} is missing, or is not a module`);
  const typeFlags = SymbolFlags.Interface | SymbolFlags.TypeAlias | SymbolFlags.Alias;
  return checker
    .getExportsOfModule(module)
    .filter(({ name, flags }) => flags & typeFlags && !name.includes('Init'))
    .flatMap((symbol) => {
      const type = checker.getDeclaredTypeOfSymbol(symbol);
      const hasFields = (type.isIntersectionType() || type.isObjectType()) && !checker.isArrayLikeType(type);
      const fields = hasFields ? type.getProperties().map(({ name }) => `${symbol.name}.${name}`) : [];
      return [symbol.name, ...fields];
    });
}

/** The types of the wasm packages, and of the npm package: `type View.now`, `npm-type sim Cluster`. */
export const listTypes = (checkout = '.') => [
  ...listDeclared(join(checkout, 'www/pkg/fast/fast.d.ts')).map((name) => `type ${name}`),
  ...['raft-playground', 'sim'].flatMap((file) =>
    listDeclared(join(checkout, `tools/npm/${file}.d.ts`)).map((name) => `npm-type ${file} ${name}`),
  ),
];

/** The module `raft-playground/sim`, as it is built. */
export const loadSim = (checkout = '.') => import(pathToFileURL(resolve(checkout, 'dist/sim.js')).href);

/**
 * Its exports, and the calls of a cluster: `sim cluster.step`.
 *
 * @param {any} sim
 */
export async function listSim(sim) {
  const calls = Object.keys(await sim.createCluster()).map((name) => `cluster.${name}`);
  return [...Object.keys(sim), ...calls].map((name) => `sim ${name}`);
}

/** @param {string} folder */
const listPublicFiles = (folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => PUBLIC_FILES.some((pattern) => pattern.test(name)));

export const listSite = (checkout = '.') => listPublicFiles(join(checkout, 'dist')).map((name) => `site-file ${name}`);

/** Its files, and what programs can import: `npm-entry ./sim`. */
export function listNpmPackage(checkout = '.') {
  const folder = join(checkout, 'target/npm');
  const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const entries = Object.keys(exports).map((name) => `npm-entry ${name}`);
  return [...entries, ...listPublicFiles(folder).map((name) => `npm-file ${name}`)];
}

/**
 * The members of the element, of `window.raftPlayground` and of the objects in it. It runs in the page, once that is
 * ready.
 */
export async function listMembers() {
  /**
   * @param {object} object
   * @returns {string[]}
   */
  const membersOf = (object) =>
    object === Object.prototype || object === HTMLElement.prototype
      ? []
      : [...Object.getOwnPropertyNames(object), ...membersOf(Object.getPrototypeOf(object))];
  await import(new URL('raft-playground.js', location.href).href);
  const page = /** @type {any} */ (window).raftPlayground;
  const element = customElements.get('raft-playground')?.prototype;
  const objects = { element, page, session: page.session, player: page.player, engine: page.wasm ?? page.engine };
  return Object.entries(objects).flatMap(([kind, object]) =>
    membersOf(object).flatMap((name) => (name === 'constructor' ? [] : `${kind} ${name}`)),
  );
}

/** @param {string} checkout */
async function listInBrowser(checkout) {
  // Tests in Node import this file, and need no browser.
  const { visit } = await import('../shared/visit.mjs');
  return visit(staticServer(join(checkout, 'dist'), false), async (browser, url) => {
    const page = await openPage(browser);
    await page.goto(url);
    await page.waitForSelector('html[data-ready]');
    const members = await page.evaluate(listMembers);
    return [...members, ...listObserved(await observeElement(page, url))];
  });
}

/**
 * All public names, sorted.
 *
 * @param {string} checkout a clone in which `./build.sh npm` has run
 */
export async function listPublicNames(checkout) {
  const names = [
    listExports(await loadPackages(checkout)),
    listTypes(checkout),
    await listSim(await loadSim(checkout)),
    listSite(checkout),
    listNpmPackage(checkout),
    await listInBrowser(checkout),
  ].flat();
  return [...new Set(names)].sort();
}
