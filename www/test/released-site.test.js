// Today's build takes over the hosted site of each release that wrote a manifest: tests/released/RELEASE/site/.

import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { MANIFEST, OutputDirectory, listFiles } from '../../tools/shared/output-directory.mjs';
import { findEarlierBuild } from '../../tools/site/earlier-builds.mjs';
import { planSite } from '../../tools/site/file-plan.mjs';
import { releasedFiles } from './released-files.js';

const USER_FILES = { CNAME: 'raft.example', 'chunk-SEMESTER.js': 'export{};', 's/photo.png': 'A photo' };
const NEW_BUILD = { '404.html': 'replaced', 'index.html': 'added' };

function write(folder, files) {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
}

// The name is spelled out, because it stays the same in a release even if `MANIFEST` changes.
for (const { release, path } of releasedFiles('.raft-playground-files.json', 'site')) {
  test(`a build replaces the site of ${release}, and keeps the user's files`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'released-site-'));
    t.after(() => rmSync(folder, { recursive: true }));
    cpSync(dirname(path), folder, { recursive: true });
    write(folder, USER_FILES);

    const output = new OutputDirectory(folder, findEarlierBuild);
    await output.check(await planSite());
    await output.update(async (fresh) => write(fresh, NEW_BUILD));

    const names = listFiles(folder).filter((name) => name !== MANIFEST);
    const found = Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
    assert.deepEqual(found, { ...USER_FILES, ...NEW_BUILD });
  });
}
