// A program for the wasm packages of this release. It gets all three, already initialized.

import assert from 'node:assert/strict';

const LECTURE = `format = 1
[[part]]
text = """script = 'say "One."'"""
[[part.question]]
text = "How many leaders can a term have?"
choices = ["Any number", "At most one"]
right = "B"`;

export default function ({ raft, fast }) {
  // The package `raft` runs every protocol.
  assert.ok(raft.protocols().length >= 6);
  const hashes = [raft, fast].map(({ Playground }) => {
    const run = new Playground({ protocol: 'viewstamped', seed: 7, traffic: true });
    run.tick(100_000);
    run.apply('set seed 8');
    run.tick(100_000);
    return run.view().hash;
  });
  assert.equal(hashes[0], hashes[1]);

  const run = new raft.Playground({ num_nodes: 3 });
  for (const step of ['crash n1', 'crash n2']) run.apply(step);
  run.tick(1e6);
  const { claims, details_from: firstDetail } = run.why('leader');
  assert.ok(claims.slice(0, firstDetail).some(({ kind }) => kind === 'cause-undone'));
  const { experiment } = claims.find(({ kind }) => kind === 'cause-undone');
  const outline = raft.read_outline(run.experiment_text(experiment.script));
  assert.ok(outline.lines.some(({ step }) => step?.verb === 'restart'));

  assert.equal(raft.is_lecture(LECTURE), true);
  const [question] = raft.read_lecture(LECTURE).part[0].question;
  assert.deepEqual([question.kind, question.choices.map((choice) => choice.is_right)], ['one', [false, true]]);
}
