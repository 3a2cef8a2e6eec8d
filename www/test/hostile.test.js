// Texts from attackers: each one opens or is refused with an error, and no call into the simulation takes long.
//
//   HOSTILE=100000 node --test www/test/hostile.test.js
//
// tries that many texts. FIRST is the number of the first one: FIRST=… HOSTILE=1 repeats a failure.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MAX_BYTES } from '../core/session/share-link.js';
import { runSlice } from '../core/session/time-slice.js';
import { hostileText } from './hostile.js';
import { Playground, memory } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';

const COUNT = Number(process.env.HOSTILE ?? 120);
const FIRST = Number(process.env.FIRST ?? 0);
/** After this number of slices the user cancels. */
const SLICES = 2;
/** The longest call, in milliseconds of processor time. A slice takes 12, but some computers are slow. */
const MAX_TIME = 250;

const scenarios = shippedScenarios.map(({ text }) => text);

test('a text from an attacker opens or gets an error, and never takes long', () => {
  const longest = { millis: 0, call: '' };
  let opened = 0;
  for (let number = FIRST; number < FIRST + COUNT; number += 1) {
    const text = hostileText(number, scenarios).slice(0, MAX_BYTES);
    /**
     * @template T
     * @param {string} name
     * @param {() => T} call
     * @returns {T}
     */
    const measure = (name, call) => {
      const before = process.cpuUsage();
      try {
        return call();
      } finally {
        const millis = process.cpuUsage(before).user / 1000;
        if (millis > longest.millis) Object.assign(longest, { millis, call: `${name} of text ${number}` });
      }
    };
    /** @type {Playground | undefined} */
    let run;
    try {
      const core = (run = measure('open', () => Playground.open_text(text, () => {})));
      for (let slices = 0; slices < SLICES; slices += 1) {
        if (measure('runSlice', () => runSlice(core)) !== undefined) break;
      }
      for (const query of /** @type {const} */ (['view', 'story', 'script_position', 'save', 'branches', 'script'])) {
        measure(query, () => core[query]());
      }
      measure('cancel_seek', () => core.cancel_seek());
      opened += 1;
    } catch (error) {
      assert.ok(error instanceof Error && error.constructor === Error, `text ${number}: ${error}`);
      const { message } = error;
      assert.match(message, /^.{10,}/, `text ${number}`);
      assert.ok(message.length < 5000, `text ${number}: the error has ${message.length} characters`);
    }
    run?.free();
  }
  const megabytes = Math.round(memory.buffer.byteLength / 1e6);
  console.log(
    `${COUNT} texts, ${opened} opened; longest call: ${longest.call}, ${longest.millis.toFixed(0)} ms; ${megabytes} MB`,
  );
  assert.ok(COUNT < 100 || opened > COUNT / 10, `only ${opened} of ${COUNT} texts opened, so this test proves little`);
  assert.ok(longest.millis < MAX_TIME, `${longest.call} took ${longest.millis} ms`);
});
