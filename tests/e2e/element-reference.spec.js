// The element's reference and its types list exactly the attributes and events that a running element has.

import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { API, flattenDiagnosticMessage } from 'typescript/sync';
import { expect, test } from './fixtures.js';
import { observeElement } from './observe-element.js';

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

test('the element has the attributes and events of its reference and of its types', async ({ page }) => {
  const observed = await observeElement(page, '/');
  expect.soft(listDocumented('Attribute').sort()).toEqual(observed.attributes.sort());
  expect.soft(listDocumented('Event').sort()).toEqual(Object.keys(observed.details).sort());
  expect.soft(findTypeErrors(observed, test.info().outputPath('observed.ts'))).toEqual([]);
});
