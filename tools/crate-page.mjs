// Builds the page that the crate contains, for `cargo run -- serve` in the crate of a user; see src/cli/serve/.
//
//   node tools/crate-page.mjs
//
// It has no simulation. In place of both wasm packages it imports ./simulation.js, which the server makes from the user's code.
import { appendFile, cp, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { bundle } from './bundle.mjs';

const PAGE = 'www/pkg/page';
/** Only for making the lessons. */
const WASM = 'www/pkg/all_protocols/all_protocols_bg.wasm';

/** @type {import('esbuild').Plugin} */
const ownSimulation = {
  name: 'own-simulation',
  setup: (build) =>
    build.onResolve({ filter: /\/pkg\/(raft|all_protocols)\// }, () => ({ path: './simulation.js', external: true })),
};

await bundle('www', PAGE, { wasm: [WASM], options: { sourcemap: false, plugins: [ownSimulation] } });
await rm(join(PAGE, basename(WASM)));
await cp('dist/learn/exercises', join(PAGE, 'learn/exercises'), { recursive: true });
await cp('www/site/live-reload.js', join(PAGE, 'live-reload.js'));
await appendFile(join(PAGE, 'index.html'), '<script type="module" src="./live-reload.js"></script>\n');
