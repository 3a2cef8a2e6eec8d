// Does what docs/your-own-protocol.md and docs/lab.md say. They share one file, because the first build takes minutes.

import { chromium, expect as quickExpect, firefox } from '@playwright/test';
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { browsers } from '../../browsers.js';
import { openTab } from '../e2e/page.js';
import { cargo, env, installLibrary, newCrate, playground } from './crate.js';

/** @typedef {import('@playwright/test').Page} Page */

const expect = quickExpect.configure({ timeout: 180_000 });
const guide = readFileSync('docs/your-own-protocol.md', 'utf8');
const [HELLO, HELLO_TEST] = [...guide.matchAll(/```rust\n(.*?)```/gs)].map(([, code]) => code);
/** Panics when a server hears a third greeting. */
const PANICS = HELLO.replace('self.heard += 1;', 'self.heard += 1; assert!(self.heard < 3, "too many greetings");');

installLibrary();

describe('a protocol of your own', () => {
  /** @type {(() => unknown)[]} */
  const cleanups = [];
  let [folder, url] = ['', ''];
  /** @type {Page} */
  let page;
  /** @type {import('node:child_process').ChildProcess[]} */
  const servers = [];

  const edit = (/** @type {string} */ code) => writeFileSync(join(folder, 'src/lib.rs'), code);
  /** Undefined while the page reloads. @param {Page} page @returns {Promise<any>} */
  const readView = (page) =>
    page.evaluate(() => /** @type {any} */ (window).raftPlayground.session.view).catch(() => undefined);
  const waitUntilReady = () => expect(page.locator('html')).toHaveAttribute('data-ready', 'true');

  /** @param {...string} args @returns {Promise<string>} the address */
  function serve(...args) {
    const server = spawn('cargo', ['run', '--', 'serve', '--port', '0', ...args], { cwd: folder, env });
    servers.push(server);
    cleanups.push(() => server.kill('SIGKILL'));
    let output = '';
    return new Promise((done, fail) => {
      server.stderr.on('data', (text) => (output += text));
      server.stdout.on('data', (text) =>
        /Open (http\S+) /
          .exec((output += text))
          ?.slice(1)
          .forEach(done),
      );
      server.once('exit', () => fail(new Error(output)));
    });
  }

  /** The page rests at its start, because it reduces motion. @param {'chromium' | 'firefox'} name */
  async function newPage(name) {
    const { channel, launchOptions } = browsers[name];
    const browser = await { chromium, firefox }[name].launch({ channel, ...launchOptions });
    cleanups.push(() => browser.close());
    return browser.newPage(name === 'chromium' ? { reducedMotion: 'reduce' } : {});
  }

  before(async () => {
    folder = newCrate('new-protocol', 'hello');
    url = await serve();
    page = await newPage('chromium');
    await page.goto(url);
    await waitUntilReady();
  });
  after(() => Promise.all(cleanups.map((cleanup) => cleanup())));

  test('the new crate passes its test and its scenario, without a warning', () => {
    for (const { status, output } of [cargo(folder, 'test'), cargo(folder, 'run', '--', 'run', 'scenario.toml')]) {
      assert.equal(status, 0, output);
      assert.doesNotMatch(output, /warning/);
    }
  });

  test('the command line runs this protocol by default', () => {
    assert.match(cargo(folder, 'run', '--', 'swarm').output, /repeat it with: cargo run -- swarm/);
  });

  test('the server has no files outside of the page', async () => {
    const path = '/../../../Cargo.toml';
    assert.equal(
      await new Promise((done) => get(url, { path }, (response) => done(response.resume().statusCode))),
      404,
    );
  });

  test('the server answers many connections that open at once', { timeout: 60_000 }, async () => {
    // As on a busy machine: the connections wait until the server runs again.
    servers[0].kill('SIGSTOP');
    const sockets = Array.from({ length: 30 }, () => connect(Number(new URL(url).port), '127.0.0.1'));
    await Promise.all(sockets.map((socket) => once(socket, 'connect')));
    servers[0].kill('SIGCONT');
    for (const socket of sockets) socket.write('GET /build.json HTTP/1.1\r\nHost: localhost\r\n\r\n');
    await Promise.all(sockets.map((socket) => once(socket, 'data')));
    for (const socket of sockets) socket.destroy();
  });

  test('the page shows the errors of the compiler', async () => {
    edit(HELLO.replace('heard: 0', 'herd: 0'));
    await expect(page.locator('.failure')).toContainText('has no field named `herd`');
  });

  test('after an edit, the messages of the guide are in the page', async () => {
    edit(HELLO + HELLO_TEST);
    const readLabels = async () => (await readView(page))?.messages.map((/** @type {any} */ { label }) => label);
    await expect.poll(readLabels, { intervals: [100] }).toEqual(Array(6).fill('hello'));
  });

  test('the test of the guide passes', () => assert.match(cargo(folder, 'test').output, /1 passed/));

  test('the search of the page finds a panic, and the page survives thousands of them', async () => {
    const before = page.url();
    edit(PANICS);
    await expect(page).not.toHaveURL(before);
    await waitUntilReady();
    const texts = await page.evaluate(() => {
      const Playground = /** @type {any} */ (window).raftPlayground.wasm.coreClass();
      return Array.from({ length: 3000 }, () => {
        const run = new Playground({ protocol: 'hello', num_nodes: 4 });
        for (const from of [2, 3, 4]) run.apply(`deliver n${from}->n1#1`);
        const { text } = run.view().violation;
        run.free();
        return text;
      });
    });
    assert.deepEqual([...new Set(texts)], ['n1 panics: too many greetings (src/lib.rs:19)']);
    await page.goto(`${url}?protocol=hello&nodes=5`);
    await openTab(page, 'Find bugs');
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await expect(page.getByRole('tabpanel')).toContainText('panics: too many greetings');
  });

  test('the command that a failed test prints shows the panic on the stage, also in Firefox', async () => {
    edit(PANICS + HELLO_TEST.replace('new(3)', 'new(4)'));
    const { output } = cargo(folder, 'test');
    const [, file] = /cargo run -- serve (\S+)/.exec(output) ?? assert.fail(output);
    const address = await serve(file);
    const other = await newPage('firefox');
    await other.goto(address);
    await expect(other.locator('.sentence')).toContainText('panics: too many greetings');
  });
});

describe('the programming lab', () => {
  const STAGES = [1, 2, 3, 4, 5, 6, 7, 8];

  /** Tests some stages of a new lab, and checks which fail. @param {string[]} options @param {number[]} stages @param {number[]} failing */
  function check(options, stages, failing) {
    const { output } = cargo(newCrate('new-lab', 'lab', ...options), 'test', '--', ...stages.map((n) => `stage_${n}`));
    const having = (/** @type {string} */ result) =>
      stages.filter((stage) => new RegExp(`stage_${stage}::\\w+ \\.\\.\\. ${result}`).test(output));
    assert.deepEqual([having(''), having('FAILED')], [stages, failing], output);
    // A warning would give a mistake away, or worry a student.
    assert.doesNotMatch(output, /warning/);
  }

  test('the handout compiles, and fails each stage', () => check([], STAGES, STAGES));
  test('the reference solution passes each stage', () => check(['--solution'], STAGES, []));

  for (const [, number, name, sentence] of playground('new-lab', '--list-mistakes').matchAll(/^(\d) +(\w+) +(.*)/gm)) {
    const stage = Number(number);
    test(`stage ${stage} catches ${name}`, () => {
      assert.ok(readFileSync('docs/lab.md', 'utf8').includes(`| ${stage} | \`${name}\` | ${sentence} |`));
      // Stages 6 and 7 take seconds, so they run only for their own mistakes.
      check(
        ['--mistake', name],
        STAGES.filter((other) => other === stage || other < Math.min(stage, 6)),
        [stage],
      );
    });
  }
});
