// A program for the wasm packages of this release. It gets all three, already initialized.

import assert from 'node:assert/strict';

const STORY = `script = '''
say "One."
ask "Does n1 run?" now up n1 because "Nobody has crashed it."
say "Two."
'''`;

const LECTURE = `format = 2
[[part]]
title = "Terms"
slide = ["Raft divides time into terms.", "- Each has at most one leader."]
note = "Slowly."
[[part]]
scenario = "mine"
skip_questions = [1]`;

export default function ({ raft, fast }) {
  const { file, parts, warnings } = raft.prepare_lecture(LECTURE, ['', STORY]);
  assert.deepEqual(warnings, []);
  assert.deepEqual([file.part[0].slide.note, file.part[1].skip_questions], ['Slowly.', ['1']]);
  assert.deepEqual(
    parts[0].slide.map(({ text, is_bullet: isBullet }) => [text, isBullet]),
    [
      ['Raft divides time into terms.', false],
      ['Each has at most one leader.', true],
    ],
  );
  assert.deepEqual([parts[1].scene_ids, parts[1].last_asking_scene], [['1', '2'], 0]);

  const question = raft.read_outline(STORY).lines.find(({ kind }) => kind === 'ask');
  assert.equal(question.is_prediction, false);

  for (const { Playground } of [raft, fast]) {
    const run = new Playground({ num_nodes: 3 });
    const graded = run.grade('ask "Does n1 run?" now up n1 because "Nobody has crashed it."');
    assert.deepEqual([graded.because, graded.hides_roles], ['Nobody has crashed it.', false]);
  }
}
