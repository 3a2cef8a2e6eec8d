// The pages and scripts of each release in tests/released/ still work. www/test/released.test.js has the rest.

import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { API, flattenDiagnosticMessage } from 'typescript/sync';
import { listObserved, observeElement } from '../../tools/compat/element-names.mjs';
import { findMissing, listMembers } from '../../tools/compat/public-names.mjs';
import { releasedFiles } from '../../www/test/released-files.js';
import { expect, test } from './fixtures.js';
import { waitUntilReady } from './page.js';

test('no member of the element or of window.raftPlayground is gone, and old scripts for the console run', async ({
  page,
}) => {
  await page.goto('/');
  await waitUntilReady(page);
  const kinds = ['element', 'page', 'session', 'player', 'engine'];
  expect(findMissing(kinds, await page.evaluate(listMembers))).toEqual([]);
  for (const { text } of releasedFiles('console.js', 'js')) await page.evaluate(text);
});

/** The names in the first column of a table in the element's reference. */
function listDocumented(head) {
  const table = readFileSync('docs/embedding/reference.md', 'utf8').split(`\n| ${head} |`)[1].split('\n\n')[0];
  return table.match(/^\|[^|]*/gm).flatMap((cell) => cell.match(/(?<=`)[\w-]+(?=`)/g) ?? []);
}

/** TypeScript refuses a literal that lacks a declared field, and one with a field that is not declared. */
function findTypeErrors({ attributes, details }, file) {
  const types = JSON.stringify(resolve('tools/npm/raft-playground.js'));
  writeFileSync(
    file,
    `import type { FigureAttributes, FigureEventMap } from ${types};
    const attributes: Record<keyof FigureAttributes, 1> = { ${attributes.map((name) => `'${name}': 1`)} };
    const details: { [Type in keyof FigureEventMap]: FigureEventMap[Type]['detail'][] } = ${JSON.stringify(details)};`,
  );
  using api = new API();
  const program = api.createProgram([file], { strict: true, skipLibCheck: true, types: [] });
  const errors = [...program.getSyntacticDiagnostics(), ...program.getSemanticDiagnostics()];
  return errors.map((error) => flattenDiagnosticMessage(error, '\n'));
}

test('the element has the attributes and events of each release, of its guide and of its types', async ({ page }) => {
  const observed = await observeElement(page, '/');
  expect.soft(findMissing(['attribute', 'event', 'detail'], listObserved(observed))).toEqual([]);
  expect.soft(listDocumented('Attribute').sort()).toEqual(observed.attributes.sort());
  expect.soft(listDocumented('Event').sort()).toEqual(Object.keys(observed.details).sort());
  expect.soft(findTypeErrors(observed, test.info().outputPath('observed.ts'))).toEqual([]);
});

for (const { release, path } of releasedFiles('element.html', 'js')) {
  test(`a page with the element of ${release} works`, async ({ page }) => {
    await page.route('**/embedding.html', (route) => route.fulfill({ path }));
    await page.goto('/embedding.html');
    // An event that never comes must fail soon, like any other wait.
    await page.waitForFunction(() => window.finished);
  });
}
