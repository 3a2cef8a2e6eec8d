import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findLastKey } from '../core/model/selectors.js';
import { VIEWPORTS, overlaps } from '../views/lab/ring/geometry.js';
import { findNeighbor } from '../views/lab/ring/ring.js';
import { FADE_TIME, buildScene, computePoses } from '../views/lab/ring/scene.js';
import { client, message, node, paxosVocabulary, samples, view, vocabulary } from './sample-views.js';

/** @typedef {import('../views/lab/ring/scene.js').RingScene} RingScene */
/** @typedef {import('../views/lab/ring/scene.js').Figure} Figure */

/**
 * @param {any} shown
 * @param {any} [options]
 */
const sceneOf = (shown, options) =>
  buildScene(shown, { viewport: VIEWPORTS.wide, tag: 'en', vocabulary: /** @type {any} */ (vocabulary), ...options });
/**
 * @param {Figure[]} figures
 * @param {string} name
 */
const keysWithClass = (figures, name) =>
  figures.filter(({ classes }) => classes.split(' ').includes(name)).map(({ key }) => key);
/**
 * @param {RingScene} scene
 * @param {string} key
 */
function find(scene, key) {
  const figures = [scene.nodes, scene.messages, scene.clients, scene.links].flat();
  return /** @type {Figure} */ (figures.find((figure) => figure.key === key));
}
/** @param {Figure} figure */
const textsOf = (figure) => figure.draw().flatMap(([, , text]) => text ?? []);
/**
 * The classes of the elements that match.
 *
 * @param {Figure} figure
 * @param {RegExp} pattern
 */
const partsOf = (figure, pattern) =>
  figure.draw().flatMap(([, attributes]) => (pattern.test(String(attributes.class)) ? attributes.class : []));
/**
 * @param {Figure} figure
 * @param {string} name
 */
const hasPart = (figure, name) => partsOf(figure, new RegExp(`^${name}$`)).length > 0;

test('each sample has a scene in each viewport, with unique keys and valid numbers', () => {
  for (const [name, sample] of Object.entries(samples)) {
    for (const viewport of Object.values(VIEWPORTS)) {
      const scene = sceneOf(sample, { viewport, vocabulary: name === 'paxos' ? paxosVocabulary : vocabulary });
      const { partitions, memberSets, links, cuts, nodes, clients, messages } = scene;
      const figures = [partitions, memberSets, links, cuts, nodes, clients, messages].flat();
      assert.equal(new Set(figures.map(({ key }) => key)).size, figures.length, name);
      const numbers = JSON.stringify([figures.map((figure) => figure.draw()), computePoses(scene, sample.now, false)]);
      assert.doesNotMatch(numbers, /NaN|null/);
      for (const figure of figures.filter(({ thing }) => thing)) assert.notEqual(figure.label, '');
    }
  }
});

test('a quiet cluster has one crown, and the replies of the stage', () => {
  const scene = sceneOf(samples.quiet);
  assert.deepEqual(keysWithClass(scene.nodes, 'crown'), ['node n1']);
  assert.ok(hasPart(find(scene, 'node n1'), 'crown leader'));
  assert.ok(scene.messages.some((figure) => hasPart(figure, 'answer-disc')));
  assert.deepEqual(textsOf(find(scene, 'node n2')), ['n2', 'term 1', 'a=val_7', 'follower ✓n1']);
  assert.equal(scene.timers.length, 4, 'the leader has no election timer');
});

test('in every viewport, a value stands with its key', () => {
  for (const viewport of Object.values(VIEWPORTS)) {
    assert.match(textsOf(find(sceneOf(samples.quiet, { viewport }), 'node n2'))[2], /^a=/);
  }
});

test('a node shows the value of the last key', () => {
  assert.equal(findLastKey(samples.quiet), 'a', 'its answer came after the newest request was sent');
  const answered = view({ ...samples.quiet, clients: [client('c2', { last: samples.quiet.clients[1].last })] });
  assert.ok(textsOf(find(sceneOf(answered), 'node n3')).includes('a=val_7'));
  assert.equal(findLastKey(view()), undefined);
});

test('a candidate has a mark for each vote', () => {
  const candidate = find(sceneOf(samples.voting), 'node n3');
  const marks = partsOf(candidate, /^(yes|no|open)$/);
  assert.deepEqual(marks, ['yes', 'yes', 'open', 'open', 'no']);
  assert.ok(textsOf(candidate).includes('needs 3'));
  assert.match(candidate.classes, /\bseeking\b.*\bepoch-2\b/);
});

test('partitions are shaded, and cuts between them are thin', () => {
  const scene = sceneOf(samples.partitioned);
  assert.deepEqual(
    scene.partitions.map(({ label }) => label),
    ['n1, n2 can reach only each other', 'n3, n4, n5 can reach only each other'],
  );
  assert.equal(scene.cuts.length, 7);
  assert.equal(keysWithClass(scene.cuts, 'between').length, 6);
});

test('crashed, paused and isolated nodes differ in text and shape', () => {
  const scene = sceneOf(samples.faulty);
  const [crashed, paused, isolated] = ['n2', 'n3', 'n4'].map((id) => find(scene, `node ${id}`));
  assert.ok(/\bcrashed\b/.test(crashed.classes) && textsOf(crashed).includes('crashed'));
  assert.ok(hasPart(paused, 'answer-disc') && textsOf(paused).includes('paused follower'));
  assert.ok(hasPart(isolated, 'isolation-ring') && textsOf(isolated).includes('follower · isolated · +5%'));
  assert.match(isolated.label, /isolated.*2 writes not on disk yet.*clock \+5%/);
});

test('a link with other properties has a text', () => {
  const scene = sceneOf(samples.faulty);
  assert.deepEqual(keysWithClass(scene.links, 'unusual'), ['link n1 n5']);
  assert.ok(textsOf(find(scene, 'link n1 n5')).includes('50ms..80ms'));
});

test('200 messages have labels only on hover', () => {
  const scene = sceneOf(samples.busy);
  assert.equal(scene.messages.length, 200);
  assert.ok(scene.messages.every((figure) => textsOf(figure).length === 1 && hasPart(figure, 'full-label')));
  assert.equal(scene.links.length, 36);
});

test('a name that is not the id is abbreviated on the disc, and spelled out below it', () => {
  const figure = find(sceneOf(samples.paxos, { vocabulary: paxosVocabulary }), 'node n2');
  assert.deepEqual(textsOf(figure), ['A2', 'ballot 2.1', 'acceptor 2']);
  assert.match(figure.label, /^acceptor 2 \(n2\), acceptor, ballot 2\.1/);
});

test('a message moves from its sender to its receiver', () => {
  const shown = view({
    nodes: [node('n1'), node('n2')],
    messages: [message('n1->n2#1', { sent: 0, arrives: 100 })],
    now: 0,
  });
  const scene = sceneOf(shown);
  const y = (/** @type {number} */ now, reducesMotion = false) => computePoses(scene, now, reducesMotion).messages[0].y;
  const { from, to } = scene.paths[0].route;
  assert.equal(y(0), Math.round(from.y * 10) / 10);
  assert.ok(Math.abs(y(50) - (from.y + to.y) / 2) < 0.1);
  assert.equal(y(100), Math.round(to.y * 10) / 10);
  assert.equal(y(100), y(500), 'it stops at its receiver');
  const positions = new Set(Array.from({ length: 101 }, (_, now) => y(now, true)));
  assert.equal(positions.size, 3, 'with reduced motion it has three positions');
});

test('no message covers the text of a node, and none fades for that where it leaves or arrives', () => {
  const ids = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const tally = { voters: ids, granted: ['n1'], refused: [], needed: 3 };
  const nodes = ids.map((id) => node(id, { role: 'candidate', mark: 'seeking', tally }));
  for (const viewport of Object.values(VIEWPORTS)) {
    for (const to of ids) {
      const messages = [...ids, 'c1'].flatMap((from) =>
        from === to ? [] : message(`${from}->${to}#1`, { shape: 'triangle', label: 'vote?', sent: 0, arrives: 100 }),
      );
      const scene = sceneOf(view({ nodes, messages, clients: [client('c1')], now: 0 }), { viewport });
      for (let now = 0; now <= 100; now += 5) {
        computePoses(scene, now, false).messages.forEach((pose, i) => {
          const covers = scene.labels.some((box) => overlaps(box, pose, { x: scene.paths[i].half.x - 1, y: 10 }));
          assert.ok(!covers || (pose.opacity < 0.2 && now % 100 !== 0), `${viewport.name}: ${pose.key} at ${now}`);
        });
      }
    }
  }
});

test('a lost message fades', () => {
  const lost = message('n1->n2#1', { sent: 0, arrives: 100, lost: 50 });
  const scene = sceneOf(view({ nodes: [node('n1'), node('n2')], messages: [lost], now: 50 }));
  const [early, late] = [50, 50 + FADE_TIME / 2].map((now) => computePoses(scene, now, false).messages[0]);
  assert.deepEqual([early.y, early.opacity, late.opacity], [late.y, 1, 0.5]);
  assert.ok(hasPart(scene.messages[0], 'lost-mark'));
  assert.equal(sceneOf(view({ messages: [lost], now: 50 + FADE_TIME })).messages.length, 0);
});

test('messages for a paused node wait in a row', () => {
  const scene = sceneOf(samples.faulty);
  const [first, second] = computePoses(scene, samples.faulty.now, false).messages;
  const { to } = scene.paths[0].route;
  assert.deepEqual(
    [first.x, first.y],
    [to.x, to.y].map((n) => Math.round(n * 10) / 10),
  );
  assert.ok(second.y < first.y - 10);
});

test('a duplicate moves next to its message', () => {
  const [, , one, copy] = sceneOf(samples.faulty).paths;
  assert.ok(Math.hypot(one.route.from.x - copy.route.from.x, one.route.from.y - copy.route.from.y) > 10);
});

test('a timer arc shrinks until the timer is due', () => {
  const card = node('n1', {}, { timers: [{ name: 'election', started: 100, due: 200 }] });
  const scene = sceneOf(view({ nodes: [card] }));
  const left = (/** @type {number} */ now) => computePoses(scene, now, false).timers[0].left;
  assert.deepEqual([100, 150, 200, 300].map(left), [1, 0.5, 0, 0]);
});

test('arrow keys go through nodes, messages, clients and links', () => {
  const scene = sceneOf(samples.quiet);
  const press = (/** @type {string} */ from, /** @type {string} */ key) => findNeighbor(scene, from, key)?.key;
  assert.equal(press('node n1', 'ArrowRight'), 'node n2');
  assert.equal(press('node n1', 'ArrowLeft'), 'node n5');
  assert.equal(press('node n3', 'ArrowDown'), scene.messages[0].key);
  assert.equal(press(scene.messages[0].key, 'ArrowDown'), scene.messages[1].key);
  assert.equal(press(scene.messages[5].key, 'ArrowDown'), 'client c1');
  assert.equal(press('client c1', 'ArrowUp'), scene.messages[5].key);
  assert.equal(press(scene.messages[0].key, 'ArrowUp'), 'node n1');
  assert.equal(press('client c3', 'ArrowDown'), 'link n1 n2');
  assert.equal(press('link n1 n2', 'ArrowRight'), 'link n1 n3');
  assert.equal(press('link n1 n2', 'ArrowUp'), 'client c3');
  assert.equal(press('node n1', 'x'), undefined);
});

test('while members change, both sets have an outline and a majority', () => {
  const scene = sceneOf(samples.changing);
  assert.deepEqual(
    scene.memberSets.map(({ label }) => label),
    [
      'before: 2 of n1 n2 n3 must agree',
      'after: 2 of n3 n4 n5 must agree',
      'both must agree: 2 of 3 before, and 2 of 3 after',
    ],
  );
  assert.deepEqual(textsOf(scene.memberSets[2]), ['both must agree', 'old: 2 of 3', 'new: 2 of 3']);
  const narrow = sceneOf(samples.changing, { viewport: VIEWPORTS.narrow });
  assert.deepEqual(textsOf(narrow.memberSets[2]), ['2 of 3', '2 of 3']);
  assert.deepEqual(sceneOf(samples.quiet).memberSets, []);
});

test('while members change, a leader has marks for both sets', () => {
  const leader = find(sceneOf(samples.changing), 'node n1');
  assert.deepEqual(partsOf(leader, /^(yes|no|open)$/), ['yes', 'yes', 'open', 'yes', 'open', 'open']);
  assert.ok(textsOf(leader).includes('needs 2 + 2'));
  assert.match(leader.label, /2 of 3 members before the change, needs 2, .*1 of 3 members after the change, needs 2/);
});

test('a disk shows the number of writes in progress', () => {
  const scene = sceneOf(samples.faulty);
  assert.ok(hasPart(find(scene, 'node n4'), 'disk') && textsOf(find(scene, 'node n4')).includes('2'));
  assert.ok(!hasPart(find(scene, 'node n5'), 'disk'));
});

test('a client shows that a busy node has rejected it', () => {
  const running = {
    seq: 1,
    text: 'put a b',
    content: { type: 'put', key: 'a', value: 'b' },
    attempts: 2,
    since: 0,
    retry: 1,
    busy: true,
  };
  const scene = sceneOf(view({ nodes: [node('n1')], clients: [client('c1', { running })] }));
  assert.ok(textsOf(find(scene, 'client c1')).includes('server is busy'));
  assert.match(find(scene, 'client c1').label, /overloaded/);
});
