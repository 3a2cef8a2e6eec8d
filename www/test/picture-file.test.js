// A scene as an SVG file: small, complete, and where a mark is at a time is where the stage would draw it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { readPictureStyles } from '../../tools/shared/picture.mjs';
import { loadLanguage } from '../core/texts/languages.js';
import { unpackRecording } from '../views/story/recording.js';
import { animate } from '../views/stage/animation.js';
import { findPieces } from '../views/stage/keyframes.js';
import { layoutScene } from '../views/stage/layout.js';
import { drawPicture } from '../views/stage/picture.js';
import { pictureFile } from '../views/stage/picture-file.js';
import { needs } from './translated.js';

const read = (/** @type {string} */ path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const recording = unpackRecording(JSON.parse(read('../pkg/recordings/partition.json')));
const css = await readPictureStyles('www');

test('each scene is a small file that needs nothing else', () => {
  recording.scenes.forEach(({ sentence }, i) => {
    const file = pictureFile(recording, i + 1, { css, isAnimated: true });
    assert.ok(file.includes(sentence));
    assert.ok(gzipSync(file).length < 25_000, `scene ${i + 1}`);
    assert.doesNotMatch(file, /<script|href="[^#]|url\((?!#)|NaN|undefined/);
  });
});

test('a file is in the reader’s language', needs('de', 'stories', 'protocol-words'), async () => {
  const language = await loadLanguage('de');
  const { sentence } = recording.scenes[2];
  const file = pictureFile(recording, 3, { css, isAnimated: true, language });
  assert.ok(file.includes(language.translate(sentence)) && !file.includes(sentence));
  assert.match(file, />Leader</);
  assert.doesNotMatch(file, />leader</);
});

test('equal scenes give equal files', () => {
  assert.equal(
    pictureFile(recording, 3, { css, isAnimated: true }),
    pictureFile(structuredClone(recording), 3, { css, isAnimated: true }),
  );
});

test('the text of a scene cannot end the file', () => {
  const scene = { ...recording.scenes[0], sentence: 'x < 1 & "y" > 2</svg>' };
  const file = pictureFile({ ...recording, scenes: [scene] }, 1, { css });
  assert.ok(file.includes('x &lt; 1 &amp; &quot;y&quot; &gt; 2&lt;/svg&gt;'));
  assert.equal(file.match(/<\/svg>/g)?.length, 1);
});

test('control characters in a scene become text', () => {
  const scene = { ...recording.scenes[0], sentence: 'a\vb\r\nc \0\x1b\x7f\x9b\uffff\ud800 😀' };
  const file = pictureFile({ ...recording, scenes: [scene] }, 1, { css, isAnimated: true });
  // In the title, the still and the motion.
  assert.equal(file.split(String.raw`>a b c \u0000\u001b\u007f\u009b\uffff\ud800 😀<`).length - 1, 3);
});

test('a program that reads no styles finds the colors in attributes, and sees only the still', () => {
  for (const [file, sky] of [
    [pictureFile(recording, 3, { css, isAnimated: true }), '#fff'],
    [pictureFile(recording, 3, { css, isAnimated: true, theme: 'dark' }), '#0f1217'],
    [read('../../docs/election.svg'), '#fff'],
  ]) {
    const [still, moving] = file.replace(/<style>@supports[^<]*/, '').split('<g class="moving" display="none">');
    assert.ok(moving);
    assert.ok(still.includes(`height="100%" fill="${sky}"`));
    for (const shape of still.match(/<(rect|circle|path|text) [^>]*/g)) assert.match(shape, / fill="(#\w+|none)"/);
    assert.doesNotMatch(still, /var\(|light-dark/);
  }
});

test('moments without a keyframe are within a pixel of the real ones', () => {
  const { frames } = recording.scenes[5];
  const animation = animate(frames);
  const layout = layoutScene(frames, animation, { width: 800, height: 450, top: 50, bottom: 20 });
  const draw = (/** @type {number} */ time) => drawPicture(animation, time, layout, { epochWord: 'term' });
  const times = Array.from({ length: animation.duration / 20 }, (_, i) => i * 20);
  const pieces = findPieces(times.map((time) => ({ time, picture: draw(time) })));
  let compared = 0;
  for (const time of times.filter((_, i) => i % 7 === 3)) {
    for (const { key, classes, transform } of draw(time).marks) {
      const real = /translate\((\S+) (\S+)\)/.exec(transform)?.slice(1).map(Number);
      if (!real) continue;
      const piece = pieces.find(
        ({ mark, spans }) =>
          mark.key === key && mark.classes === classes && spans.some(({ from, until }) => from <= time && time < until),
      );
      const track = piece?.tracks.get('translate') ?? [];
      const next = track.findIndex((keyframe) => keyframe.time >= time);
      const [a, b] = next > 0 ? [track[next - 1], track[next]] : [track[0], track[0]];
      const share = a === b ? 0 : (time - a.time) / (b.time - a.time);
      const [from, to] = [a, b].map(({ text }) => text.split(' ').map(Number));
      real.forEach((value, i) =>
        assert.ok(Math.abs(from[i] + (to[i] - from[i]) * share - value) < 1, `${key}, ${time}`),
      );
      compared += 1;
    }
  }
  assert.ok(compared > 500);
});
