// Measures the colors in core/styles/tokens.css: text is readable, lines are visible, and color-blind people can
// distinguish epochs that follow each other.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { COLOR_COUNT, epochClass } from '../core/model/epoch-colors.js';

const css = readFileSync(new URL('../core/styles/tokens.css', import.meta.url), 'utf8');

/**
 * The light and the dark variant of a color.
 *
 * @param {string} name
 * @returns {[string, string]}
 */
function readColor(name) {
  const hex = '#[0-9a-f]{6}';
  // A page around the element can replace some.
  const value = `(?:light-dark\\((${hex}), (${hex})\\)|(${hex}))`;
  const found = new RegExp(`--${name}: (?:var\\(--raft-playground-[a-z]+, )?${value}\\)?;`).exec(css);
  assert.ok(found, `--${name} is not in tokens.css`);
  return [found[1] ?? found[3], found[2] ?? found[3]];
}

/**
 * Linear red, green and blue, from 0 to 1.
 *
 * @param {string} hex
 */
const linearRgb = (hex) =>
  [1, 3, 5].map((i) => {
    const c = parseInt(hex.slice(i, i + 2), 16) / 255;
    return c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
  });
/** @param {string} hex */
const luminance = (hex) => linearRgb(hex).reduce((sum, c, i) => sum + c * [0.2126, 0.7152, 0.0722][i], 0);
/**
 * The contrast as WCAG defines it.
 *
 * @param {string} a
 * @param {string} b
 */
function contrast(a, b) {
  const [high, low] = [luminance(a), luminance(b)].sort((x, y) => y - x);
  return (high + 0.05) / (low + 0.05);
}

/**
 * @param {string} front
 * @param {string} back
 * @param {number} min
 */
function checkContrast(front, back, min) {
  for (const theme of [0, 1]) {
    const a = readColor(front)[theme];
    const b = readColor(back)[theme];
    const ratio = contrast(a, b);
    assert.ok(ratio >= min, `--${front} on --${back}, ${['light', 'dark'][theme]}: ${ratio.toFixed(2)} < ${min}`);
  }
}

const epochs = Array.from({ length: COLOR_COUNT }, (_, i) => `epoch-${i + 1}`);

test('text has a contrast of at least 4.5', () => {
  epochs.forEach((epoch, i) => {
    checkContrast(i % 2 === 0 ? 'on-odd-epoch' : 'on-even-epoch', epoch, 4.5);
    checkContrast(`${epoch}-line`, 'sky', 4.5);
  });
  checkContrast('on-even-epoch', 'epoch-none', 4.5);
  for (const color of ['ink', 'quiet', 'ok', 'red', 'link']) checkContrast(color, 'sky', 4.5);
  for (const color of ['ink', 'quiet']) checkContrast(color, 'line', 4.5);
  for (const color of ['on-ground', 'on-ground-quiet']) checkContrast(color, 'ground', 4.5);
});

test('form fields have a visible border, with a contrast of at least 3', () => {
  checkContrast('border', 'sky', 3);
});

test('color-blind people can distinguish epochs that follow each other', () => {
  // Viénot, Brettel and Mollon (1999): the red and green that remain without one kind of cone.
  const deficiencies = {
    protanopia: [0.112, 0.888, 0.112, 0.888],
    deuteranopia: [0.292, 0.708, 0.292, 0.708],
  };
  for (const [name, [rr, rg, gr, gg]] of Object.entries(deficiencies)) {
    const seen = epochs.map((epoch) => {
      const [r, g, blue] = linearRgb(readColor(epoch)[0]);
      return toLab([rr * r + rg * g, gr * r + gg * g, blue]);
    });
    for (const [step, min] of [
      [1, 30],
      [2, 20],
    ]) {
      seen.forEach((a, i) => {
        const b = seen[(i + step) % COLOR_COUNT];
        const difference = Math.hypot(...a.map((c, k) => c - b[k]));
        assert.ok(difference > min, `${epochs[i]} and ${step} later: ${difference.toFixed(1)} with ${name}`);
      });
    }
  }
});

/**
 * CIE L*a*b*: its distances match what people see.
 *
 * @param {number[]} rgb linear
 */
function toLab([r, g, b]) {
  const xyz = [
    (0.4124 * r + 0.3576 * g + 0.1805 * b) / 0.9505,
    0.2126 * r + 0.7152 * g + 0.0722 * b,
    (0.0193 * r + 0.1192 * g + 0.9505 * b) / 1.089,
  ];
  const [x, y, z] = xyz.map((c) => (c > 0.008856 ? Math.cbrt(c) : 7.787 * c + 16 / 116));
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

test('rival ballots have different colors, in one round and in the next', () => {
  const ballots = ['1.1', '1.2', '1.3', '2.1', '2.2', '2.3'];
  assert.equal(new Set(ballots.map((text) => epochClass({ number: parseInt(text), text }))).size, ballots.length);
});

test('epochs repeat the colors, and the time before the first epoch has none', () => {
  assert.equal(epochClass(undefined), 'epoch-none');
  assert.equal(epochClass({ number: 0 }), 'epoch-none');
  assert.deepEqual(
    [1, 2, 9, 12, 13].map((number) => epochClass({ number })),
    ['epoch-1', 'epoch-2', 'epoch-9', 'epoch-12', 'epoch-1'],
  );
});
