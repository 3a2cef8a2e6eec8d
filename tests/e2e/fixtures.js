// What all end-to-end tests share. Import `test` and `expect` from here, not from Playwright.

import { AxeBuilder } from '@axe-core/playwright';
import { test as base, expect } from '@playwright/test';
import { slowDown, slowMo } from './slow.js';

/**
 * Playwright's `test`. An error in the console, an uncaught exception or a crashed tab fails the test. So does
 * everything that the Content-Security-Policy refuses, because browsers report it as an error.
 * `pageErrors.allow(pattern)` is for errors that a test causes on purpose, and `pageErrors.watch(context)` for a
 * context of its own.
 */
export const test = base.extend({
  launchOptions: ({ launchOptions }, use) => use({ ...launchOptions, slowMo }),
  pageErrors: [
    async ({ context }, use) => {
      await slowDown(context);
      const [errors, allowed] = [[], []];
      const watch = (watched) => {
        watched.on('weberror', (error) => errors.push(`uncaught: ${error.error().stack ?? error.error()}`));
        // After a crash, a waiting `expect` reports only that its element is missing.
        watched.on('page', (page) => page.on('crash', () => errors.push(`the tab crashed: ${page.url()}`)));
        watched.on('console', (message) => {
          if (message.type() === 'error') errors.push(`console: ${message.text()} (${message.location().url})`);
        });
      };
      watch(context);
      await use({ allow: (pattern) => allowed.push(pattern), watch });
      const unexpected = errors.filter((text) => !allowed.some((pattern) => pattern.test(text)));
      expect(unexpected, 'errors of the page').toEqual([]);
    },
    { auto: true },
  ],
});

/**
 * axe wants the name of a button to repeat all of its text. A mark in a picture also shows abbreviations, such as `t2`,
 * which its name spells out for screen readers. figure-marks.spec.js applies this rule to a mark's label alone.
 */
const isExempt = (rule, node) => rule.id === 'label-content-name-mismatch' && node.html.startsWith('<g ');

/** Checks the accessibility rules that a program can check. With the selector `include`, it checks only that part. */
export async function expectAccessible(page, { include, onlyColors = false } = {}) {
  // Unlike Playwright, axe does not wait for its element.
  if (include) await expect(page.locator(include).first()).toBeVisible();
  // The rules read the document and its styles, which are the same in both browsers. Firefox takes ten times as long.
  if (page.context().browser().browserType().name() === 'firefox') return;
  // By default each check sends axe to the page again, opens a second page, and describes every element that passes.
  const hasAxe = await page.evaluate(() => 'axe' in window && frames.length === 0);
  const axe = new AxeBuilder({ page, axeSource: hasAxe ? ';' : undefined }).setLegacyMode();
  axe.options({ resultTypes: ['violations'] });
  if (include) axe.include(include);
  if (onlyColors) axe.withRules('color-contrast');
  const { passes, violations } = await axe.analyze();
  // On a page that it cannot read, axe finds no violations.
  expect(passes.length, 'rules that axe could check').toBeGreaterThan(onlyColors ? 0 : 5);
  const findings = violations.flatMap((rule) =>
    rule.nodes
      .filter((node) => !isExempt(rule, node))
      .map((node) => `${rule.id} (${rule.help}): ${node.target.join(' ')}`),
  );
  expect(findings, 'violations of accessibility rules').toEqual([]);
}

export { expect };
