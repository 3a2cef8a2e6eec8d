// How the element reads the colors of its page.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lightnessOf } from '../shell/embed/host-theme.js';

test('every notation of a computed color tells dark from light', () => {
  for (const [dark, light] of [
    ['rgb(20, 20, 20)', 'rgba(250, 250, 250, 0.9)'],
    ['oklch(0.208 0.042 265.755)', 'oklch(0.985 0 none)'],
    ['oklab(0.2 -0.01 -3e-7)', 'oklab(0.95 -0.01 0.02 / 0.8)'],
    ['lab(8 2 -15)', 'lch(96 3 250)'],
    ['color(srgb 0.1 0.1 0.2)', 'color(display-p3 0.9 1 0.9)'],
    ['color(xyz-d65 0.02 0.02 0.03)', 'color(srgb-linear 0.4 0.4 0.4)'],
    ['linear-gradient(in oklab, rgb(0, 0, 0), rgb(9, 9, 9))', 'radial-gradient(lab(99 0 0), lab(90 0 0))'],
  ]) {
    assert.ok(lightnessOf(dark) < 0.5, dark);
    assert.ok(lightnessOf(light) > 0.5, light);
  }
  for (const clear of ['none', 'rgba(0, 0, 0, 0)', 'oklab(1 0 0 / 0.05)', 'color(srgb 1 1 1 / 0.1)']) {
    assert.equal(lightnessOf(clear), undefined, clear);
  }
});
