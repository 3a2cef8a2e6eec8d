// Unpacks an archive of the program, and does what docs/your-own-protocol.md and docs/lab.md say. They share one file,
// because the first build takes minutes.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { readBlocks, readPage } from '../smoke/manuals.js';
import { testServers } from './archive.js';
import {
  cargo,
  cargoCommand,
  CRATE,
  env,
  installProgram,
  newCrate,
  playground,
  PROGRAM,
  testOptimized,
} from './crate.js';
import { cleanUp, expect, newPage, readView, seeLeader, serve, waitUntilReady } from './user.js';

const [HELLO, HELLO_TEST] = readBlocks(readPage('docs/your-own-protocol.md'), 'rust');
/** Panics when a server hears a third greeting. */
const PANICS = HELLO.replace('self.heard += 1;', 'self.heard += 1; assert!(self.heard < 3, "too many greetings");');

const serveCrate = async (/** @type {string[]} */ ...args) =>
  (await serve(cargoCommand('run', '--', 'serve', ...args), { cwd: CRATE, env })).url;

installProgram();
testServers(PROGRAM);

test('the installed program shows the stage, the Lab, the lessons and the element', async () => {
  const { url } = await serve([PROGRAM, 'serve'], { env: {} });
  const page = await newPage();
  /** @type {string[]} */
  const missing = [];
  page.on('response', (response) => response.status() >= 400 && missing.push(response.url()));
  await seeLeader(page, url);
  await page.goto(`${url}?protocol=multi_paxos`);
  await expect(page.locator('.ring-host').getByRole('button').first()).toBeVisible();
  await page.goto(`${url}learn`);
  await page.locator('main li a').first().click();
  await page.locator('raft-playground').first().scrollIntoViewIfNeeded();
  await expect(page.locator('raft-playground .stage').first()).toBeVisible();
  assert.deepEqual(missing, []);
  // Only workers load this file, so the pages above would not miss it.
  await WebAssembly.compileStreaming(fetch(`${url}fast_bg.wasm`));
  await cleanUp();
});

describe('a protocol of your own', () => {
  let url = '';
  /** @type {import('@playwright/test').Page} */
  let page;

  const edit = (/** @type {string} */ code) => writeFileSync(join(CRATE, 'src/lib.rs'), code);

  before(async () => {
    newCrate('new-protocol');
    url = await serveCrate();
    page = await newPage();
    await page.goto(url);
    await waitUntilReady(page);
  });
  after(cleanUp);

  test('the new crate passes its test and its scenario, without a warning', () => {
    for (const { status, output } of [cargo('test'), cargo('run', '--', 'run', 'scenario.toml')]) {
      assert.equal(status, 0, output);
      assert.doesNotMatch(output, /warning/);
    }
  });

  test('the command line runs this protocol by default', () => {
    assert.match(cargo('run', '--', 'swarm').output, /repeat it with: cargo run -- swarm/);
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

  test('the test of the guide passes', () => assert.match(cargo('test').output, /1 passed/));

  test('the search of the page finds a panic, and the page survives thousands of them', async () => {
    const before = page.url();
    edit(PANICS);
    await expect(page).not.toHaveURL(before);
    await waitUntilReady(page);
    const texts = await page.evaluate(() => {
      const { Playground } = /** @type {any} */ (window).raftPlayground.session.wasm;
      return Array.from({ length: 3000 }, () => {
        const run = new Playground({ protocol: 'hello', num_nodes: 4 });
        for (const from of [2, 3, 4]) run.apply(`deliver n${from}->n1#1`);
        const { text } = run.view().violation;
        run.free();
        return text;
      });
    });
    assert.deepEqual([...new Set(texts)], ['n1 panics: too many greetings (src/lib.rs:19)']);
    await page.goto(`${url}?view=break&protocol=hello`);
    await page.getByRole('button', { name: 'Search', exact: true }).click();
    await page.locator('.scene-track > *').last().click();
    await expect(page.locator('.sentence')).toContainText('panics: too many greetings');
  });

  test('the command that a failed test prints shows the panic on the stage, also in Firefox', async () => {
    edit(PANICS + HELLO_TEST.replace('new(3)', 'new(4)'));
    const { output } = cargo('test');
    const [, file] = /cargo run -- serve (\S+)/.exec(output) ?? assert.fail(output);
    const address = await serveCrate(file);
    const other = await newPage('firefox');
    await other.goto(address);
    await expect(other.locator('.sentence')).toContainText('panics: too many greetings');
  });
});

describe('the programming lab', () => {
  const STAGES = [1, 2, 3, 4, 5, 6, 7, 8];

  /** Tests some stages of a new lab, and checks which fail. @param {string[]} options @param {number[]} stages @param {number[]} failing */
  function check(options, stages, failing, runTests = testOptimized) {
    newCrate('new-lab', ...options);
    const { output } = runTests(...stages.map((n) => `stage_${n}`));
    const having = (/** @type {string} */ result) =>
      stages.filter((stage) => new RegExp(`stage_${stage}::\\w+ \\.\\.\\. ${result}`).test(output));
    assert.deepEqual([having(''), having('FAILED')], [stages, failing], output);
    // A warning would give a mistake away, or worry a student.
    assert.doesNotMatch(output, /warning/);
  }

  test('the handout compiles, and fails each stage', () =>
    check([], STAGES, STAGES, (...filters) => cargo('test', '--', ...filters)));
  test('the reference solution passes each stage', () => check(['--solution'], STAGES, []));

  test('the page shows a leader of the reference solution', async () => {
    newCrate('new-lab', '--solution');
    const page = await newPage();
    await page.goto(await serveCrate());
    await expect(page.locator('.ring-host').getByRole('button', { name: /^n1, primary/ })).toBeVisible();
    await cleanUp();
  });

  for (const [, number, name] of playground('new-lab', '--list-mistakes').matchAll(/^(\d) +(\w+) /gm)) {
    const stage = Number(number);
    test(`stage ${stage} catches ${name}`, () => {
      // Stages 6 and 7 take seconds, so they run only for their own mistakes.
      check(
        ['--mistake', name],
        STAGES.filter((other) => other === stage || other < Math.min(stage, 6)),
        [stage],
      );
    });
  }
});
