// Installs the last commit with `cargo install --git`. This takes long, so it runs by name: ./build.sh test git

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { expect, HOME, newPage, seeLeader, serve } from './user.js';

const PROGRAM = join(HOME, 'bin/raft-playground');
/** Without the tools that this clone has installed. */
const env = {
  ...process.env,
  CARGO_TARGET_DIR: undefined,
  XDG_CACHE_HOME: join(HOME, 'cache'),
  PATH: process.env.PATH?.split(':')
    .filter((folder) => !/raft-playground|node_modules/.test(folder))
    .join(':'),
};

test('cargo installs the program', () => {
  const commit = execFileSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' }).trim();
  const source = ['--git', pathToFileURL('.').href, '--rev', commit];
  execFileSync('cargo', ['install', '--quiet', '--locked', ...source, '--root', HOME], { cwd: HOME, env });
});

test('without Node, one sentence names it', async () => {
  const programs = join(HOME, 'without-node');
  mkdirSync(programs);
  for (const name of readdirSync('/usr/bin'))
    if (!/^(node|npm)/.test(name)) symlinkSync(`/usr/bin/${name}`, join(programs, name));
  // Otherwise the message would be about Rust, which rustup doesn't install in /usr/bin.
  const PATH = `${programs}:${process.env.CARGO_HOME}/bin`;
  await assert.rejects(serve([PROGRAM, 'serve'], { env: { ...env, PATH } }), /Node.js and npm are missing: install/);
});

test('the first start builds the page, and it shows a leader', async () => {
  const { url, output } = await serve([PROGRAM, 'serve'], { env });
  assert.match(output, /Building the web app.*Compiling raft-playground/s);
  await seeLeader(await newPage(), url);
});

test('the next start needs no tool', async () => {
  const { output } = await serve([PROGRAM, 'serve'], { env: { ...env, PATH: '' } });
  assert.doesNotMatch(output, /Building the web app/);
});

test('a new crate shows its protocol in the same page', async () => {
  execFileSync(PROGRAM, ['new-protocol', 'hello'], { cwd: HOME, env });
  const { url, output } = await serve(['cargo', 'run', '--', 'serve'], { cwd: join(HOME, 'hello'), env });
  assert.doesNotMatch(output, /Building the web app/);
  const page = await newPage();
  await page.goto(url);
  await expect(page.locator('.ring-host').getByRole('button', { name: /^n1, (leader|primary)/ })).toBeVisible();
});
