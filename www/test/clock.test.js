import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Clock, DEFAULT_SPEED, MAX_SPEED, MIN_SPEED, isDue, nextSpeed, speedText } from '../core/session/clock.js';

/**
 * A clock that plays from wall time 0 on.
 *
 * @param {number} speed
 */
function startClock(speed) {
  const clock = new Clock();
  clock.speed = speed;
  clock.isPlaying = true;
  clock.tick(0);
  return clock;
}

test('virtual time is wall time times speed, in microseconds', () => {
  const clock = startClock(1 / 20);
  assert.equal(clock.tick(16), 800);
  assert.equal(clock.tick(32), 1600);
});

test('the number of frames makes no difference', () => {
  const manyFrames = startClock(0.001);
  const oneFrame = startClock(0.001);
  for (let wall = 4; wall <= 96; wall += 4) manyFrames.tick(wall);
  oneFrame.tick(96);
  assert.ok(Math.abs(manyFrames.now - oneFrame.now) < 1e-6);
});

test('time does not jump after a tab was hidden', () => {
  const clock = startClock(1);
  clock.tick(16);
  clock.tick(3_600_016);
  assert.equal(clock.now, 16_000 + 100_000);
});

test('time stands still during a pause and in the first frame after it', () => {
  const clock = startClock(1);
  clock.tick(50);
  clock.isPlaying = false;
  clock.tick(5_000);
  clock.isPlaying = true;
  clock.tick(10_000);
  assert.equal(clock.now, 50_000);
  clock.tick(10_010);
  assert.equal(clock.now, 60_000);
});

test('a wall clock that goes back changes nothing', () => {
  const clock = startClock(1);
  clock.tick(50);
  assert.equal(clock.tick(20), 50_000);
});

test('speeds stay within their limits', () => {
  const clock = new Clock();
  for (const [speed, expected] of [
    [0, MIN_SPEED],
    [99, MAX_SPEED],
    [NaN, DEFAULT_SPEED],
    [0.3, 0.3],
  ]) {
    clock.speed = speed;
    assert.equal(clock.speed, expected);
  }
});

test('slower and faster go through the presets and stop at both ends', () => {
  const speeds = [MIN_SPEED];
  while (speeds[speeds.length - 1] < MAX_SPEED) speeds.push(nextSpeed(speeds[speeds.length - 1], 1));
  assert.deepEqual(speeds, [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10]);
  assert.equal(nextSpeed(MAX_SPEED, 1), MAX_SPEED);
  assert.equal(nextSpeed(MIN_SPEED, -1), MIN_SPEED);
  assert.equal(nextSpeed(0.07, -1), 0.05);
  assert.equal(nextSpeed(0.07, 1), 0.1);
});

test('slow speeds are fractions, fast speeds are factors', () => {
  const speeds = [0.05, 0.001, 1, 2, 10, 0.07].map((speed) => speedText(speed));
  assert.deepEqual(speeds, [
    '1/20 real time',
    '1/1000 real time',
    'real time',
    '2× real time',
    '10× real time',
    '1/14 real time',
  ]);
});

test('an event is due at its time', () => {
  assert.equal(isDue(undefined, 1e9), false);
  assert.equal(isDue(101, 100.9), false);
  assert.equal(isDue(100, 100), true);
});
