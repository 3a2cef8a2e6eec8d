// Every shipped task can be solved with the menus and buttons of the stage, without a press of Next.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stageMenuOf } from '../core/session/menus.js';
import { suggestChanges } from '../views/story/suggestions.js';
import { Task } from '../views/story/task.js';
import { ENGLISH } from '../core/texts/languages.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { contradictions, openStage, textOf } from './stories.js';

const RUN = ENGLISH.texts.time.run;

/** What the hints tell a reader: an entry in the menu of a node, or a button. */
const MOVES = {
  task_one_server: ['n1: Restart'],
  task_majority: ['n1: Crash', 'n4: Crash', 'n5: Crash', 'Write a value'],
  task_election: ['n5: Fire election timer'],
  task_split_vote: ['n1: Fire election timer', 'n2: Fire election timer'],
  task_copy_log: ['n3: Restart'],
  task_commit: ['n3: Isolate', 'Write a value'],
  task_no_majority: ['n3: Restart'],
  task_who_may_win: ['n2: Fire election timer'],
  task_log_repair: ['Heal the network'],
  task_two_leaders: ['Split the network'],
  task_figure_8: ['n1: Crash', 'n5: Fire election timer', RUN],
  task_retry: ['n2: Crash', 'n3: Crash', 'Write a value', 'n2: Restart'],
  task_snapshot: ['n3: Crash', 'Write a value', 'n1: Take a snapshot', 'n3: Restart'],
  task_members: ['n3: Remove it', 'n4: Make it a voter', 'n1: Crash'],
  task_paxos: ['n1: Crash'],
  task_exam: ['n5: Reconnect', 'n5: Fire election timer'],
};

function perform({ app, scenes, act, letTimeRun }, move) {
  if (move === RUN) {
    assert.equal(scenes.current.ending, 'held');
    return letTimeRun();
  }
  const [id, label] = move.split(': ');
  if (!label)
    return act(() =>
      suggestChanges(scenes.current.frames.at(-1), ENGLISH)
        .find((each) => each.label === move)
        .change(scenes),
    );
  const thing = { kind: 'node', id };
  const action = stageMenuOf(app, thing).find((each) => each.label === label && !each.form);
  return act(() => app.runAction(thing, action));
}

const tasks = shippedScenarios.filter(({ text }) => /^goal /m.test(text));

for (const { name, text } of tasks) {
  test(`${name} can be solved on the stage, and shows its solution`, async () => {
    const stage = await openStage(text);
    const { session, scenes, source, move } = stage;
    for (const each of MOVES[name]) {
      assert.notEqual(session.goal().missing, undefined, `it is solved before “${each}”`);
      await perform(stage, each);
    }
    assert.deepEqual([session.goal().missing, scenes.current.ending], [undefined, 'solved']);

    assert.equal(session.restartGoal(true), undefined);
    await source.whenReady();
    const told = [scenes.current.sentence];
    while (!scenes.isOver || told.length === 1) {
      await move(() => scenes.next());
      assert.deepEqual(contradictions(scenes.current), []);
      told.push(scenes.current.sentence);
    }
    assert.deepEqual(
      told,
      [...text.matchAll(/^say "(.*)"$/gm)].map(([, sentence]) => sentence),
    );
    assert.equal(session.goal().missing, undefined);
  });
}

test('of the admin commands, the stage offers only those that the script uses', async () => {
  const commandsOf = async (last) => {
    const { app } = await openStage(`script = '''\ntimeout n1\nsettle\nsay "n1 leads."\nsay "Then."\n${last}\n'''`);
    const actions = stageMenuOf(app, { kind: 'node', id: 'n2' });
    return actions.filter(({ isForExperts }) => isForExperts).map(({ step }) => step);
  };
  assert.deepEqual(await commandsOf('crash n3'), []);
  assert.deepEqual(await commandsOf('tell n1 remove n3'), ['tell n1 remove n2']);
});

test('a task offers no button that it forbids, and says what to do when a limit is spent', async () => {
  const open = async (name) => {
    const stage = await openStage(textOf(name));
    const task = new Task(stage.scenes, { language: ENGLISH, isSettled: true }, {});
    task.update();
    return { ...stage, task };
  };
  const paxos = await open('task_paxos');
  assert.deepEqual(suggestChanges(paxos.scenes.current.frames.at(-1), ENGLISH, { allows: paxos.task.allows }), []);

  const { task, act } = await open('task_snapshot');
  assert.doesNotMatch(JSON.stringify(task.title), /Stuck/);
  await act('tell n1 compact');
  task.update();
  assert.match(JSON.stringify(task.title), /snapshots: 1 of 1.*Stuck\? Undo/);
});
