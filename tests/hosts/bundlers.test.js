// Bundlers and frameworks must find every file that the npm package loads, and must not warn about any.
// tests/smoke/webpack.test.js is the quick form.
//
//   ./build.sh test hosts
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { FIGURE, SCRIPT, checkBundledPage, checkPackage } from './bundled-page.js';
import { Browser, checkFigure, installPackages, LIMIT, readRecipe, runLogged, writeProject } from './host.js';

const browser = new Browser();
const options = { timeout: LIMIT };
after(() => browser.close());

process.env.NEXT_TELEMETRY_DISABLED = '1';
const COMPLAINT = /warn|error|⚠|\(!\)|can't resolve|doesn't exist/i;

/** Runs a tool of the project, and expects it not to complain. */
async function buildQuietly(cwd, tool, ...args) {
  assert.doesNotMatch(await runLogged(cwd, `node_modules/.bin/${tool}`, ...args), COMPLAINT);
}

test('webpack', options, async () => {
  const cwd = await writeProject('webpack', {
    'package.json': '{ "type": "module" }',
    'dist/index.html': `<!doctype html><link rel="icon" href="data:,">${FIGURE}<script src="main.js"></script>`,
    'src/index.js': SCRIPT,
    // Otherwise webpack resolves imports with the paths of the repository around the project.
    'tsconfig.json': '{}',
    'webpack.config.js': (await readRecipe('html'))['webpack.config.js'],
  });
  await installPackages(cwd, 'webpack@5', 'webpack-cli@8');
  await buildQuietly(cwd, 'webpack', '--mode=production', '--stats=errors-warnings');
  await checkBundledPage(browser, await browser.serve(join(cwd, 'dist')));
});

test('esbuild, which leaves URLs as they are', options, async () => {
  const cwd = await writeProject('esbuild', {
    'package.json': '{ "type": "module" }',
    'index.html': `<!doctype html><link rel="icon" href="data:,">${FIGURE}<script type="module" src="out/main.js"></script>`,
    'main.js': SCRIPT,
  });
  await installPackages(cwd, 'esbuild@0');
  await buildQuietly(
    cwd,
    'esbuild',
    ...'main.js --bundle --format=esm --splitting --outdir=out --log-level=warning'.split(' '),
  );
  for (const name of ['raft_bg.wasm', 'scenarios', 'worker.js', 'fast.js', 'fast_bg.wasm']) {
    await cp(join(cwd, 'node_modules/raft-playground', name), join(cwd, 'out', name), { recursive: true });
  }
  await checkBundledPage(browser, await browser.serve(cwd));
});

test('Vite, built and while the author writes', options, async () => {
  const { 'vite.config.js': config } = await readRecipe('html');
  const cwd = await writeProject('vite', {
    'package.json': '{ "type": "module" }',
    'index.html': `<!doctype html><link rel="icon" href="data:,">${FIGURE}<script type="module" src="/main.js"></script>`,
    'main.js': SCRIPT,
    'vite.config.js': config,
  });
  await installPackages(cwd, 'vite@8');
  await buildQuietly(cwd, 'vite', 'build', '--logLevel=warn');
  await checkBundledPage(browser, await browser.serve(join(cwd, 'dist')));

  const { createServer } = await import(pathToFileURL(join(cwd, 'node_modules/vite/dist/node/index.js')).href);
  const server = await createServer({ root: cwd, logLevel: 'error', server: { host: '127.0.0.1' } });
  try {
    await server.listen();
    await checkPackage(await browser.open(server.resolvedUrls.local[0]));
  } finally {
    await server.close();
    // Vite has set this, and `next build` would refuse it.
    delete process.env.NODE_ENV;
  }
});

/** Runs a server of Next.js during `use`, which gets its URL. Returns all that the server has printed. */
async function withNext(cwd, args, use) {
  const address = ['--hostname', '127.0.0.1', '--port', '0'];
  const server = spawn('node_modules/.bin/next', [...args, ...address], { cwd, timeout: LIMIT });
  const ended = once(server, 'close');
  let output = '';
  const url = new Promise((resolve, reject) => {
    for (const stream of [server.stdout, server.stderr]) {
      stream.on('data', (text) => {
        output += text;
        if (output.includes('Ready')) resolve(/http:\/\/127\.0\.0\.1:\d+/.exec(output)[0]);
      });
    }
    ended.then(() => reject(new Error(output)));
  });
  try {
    await use(await url);
  } finally {
    server.kill();
    await ended;
  }
  return output;
}

async function checkNext(url) {
  assert.match(await (await fetch(url)).text(), /<raft-playground scenario="figure_8_overwritten" scene="3">/);
  await checkFigure(await browser.open(url));
  await checkBundledPage(browser, `${url}/all`);
}

/** Otherwise Next.js warns about the lock file of the repository around the project. */
const withOwnRoot = (config) => config.replace('{', '{ outputFileTracingRoot: import.meta.dirname,');

const SERVER_PAGE = `import { createCluster } from 'raft-playground/sim';
export default async function Page() {
  const cluster = await createCluster();
  return <p>{'Stepped: ' + cluster.step()}</p>;
}`;

test('Next.js', { timeout: 2 * LIMIT }, async (t) => {
  const recipe = await readRecipe('react');
  const cwd = await writeProject('next', {
    'package.json': '{ "type": "module" }',
    'app/layout.tsx': `export const metadata = { icons: 'data:,' };
      export default ({ children }: { children: React.ReactNode }) => <html lang="en"><body>{children}</body></html>;`,
    ...recipe,
    'next.config.js': withOwnRoot('export default {};'),
    'app/all/page.jsx': `'use client';\n${SCRIPT}\nexport default function Page() { return ${FIGURE}; }`,
  });
  await installPackages(
    cwd,
    'next@16',
    'react@19',
    'react-dom@19',
    'typescript@7',
    '@types/react@19',
    '@types/node@26',
  );

  for (const bundler of ['--turbopack', '--webpack']) {
    await t.test(`built with ${bundler}`, async () => {
      await buildQuietly(cwd, 'next', 'build', bundler);
      assert.doesNotMatch(await withNext(cwd, ['start'], checkNext), COMPLAINT);
    });
    await t.test(`while the author writes, with ${bundler}`, async () => {
      assert.doesNotMatch(await withNext(cwd, ['dev', bundler], checkNext), COMPLAINT);
    });
  }

  await writeFile(join(cwd, 'next.config.js'), withOwnRoot(recipe['next.config.js']));
  await writeFile(join(cwd, 'app/all/page.jsx'), SERVER_PAGE);
  for (const bundler of ['--turbopack', '--webpack']) {
    await t.test(`the simulator runs in a server component, with ${bundler}`, async () => {
      await buildQuietly(cwd, 'next', 'build', bundler);
      await withNext(cwd, ['start'], async (url) => {
        assert.match(await (await fetch(`${url}/all`)).text(), /Stepped: true/);
        await checkFigure(await browser.open(url));
      });
    });
  }
});
