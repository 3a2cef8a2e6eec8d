// The manual's pictures show what the simulation does today.
//
// To add one, show `docs/pictures/STORY.SCENE.svg` in a page. Then draw it, and redraw all others, with:
//
//   ACCEPT_GOLDEN=1 node --test www/test/manual-pictures.test.js

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import { test } from 'node:test';
import { Marked } from 'marked';
import { readManual } from '../../tools/manual/manual.mjs';
import { ANIMATIONS, drawManualPicture } from '../../tools/manual/pictures.mjs';

const DIRECTORY = 'docs/pictures/';
const REDRAW = 'ACCEPT_GOLDEN=1 node --test www/test/manual-pictures.test.js';

/** The images of a page, by their paths in the repository. */
function imagesOf({ source, markdown }) {
  const marked = new Marked();
  const paths = [];
  marked.walkTokens(marked.lexer(markdown), ({ type, href }) => {
    if (type === 'image') paths.push(posix.join(posix.dirname(source), href));
  });
  return paths;
}

const { pages, readme } = await readManual('.');
const shown = new Set([{ source: 'README.md', markdown: readme }, ...pages].flatMap(imagesOf));

for (const path of [...shown].filter((each) => each in ANIMATIONS || each.startsWith(DIRECTORY))) {
  test(`${path} matches its run`, async () => {
    const drawn = await drawManualPicture(path);
    if (process.env.ACCEPT_GOLDEN) writeFileSync(path, drawn);
    // A diff of two SVG files would bury the message.
    const isCurrent = existsSync(path) && readFileSync(path, 'utf8') === drawn;
    assert.ok(isCurrent, `${path} is missing or stale. Redraw it, and check that its page still fits: ${REDRAW}`);
  });
}

test('every picture appears in a page', () => {
  const files = [...Object.keys(ANIMATIONS), ...readdirSync(DIRECTORY).map((name) => DIRECTORY + name)];
  assert.deepEqual(
    files.filter((path) => !shown.has(path)),
    [],
  );
});
