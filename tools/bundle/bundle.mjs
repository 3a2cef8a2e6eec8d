// Bundles the modules and styles of www/ into dist/, the folder that is served.
//
//   node tools/bundle/bundle.mjs [from] [to]
//
// Scripts and styles are bundled and minified. Everything else is copied.
// `./build.sh dev` uses the same function; see tools/bundle/dev.mjs.
import { build } from 'esbuild';
import { cp, readFile, stat, writeFile } from 'node:fs/promises';
import { basename, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse } from 'smol-toml';
import { makeBook, prepareBook, scriptFor } from '../lessons/book.mjs';
import { addPolicy, allowInline } from '../shared/csp.mjs';
import { CHUNK_NAMES, finishChunks } from './chunks.mjs';
import { withFirstScreen } from './first-screen.mjs';
import { findEarlierBuild } from '../site/earlier-builds.mjs';
import { writeLanguageFiles } from './language-files.mjs';
import { copyMinimal } from './minimal.mjs';
import { LANGUAGES } from '../shared/languages.mjs';
import { makeManual } from '../manual/manual.mjs';
import { writeSearchIndex } from '../search/search-index.mjs';
import { writeOverviewPages } from '../site/overview-pages.mjs';
import { OutputDirectory } from '../shared/output-directory.mjs';
import { drawScenes } from '../shared/picture.mjs';
import { withPreview } from '../shared/preview-tags.mjs';
import { loadSimulation, openWasm } from '../shared/simulation.mjs';
import { headerTranslations, siteHeader } from '../shared/site-header.mjs';
import { copySourceFiles } from '../shared/source-files.mjs';
import { writeScenarioUrls } from './scenario-urls.mjs';
import { isShownOnPhone, writePhoneTexts } from './phone-texts.mjs';
import { TARGET, lowerStyles, readStyles } from '../shared/styles.mjs';
import { compileCatalogs, compileOnly, inlineCatalogs } from '../translations/esbuild-plugin.mjs';
import { writeTemplates } from '../translations/templates.mjs';

/** Files that are loaded by their name. They lie at the root of dist/, whatever folder they come from. */
const ENTRIES = [
  'shell/startup/main.js',
  'shell/startup/styles/style.css',
  'shell/startup/styles/late.css',
  'core/styles/site.css',
  'core/styles/overview.css',
  'core/styles/picture.css',
  'views/lab/styles/lab.css',
  'views/lab/styles/plots.css',
  'views/break-it/styles/break.css',
  'teaching/course/styles/learn.css',
  'teaching/lecture/styles/handout.css',
];
/** The simulation: the package of the page, and last that of the workers, which has everything. */
const WASM = ['raft', 'fast'].map((name) => `pkg/${name}/${name}_bg.wasm`);

/**
 * `import css from './file.css?text'` gives the text of a style sheet, with its imports.
 *
 * @type {import('esbuild').Plugin}
 */
const cssText = {
  name: 'css-text',
  setup(context) {
    context.onResolve({ filter: /\.css\?text$/ }, ({ path, resolveDir }) => ({
      path: resolve(resolveDir, path.replace('?text', '')),
      namespace: 'css-text',
    }));
    context.onLoad({ filter: /.*/, namespace: 'css-text' }, async ({ path }) => ({
      contents: await readStyles(path),
      loader: 'text',
    }));
  },
};

/**
 * The script of each wasm package stays a file of its own, so that `serve` can put a user's protocol in its place.
 *
 * @type {import('esbuild').Plugin}
 */
const separatePackages = {
  name: 'separate-packages',
  setup(context) {
    context.onResolve({ filter: /\/pkg\/(raft|fast)\// }, ({ path, kind }) =>
      kind === 'entry-point' ? undefined : { path: `./${basename(path)}`, external: true },
    );
  },
};

/** The element has its styles in its scripts, and a page of a room in one sheet. @type {import('esbuild').Plugin} */
const ownStyles = {
  name: 'own-styles',
  setup(context) {
    context.onResolve({ filter: /\/widgets\/styles\.js$/ }, ({ path, resolveDir }) => ({
      path: resolve(resolveDir, path, '../../../shell/embed/no-styles.js'),
    }));
  },
};

/**
 * Imports of these sources stay imports of their built files.
 *
 * @param {Map<string, string>} specifiers by the absolute path of the source
 * @returns {import('esbuild').Plugin}
 */
const separateFiles = (specifiers) => ({
  name: 'separate-files',
  setup(context) {
    context.onResolve({ filter: /^\.\// }, ({ path, kind, resolveDir }) => {
      const specifier = kind === 'entry-point' ? undefined : specifiers.get(resolve(resolveDir, path));
      return specifier === undefined ? undefined : { path: specifier, external: true };
    });
  },
});

/**
 * Builds scripts as chunks, which the chunks of other builds can then import.
 *
 * @param {import('esbuild').BuildOptions} options
 * @returns {Promise<Map<string, string>>} the specifiers for `separateFiles`
 */
async function buildChunks(options) {
  const { metafile } = await build({ ...options, entryNames: CHUNK_NAMES, metafile: true });
  const specifiers = new Map();
  for (const [path, { entryPoint }] of Object.entries(metafile.outputs)) {
    if (entryPoint) specifiers.set(resolve(entryPoint), `./${basename(path)}`);
  }
  return specifiers;
}

/**
 * A built script or style sheet, without the address of its source map.
 *
 * @param {string} path
 */
const readBuilt = async (path) => (await readFile(path, 'utf8')).replace(/\n\/[/*]# sourceMappingURL.*\n$/, '');

/** @param {string} path */
const exists = (path) =>
  stat(path).then(
    () => true,
    () => false,
  );

/**
 * What the page lists of each shipped scenario, in the order of `list.toml`.
 *
 * @param {string} from the page's sources
 */
async function listScenarios(from) {
  const wasm = await openWasm(from);
  const read = (/** @type {string} */ name) => readFile(join(from, `scenarios/${name}.toml`), 'utf8');
  const themes = /** @type {{ name: string, scenarios: string[] }[]} */ (parse(await read('list')).theme);
  const names = themes.flatMap(({ name: theme, scenarios }) => scenarios.map((name) => ({ name, theme })));
  return Promise.all(
    names.map(async ({ name, theme }) => {
      const text = await read(name);
      const { title, story, protocol, scenes } = wasm.read_outline(text);
      const { keywords = '' } = Object.fromEntries(wasm.scenario_entries(text));
      return { name, theme, title, keywords, story: story.trim(), protocol, scenes: scenes.length };
    }),
  );
}

/**
 * What a file imports, directly and through others, but not with `import()`.
 *
 * @template {{ imports: { path: string, kind: string, external?: boolean }[] }} File
 * @param {Record<string, File>} files inputs or outputs of esbuild
 * @param {string} first
 */
function importsOf(files, first) {
  const found = new Set([first]);
  for (const path of found) {
    for (const { path: other, kind, external } of files[path].imports) {
      if (kind === 'import-statement' && !external) found.add(other);
    }
  }
  return [...found];
}

/**
 * Puts all modules that a script imports into one file, and those that only the second script imports into another one.
 * By default, esbuild makes a file for each group of modules that the same parts share: 20 files, many of them tiny.
 *
 * @param {import('esbuild').BuildOptions} options
 * @param {string} main
 * @param {string} [second] which the first one loads with `import()`
 * @returns {Promise<import('esbuild').BuildOptions>}
 */
async function withFewChunks(options, main, second) {
  const { inputs } = (await build({ ...options, metafile: true, write: false })).metafile;
  const modulesOf = (/** @type {string} */ entry) => importsOf(inputs, entry).filter((path) => !path.includes(':'));
  const first = modulesOf(main);
  const more = second ? modulesOf(second).filter((path) => !first.includes(path)) : [];
  /** @type {Record<string, string[]>} */
  const groups = { core: first.slice(1), 'second-core': more.slice(1) };
  // Whatever needs one module of the second group gets all, so they stay together.
  const needsMore = (/** @type {string} */ path) =>
    !groups['second-core'].includes(path) &&
    inputs[path]?.imports.some((other) => other.kind === 'import-statement' && more.includes(other.path));
  /** @type {import('esbuild').Plugin} */
  const core = {
    name: 'core',
    setup(context) {
      context.onResolve({ filter: /^(second-)?core$/ }, ({ path }) => ({ path, namespace: 'core' }));
      context.onLoad({ filter: /.*/, namespace: 'core' }, ({ path: name }) => ({
        contents: groups[name].map((path) => `import ${JSON.stringify(resolve(path))};\n`).join(''),
        resolveDir: resolve('.'),
      }));
      context.onLoad({ filter: /\.js$/, namespace: 'file' }, async ({ path }) =>
        needsMore(relative('.', path).replaceAll('\\', '/'))
          ? { contents: `import 'second-core';${await readFile(path, 'utf8')}` }
          : undefined,
      );
    },
  };
  // esbuild skips the import of a library that has no side effects, which is harmless here.
  const logOverride = /** @type {const} */ ({ 'ignored-bare-import': 'silent' });
  return { ...options, logOverride, inject: ['core'], plugins: [...(options.plugins ?? []), core] };
}

/**
 * Elements that let the browser load at once what the first action needs. Otherwise it finds one file after the other.
 *
 * @param {import('esbuild').Metafile} metafile
 * @param {string[]} scripts
 * @param {string} folder with the built files
 */
function preloads({ outputs }, scripts, folder) {
  const outputOf = (/** @type {string} */ entry) =>
    Object.keys(outputs).find((path) => outputs[path].entryPoint?.endsWith(entry)) ?? '';
  const imported = new Set(scripts.flatMap((script) => importsOf(outputs, outputOf(script))));
  const modules = [...[...imported].map((path) => relative(folder, path).replaceAll('\\', '/')), 'raft.js'];
  return [
    // It starts at once, since it takes longest, but gives way to the modules, with which the invited click plays.
    '<link rel="preload" as="fetch" crossorigin fetchpriority="low" href="./raft_bg.wasm" />',
    ...modules.map((name) => `<link rel="modulepreload" href="./${name}" />`),
  ].join('\n    ');
}

/**
 * Classic scripts say that a browser is too old, so it must be able to read them.
 *
 * @type {import('esbuild').BuildOptions}
 */
const CLASSIC = { format: 'iife', target: ['es2018', ...TARGET] };

/**
 * @param {string} outdir
 * @param {import('esbuild').BuildOptions} options
 * @returns {import('esbuild').BuildOptions}
 */
const sharedOptions = (outdir, options) => ({
  outdir,
  entryNames: '[name]',
  chunkNames: CHUNK_NAMES,
  bundle: true,
  format: 'esm',
  target: TARGET,
  // A JSON file would otherwise export each key as a string, which bundlers reject if they build for ES2020.
  supported: { 'arbitrary-module-namespace-names': false },
  minify: true,
  sourcemap: true,
  // LICENSES.txt has them, also for packages without such comments.
  legalComments: 'none',
  logLevel: 'warning',
  ...options,
  plugins: [cssText, lowerStyles, ...(options.plugins ?? []), compileCatalogs, separatePackages],
});

/**
 * Records the stories and builds their chunks. The web app and the element would otherwise each get a copy of them.
 *
 * @param {string} from
 * @param {string} to
 * @returns {Promise<import('esbuild').BuildOptions>} for the builds that load them
 */
async function bundleRecordings(from, to) {
  const { recordStories } = await import('./recordings.mjs');
  const entryPoints = await recordStories(from);
  const recordings = await buildChunks({ ...sharedOptions(to, {}), entryPoints, splitting: true });
  return { plugins: [separateFiles(recordings)] };
}

/**
 * Bundles the element <raft-playground> with all that it loads, and sim.js. The element shares only the simulation with
 * the page, because it must load little until its figure is visible.
 *
 * @param {string} from
 * @param {string} to
 * @param {string[]} wasm
 * @param {import('esbuild').BuildOptions} options
 */
async function bundleElement(from, to, wasm, options) {
  const shared = sharedOptions(to, { ...options, plugins: [ownStyles, ...(options.plugins ?? [])] });
  const view = join(from, 'shell/embed/view.js');
  // The chunks leave all URLs of other files to this script, whose header says why.
  const packageFiles = join(from, 'shell/embed/package-files.js');
  const withUrls = [packageFiles, join(from, 'core/session/create-worker.js')];
  const urlModules = new Map(withUrls.map((path) => [resolve(path), '../package-files.js']));
  const plugins = [...(shared.plugins ?? []), separateFiles(urlModules)];
  const viewOptions = { ...shared, entryPoints: [view], splitting: true, plugins };
  const viewChunks = await buildChunks(await withFewChunks(viewOptions, view));

  const entryPoints = ['raft-playground.js', 'latest-view.js', 'frame.js'].map((name) =>
    join(from, 'shell/embed', name),
  );
  const entries = new Map(entryPoints.map((path) => [resolve(path), `./${basename(path)}`]));
  entries.set(resolve(view), `./chunks/${basename(viewChunks.get(resolve(view)) ?? '')}`);
  await build({ ...shared, entryPoints, plugins: [...(shared.plugins ?? []), separateFiles(entries)] });

  await build({ ...shared, entryPoints: [join(from, 'shell/startup/worker.js')], splitting: true });
  const scripts = wasm.map((path) => path.replace('_bg.wasm', '.js'));
  await build({ ...shared, entryPoints: [packageFiles, join(from, 'sim.js'), ...scripts] });
  await build({ ...shared, entryPoints: [join(from, 'shell/embed/frame-error.js')], ...CLASSIC });
  // The scripts of wasm-bindgen load the wasm from their own folder.
  for (const path of wasm) await cp(path, join(to, basename(path)));
  await cp(join(from, 'LICENSES.txt'), join(to, 'LICENSES.txt'));
  await copySourceFiles(join(from, 'scenarios'), join(to, 'scenarios'), '.toml');
  // The program knows these as `bug/NAME`, too.
  await copySourceFiles(join(from, '../src/host/bug_runs'), join(to, 'scenarios/bug'), '.toml');
  await writePage(join(to, 'frame.html'), await readFile(join(from, 'shell/embed/frame.html'), 'utf8'));
  await drawScenes(from, join(to, 'pictures'));
}

/**
 * Bundles the course's scripts that have words once for each language, because a classic script can't load chunks.
 *
 * @param {string} from
 * @param {string} to
 * @param {import('esbuild').BuildOptions} options
 */
async function bundleCourseScripts(from, to, options) {
  for (const tag of LANGUAGES) {
    const shared = sharedOptions(to, { ...options, plugins: [inlineCatalogs(tag), ...(options.plugins ?? [])] });
    const entryPoints = ['practice', 'results'].map((name) => ({
      in: join(from, `teaching/course/${name}.js`),
      out: scriptFor(name, tag),
    }));
    await build({ ...shared, entryPoints, ...CLASSIC });
  }
}

/** The pages of a room, by the name of their script. */
const ROOM_PAGES = { phone: 'index.html', screen: 'screen.html', steer: 'steer.html' };

/**
 * Bundles each page of a room by itself, so that neither the first page nor a phone pays for the others.
 *
 * @param {string} from
 * @param {string} to
 * @param {import('esbuild').BuildOptions} options
 */
async function bundleRoom(from, to, options) {
  await writePhoneTexts(from, to);
  for (const [name, page] of Object.entries(ROOM_PAGES)) {
    const script = join(from, `addons/room/${name}.js`);
    const plugins = [ownStyles, ...(name === 'phone' ? [compileOnly(isShownOnPhone)] : []), ...(options.plugins ?? [])];
    const entryPoints = [script, join(from, `addons/room/styles/room-${name}.css`)];
    const settings = { ...sharedOptions(to, { ...options, plugins }), entryPoints, splitting: true };
    await build(name === 'phone' ? await withFewChunks(settings, script) : settings);
    await writePage(join(to, page), await readFile(join(from, 'addons/room', page), 'utf8'));
  }
}

/**
 * The script and the styles of the docs.
 *
 * @param {string} from
 * @param {string} to
 * @param {import('esbuild').BuildOptions} options
 */
function bundleManual(from, to, options) {
  const entryPoints = ['site/manual/manual.js', 'site/manual/styles/manual.css'].map((path) => join(from, path));
  return build({ ...sharedOptions(to, options), entryPoints });
}

/**
 * The search field of the static pages. Its engine is a file of its own, which loads when the field is used.
 *
 * @param {string} from
 * @param {string} to
 * @param {import('esbuild').BuildOptions} options
 */
function bundleSearch(from, to, options) {
  const entryPoints = ['site/search/search.js', 'site/search/styles/search.css'].map((path) => join(from, path));
  return build({ ...sharedOptions(to, options), entryPoints, splitting: true });
}

/**
 * The page that watches a real cluster.
 *
 * @param {string} from
 * @param {string} to
 * @param {import('esbuild').BuildOptions} options
 */
async function bundleCluster(from, to, options) {
  const entryPoints = ['addons/server/cluster.js', 'addons/server/styles/cluster.css'].map((path) => join(from, path));
  await build({ ...sharedOptions(to, options), entryPoints });
  await writePage(join(to, 'index.html'), await readFile(join(from, 'addons/server/index.html'), 'utf8'));
}

/**
 * The page that plays a run of `raft-playground test`.
 *
 * @param {string} from
 * @param {string} to
 * @param {import('esbuild').BuildOptions} options
 */
async function bundleTest(from, to, options) {
  const entryPoints = ['addons/tester/test.js', 'addons/tester/styles/test.css'].map((path) => join(from, path));
  await build({ ...sharedOptions(to, options), entryPoints, splitting: true });
  const html = await readFile(join(from, 'addons/tester/test.html'), 'utf8');
  await writePage(join(to, 'test.html'), html, { root: './', content: '<h1></h1>' });
}

/**
 * @param {string} path
 * @param {string} html
 * @param {Parameters<typeof siteHeader>[0]} [header] by default that of a page in a folder
 */
function writePage(path, html, header = { root: '../' }) {
  const page = html.replace('<!-- site header -->', () => siteHeader(header) + headerTranslations(header));
  return writeFile(path, addPolicy(page, basename(path)));
}

/**
 * Puts the script and the style sheet of the first paint into the page, which then moves after a single request.
 *
 * @param {string} html
 * @param {string} folder with the built files
 */
async function withFirstPaint(html, folder) {
  const [script, style] = await Promise.all(
    ['first-paint.js', 'style.css'].map((name) => readBuilt(join(folder, name))),
  );
  return allowInline(html, script, style)
    .replace('<link rel="stylesheet" href="./style.css" />', () => `<style>${style}</style>`)
    .replace('<script src="./first-paint.js"></script>', () => `<script>${script}</script>`);
}

/**
 * The entry point of the web app, and the script that it loads next.
 *
 * @param {string} from
 */
const firstScripts = (from) => [join(from, 'shell/startup/main.js'), join(from, 'shell/startup/live-page.js')];

/**
 * Builds all scripts, style sheets, lessons and manual pages at once.
 *
 * @param {string} from
 * @param {string} to
 * @param {object} settings
 * @param {string[]} settings.wasm
 * @param {import('esbuild').BuildOptions} settings.options
 * @param {boolean} settings.isDevelopment
 * @param {Promise<unknown>} settings.bookIsPrepared
 * @returns {Promise<import('esbuild').Metafile>} of the web app's scripts
 */
async function buildParts(from, to, { wasm, options, isDevelopment, bookIsPrepared }) {
  const [main, live] = firstScripts(from);
  const shared = sharedOptions(to, options);
  const pages = {
    ...shared,
    entryPoints: ENTRIES.map((entry) => join(from, entry)),
    // What the page loads later goes to files of its own.
    splitting: true,
  };
  // Classic scripts cannot import anything.
  const classic = [
    'shell/startup/first-paint.js',
    'site/pages/theme.js',
    'teaching/course/experiments/sliders.js',
    'teaching/course/learn.js',
  ].map((path) => join(from, path));
  const buildPage = async () =>
    build({ ...(isDevelopment ? pages : await withFewChunks(pages, main, live)), metafile: true });
  // esbuild has its own process, which works while this one makes the lessons and the pictures.
  const parts = /** @type {const} */ ([
    buildPage(),
    bundleElement(from, to, wasm, options),
    build({ ...shared, entryPoints: classic, ...CLASSIC }),
    build({
      ...shared,
      entryPoints: ['site/pages/footer.js', 'site/pages/gallery.js'].map((path) => join(from, path)),
    }),
    bundleCourseScripts(from, to, options),
    bookIsPrepared.then(() => makeBook(from, to, wasm[wasm.length - 1])),
    makeManual(join(from, '..'), to),
    bundleManual(from, join(to, 'docs'), options),
    bundleSearch(from, join(to, 'search'), options),
    bundleRoom(from, join(to, 'room'), options),
    bundleCluster(from, join(to, 'cluster'), options),
    bundleTest(from, to, options),
    copyMinimal(join(from, '../examples/front-end'), join(to, 'minimal')),
  ]);
  // After an error, no part may still write into the folder when it is removed.
  await Promise.allSettled(parts);
  const [{ metafile }] = await Promise.all(parts);
  finishChunks(to);
  return metafile;
}

/**
 * Builds the page from the sources in `from`, and replaces the previous build in the folder `to`.
 *
 * @param {string} from
 * @param {string} to
 * @param {{ wasm: string[], options: import('esbuild').BuildOptions }} [development] other wasm files than those of
 *   `from`, and changed options for esbuild
 */
export async function bundle(from, to, development) {
  const wasm = development?.wasm ?? WASM.map((path) => join(from, path));
  for (const path of wasm) if (!(await exists(path))) throw new Error(`${path} is missing: run ./build.sh build first`);

  // This takes longest, so it starts first. `buildParts` reports its error.
  const bookIsPrepared = prepareBook(wasm[wasm.length - 1]);
  bookIsPrepared.catch(() => {});

  await new OutputDirectory(to, findEarlierBuild).update(async (fresh) => {
    await writeTemplates(await loadSimulation(wasm[wasm.length - 1]));
    await writeLanguageFiles(from);
    await writeScenarioUrls(from);
    const options = development?.options ?? (await bundleRecordings(from, fresh));
    const isDevelopment = development !== undefined;
    const metafile = await buildParts(from, fresh, { wasm, options, isDevelopment, bookIsPrepared });
    const sources = { from, scenarios: await listScenarios(from), wasm: await loadSimulation(wasm[wasm.length - 1]) };
    await writeOverviewPages(sources, fresh);
    await writeSearchIndex(sources, join(fresh, 'search'));

    const template = await readFile(join(from, 'shell/startup/index.html'), 'utf8');
    let page = await withFirstScreen(template, sources, fresh, { hasRecordings: !isDevelopment });
    if (!development) page = page.replace('<!-- preload -->', () => preloads(metafile, firstScripts(from), fresh));
    page = addPolicy(withPreview(page), 'index.html');
    await writeFile(join(fresh, 'index.html'), development ? page : await withFirstPaint(page, fresh));
    await copySourceFiles(join(from, 'teaching/lecture/lectures'), join(fresh, 'lectures'), '.toml');
    await writeFile(join(fresh, 'scenarios', 'index.json'), JSON.stringify(sources.scenarios));
  });
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const [from = 'www', to = 'dist'] = process.argv.slice(2);
  bundle(from, to).catch((error) => {
    // esbuild has printed its own errors already.
    if (!error.errors) console.error(`bundle: ${error.message}`);
    process.exitCode = 1;
  });
}
