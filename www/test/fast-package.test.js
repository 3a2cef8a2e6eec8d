// The wasm package of the workers: it computes what the full one does, and its fuzzer can run a share of the seeds.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { parseScenario } from '../app/scenario-file.js';
import * as fast from '../pkg/fast/fast.js';
import { fullPackage as full } from './packages.js';

const wasm = readFileSync(new URL('../pkg/fast/fast_bg.wasm', import.meta.url));
fast.initSync({ module: wasm });

/** The next failures of a fuzzer, each shrunk. */
function findFailures(fuzzer, count) {
  return Array.from({ length: count }, () => {
    fuzzer.skip_failure();
    while (fuzzer.advance(20_000));
    return fuzzer.status().found;
  });
}

test('the fast package has less than 1,220 kB with gzip', () => {
  const { length } = gzipSync(wasm, { level: 9 });
  assert.ok(length < 1_220_000, `it has ${length} bytes`);
});

test('the runs of each protocol have the same hashes in the fast and in the full package', () => {
  assert.deepEqual(fast.protocols(), full.protocols());
  for (const { protocol } of full.protocols()) {
    const [ours, theirs] = [fast, full].map(({ Playground }) => {
      const run = new Playground({ protocol, seed: 7, traffic: true, 'network.loss': '5%' });
      run.tick(2_000_000);
      run.apply('crash n1');
      run.tick(2_000_000);
      return run.view();
    });
    assert.deepEqual(ours, theirs, protocol);
  }
});

test('both packages find and shrink the same failure, and explore the same states', () => {
  const [ours, theirs] = [fast, full].map(({ Explorer, Fuzzer }) => {
    const explorer = new Explorer(parseScenario('num_nodes = 3'), { epochs: 1 });
    explorer.advance(20_000);
    return [findFailures(new Fuzzer({ bug: 'half_quorum' }, 1), 1), explorer.status()];
  });
  assert.deepEqual(ours, theirs);
  assert.ok(ours[1].states > 100);
});

test('fuzzers that share the seeds find the failures of a single one', () => {
  const settings = { bug: 'half_quorum ignore_voted_for' };
  const all = findFailures(new fast.Fuzzer(settings, 1), 4);
  const shared = [1, 2].flatMap((first) => {
    const fuzzer = new fast.Fuzzer(settings, 0);
    fuzzer.run_only(first, 2);
    return findFailures(fuzzer, all.filter(({ seed }) => seed % 2 === first % 2).length);
  });
  assert.deepEqual(
    shared.sort((a, b) => a.seed - b.seed),
    all,
  );
});

test('a share has no exploration, and may lie above the highest first seed', () => {
  const fuzzer = new fast.Fuzzer({ bug: 'forget_vote' }, 0);
  assert.notEqual(fuzzer.status().states, undefined);
  fuzzer.run_only(2 ** 32, 3);
  assert.deepEqual([fuzzer.status().seed, fuzzer.status().states], [2 ** 32, undefined]);
  assert.throws(() => fuzzer.run_only(1, 0), /expected at least 1/);
});
