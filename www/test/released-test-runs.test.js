// The runs that `raft-playground test` of each release has saved open in the web app as they did in that release.
//
// tests/released/RELEASE/test-runs/opened.json has what the release showed for each run beside it. It leaves out our
// own captions, which may change.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { loadSimulation } from '../../tools/shared/simulation.mjs';
import { releasedFiles } from './released-files.js';

const { TestRun } = await loadSimulation('www/pkg/fast/fast_bg.wasm');

/** @param {import('../model/types.js').TestFinding} finding */
function describeFinding({ rule, certain, node, step, text, messages, likely, output }) {
  const proof = messages.map((message) => ({ step: message.step, body: JSON.parse(message.body) }));
  return { rule: rule.name, certain, node, step, text, likely, output, proof };
}

/** @param {import('../model/types.js').View} view */
const describeNodes = ({ nodes }) => nodes.map(({ name, up, node }) => ({ name, up, term: node.epoch?.text }));

for (const { release, path, text } of releasedFiles('opened.json', 'test-runs')) {
  for (const [name, expected] of Object.entries(JSON.parse(text))) {
    test(`${release}: ${name} shows its findings, and plays to its end`, () => {
      const run = new TestRun(name, readFileSync(join(dirname(path), name), 'utf8'));
      const outline = run.outline();
      const scenes = outline.starts.map((_, index) => run.scene(undefined, index));
      const lastView = scenes.flatMap(({ views }) => views).at(-1);
      const opened = {
        test: outline.test,
        command: outline.command,
        steps: outline.steps,
        findings: outline.findings.map(describeFinding),
        nodesAtEnd: describeNodes(lastView),
      };
      assert.deepEqual(opened, expected);
    });
  }
}
