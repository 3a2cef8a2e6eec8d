// "Why?": the question that fits a moment, when it is answered, the words of its answers, and the rule that fired last.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { explain } from '../core/session/explain.js';
import { wordAnswer } from '../views/why/answer.js';
import { Inquiry } from '../views/why/inquiry.js';
import { labelOfSubject, questionsAt } from '../views/why/questions.js';
import { lastReport } from '../views/why/stage-rules.js';
import { whyTexts } from '../views/why/texts/why.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { pageNames } from '../core/texts/names.js';
import { openNarrated } from './narrated.js';
import { openStage, textOf } from './stories.js';
import { ANSWERS, isTranslated } from './translated.js';

async function openAt(story, scene) {
  const stage = await openStage(textOf(story));
  await stage.move(() => stage.scenes.goTo(scene));
  return stage;
}

/** Elapses as soon as it starts. answer-delay.test.js tests the real delay. */
class InstantDelay {
  hasElapsed = false;
  start() {
    this.hasElapsed = true;
  }
  cancel() {
    this.hasElapsed = false;
  }
}

/** What the panel shows after an update: the label of its question, and the subject and the words of its answer. */
function read(inquiry) {
  inquiry.notice();
  inquiry.update(new InstantDelay());
  if (inquiry.isWaiting) return undefined;
  const { question, offered, answer, worded } = inquiry.reply;
  const { label } = offered.find((each) => each.question === question);
  return { label, subject: answer.subject.kind, reasons: worded.reasons.map(({ text }) => text) };
}

const readFresh = ({ app }) => read(new Inquiry(app, ENGLISH));

test('only Raft offers the question who can become leader, and never first', async () => {
  const labelsAt = async (story) => {
    const inquiry = new Inquiry((await openAt(story, 1)).app, ENGLISH);
    read(inquiry);
    return inquiry.reply.offered.map(({ label }) => label);
  };
  assert.ok((await labelsAt('figure_7')).indexOf('Who can become leader?') > 0);
  assert.ok(!(await labelsAt('paxos_round')).includes('Who can become leader?'));
});

test('the first question fits the scene', async () => {
  const expected = {
    replication: {
      1: 'Why does n1 lead?',
      2: 'Why is client 1 waiting?',
      3: 'Is x=7 (n1’s entry 1) safe?',
      6: 'Why is x=7 (entry 1) committed?',
      8: 'Why is there no leader?',
    },
    figure_8_overwritten: {
      4: 'Is y=2 (n1’s entry 2) safe?',
      5: 'Why does n5 lead?',
      9: 'Is y=2 (n1’s entry 2) safe?',
    },
    election_restriction: { 5: 'What did n2 refuse, and why?' },
    any_log_wins: { 4: 'Why is the guarantee broken?' },
  };
  for (const [story, labels] of Object.entries(expected)) {
    const stage = await openAt(story, 1);
    for (const [scene, label] of Object.entries(labels)) {
      await stage.move(() => stage.scenes.goTo(Number(scene)));
      assert.equal(readFresh(stage).label, label, `${story}, scene ${scene}`);
    }
  }
});

/** A calm cluster of five, with its leader and its followers. */
async function openCalm() {
  const stage = await openStage('num_nodes = 5\ntraffic = false');
  await stage.letTimeRun();
  const idsOf = (role) => stage.session.view.nodes.filter(({ node }) => node.role === role).map(({ id }) => id);
  return { ...stage, leader: idsOf('leader')[0], followers: idsOf('follower') };
}

test('after a leader has crashed with a write, it asks about that entry and not about the retry', async () => {
  const verdicts = new Set();
  for (let kept = 0; kept < 4; kept += 1) {
    const stage = await openCalm();
    const { session, leader, followers } = stage;
    const index = session.view.last_slot + 1;
    session.apply(`put c1 a 4 to ${leader}`);
    while (session.view.last_slot < index) await session.travel('event');
    const lost = session.view.messages.filter(({ from, to }) => from === leader && to !== followers[kept]);
    for (const { id } of lost) session.apply(`drop ${id}`);
    session.apply(`crash ${leader}`);
    assert.equal(readFresh(stage).label, `Is a=4 (${leader}’s entry ${index}) safe?`);

    await session.seekTime(session.view.now + 3_000_000);
    assert.equal(session.view.clients[0].last.ok, true);
    const original = session.view.nodes.find(({ id }) => id === leader).node.slots.at(-1);
    const { label, subject } = readFresh(stage);
    if (original.committed) assert.equal(label, `Why is a=4 (entry ${index}) committed?`);
    else assert.equal(label, `Did a=4 (${leader}’s entry ${index}) survive?`);
    assert.equal(subject, original.committed ? 'committed' : 'overwritten');
    verdicts.add(original.committed);
  }
  assert.equal(verdicts.size, 2, 'both outcomes occur');
});

test('a client that waits in vain is the topic, whatever it retries', async () => {
  const crashed = await openCalm();
  for (const id of crashed.followers.slice(1)) crashed.session.apply(`crash ${id}`);
  await crashed.act(`put c1 a 4 to ${crashed.leader}`);
  assert.equal(readFresh(crashed).label, 'Why is client 1 waiting?');

  const split = await openCalm();
  split.session.apply('partition n1 n2 | n3 n4 | n5');
  split.session.apply(`put c1 a 4 to ${split.leader}`);
  await split.session.seekTime(split.session.view.now + 2_000_000);
  assert.equal(readFresh(split).label, 'Why is client 1 waiting?');
});

test('the reader’s question stays while it makes sense, and that of a selection only for its moment', async () => {
  const { app, scenes, move } = await openAt('replication', 3);
  const inquiry = new Inquiry(app, ENGLISH);
  const labelAt = async (scene) => {
    await move(() => scenes.goTo(scene));
    return read(inquiry).label;
  };
  read(inquiry);
  inquiry.choose('entry n2 1');
  assert.equal(await labelAt(8), 'Why is x=7 (n2’s entry 1) committed?');
  assert.equal(await labelAt(2), 'Why is client 1 waiting?');
  app.select({ kind: 'node', id: 'n2' });
  assert.equal(read(inquiry).label, 'Why is n2 in this state?');
  assert.equal(await labelAt(3), 'Is x=7 (n1’s entry 1) safe?');
});

test('it answers about the step on screen, and never ahead of the picture', async () => {
  const { app, session, scenes } = await openAt('replication', 5);
  const { frames } = scenes.current;
  const stage = { scenes, isVisible: true, playback: { isRunning: true }, frame: frames[0] };
  const inquiry = new Inquiry(app, ENGLISH, stage);
  assert.equal(read(inquiry), undefined);

  stage.playback.isRunning = false;
  await session.seekStep(frames[0].step);
  assert.equal(read(inquiry).subject, 'uncommitted');

  stage.playback.isRunning = true;
  await session.seekStep(frames.at(-1).step);
  assert.equal(read(inquiry).subject, 'uncommitted');
  stage.frame = frames.at(-1);
  assert.equal(read(inquiry).subject, 'committed');
});

test('the answer stays while the reader looks at one of its events, and follows any other move', async () => {
  const { app, session } = await openAt('replication', 5);
  const inquiry = new Inquiry(app, ENGLISH);
  const before = read(inquiry);
  const { steps } = inquiry.reply.worded.causes[0].link;
  await inquiry.visit(steps);
  assert.deepEqual([read(inquiry), inquiry.isOutdated, session.view.steps], [before, true, steps]);
  await session.seekStep(steps + 1);
  assert.equal(read(inquiry).subject, 'uncommitted');
});

test('the events of an answer are all listed and translated, even after the session has forgotten them', async () => {
  const { session, leader } = await openCalm();
  session.apply(`crash ${leader}`);
  await session.seekTime(session.view.now + 5_000_000);
  // After a travel back, the session has only the latest events.
  await session.seekStep(session.view.steps - 1);
  const answer = explain(session, 'leader');
  assert.ok(answer.chain[0].event_numbers[1] < session.events[0].number);
  const { causes } = wordAnswer(answer, session, await loadLanguage('de'));
  assert.equal(causes.length, answer.chain.length);
  if (isTranslated('de', ...ANSWERS)) assert.equal(causes[0].text, `Der Leader ${leader} stürzt ab.`);
});

const WRITE = 'put c1 a 4 to n3; when last n3 = 2';
const SPLIT = 'crash n3; timeout n1; timeout n5; deliver n1->n2 RequestVote';

// The script follows the election of n3 and a first write. The visitor then acts, and the consequences play.
for (const [caption, subject, label, script, action, settings = ''] of [
  ['split-vote', 'split-vote', 'Why are the votes split?', SPLIT, 'deliver n5->n4 RequestVote'],
  ['cannot-commit', 'cannot-commit', 'Why can’t n3 commit?', 'crash n1; crash n2; crash n4', 'put c1 a 4 to n3'],
  ['two-lead', 'two-leaders', 'Why are there two leaders?', '', 'partition n1 n3 | n2 n4 n5'],
  ['write-removed', 'overwritten', 'Why did n3 discard entry 2?', `isolate n3; ${WRITE}; at 1500ms`, 'heal'],
  ['write-lost', 'overwritten', undefined, 'isolate n3', 'put c1 a 4 to n3'],
  ['uncommitted-on-majority', 'uncommitted', undefined, `${WRITE}; when last n1 = 2; crash n3`, 'timeout n1'],
  ['log-repaired', 'caught-up', 'How did n1 catch up?', `crash n1; ${WRITE}; at 500ms`, 'restart n1'],
  [
    'late-copy',
    'late-copy',
    'Why did n1 keep its entries?',
    `${WRITE}; duplicate n3->n1; delay n3->n1 200ms`,
    'put c2 b 5 to n3',
  ],
  ['retry-skipped', 'retry-skipped', 'Why was the retry skipped?', `${WRITE}; when committed 2`, 'drop n3->c1 answer'],
  ['election-started', 'campaigning', 'Why is n1 trying to lead?', '', 'isolate n1'],
  ['pre-vote-kept-term', 'pre-vote', 'Why did n1 keep its term?', 'isolate n1; at 1s', 'heal', 'pre_vote = true'],
]) {
  test(`the first question explains the caption on screen: ${caption}`, async () => {
    const lines = `timeout n3; settle; put c1 x 1 to n3; settle; at 200ms; ${script}`.replaceAll('; ', '\n');
    const cluster = `num_nodes = 5\nnum_clients = 2\nnoop = false\ntraffic = false\n${settings}`;
    const { session, scenes, act, playOn } = await openNarrated(`${cluster}\nscript = '''\n${lines}\n'''`);
    await act(action);
    await playOn(caption);
    const { event } = scenes.current;
    assert.equal(event.kind, caption);

    const [question] = questionsAt(session.view, session.events, undefined, event);
    const answer = explain(session, question);
    assert.deepEqual([answer.subject.kind, labelOfSubject(answer, session.view, whyTexts('en'))], [subject, label]);
  });
}

test('each question has an answer with the names of the page, in English and in German', async () => {
  const german = await loadLanguage('de');
  const linesOf = ({ reasons, causes }) => [...reasons, ...causes].map(({ text }) => text);
  const moments = { partition: 6, figure_8_overwritten: 4, any_log_wins: 99, election: 2, log_repair: 4 };
  for (const [story, scene] of [...Object.entries(moments), ['election_restriction', 5]]) {
    const { session } = await openAt(story, scene);
    for (const question of questionsAt(session.view, session.events, { kind: 'node', id: 'n2' })) {
      const answer = explain(session, question);
      const [english, translated] = [ENGLISH, german].map((language) => linesOf(wordAnswer(answer, session, language)));
      assert.ok(english.length > 0);
      assert.doesNotMatch([...english, ...translated].join('\n'), /\bnodes?\b|\bc\d|\bput \S+ \d|undefined/i);
      const untranslated = translated.filter((line) => english.includes(line));
      if (isTranslated('de', ...ANSWERS)) assert.deepEqual(untranslated, []);
    }
  }
});

test('the names of the page leave the keys and values of a user alone', () => {
  const rename = (text) => pageNames(text, ENGLISH);
  assert.equal(rename('c2 sends `put node c1` to another node'), 'client 2 sends node=c1 to another server');
  assert.equal(rename('Nodes answer `get c1`'), 'Servers answer c1=?');
  assert.equal(rename('n1 applies entry 1: PUT "x" = "1" -> OK'), 'n1 applies entry 1: x=1 → OK');
});

test('the rule that fired last outlasts scenes in which none fires', async () => {
  const { scenes } = await openAt('figure_8_overwritten', 4);
  assert.match(scenes.current.sentence, /n1 crashes and restarts/);
  const report = lastReport([...scenes.earlier, scenes.current]);
  assert.deepEqual([report.node, report.records.append.length], ['n2', 1]);
});
