// Installs the npm package from its tarball, and does what docs/sim.md says.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { build } from 'esbuild';
import { MINIMAL_FILES } from '../../tools/bundle/minimal.mjs';
import { staticServer } from '../../tools/shared/serve.mjs';
import { readBlocks, readPage } from '../smoke/manuals.js';
import { cleanups, expect, HOME, newPage, seeLeader, serve } from './user.js';

/** @param {string} command @param {...string} args */
const run = (command, ...args) => execFileSync(command, args, { cwd: HOME, encoding: 'utf8' });

/** @param {string} code */
function runInNode(code) {
  writeFileSync(join(HOME, 'program.js'), code);
  return run(process.execPath, 'program.js');
}

/** The first block of code in this language. @param {string} file @param {string} language */
const readBlock = (file, language) => readBlocks(readPage(file), language)[0];

for (const file of MINIMAL_FILES) cpSync(join('examples/front-end', file), join(HOME, file));
writeFileSync(join(HOME, 'package.json'), '{ "type": "module" }');
const filename = run('npm', 'pack', '--loglevel=error', resolve('target/npm')).trim();
run('npm', 'install', '--offline', '--no-audit', '--no-fund', `./${filename}`);

const server = staticServer(HOME, false).listen(0, '127.0.0.1');
cleanups.push(() => server.close());
await once(server, 'listening');
const url = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}/`;

test('wrong arguments are refused with a sentence, and a number serves as a text', () => {
  const output = runInNode(`import { createCluster } from 'raft-playground/sim';
    const cluster = await createCluster();
    const calls = [() => cluster.apply(), () => cluster.why(7), () => cluster.tick(-1), () => cluster.submit('c1', 'get')];
    for (const call of [...calls, () => createCluster({ num_nodes: 99 })]) {
      try { await call(); } catch (error) { console.log(error.name, /expected|one-word key/.test(error.message)); }
    }
    cluster.submit('c1', 'put', 1, 42);
    cluster.tick(2_000_000);
    console.log(JSON.stringify(cluster.view().nodes[0].node.store));`);
  assert.equal(output, `${'Error true\n'.repeat(5)}[["1","42"]]\n`);
});

test('TypeScript checks the calls, without the types of the DOM', () => {
  const wrong = ["cluster.submit('c1', 'append', 'a');", 'cluster.view().nodes[0].node.rank;'];
  const lines = [readBlock('docs/sim.md', 'js'), ...wrong.map((line) => `// @ts-expect-error\n${line}`)];
  writeFileSync(join(HOME, 'typed.ts'), `declare const console: any;\n${lines.join('\n')}`);
  run(resolve('node_modules/.bin/tsc'), ...'--strict --noEmit --module nodenext --lib es2022 typed.ts'.split(' '));
});

for (const browser of /** @type {const} */ (['chromium', 'firefox'])) {
  test(`in ${browser}, the small front end draws messages and a leader, also after a crash`, async () => {
    const page = await newPage(browser);
    await page.goto(url);
    await expect(page.locator('article')).toHaveCount(5);
    for (const name of ['Step', 'Play']) await page.getByRole('button', { name }).click();
    await page.waitForFunction(() => document.querySelector('.leader') && document.querySelector('.message'));
    await page.getByLabel('Speed').selectOption('Real time');
    await page.locator('article', { hasText: 'leader' }).getByRole('button', { name: 'Crash' }).click();
    await expect(page.locator('.down')).toHaveCount(1);
    await expect(page.locator('.leader')).toHaveCount(1);
    await page.close();
  });
}

test('the recipe for esbuild loads the wasm in a browser', async () => {
  const contents = `${readBlock('docs/sim/reference.md', 'js')}document.title = cluster.step();`;
  const options = { bundle: true, format: 'esm', loader: { '.wasm': 'file' }, publicPath: '/out' };
  await build({ ...options, stdin: { contents, resolveDir: HOME }, outfile: join(HOME, 'out/bundle.js') });
  writeFileSync(join(HOME, 'bundled.html'), '<script type="module" src="out/bundle.js"></script>');
  const page = await newPage();
  await page.goto(`${url}bundled.html`);
  await expect(page).toHaveTitle('true');
});

test('the element shows a leader', async () => {
  const script = '<script type="module" src="node_modules/raft-playground/raft-playground.js"></script>';
  writeFileSync(join(HOME, 'figure.html'), `${script}<raft-playground nodes="3" speed="1/2"></raft-playground>`);
  const page = await newPage('firefox');
  await page.goto(`${url}figure.html`);
  await expect(page.getByRole('button', { name: /^n\d, leader/i })).toBeVisible();
});

test('npx serves the whole site', async () => {
  // npx starts the server as a further process, so the whole group has to end.
  const { url, server } = await serve(['npx', '--offline', 'raft-playground'], { detached: true });
  cleanups.push(() => process.kill(-server.pid, 'SIGKILL'));
  const page = await newPage();
  const missing = [];
  page.on('response', (response) => response.status() >= 400 && missing.push(response.url()));
  await seeLeader(page, url);
  for (const path of ['learn/', 'docs/install.html', '?lecture=ten_minutes']) await page.goto(url + path);
  await expect(page.locator('.lecture-card')).toBeVisible();
  assert.deepEqual(missing, []);
  assert.doesNotMatch(await (await fetch(`${url}raft-playground.js`)).text(), /sourceMappingURL/);
});

test('npx refuses what only the full CLI can do, and a wrong port', () => {
  const refusals = {
    'run partition': /To run "run partition", install the full CLI/,
    'serve my_story.toml': /install the full CLI/,
    '--listen': /install the full CLI/,
    '--port': /--port needs a number/,
    '--port 80a': /invalid port "80a"/,
  };
  for (const [args, sentence] of Object.entries(refusals)) {
    const options = { encoding: 'utf8', timeout: 60_000 };
    const { status, stderr } = spawnSync(join(HOME, 'node_modules/.bin/raft-playground'), args.split(' '), options);
    assert.match(stderr, sentence);
    assert.equal(status, 2);
  }
});
