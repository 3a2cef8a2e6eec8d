// The layout of the ring: all places are inside the viewport and none overlap, for each size of a cluster.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { crownHeight, drawNode } from '../views/lab/ring/figures.js';
import {
  MAX_LARGE_TEXT_NODES,
  RIM_WIDTH,
  VIEWPORTS,
  convexHull,
  curveBetween,
  distance,
  layoutRing,
  outlinePath,
  pointOnRoute,
  routeBetween,
} from '../views/lab/ring/geometry.js';

const createIds = (count, letter) => Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
const sameKind = (count) => createIds(count, 'n').map((id) => ({ id, kind: 'n' }));
const threeKinds = (count) =>
  sameKind(count).map((node, i) => ({ ...node, kind: ['a', 'b', 'c'][Math.floor((3 * i) / count)] }));

/** The distance between a disc with its rim and a box; negative if they overlap. */
function gapToBox(disc, box) {
  const x = Math.max(Math.abs(disc.x - box.x) - box.width / 2, 0);
  const y = Math.max(Math.abs(disc.y - box.y) - box.height / 2, 0);
  return Math.hypot(x, y) - disc.r - RIM_WIDTH;
}

for (const viewport of Object.values(VIEWPORTS)) {
  test(`the ${viewport.name} viewport has room for 1 to 16 nodes and 0 to 9 clients`, () => {
    for (const createNodes of [sameKind, threeKinds]) {
      for (let n = 1; n <= (viewport === VIEWPORTS.largeText ? MAX_LARGE_TEXT_NODES : 16); n++) {
        for (let c = 0; c <= 9; c++) {
          checkPlaces(layoutRing(createNodes(n), createIds(c, 'c'), viewport), `${n} nodes, ${c} clients`);
        }
      }
    }
  });
}

/** Nodes with much text below them. */
const facesWithMuchText = (voters) => {
  const face = {
    ...{ shortName: 'n9', epoch: '', value: '', role: 'follower', name: '', votedFor: '', drift: '', mark: 'plain' },
    ...{ isUp: true, isPaused: false, isIsolated: false, hasTimer: true, tallies: [] },
  };
  const tally = { voters, granted: voters.slice(0, 1), refused: voters.slice(1, 2), needed: 1 + (voters.length >> 1) };
  return [
    { ...face, votedFor: 'n9' },
    { ...face, votedFor: 'n9', isPaused: true, drift: '+5%' },
    { ...face, isIsolated: true, isPaused: true, drift: '+5%' },
    { ...face, role: 'candidate', mark: 'seeking', tallies: [tally] },
    { ...face, role: 'leader', mark: 'crown', tallies: [tally, tally] },
  ];
};

/** The extents of texts and marks below a node. */
function extentsBelow(disc, face, isDense) {
  const parts = drawNode(face, disc, isDense, 'en').filter(([, { class: name }]) =>
    /^(role|needs|yes|no|open)/.test(String(name)),
  );
  return parts.flatMap(([tag, at, text]) => {
    const [x, y, size] = [at.x, at.y, at['font-size']].map(Number);
    if (tag === 'text') {
      return [{ x: Math.abs(x) + (String(text).length * size * 0.55) / 2, top: y - size * 0.75, bottom: y }];
    }
    const [dx, dy, unit] = String(at.transform)
      .match(/-?[\d.]+/g)
      .map(Number);
    return [{ x: Math.abs(dx + at.cx * unit) + at.r * unit, top: dy - at.r * unit, bottom: dy }];
  });
}

test('if name and role do not fit, the name is shown', () => {
  const face = { ...facesWithMuchText(['n9'])[0], votedFor: '', role: 'leader 1 seeking', name: 'leader 1' };
  const narrow = drawNode(face, { r: 40, textWidth: 80 }, true, 'en');
  assert.equal(narrow.find(([, { class: name }]) => name === 'role')?.[2], 'leader 1');
  assert.equal(drawNode(face, { r: 58, textWidth: 280 }, false, 'en').at(-1)?.[2], 'leader 1 seeking');
});

for (const viewport of Object.values(VIEWPORTS)) {
  test(`in the ${viewport.name} viewport no text below a node touches a client`, () => {
    for (const createNodes of [sameKind, threeKinds]) {
      for (let n = 1; n <= 9; n++) {
        for (let c = 1; c <= 9; c++) {
          checkTexts(layoutRing(createNodes(n), createIds(c, 'c'), viewport), n, `${n} nodes, ${c} clients`);
        }
      }
    }
  });
}

function checkTexts(layout, count, name) {
  for (const face of facesWithMuchText(createIds(count, 'n'))) {
    for (const disc of layout.nodes.values()) {
      for (const { x, top, bottom } of extentsBelow(disc, face, layout.isDense)) {
        assert.ok(disc.y + bottom <= layout.viewport.height, `${name}: a text is below the viewport`);
        for (const [id, box] of layout.clients) {
          const isClear =
            Math.abs(disc.x - box.x) - x - box.width / 2 >= 0 ||
            disc.y + top >= box.y + box.height / 2 ||
            disc.y + bottom <= box.y - box.height / 2;
          assert.ok(isClear, `${name}: ${JSON.stringify(face)} touches ${id}`);
        }
      }
    }
  }
}

function checkPlaces({ viewport, nodes, clients }, name) {
  const discs = [...nodes.values()];
  const boxes = [...clients.values()];
  for (const disc of discs) {
    const radius = disc.r + RIM_WIDTH;
    assert.ok(disc.x - radius >= 0 && disc.x + radius <= viewport.width, `${name}: x = ${disc.x} is outside`);
    // The crown needs room above, the text below.
    assert.ok(disc.y - disc.r >= crownHeight(disc.r, false) - 0.1, `${name}: y = ${disc.y} is too high`);
    assert.ok(disc.y + radius + 26 <= viewport.height, `${name}: y = ${disc.y} is too low`);
    assert.ok(disc.r >= 22, `${name}: the discs are too small, ${disc.r}`);
  }
  for (const box of boxes) {
    assert.ok(box.x - box.width / 2 >= 0 && box.x + box.width / 2 <= viewport.width, `${name}: a client is outside`);
    assert.ok(box.y - box.height / 2 >= 0 && box.y + box.height / 2 <= viewport.height, `${name}: a client is outside`);
    for (const disc of discs) assert.ok(gapToBox(disc, box) >= 0, `${name}: a client touches a node`);
  }
  discs.forEach((a, i) => {
    for (const b of discs.slice(i + 1)) {
      assert.ok(distance(a, b) > a.r + b.r + RIM_WIDTH, `${name}: two nodes touch, ${distance(a, b)} for ${a.r}`);
    }
  });
  boxes.forEach((a, i) => {
    for (const b of boxes.slice(i + 1)) {
      const isClear = Math.abs(a.x - b.x) >= a.width || Math.abs(a.y - b.y) >= a.height;
      assert.ok(isClear, `${name}: two clients overlap`);
    }
  });
}

test('nodes go clockwise from the top', () => {
  const { nodes } = layoutRing(sameKind(4), [], VIEWPORTS.wide);
  const [top, right, bottom, left] = createIds(4, 'n').map((id) => nodes.get(id));
  assert.ok(top.y < right.y && right.y < bottom.y && right.x > top.x && left.x < top.x);
});

test('nodes of different kinds are farther apart', () => {
  const { nodes } = layoutRing(threeKinds(6), [], VIEWPORTS.wide);
  const at = (id) => nodes.get(id);
  assert.ok(distance(at('n2'), at('n3')) > 1.2 * distance(at('n1'), at('n2')));
});

test('a route goes from edge to edge, and the way back does not touch it', () => {
  const a = { x: 100, y: 100, r: 50 };
  const b = { x: 500, y: 100, r: 50 };
  const there = routeBetween(a, b, 10);
  const back = routeBetween(b, a, 10);
  assert.deepEqual(there, { from: { x: 170, y: 110 }, to: { x: 430, y: 110 } });
  assert.equal(back.from.y, 90);
  assert.equal(pointOnRoute(there, 0).x, there.from.x);
  assert.equal(pointOnRoute(there, 0.5).x, 300);
  assert.equal(pointOnRoute(there, 1).x, there.to.x);
});

test('routes from a node to itself, and to a box', () => {
  const a = { x: 100, y: 100, r: 50 };
  const box = { x: 400, y: 100, width: 100, height: 40 };
  assert.deepEqual(routeBetween(a, a, 10).from, { x: 100, y: 30 });
  assert.equal(routeBetween(a, box, 0).to.x, 342);
});

test('a curve bends to the center, and more between close nodes', () => {
  const at = (x) => ({ x, y: 0, r: 0 });
  const center = { x: 100, y: -300 };
  assert.deepEqual(curveBetween(at(0), at(200), 26, center).middle, { x: 100, y: -26 });
  assert.equal(curveBetween(at(0), at(200), 26, center).angle, 0);
  assert.deepEqual(curveBetween(at(0), at(90), 26, { x: 0, y: 300 }).middle, { x: 45, y: 76 });
});

test('an outline goes around the outer points with round corners', () => {
  const square = [
    { x: 0, y: 0 },
    { x: 10, y: 0 },
    { x: 10, y: 10 },
    { x: 0, y: 10 },
  ];
  assert.equal(convexHull([...square, { x: 5, y: 5 }]).length, 4);
  assert.equal(outlinePath(square, 3).match(/A/g)?.length, 4);
  assert.equal(outlinePath(square.slice(0, 2), 3).match(/A/g)?.length, 2);
  assert.match(outlinePath(square.slice(0, 1), 3), /^M-3 0a3 3/);
});
