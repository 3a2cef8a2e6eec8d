// Bundles the npm package with webpack. `./build.sh test hosts` does so with more tools, and opens the results.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import webpack from 'webpack';
import { HOME } from '../crates/programs.js';

const PACKAGE = resolve('target/npm');
/** Each bundler has its own idea of what such a URL refers to. */
const COMPUTED_URL = /new URL\((?!new |"[^"]*[^/"]",)[^,]*,import\.meta\.url\)/g;

test('webpack finds every file that the package loads, without a warning', async () => {
  const stats = await promisify(webpack)({
    mode: 'none',
    entry: [join(PACKAGE, 'raft-playground.js'), join(PACKAGE, 'sim.js')],
    output: { path: join(HOME, 'webpack'), assetModuleFilename: '[base]' },
  });
  const { errors, warnings } = stats.toJson('errors-warnings');
  assert.deepEqual([...errors, ...warnings], []);

  const scenarios = readdirSync('www/scenarios').filter((name) => name.endsWith('.toml') && name !== 'list.toml');
  const copied = readdirSync(join(HOME, 'webpack'));
  for (const name of ['raft_bg.wasm', 'fast_bg.wasm', ...scenarios]) assert.ok(copied.includes(name), name);

  const scripts = [...stats.compilation.modules]
    .map(({ resource }) => resource)
    .filter((path) => path?.endsWith('.js'));
  for (const path of scripts) {
    // Some bundlers leave URLs as they are, so one that starts in chunks/ would lead out of the bundle's directory.
    const forbidden = path.includes('/chunks/') ? /import\.meta/g : COMPUTED_URL;
    assert.equal(readFileSync(path, 'utf8').match(forbidden), null, basename(path));
  }
});
