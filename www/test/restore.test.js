// A session that is saved and restored at random points behaves like its twin that never was.
//
// Both take the same random actions, and after each one they must show the same. `SEEDS=500` tries more of them,
// and `FIRST_SEED` says where to begin.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { deserialize, serialize } from '../core/session/saved-session.js';
import { withOpeningScene } from '../core/session/typed-logs.js';
import { scenarioOf, verdictFinder } from '../views/break-it/counterexample.js';
import { listRules } from '../views/break-it/rules.js';
import { appsOnScreen } from '../views/lab/model/compared-apps.js';
import { Comparison } from '../views/lab/model/comparison.js';
import { handOverToClock, handOverToStage } from '../views/lab/model/hand-over.js';
import { knownTotal } from '../views/story/buttons.js';
import { wasm } from './packages.js';
import { openInNewPage, openPage, settle } from './saved-page.js';
import { seededPicker } from './seeded-picker.js';
import { textOf } from './stories.js';

const SEEDS = Number(process.env.SEEDS ?? 4);
const FIRST_SEED = Number(process.env.FIRST_SEED ?? 1);
const ACTIONS = 30;

const open = async ({ app }, text, story) => assert.ok(await app.open('open', text, { isPaused: true, story }));

/** A fault or a request in one of the clusters. It may be impossible at the moment. */
function act({ app: first }, pick) {
  const app = pick(appsOnScreen(first));
  first.playhead?.alignSession();
  const { nodes, messages, steps } = app.session.view;
  const node = pick(nodes).id;
  const choices = [[`crash ${node}`], [`restart ${node}`], [`timeout ${node}`], [`isolate ${node}`], ['crash leader']];
  choices.push(
    [`put c1 k${steps} 1`],
    [`drop ${pick(messages)?.id}`],
    nodes.map(({ id }) => `loss c1--${id} 100%`),
  );
  app.apply('caption', ...pick(choices));
}

const pickBranch = ({ session }, pick) => pick(session.branches()).id;
const pickTime = ({ session }, pick) => session.view.timeline.end * pick([0, 0.3, 0.6, 0.9, 1]);

const ANYWHERE = [
  act,
  act,
  act,
  ({ app }) => app.run('undo'),
  ({ app }) => app.run('undo'),
  ({ app }) => app.run('redo'),
  ({ app }) => app.run('recover-all'),
  (page, pick) => page.app.switchBranch(pickBranch(page, pick)),
  (page, pick) => page.session[pick(['renameBranch', 'deleteBranch'])](pickBranch(page, pick), 'Zürich'),
  (page, pick) => page.app.seekTime(pickTime(page, pick)),
];
const next = ({ stage }) => stage.navigation.step(1);
const ON_STAGE = [
  ...ANYWHERE,
  ...Array(4).fill(next),
  ...Array(3).fill(({ stage }) => stage.navigation.stepEvent(1)),
  ({ stage }) => stage.navigation.stepEvent(-1),
  ({ stage }) => stage.navigation.back(),
];
const IN_RING = [
  ...ANYWHERE,
  ...Array(4).fill(({ app, session }, pick) => app.seekTime(session.view.now + pick([3_000, 80_000, 400_000]))),
  ({ app }) => app.player.nextEvent(),
  ({ app }) => app.player.previousEvent(),
];
function switchPicture({ app, stage }) {
  const showStage = (isVisible) => {
    app.playhead?.alignSession();
    stage.setVisible(isVisible);
  };
  return (stage.isVisible ? handOverToClock : handOverToStage)(app, { stage, showStage });
}

/** How each kind of session begins, what else the user does in it, and the seeds that have found a fault. */
const KINDS = {
  stories: {
    begin(page, pick) {
      const story = pick(['partition', 'leader_crash', 'figure_8_overwritten', 'paxos_round', 'task_election']);
      return open(page, textOf(story), story);
    },
  },
  'stories in the Lab': {
    begin: (page, pick) => open(page, textOf(pick(['election', 'retry_twice', 'pre_vote', 'lossy_network']))),
    more: [switchPicture, switchPicture],
    seeds: [133],
  },
  'the Lab': {
    begin: ({ app }, pick) => app.start({ protocol: pick(['raft', 'raft', 'viewstamped']), seed: pick([1, 2, 3]) }),
    more: [switchPicture, switchPicture],
  },
  comparisons: {
    async begin({ app, stage }, pick) {
      stage.setVisible(false);
      await app.start({ protocol: pick(['raft', 'single_server']), seed: pick([1, 2, 3]) });
      Comparison.start(app, pick([['multi_paxos'], ['multi_paxos', 'viewstamped']]));
    },
  },
  'typed logs': {
    begin: (page) => open(page, withOpeningScene(wasm, wasm.read_logs('1 1 2 4\n1 1 2\n1 1 3 3').scenario)),
    more: [switchPicture],
  },
  'Break it': {
    async begin(page, pick) {
      const bug = pick(['skip_up_to_date', 'half_quorum']);
      const { breaks: invariant } = listRules(wasm).find(({ name }) => name === bug);
      const scenario = readFileSync(new URL(`../../src/host/bug_runs/${bug}.toml`, import.meta.url), 'utf8');
      await open(page, scenarioOf(wasm, { scenario, invariant }, []));
      await settle(page);
      await page.stage.buildScenesUpToVerdict(verdictFinder(page.session), { isFinished: true });
    },
  },
};

/** What the user sees, or can find out. */
function observe({ app, session, scenes, stage }) {
  const { undo, redo, end_steps: endSteps } = session.view.timeline;
  const onStage = stage.isVisible && {
    scene: [scenes.number, knownTotal(scenes)],
    // A caption gets a number if it repeats the one that was on screen before it.
    caption: stage.sentence.replace(/ \(event \d+\)$/, ''),
    verdict: scenes.current?.verdict?.title,
    step: stage.frame.step,
  };
  return {
    hashes: app.player.allSessions.map(({ view }) => view.hash),
    now: app.player.now,
    story: session.origin.story,
    script: session.scriptPosition,
    branches: session.branches(),
    undo: { canUndo: app.canUndo, step: undo, redo, endSteps },
    onStage,
  };
}

async function reload(t, page) {
  const saved = deserialize(serialize(page.whole.save()));
  const reloaded = await openPage(t, { isOnStage: page.stage.isVisible });
  assert.equal((await reloaded.whole.restore(saved)).status, 'done');
  await settle(reloaded);
  return reloaded;
}

const openFile = (t, { whole, stage }) => openInNewPage(t, whole.writeFile().text, { isOnStage: stage.isVisible });

/** Pauses once the picture shows all that has happened. The stage's own speed is not part of this test. */
async function comeToRest(page) {
  await settle(page);
  const { stage } = page;
  if (!stage.isVisible) return;
  if (!stage.playState.isFrozen) stage.finishMotion();
  stage.playback.pauseNow();
  await settle(page);
}

/** Yields what the user sees after each action. `replace` may put another page in the place of that one. */
async function* use(t, { begin, more = [] }, seed, replace) {
  const pick = seededPicker(seed);
  let page = await openPage(t);
  await begin(page, pick);
  await comeToRest(page);
  for (let count = 0; count < ACTIONS; count += 1) {
    const action = pick([...(page.stage.isVisible ? ON_STAGE : IN_RING), ...more]);
    await action(page, pick);
    await comeToRest(page);
    page = await replace(page);
    assert.equal(page.session.failure, undefined);
    yield { action: `${count}: ${action}`, ...observe(page) };
  }
}

for (const [name, kind] of Object.entries(KINDS)) {
  test(`${name}: a restored session behaves like its twin`, async (t) => {
    const usualSeeds = Array.from({ length: SEEDS }, (_, at) => FIRST_SEED + at);
    for (const seed of [...usualSeeds, ...(kind.seeds ?? [])]) {
      const twin = await Array.fromAsync(use(t, kind, seed, (page) => page));
      const pick = seededPicker(1000 + seed);
      const keep = (_, page) => page;
      const restoreSometimes = (page) => pick([keep, keep, keep, reload, openFile])(t, page);
      let count = 0;
      for await (const seen of use(t, kind, seed, restoreSometimes)) {
        assert.deepEqual({ seed, ...seen }, { seed, ...twin[count] });
        count += 1;
      }
    }
  });
}
