// A run with an injected bug shows the wrong act before its damage, and no sentence runs ahead of its picture.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { englishCaption } from '../views/story/words.js';
import { narrationTexts } from '../core/texts/narration.js';
import { assertWorded, openNarrated } from './narrated.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { contradictions } from './stories.js';

const folder = new URL('../../src/host/bug_runs/', import.meta.url);
const isCause = ({ event }) => event.kind.startsWith('bug-');

async function tell({ name, text }, maxScenes) {
  const { session, scenes } = await openNarrated(text, maxScenes);
  const told = { name, scenes: [...scenes.earlier, scenes.current], violation: session.view.violation };
  session.close();
  return told;
}

const bugRuns = [];
for (const name of readdirSync(folder))
  bugRuns.push(await tell({ name, text: readFileSync(new URL(name, folder), 'utf8') }));

test('every injected bug has a scene for its wrong act, no later than the first broken guarantee', () => {
  for (const { name, scenes, violation } of bugRuns) {
    const causes = scenes.filter(isCause);
    assert.ok(causes.length > 0, name);
    causes.forEach(assertWorded);
    const [{ frames, cue, sentence }] = causes;
    // A cluster that only makes no progress has no violation.
    assert.ok(frames[cue].step <= (violation?.steps ?? Infinity), `${name}: ${sentence}`);
  }
});

test('the causes do not drown the story', () => {
  for (const { name, scenes } of bugRuns)
    assert.ok(scenes.filter(isCause).length <= Math.max(3, scenes.length / 2), name);
});

test('each wrong act that a protocol reports has words in both languages', () => {
  const source = new URL('../../src/', import.meta.url);
  const files = readdirSync(source, { recursive: true }).filter((file) => /^(raft|protocols).*\.rs$/.test(file));
  const code = files.map((file) => readFileSync(new URL(file, source), 'utf8')).join('');
  const reported = new Set(code.match(/(?<=")bug-[a-z-]+(?=")/g));
  const worded = Object.keys(narrationTexts('en')).filter((kind) => kind.startsWith('bug-'));
  assert.deepEqual(worded.sort(), [...reported].sort());
  const values = { other: 'n2', term: 2, index: 3, verb: 'put', key: 'x', value: '1' };
  for (const kind of worded) assertWorded(englishCaption({ kind, who: 'n1', values, text: '' }, { nodes: [] }));
});

test('by hand, a wrong vote is told once, and then the write that it loses', async () => {
  const script = 'timeout n1\nsettle\ncrash n5\nput c1 x 1 to n1\nsettle\ncrash n1\nrestart n5';
  const play = async (settings) => {
    const { act, playOn } = await openNarrated(`num_nodes = 5\n${settings}\nscript = '''\n${script}\n'''`);
    await act('timeout n5');
    return playOn();
  };
  const [vote, loss, ...rest] = await play('bug = "skip_up_to_date"');
  assert.match(vote.sentence, /^Bug: n\d votes for n5, whose log is shorter than its own\. It must refuse\.$/);
  assert.equal(loss.sentence, 'A guarantee is broken: n5 leads term 2 without the committed x=1.');
  assert.deepEqual(rest, []);
  assert.ok(!(await play('')).some(isCause));
});

test('a bug that has changed nothing yet gets no scene', async () => {
  const bugs = ['skip_up_to_date', 'always_truncate', 'ack_before_fsync', 'no_sessions', 'commit_old_term'];
  for (const bug of [...bugs, 'commit_stops_at_old_term', 'filter_on_arrival']) {
    const script = 'timeout n1\nsettle\nput c1 x 1 to n1\nsettle';
    const { scenes } = await tell({ text: `num_nodes = 3\nbug = "${bug}"\nscript = '''\n${script}\n'''` });
    assert.ok(!scenes.some(isCause), bug);
  }
});

test('a sentence appears only with the frame that makes it true, and what stands until then is true, too', async () => {
  const unnarrated = shippedScenarios.filter(({ text }) => /^script/m.test(text) && !/^say |^goal /m.test(text));
  const runs = [...bugRuns];
  for (const scenario of unnarrated) runs.push(await tell(scenario, 15));
  const found = [];
  for (const { name, scenes } of runs) {
    for (const scene of scenes) {
      const { frames, cue = 0 } = scene;
      const check = ({ sentence }, index) =>
        found.push(...contradictions({ sentence, frames: [frames[index]] }).map((text) => `${name}: ${text}`));
      check(scene, cue);
      if (scene.meanwhile) for (let index = 0; index < cue; index += 1) check(scene.meanwhile, index);
    }
  }
  assert.deepEqual(found, []);
});
