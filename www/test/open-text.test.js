// Scenario files, as the page opens them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeLink } from '../core/session/share-link.js';
import { Playground, wasm } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';

/**
 * Runs to the goal in one go.
 *
 * @param {Playground} run
 */
function finishTravel(run) {
  for (;;) {
    const arrived = run.continue_seek(1000);
    if (arrived !== undefined) return arrived;
  }
}

/** @param {string} text */
function openText(text) {
  const run = Playground.open_text(text, () => {});
  finishTravel(run);
  return run;
}

/**
 * What the user reads if a text does not open.
 *
 * @param {string} text
 * @returns {string | undefined}
 */
function errorOf(text) {
  try {
    const run = Playground.open_text(text, () => {});
    finishTravel(run);
    run.free();
    return undefined;
  } catch (error) {
    assert.equal(error.constructor, Error);
    return error.message;
  }
}

test('each shipped scenario opens, and so does the text that the simulation writes for it', () => {
  for (const { name, text } of shippedScenarios) {
    const run = openText(text);
    const copy = openText(run.script());
    assert.deepEqual(copy.story(), run.story(), name);
    assert.equal(copy.script(), run.script(), name);
    run.free();
    copy.free();
  }
});

test('an error shows the line with a mark below it', () => {
  for (const [text, line] of [
    ['num_nodes = 3\nseed = x\n', '2 | seed = x'],
    ['nodes = 3', '1 | nodes = 3'],
    ['# sizes\nnum_nodes = 99', '2 | num_nodes = 99'],
    ['[network]\nloss = "x"', '2 | loss = "x"'],
    ["script = '''\nat 1s crash n1\n  at 2s crush n1\n'''", '3 |   at 2s crush n1'],
    ['title = [5]', '1 | title = [5]'],
  ]) {
    const error = errorOf(text) ?? '';
    assert.ok(error.includes(line), `${error} does not contain “${line}”`);
    assert.match(error.split('\n')[3], /^ +\| +\^+$/);
  }
  assert.equal(errorOf('num_nodes = 3'), undefined);
});

test('a lecture is known by its parts, however they are written', () => {
  for (const text of ['  [[part]]', '\ufeff[[ Part ]]', 'a = 1\r[part]', 'part = [{ scenario = "election" }]']) {
    assert.ok(wasm.is_lecture(text), text);
  }
  for (const text of ['# [[part]]', 'story = """\n[[part]]\n"""', '[partition]'])
    assert.ok(!wasm.is_lecture(text), text);
});

test('a damaged scenario opens or gets an error, and nothing else happens', () => {
  const good = shippedScenarios.find(({ name }) => name === 'partition')?.text ?? '';
  assert.ok(good.length > 100);
  for (let i = 0; i < good.length; i += 7) {
    for (const text of [
      good.slice(0, i),
      good.slice(0, i) + good.slice(i + 1),
      `${good.slice(0, i)}'${good.slice(i)}`,
    ]) {
      assert.ok(['undefined', 'string'].includes(typeof errorOf(text)));
    }
  }
});

test('a link to the end of each shipped scenario is short', async () => {
  for (const { name, text } of shippedScenarios) {
    const run = openText(text);
    const { lines } = run.story();
    while (run.script_position().next < lines.length) {
      run.start_seek('event', 0);
      if (!finishTravel(run)) break;
    }
    const { length } = await encodeLink(run.script());
    // 100 characters are for the address of the page.
    assert.ok(length + 100 < 2000, `${name}: ${length}`);
    run.free();
  }
});
