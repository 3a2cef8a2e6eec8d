// The states of play and pause.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { PlayState } from '../views/story/play-state.js';

const EVENTS = {
  playAll: (state) => state.play('all'),
  playConsequences: (state) => state.play('consequences'),
  stop: (state) => state.stop(),
  pause: (state) => state.pause(),
  seek: (state) => state.markPausedBySeek(),
  unfreeze: (state) => state.unfreeze(),
  userAction: (state) => state.noteUserAction(),
  unpause: (state) => state.unpause(),
};

/** For each state, the events that lead there, and the flags that are true in it. */
const STATES = {
  idle: { path: [], flags: [] },
  playingAll: { path: ['playAll'], flags: ['isPlaying'] },
  playingConsequences: { path: ['playConsequences'], flags: ['isPlaying'] },
  frozen: { path: ['pause'], flags: ['isPaused', 'isPausedByUser', 'isFrozen'] },
  paused: { path: ['pause', 'unfreeze'], flags: ['isPaused', 'isPausedByUser'] },
  frozenBySeek: { path: ['pause', 'seek'], flags: ['isPaused', 'isFrozen'] },
  pausedBySeek: { path: ['pause', 'seek', 'unfreeze'], flags: ['isPaused'] },
};

function after(...events) {
  const state = new PlayState();
  for (const event of events) EVENTS[event](state);
  return state;
}

/** The row of the header's table for an event, as a map from the old state to the new one. */
function documentedTransitions(event) {
  const source = readFileSync(new URL('../views/story/play-state.js', import.meta.url), 'utf8');
  const row = source.split('\n').find((line) => line.startsWith(`// | ${event} `));
  const [from, to] = row.split('|').slice(3, 5);
  const names = Object.keys(STATES);
  const groups = { 'any state': names, 'the four paused states': names.slice(3) };
  const sources = groups[from.trim()] ?? from.trim().split(', ');
  const targets = to.trim().split(', ');
  return new Map(sources.map((name, at) => [name, targets[at] ?? targets[0]]));
}

test('each event leads where the table in the header says, and changes nothing in other states', () => {
  for (const event of Object.keys(EVENTS)) {
    const documented = documentedTransitions(event);
    for (const [name, { path }] of Object.entries(STATES)) {
      assert.equal(after(...path, event).name, documented.get(name) ?? name, `${event} in ${name}`);
    }
  }
});

test('the flags follow from the state', () => {
  for (const [name, { path, flags }] of Object.entries(STATES)) {
    const state = after(...path);
    const trueFlags = ['isPlaying', 'isPaused', 'isPausedByUser', 'isFrozen'].filter((flag) => state[flag]);
    assert.deepEqual([state.name, trueFlags], [name, flags]);
    assert.equal(state.restsBetweenScenes, name !== 'playingConsequences');
  }
});

test('a pause remembers what it has interrupted, until Play or the next pause of a stopped story', () => {
  assert.equal(after('playAll', 'pause').resumeMode, 'all');
  assert.equal(after('playConsequences', 'pause', 'unfreeze', 'stop', 'pause').resumeMode, 'consequences');
  assert.equal(after('playConsequences', 'pause', 'playAll').resumeMode, undefined);
  assert.equal(after('playAll', 'pause', 'unpause', 'pause').resumeMode, undefined);
});

test('the consequences of an action play at once, but wait during a pause', () => {
  for (const [path, hasConsequences, expected] of [
    [[], true, ['playingConsequences', undefined]],
    [['playAll'], false, ['idle', undefined]],
    [['pause'], true, ['frozen', 'consequences']],
    [['playAll', 'pause'], false, ['frozen', undefined]],
  ]) {
    const state = after(...path);
    state.playConsequencesUnlessPaused(hasConsequences);
    assert.deepEqual([state.name, state.resumeMode], expected);
  }
});

test('Play survives an earlier seek only until the stage has caught up or stopped', () => {
  for (const end of ['noteCaughtUp', 'stop', 'pause']) {
    const state = new PlayState();
    state.play('all', { survivesSeek: true });
    assert.ok(state.survivesSeek);
    state[end]();
    assert.equal(state.survivesSeek, false, end);
  }
});
