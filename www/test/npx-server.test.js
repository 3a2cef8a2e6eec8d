// The server of `npx raft-playground` shares a few modules with the web app, but runs without the repository.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { build } from 'esbuild';

test('the bundled server loads without the sources beside it', async () => {
  const options = { bundle: true, platform: 'node', format: 'esm', write: false };
  const { outputFiles } = await build({ ...options, entryPoints: ['tools/shared/serve.mjs'] });
  const { staticServer } = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
  assert.equal(typeof staticServer, 'function');
});
