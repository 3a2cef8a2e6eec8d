// What the lessons say about the figures with sliders. If a finding changes, read lessons 2, 4 and 5 again.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadResults } from '../../tools/lessons/experiments-runs.mjs';
import { LAYOUTS, addExperiments } from '../../tools/lessons/experiments.mjs';
import { decodeLink } from '../core/session/share-link.js';
import { DOWN_SHARES, availability } from '../teaching/course/experiments/cluster-size.js';
import { experiments } from '../teaching/course/experiments/list.js';
import { SHORT_TIMEOUTS, SIZES, SLOW_LATENCIES, TIMEOUTS } from '../teaching/course/experiments/setups.js';
import { LANGUAGES } from '../../tools/shared/languages.mjs';
import { Playground } from './packages.js';

const WASM = 'www/pkg/fast/fast_bg.wasm';
const place = { wasm: WASM, tag: 'en', folder: 'target/experiments', root: '../' };
const results = {};
for (const name of Object.keys(experiments)) results[name] = await loadResults(name, WASM);

const assertWithin = (value, least, most) =>
  assert.ok(value >= least && value <= most, `${value} is not within ${least}..${most}`);

/** By range, such as `150-300`. */
function summarize(name, { ranges }) {
  const summaries = results[name].map(({ times, outcomes }, at) => {
    const count = (pattern) => outcomes.match(pattern)?.length ?? 0;
    assert.equal(times.length, 100);
    return [
      ranges[at].join('-'),
      { failed: count(/[12]/g), never: count(/2/g), median: times[49], mean: times.reduce((a, b) => a + b) / 100 },
    ];
  });
  return Object.fromEntries(summaries);
}

test('the wider the range of timeouts, the fewer votes split', () => {
  const runs = summarize('timeouts', TIMEOUTS);
  assert.equal(runs['150-150'].never, 100);
  assertWithin(runs['150-155'].failed, 64, 70);
  assert.equal(runs['150-155'].median, 290);
  assertWithin(runs['150-151'].median, 5150, 5249);
  assert.equal(runs['150-200'].failed, 0);
  Object.values(runs).forEach(({ failed }, at, all) => assertWithin(failed, 0, all[at - 1]?.failed ?? 100));
});

test('shorter timeouts replace a leader sooner, until they come near the time that an election takes', () => {
  const runs = summarize('short-timeouts', SHORT_TIMEOUTS);
  const medians = Object.values(runs).map(({ median }) => median);
  const lowest = medians.indexOf(runs['8-16'].median);
  medians.slice(1).forEach((median, at) => assert.equal(median < medians[at], at < lowest, String(medians)));
  assert.equal(Math.round(runs['12-24'].mean), 21);
  assert.equal(runs['2-4'].never, 100);
});

const availableWith = (size, share) => availability(results['cluster-size'][size - 1], share);

test('a write succeeds exactly if a majority is up, so availability follows the binomial formula', () => {
  const choose = (n, k) => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);
  assert.equal(results['cluster-size'].join('').length, 1022);
  for (const size of SIZES) {
    for (const [down, outcome] of [...results['cluster-size'][size - 1]].entries()) {
      const crashed = down.toString(2).replaceAll('0', '').length;
      assert.equal(outcome === '1', crashed < size / 2, `${size} servers, crashed: ${down.toString(2)}`);
    }
    for (const share of DOWN_SHARES) {
      let expected = 0;
      for (let k = 0; k < size / 2; k += 1) expected += choose(size, k) * share ** k * (1 - share) ** (size - k);
      assertWithin(availableWith(size, share), expected - 1e-12, expected + 1e-12);
    }
  }
  const percent = (size, share, digits) => Number((100 * availableWith(size, share)).toFixed(digits));
  assert.deepEqual(
    [1, 2, 3, 4, 5, 9].map((size) => percent(size, 0.2, 1)),
    [80, 64, 89.6, 81.9, 94.2, 98],
  );
  assert.deepEqual([percent(3, 0.01, 2), percent(5, 0.01, 3)], [99.97, 99.999]);
});

test('an even size is worse than the size below it, and two more servers help only if each is mostly up', () => {
  for (const share of DOWN_SHARES) {
    for (const size of [1, 3, 5, 7]) {
      assert.ok(availableWith(size + 1, share) < availableWith(size, share));
      assert.equal(Math.sign(availableWith(size + 2, share) - availableWith(size, share)), Math.sign(0.5 - share));
    }
  }
});

test('a commit takes one round trip to the nearest majority', () => {
  for (const [slowCount, row] of results.latency.entries()) {
    for (const [at, { times, trips }] of row.entries()) {
      const roundTrip = slowCount <= 2 ? 20 : 2 * SLOW_LATENCIES[at];
      assert.equal(times.length, 20);
      for (const time of times) assertWithin(time, 0.9 * roundTrip, 1.1 * roundTrip);
      assert.equal(times[0], trips.map(([, answered]) => answered).sort((a, b) => a - b)[1]);
    }
  }
});

test('each position of the sliders has a complete picture and sentence in each language', async () => {
  for (const tag of LANGUAGES) {
    for (const [name, { stops }] of Object.entries(LAYOUTS)) {
      const [first, second = [0]] = stops;
      for (const positions of first.flatMap((_, a) => second.map((_, b) => [a, b]))) {
        const shown = experiments[name](results[name], positions, tag);
        assert.doesNotMatch(
          Object.values(shown).join(),
          /undefined|NaN|Infinity|[{}]|"-[\d.]+%/,
          `${name} ${positions}`,
        );
      }
    }
  }
});

test('the link of a figure opens the run that was measured', async () => {
  const html = await addExperiments('<figure data-experiment="timeouts"></figure>', place);
  const { text } = await decodeLink(/href="[^#]*(.*?)"/.exec(html)[1]);
  const run = Playground.open_text(text, assert.fail);
  assert.equal(text.split('\n')[0], run.script().split('\n')[0], 'the link names the current format');
  run.tick(2e6);
  const [crashed, next] = run.metrics().leader_periods;
  run.free();
  assert.ok(html.includes(`a new leader within ${Math.round((next.from - crashed.until) / 1000)}\u00a0ms`));
});

test('an unknown experiment is refused with the names of the known ones', async () => {
  const html = '<figure data-experiment="timeout"></figure>';
  await assert.rejects(addExperiments(html, place), /Unknown experiment "timeout": expected one of timeouts, /);
});
