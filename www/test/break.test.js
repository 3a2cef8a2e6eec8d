// Break it: every bug has a rule, and a counterexample is told up to its broken guarantee, also after it was shared.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Session } from '../core/session/session.js';
import { clusterWithout } from '../views/break-it/bug-runs.js';
import { localRunTitle, scenarioOf, seekVerdict, verdictFinder } from '../views/break-it/counterexample.js';
import { listRules, wordedRules } from '../views/break-it/rules.js';
import { smallCluster } from '../views/break-it/search.js';
import { asSentence, brokenTitle } from '../views/break-it/words.js';
import { whereSeen } from '../core/texts/bugs.js';
import { violationValues, wordViolation } from '../core/texts/violations.js';
import * as fast from '../pkg/fast/fast.js';
import { Scenes } from '../views/story/scenes.js';
import { openText, wasm } from './packages.js';
import { isTranslated, needs } from './translated.js';

fast.initSync({ module: readFileSync(new URL('../pkg/fast/fast_bg.wasm', import.meta.url)) });

const rules = listRules(wasm);
const ruleOf = (name) => rules.find((rule) => rule.name === name);

function recorded(rule) {
  const scenario = readFileSync(new URL(`../../src/host/bug_runs/${rule.name}.toml`, import.meta.url), 'utf8');
  return scenarioOf(wasm, { scenario, invariant: rule.breaks }, [rule]);
}

async function open(text) {
  const session = new Session(wasm, { protocol: 'raft' });
  assert.equal(await session.open(text), undefined);
  return session;
}

/** Opens a run as the stage does. */
async function tell(text) {
  const session = await open(text);
  const scenes = new Scenes(session);
  await (session.view.steps === 0 ? scenes.next() : scenes.catchUp());
  const findVerdict = verdictFinder(session);
  if (findVerdict) assert.equal(await scenes.buildScenesUpToVerdict(findVerdict), undefined);
  return { session, scenes };
}

/** The sentences from the first scene to the verdict. */
async function stepThrough(scenes) {
  await scenes.goTo(1);
  const sentences = [scenes.current.sentence];
  while (scenes.number < scenes.total) {
    assert.equal(await scenes.next(), undefined);
    sentences.push(scenes.current.sentence);
  }
  return sentences;
}

test('each bug of each protocol has a rule, and each rule a bug', () => {
  for (const { protocol } of wasm.protocols()) {
    const worded = wordedRules('en')
      .filter((rule) => rule.protocol === protocol)
      .map(({ name }) => name);
    const bugs = wasm.bugs(protocol).map(({ name }) => name);
    assert.deepEqual(worded.sort(), bugs.sort(), 'word the rule in www/views/break-it/texts.js');
  }
  assert.equal(new Set(rules.map(({ rule }) => rule)).size, rules.length);
});

test('the bug of a user’s protocol is listed in its own words', () => {
  const own = { protocols: () => [{ protocol: 'own', title: 'Own' }], bugs: () => [{ name: 'a', label: 'skip a' }] };
  const [{ group, rule }] = listRules(own);
  assert.deepEqual([group, rule], ['Own', 'Do not skip a']);
});

test('a cluster starts without each rule', () => {
  for (const rule of rules) {
    const core = openText(clusterWithout(wasm, [rule], smallCluster(rule.protocol), { isExplored: true }));
    assert.equal(core.bug(), rule.name);
    core.free();
  }
});

test('the recorded run of each bug plays up to the guarantee that the bug breaks', async () => {
  for (const rule of rules) {
    const session = await open(recorded(rule));
    assert.equal(session.scenario.title, `Without “${rule.rule}”`);
    assert.equal(verdictFinder(session)(), undefined, rule.name);
    await seekVerdict(session);
    const verdict = verdictFinder(session)();
    assert.equal(verdict?.title, brokenTitle(rule.breaks), rule.name);
    assert.doesNotMatch(verdict.sentence + verdict.note, /\bnodes?\b|\bc\d|`|with the bug/i, rule.name);
    // The picture of Multi-Paxos names its servers by their roles.
    if (rule.protocol !== 'raft') assert.doesNotMatch(verdict.sentence, /\bn\d|process/, rule.name);
    session.close();
  }
});

test('each violation in a recorded run has a kind, in the view and in the checks', async () => {
  for (const rule of rules.filter(({ breaks }) => breaks !== 'liveness')) {
    const session = await open(recorded(rule));
    await session.travel('scene');
    const violations = [session.view.violation, ...session.invariants().flatMap(({ violation }) => violation ?? [])];
    for (const { kind, values, text } of violations) assert.ok(kind && values, `${rule.name}: ${text}`);
    session.close();
  }
});

test('a violation is translated by its kind, and one without a kind keeps its text', () => {
  const values = { node: 'n1', command: 'get c1', client: 'c2', index: 1, committed: 2 };
  const translated = wordViolation(violationValues({ text: 'English', kind: 'stale-read', values }), 'de');
  if (isTranslated('de', 'violations', 'names')) assert.match(translated, /^n1 beantwortet c1=\? von Client 2 /);
  assert.equal(wordViolation(violationValues({ text: 'n1 counts to 4' }), 'de'), 'n1 counts to 4');
});

test('where a bug was seen is translated, unless it only names products', needs('zh-Hans', 'bugs'), () => {
  assert.equal(whereSeen(ruleOf('commit_old_term'), 'zh-Hans'), '论文的图 8');
  const inEtcd = rules.find((rule) => rule.seen_in === 'etcd');
  assert.equal(whereSeen(inEtcd, 'zh-Hans'), 'etcd');
});

test('a run is stored in English, and its title and verdict are translated for display', async () => {
  const rule = ruleOf('priority_never_decays');
  const session = await open(recorded(rule));
  await seekVerdict(session);
  if (isTranslated('de', 'break-it', 'violations', 'names')) {
    assert.equal(localRunTitle(session, [rule], 'de'), 'Ohne „Nicht ewig auf der Priorität bestehen“');
  }
  assert.equal(localRunTitle(session, [], 'de'), undefined);
  if (isTranslated('de', 'break-it', 'violations', 'names')) {
    assert.equal(verdictFinder(session, 'de')().sentence, 'Kein Server führt, obwohl n3 eine Mehrheit erreicht.');
  }
  session.close();
});

/** A write as the page shows it. */
const WRITE = /\b[xyz]=\d\b/;

/** The guarantees whose violation harms no write, with the reason. */
const WITHOUT_HARMED_WRITE = {
  'election-safety': 'the second election breaks it, before either leader has done anything',
  liveness: 'nothing is lost if the cluster only stands still',
  order: 'a commit index falls, but every entry stays',
  progress: 'a leader’s bookkeeping is wrong, and nothing has been committed on its basis yet',
  'same-outcomes': 'a write that should be refused takes effect, so none is lost',
};

/** The first run that the page's search finds. */
function found(rule) {
  const fuzzer = new fast.Fuzzer({ protocol: rule.protocol, bug: rule.name }, 1);
  while (fuzzer.advance(20_000));
  return scenarioOf(wasm, fuzzer.status().found, [rule]);
}

async function verdictOf(text) {
  const session = await open(text);
  // The end of the script can lie after the violation.
  await session.travel('scene');
  const verdict = verdictFinder(session)();
  session.close();
  return verdict.sentence;
}

test('the verdict of each recorded run names a write, unless its guarantee is not about entries', async () => {
  for (const rule of rules) {
    const text = recorded(rule);
    assert.doesNotMatch(text, /val_|traffic = true/, `${rule.name}: random clients write values such as val_7`);
    const sentence = await verdictOf(text);
    assert.equal(WRITE.test(sentence), !(rule.breaks in WITHOUT_HARMED_WRITE), `${rule.name}: ${sentence}`);
  }
});

test('the search prefers a run that harms a write', async () => {
  // The shortest run of each harms only a no-op, a delete or a membership change.
  const expected = {
    skip_up_to_date: /^n\d leads term \d without x=1, which is committed/,
    no_sessions: /^n\d applies x=1 twice/,
    filter_on_arrival: /^n\d applies x=1 twice/,
    accept_old_term_appends: /^n\d takes .* as committed at index/,
    one_step_swap: /without x=1/,
    late_refusal_confirms_read: /^n\d answers that x has no value, although x=1 was committed/,
  };
  for (const [name, pattern] of Object.entries(expected)) {
    const sentence = await verdictOf(found(ruleOf(name)));
    assert.match(sentence, pattern);
    assert.match(sentence, WRITE);
  }
});

test('a verdict names the entry by its index if no write is lost', async () => {
  const commitNoop = ['isolate n2', 'timeout n1', 'settle', 'heal'];
  const script = [...commitNoop, 'timeout n2', 'timeout n2', 'settle', 'expect violation leader-completeness'];
  const text = `num_nodes = 3\nbug = "skip_up_to_date"\nscript = '''\n${script.join('\n')}\n'''`;
  assert.equal(await verdictOf(text), 'n2 leads term 2 without entry 1, which is committed.');
});

test('a run that the search finds ends at its verdict, although its script goes on', async () => {
  const text = found(ruleOf('skip_up_to_date'));
  const { session, scenes } = await tell(text);
  assert.equal(scenes.number, 1);
  await stepThrough(scenes);
  assert.equal(scenes.current.ending, 'broken');
  const { title, sentence, note, violation } = scenes.current.verdict;
  assert.equal(title, '“Leader completeness” is broken');
  assert.match(sentence, /^n\d leads term \d without x=1/);
  assert.equal(note, 'Raft guarantees that all later leaders have every committed entry.');
  assert.ok(session.view.steps < session.view.timeline.end_steps);

  const inLab = await open(text);
  assert.equal((await seekVerdict(inLab)).status, 'done');
  assert.equal(inLab.view.steps, violation.steps);
});

test('the last scene marks who breaks its guarantee, and not who has broken another one before', async () => {
  const { session, scenes } = await tell(recorded(ruleOf('commit_old_term')));
  await scenes.goTo(scenes.total);
  const { frames, sentence } = scenes.current;
  const marked = frames.at(-1).nodes.filter(({ isBroken }) => isBroken);
  assert.deepEqual(
    marked.map(({ id }) => id),
    [sentence.split(' ')[0]],
  );
  assert.notEqual(session.view.violation.claims[0].node, marked[0].id);
});

test('a shared counterexample opens at its scene, and has all the others', async () => {
  // The first breaks another guarantee on the way. The second has more steps than the stage retells of other runs.
  for (const name of ['forget_vote', 'priority_never_decays']) {
    const { session, scenes } = await tell(recorded(ruleOf(name)));
    const sentences = await stepThrough(scenes);
    for (const number of [3, sentences.length]) {
      await scenes.goTo(number);
      const shared = await tell(session.script());
      assert.equal(shared.scenes.number, number, name);
      assert.deepEqual(await stepThrough(shared.scenes), sentences, name);
    }
  }
});

test('a run that was shared after its verdict opens there', async () => {
  const { session, scenes } = await tell(recorded(ruleOf('skip_up_to_date')));
  await scenes.goTo(scenes.total + 2);
  const shared = await tell(session.script());
  assert.deepEqual([shared.session.view.steps, shared.scenes.total], [session.view.steps, scenes.total]);
});

test('a run that the visitor has changed before its end gets no verdict', async () => {
  for (const name of ['skip_up_to_date', 'priority_never_decays']) {
    const { session, scenes } = await tell(recorded(ruleOf(name)));
    await scenes.goTo(2);
    assert.equal(session.apply('set bug none'), undefined);
    await scenes.catchUp();
    assert.equal(scenes.total, undefined);
    const shared = await tell(session.script());
    assert.deepEqual([shared.scenes.total, shared.session.view.steps], [undefined, session.view.steps], name);
  }
});

test('a sentence of the simulation gets the names of the page', () => {
  assert.equal(
    asSentence('n1 answers `get a` of c2, as another node did'),
    'n1 answers a=? of client 2, as another server did.',
  );
  assert.equal(asSentence('c1 has no answer'), 'Client 1 has no answer.');
});
