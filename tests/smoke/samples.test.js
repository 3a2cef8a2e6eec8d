// Runs every `console` block of the manual as a reader would, in an empty directory, and compares its output.

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { HOME, TARGET } from '../crates/programs.js';
import { RELEASED, listPages, readVersions } from './manuals.js';
import { matchOutput, readSteps, withPorts } from './samples.js';

const env = {
  ...process.env,
  PATH: `${TARGET}/debug:${process.env.PATH}`,
  REPOSITORY: resolve('.'),
  XDG_DATA_HOME: HOME,
  TMPDIR: HOME,
  // Without a terminal, curl would print its progress.
  CURL_HOME: HOME,
  NO_PROXY: '127.0.0.1',
};
writeFileSync(join(HOME, '.curlrc'), 'silent\nshow-error\n');

const difference = ({ command, output }, printed) =>
  `$ ${command}\n--- The manual shows:\n${output}\n--- The command printed:\n${printed}`;

/** Starts a command. A server gets free ports on loopback, so that the test can run beside others. */
function start({ command, keepsRunning }, cwd, ports, context) {
  const server = `exec ${command.replace('--listen', '--listen 127.0.0.1')} --port 0`;
  const script = `exec 2>&1\n${withPorts(keepsRunning ? server : command, ports)}`;
  const child = spawn('bash', ['-c', script], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
  context.after(() => child.kill());
  return child;
}

/** Runs a command until it ends, or a server until it has printed its sample. Returns the ports that it has named. */
async function checkCommand(step, child) {
  // A server that prints something else never ends by itself.
  const deadline = setTimeout(() => child.kill(), 120_000);
  const closed = once(child, 'close');
  let printed = '';
  const started = new Promise((done) => {
    child.stdout.setEncoding('utf8').on('data', (text) => {
      printed += text;
      if (step.keepsRunning && matchOutput(step, printed)) done();
    });
  });
  await Promise.race([closed, started]);
  clearTimeout(deadline);
  return matchOutput(step, printed) ?? assert.fail(difference(step, printed));
}

async function follow(steps, context) {
  const cwd = mkdtempSync(join(HOME, 'reader-'));
  let ports = new Map();
  for (const step of steps) {
    if (step.path) {
      mkdirSync(dirname(join(cwd, step.path)), { recursive: true });
      writeFileSync(join(cwd, step.path), step.content);
    } else if (step.setup) {
      execFileSync('bash', ['-ec', withPorts(step.setup, ports)], { cwd, env, timeout: 120_000 });
    } else {
      const named = await checkCommand(step, start(step, cwd, ports, context));
      ports = new Map([...ports, ...named]);
    }
  }
}

/** A released page has its own copies of the files that stand in for the reader's work. */
function withReleasedInputs(step) {
  if (!step.setup) return step;
  const choose = (path) => (existsSync(join(RELEASED, path)) ? join(RELEASED, path) : path);
  return { setup: step.setup.replace(/(?<=\$REPOSITORY\/)[\w./-]+/g, choose) };
}

for (const { path, sample } of listPages().flatMap((page) => readVersions(page, readSteps))) {
  const steps = path.startsWith(RELEASED) ? sample.map(withReleasedInputs) : sample;
  if (steps.some(({ command }) => command)) test(`the samples in ${path}`, (context) => follow(steps, context));
}

test('a sample matches only its own output, apart from its gaps and the numbers that may vary', () => {
  for (const [sample, printed, isMatch] of [
    [{ output: 'a (1)\nb' }, 'a (1)\nb\n', true],
    [{ output: 'a\nb' }, 'a\nb\nc\n', false],
    [{ output: 'a\nb', keepsRunning: true }, 'a\nb\nc\n', true],
    [{ output: 'b' }, 'a\nb\n', false],
    [{ output: '' }, 'a\n', false],
    [{ output: '…\nc\n…' }, 'a\nb\nc\n', true],
    [{ output: 'a … d' }, 'a b c d\n', true],
    [{ output: 'a … d' }, 'a b\nc d\n', false],
    [{ output: 'in 1.5 s' }, 'in 12.25 s\n', false],
    [{ output: 'in 1.5 s', numbersVary: true }, 'in  12.25 s\n', true],
    [{ output: 'in 1.5 s', numbersVary: true }, 'in 15 ms\n', false],
  ]) {
    assert.equal(Boolean(matchOutput(sample, printed)), isMatch, JSON.stringify([sample, printed]));
  }
});
