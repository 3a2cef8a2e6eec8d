// The runs that `raft-playground test` of each release has saved open in the web app as they did in that release.
//
// tests/released/RELEASE/test-runs/opened.json has what the release showed for each run beside it. It leaves out our
// own captions, which may change. Since 0.1.4, `details` has what depends on the status values and events of format 2.
// Since 0.1.5, `bugs` has the injected bug that each finding links to, or null.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { loadSimulation } from '../../../../tools/shared/simulation.mjs';
import { releasedFiles } from '../../../../www/test/released-files.js';

const { TestRun } = await loadSimulation('www/pkg/fast/fast_bg.wasm');

/** @param {import('../../../../www/core/model/types.js').TestFinding} finding */
function describeFinding({ rule, certain, node, step, text, messages, likely, output }) {
  const proof = messages.map((message) => ({ step: message.step, body: JSON.parse(message.body) }));
  return { rule: rule.name, certain, node, step, text, likely, output, proof };
}

/** @param {import('../../../../www/core/model/types.js').View} view */
const describeNodes = ({ nodes }) => nodes.map(({ name, up, node }) => ({ name, up, term: node.epoch?.text }));

/**
 * How many replies the views draw as a yes, and as a no.
 *
 * @param {import('../../../../www/core/model/types.js').View[]} views
 */
function countReplies(views) {
  const signsById = new Map(views.flatMap(({ messages }) => messages).map(({ id, sign }) => [id, sign]));
  const signs = [...signsById.values()];
  return { yes: signs.filter((sign) => sign === 'plus').length, no: signs.filter((sign) => sign === 'minus').length };
}

for (const { release, path, text } of releasedFiles('opened.json', 'test-runs')) {
  for (const [name, { details, bugs, ...expected }] of Object.entries(JSON.parse(text))) {
    test(`${release}: ${name} shows its findings, and plays to its end`, () => {
      const run = new TestRun(name, readFileSync(join(dirname(path), name), 'utf8'));
      const outline = run.outline();
      const scenes = outline.starts.map((_, index) => run.scene(undefined, index));
      const views = scenes.flatMap((scene) => scene.views);
      const opened = {
        test: outline.test,
        command: outline.command,
        steps: outline.steps,
        findings: outline.findings.map(describeFinding),
        nodesAtEnd: describeNodes(views.at(-1)),
      };
      assert.deepEqual(opened, expected);
      const linkedBugs = outline.findings.map(({ rule }) => rule.bug ?? null);
      if (bugs) assert.deepEqual(linkedBugs, bugs);
      if (!details) return;
      const evidenceSteps = outline.findings.map(({ evidence }) => evidence.map(({ step }) => step));
      assert.deepEqual({ replies: countReplies(views), evidenceSteps }, details);
    });
  }
}
