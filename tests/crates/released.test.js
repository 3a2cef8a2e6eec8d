// The routes of each release answer as they did, and the npm package has its files. The lists are in tests/released/.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findMissing, listNpmPackage } from '../../tools/public-names.mjs';
import { listAnswers } from '../../tools/routes.mjs';
import { releasedFiles } from '../../www/test/released-files.js';
import { PROGRAM } from '../e2e/master.js';

for (const { release, text } of releasedFiles('routes.json', '.')) {
  for (const [server, recorded] of Object.entries(JSON.parse(text))) {
    test(`\`${server}\` has the routes and the JSON fields of ${release}`, async () => {
      const answers = await listAnswers(PROGRAM, server, Object.keys(recorded));
      const missing = Object.entries(recorded).flatMap(([request, parts]) =>
        parts.filter((part) => !answers[request].includes(part)).map((part) => `${request}: ${part}`),
      );
      assert.deepEqual(missing, []);
    });
  }
}

test('no public file or entry point of the npm package of a release is gone', () => {
  assert.deepEqual(findMissing(['npm-file', 'npm-entry'], listNpmPackage()), []);
});
