// Every word on the stage can be read: in each shipped scenario, at each size, no text overlaps, is cut off or is under
// 12 px, or 18 px in a window of 1280 by 720. Only nine columns in the smallest figure make do with 11 px.
//
// It looks at the pictures that stand still: the start and the end of a scene. In between, it looks at the marks that
// rest. Widths are those that views/stage/text.js estimates, which are larger than the real ones.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { animate } from '../views/stage/animation.js';
import { MAX_DURATION } from '../views/stage/scheduler.js';
import { layoutScene } from '../views/stage/layout.js';
import { LAYERS, drawPicture } from '../views/stage/picture.js';
import { wrapText } from '../views/stage/text.js';
import { animationEvidence } from '../views/stage/verdicts.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { shippedScenarios } from './shipped-scenarios.js';
import { ROOMS, boxOf, contains, outlineOf, overlaps } from './stage-boxes.js';
import { record } from './stage-runs.js';

/** A reader's action can end a scene anywhere, so long scenes are also cut into parts of so many steps. */
const PART = 19;

/** Shares of a scene at which the marks that rest are checked, in the sizes with the least room. */
const INSIDE = [0.3, 0.5, 0.7];
const isSmall = ({ width }) => width < 1000;

/** Thin lines and rings may pass a text. */
const isSolid = ([tag, { class: name }]) => tag !== 'path' && !/timer|broken/.test(name);

/** Turns the arrow of a nextIndex into the rectangle around it, and leaves other shapes as they are. */
function boxedArrow(shape) {
  const [, { class: name, d }] = shape;
  if (name !== 'next-index') return shape;
  const [left, top, right, , , bottom] = d.match(/-?[\d.]+/g).map(Number);
  return ['rect', { class: name, x: left, y: top, width: right - left, height: bottom - top }];
}

/**
 * What is wrong with the texts of a picture.
 *
 * @param {import('../views/stage/picture.js').Picture} picture
 */
function findFaults({ marks }, { width, height, top, bottom, minSize = 12 }) {
  const faults = [];
  const texts = [];
  if (new Set(marks.map(({ key }) => key)).size < marks.length) faults.push('two marks have one key');
  for (const mark of LAYERS.flatMap((layer) => marks.filter((each) => each.layer === layer))) {
    if (/NaN|Infinity/.test(mark.transform + mark.content)) faults.push(`${mark.key} has no place`);
    if (!mark.transform || mark.opacity === 0) continue;
    const place = mark.transform.match(/-?[\d.]+/g).map(Number);
    const shapes = mark.draw().map(boxedArrow).filter(isSolid);
    const isBoxed = /^(node|entry|message|note|store|incoming|callout)/.test(mark.key);
    // In a narrow column, a struck entry leaves its room to the text of its replacement.
    const isSliver = mark.key.endsWith('overwritten') && shapes[0][1].width < 3;
    const needsText = /^(node|entry|client|row)/.test(mark.key) && !isSliver;
    if (needsText && !shapes.some(([tag]) => tag === 'text')) faults.push(`${mark.key} has no text`);
    for (const shape of shapes) {
      const [tag, attributes, text] = shape;
      const box = boxOf(shape, place);
      // Of a frame, only the line can cover a text.
      const isFrame = /pointer-frame|store-read/.test(attributes.class);
      const hit = texts.find((other) => overlaps(other.box, box) && !(isFrame && contains(box, other.box)));
      if (hit) faults.push(`${text ?? tag} of ${mark.key} covers ${hit.text}`);
      if (tag !== 'text') continue;
      const name = `${text} of ${mark.key}`;
      texts.push({ box, text: name });
      if (attributes['font-size'] * place[2] < minSize) faults.push(`${name} is too small`);
      const isInside = contains({ left: 0, right: width, top, bottom: height - bottom }, box);
      // Only the value of a command may lose its end.
      const isWhole = !/^[^=]*[^ =]…$/.test(text) && (!isBoxed || contains(boxOf(shapes[0], place), box));
      if (!isInside || !isWhole) faults.push(`${name} is cut off`);
    }
  }
  return faults;
}

/** The marks that are where they are in a picture that stands still. */
function restingMarks({ marks }, stills) {
  const places = new Set(stills.flatMap((still) => still.marks.map(({ key, transform }) => key + transform)));
  return marks.filter(
    ({ key, transform, opacity, classes }) => places.has(key + transform) && opacity === 1 && !/message/.test(classes),
  );
}

/** Messages that touch a crown or each other. */
function findCrowded({ marks }) {
  const messages = marks.filter(({ layer }) => layer === 'messages');
  const crowns = marks.flatMap(({ key, transform, draw, layer }) => {
    const [, crown] = (layer === 'heads' && draw().find(([, each]) => each.class.startsWith('crown'))) || [];
    if (!crown) return [];
    const y = Number(crown.transform.match(/-[\d.]+/)[0]);
    return {
      key: `the crown of ${key}`,
      transform,
      draw: () => [['rect', { x: -4.8, y: y - 5, width: 9.6, height: 5 }]],
    };
  });
  return messages.flatMap((message, i) =>
    [...crowns, ...messages.slice(0, i)]
      .filter((other) => overlaps(outlineOf(message), outlineOf(other)))
      .map((other) => `${message.key} touches ${other.key}`),
  );
}

/** The end of a scene while its question is open. */
function drawQuestion(frames, room, { tag }) {
  const animation = animationEvidence(animate(frames), 'verdicts');
  const layout = layoutScene(frames, animation, { ...room, hasQuestion: true });
  return drawPicture(animation, animation.duration, layout, { epochWord: 'term', tag });
}

test('the check finds text that overlaps, is cut off or is too small', () => {
  const mark = (key, x, size) => ({
    ...{ key, layer: 'heads', transform: `translate(${x} 100) scale(4)`, content: '', opacity: 1 },
    draw: () => [['text', { class: 'role', 'font-size': size }, 'leader']],
  });
  assert.deepEqual(findFaults({ marks: [mark('a', 5, 4.5), mark('b', 200, 4.4), mark('c', 220, 4.5)] }, ROOMS.laptop), [
    'leader of a is cut off',
    'leader of b is too small',
    'leader of c covers leader of b',
  ]);
});

test('Chinese wraps between words, but not before punctuation or inside a name', () => {
  assert.deepEqual(wrapText('不确定是否已提交', 1, 7.5), ['不确定是否已', '提交']);
  assert.deepEqual(wrapText('提交', 1, 1.5), ['提', '交']);
  assert.deepEqual(wrapText('跟随者，n1 已提交', 1, 3.5), ['跟随', '者，', 'n1 已', '提交']);
  assert.deepEqual(wrapText('not known to be', 1, 6), ['not known', 'to be']);
});

test('in every shipped scenario, scenes last at most five seconds and all their text can be read', async () => {
  const german = await loadLanguage('de');
  const crowd = { name: 'nine busy nodes', text: 'num_nodes = 9\nnum_clients = 9\ntraffic = true' };
  const faults = [];
  for (const { name, text } of [...shippedScenarios, crowd]) {
    const found = new Set();
    for (const [number, scene] of record(text).entries()) {
      const parts = scene.length > 2 * PART ? Math.floor(scene.length / PART) : 0;
      const cuts = Array.from({ length: parts }, (_, i) => scene.slice(i * PART, (i + 1) * PART + 1));
      for (const frames of [scene, ...cuts]) {
        const animation = animate(frames);
        assert.ok(animation.duration <= MAX_DURATION, name);
        if (/^say /m.test(text)) assert.ok(!animation.isCrowded, `the messages of the story ${name} have no words`);
        for (const [size, space] of Object.entries(ROOMS)) {
          const isCramped = name === crowd.name && size === 'figure on a phone';
          const room = isCramped ? { ...space, minSize: 11 } : space;
          const layout = layoutScene(frames, animation, room);
          const drawAt = (share, { tag }) =>
            drawPicture(animation, share * animation.duration, layout, { epochWord: 'term', tag });
          const report = (when, [fault]) => {
            const where = `${name}, scene ${number + 1}, steps ${frames[0].step} to ${frames.at(-1).step}, ${when}, ${size}`;
            if (fault && !found.has(size) && found.add(size)) faults.push(`${where}: ${fault}`);
          };
          // A scene starts as the one before has ended, so the start is the place to try the longer words.
          const stills = [drawAt(0, german), drawAt(1, ENGLISH)];
          stills.forEach((still, i) =>
            report(i ? 'end' : 'start', [...findFaults(still, room), ...findCrowded(still)]),
          );
          if (frames === scene) report('in Chinese', findFaults(drawAt(1, { tag: 'zh-Hans' }), room));
          if (frames === scene && /^ask /m.test(text)) {
            report('without verdicts', findFaults(drawQuestion(frames, room, german), room));
          }
          for (const share of frames === scene && isSmall(room) ? INSIDE : []) {
            report(`at ${share}`, findFaults({ marks: restingMarks(drawAt(share, ENGLISH), stills) }, room));
          }
        }
      }
    }
  }
  assert.equal(faults.length, 0, faults.join('\n'));
});
