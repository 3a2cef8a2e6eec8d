// The development server: builds the page, serves it, and on each saved file rebuilds what changed and reloads the
// browser. `./build.sh dev` installs what this needs and starts it.
//
//   node tools/bundle/dev.mjs [port]
//
// It is quick because nothing is optimized: Rust compiles incrementally in the development profile, wasm-opt does not
// run, and one wasm package with everything replaces both packages of `./build.sh build`.
import { spawn } from 'node:child_process';
import { watch } from 'node:fs';
import { appendFile, cp, mkdir, stat, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { bundle } from './bundle.mjs';
import { listenFrom, parsePort, staticServer } from '../shared/serve.mjs';
import { loadSimulation, settingNames } from '../shared/simulation.mjs';

const TARGET = 'wasm32-unknown-unknown';
const WASM = join(process.env.CARGO_TARGET_DIR ?? 'target', TARGET, 'debug/raft_playground.wasm');
const PACKAGE = 'target/dev/raft';
const PACKAGE_WASM = join(PACKAGE, 'raft_bg.wasm');
const PAGE = 'target/dev/page';

/**
 * @param {string} command
 * @param {string[]} args
 * @returns {Promise<void>}
 */
function run(command, args) {
  return new Promise((done, fail) => {
    const child = spawn(command, args, { stdio: ['ignore', 'inherit', 'inherit'] });
    child.once('error', fail);
    child.once('close', (status) => (status === 0 ? done() : fail(new Error(`${command} failed`))));
  });
}

/**
 * @param {string} path
 * @returns {Promise<number>} when the file was written last; 0 if it does not exist
 */
const lastWritten = (path) =>
  stat(path).then(
    ({ mtimeMs }) => mtimeMs,
    () => 0,
  );

async function buildWasm() {
  await run('cargo', ['build', '--quiet', '--locked', '--lib', '--target', TARGET]);
  if ((await lastWritten(WASM)) < (await lastWritten(PACKAGE_WASM))) return;
  await run('wasm-bindgen-web', [WASM, PACKAGE, 'raft']);
}

async function buildPage() {
  const names = settingNames((await loadSimulation(PACKAGE_WASM)).protocols());
  await bundle('www', PAGE, {
    wasm: [PACKAGE_WASM],
    options: {
      minify: false,
      plugins: [
        {
          name: 'one-package',
          setup: (build) =>
            build.onResolve({ filter: /\/pkg\/(raft|fast)\// }, () => ({
              path: resolve(PACKAGE, 'raft.js'),
            })),
        },
        {
          // Without recordings, each figure runs live.
          name: 'no-recordings',
          setup(build) {
            build.onResolve({ filter: /\/pkg\/recordings\// }, ({ path }) => ({ path, namespace: 'recordings' }));
            build.onLoad({ filter: /.*/, namespace: 'recordings' }, () => ({
              contents: `export const recordings = {}; export const settingNames = ${JSON.stringify(names)};`,
            }));
          },
        },
      ],
    },
  });
  await cp('www/site/pages/live-reload.js', join(PAGE, 'live-reload.js'));
  await appendFile(join(PAGE, 'index.html'), '<script type="module" src="./live-reload.js"></script>\n');
}

/**
 * What must be rebuilt after a file was saved, if anything.
 *
 * @param {string} path
 */
function rebuildFor(path) {
  // Rust contains the scenarios, too.
  if (path.startsWith('src/') || path.startsWith('Cargo.') || path.startsWith('www/scenarios/')) return 'wasm';
  return /^www\/(pkg|test)\//.test(path) ? undefined : 'page';
}

/** @param {string} port */
async function main(port) {
  /** @type {Set<string>} what must be rebuilt */
  const changed = new Set(['wasm']);
  let isBuilding = false;
  let version = '';

  const build = async () => {
    if (isBuilding) return;
    isBuilding = true;
    while (changed.size > 0) {
      const start = performance.now();
      const needsWasm = changed.has('wasm');
      changed.clear();
      let errors = '';
      try {
        if (needsWasm) await buildWasm();
        await buildPage();
        console.log(`Built in ${((performance.now() - start) / 1000).toFixed(1)} s.`);
        version = String(Date.now());
      } catch (error) {
        // The compilers have printed their own errors. The old page stays.
        errors = /** @type {Error} */ (error).message;
        console.error(`Rebuild failed: ${errors}`);
      }
      // live-reload.js reads this file.
      await writeFile(join(PAGE, 'build.json'), JSON.stringify({ version, title: 'Not rebuilt', errors }));
    }
    isBuilding = false;
  };

  for (const watched of ['src', 'www', 'Cargo.toml', 'Cargo.lock']) {
    watch(watched, { recursive: true }, (_, name) => {
      const part = rebuildFor(watched.startsWith('Cargo') ? watched : `${watched}/${name}`);
      if (!part) return;
      changed.add(part);
      // An editor may write a file in several steps.
      setTimeout(build, 30);
    });
  }
  await mkdir(PAGE, { recursive: true });
  await build();
  await listenFrom(staticServer(PAGE), parsePort(port));
  console.log('Save a file to rebuild the page and reload the browser.');
}

main(process.argv[2] ?? '8080').catch((error) => {
  console.error(`dev: ${error.message}`);
  process.exitCode = 1;
});
