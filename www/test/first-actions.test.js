// The front page answers its three buttons from recordings, which must show exactly what the live run does.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { packRecording } from '../../tools/bundle/pack-recording.mjs';
import { recordFrontPage } from '../../tools/bundle/recordings.mjs';
import { LANGUAGES } from '../../tools/shared/languages.mjs';
import { App } from '../core/session/app.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { ENGLISH, loadLanguage } from '../core/texts/languages.js';
import { SvgRenderer } from '../core/widgets/svg.js';
import { FIRST_ACTIONS, FIRST_BUTTONS, unpackRun } from '../shell/front-page/first-actions.js';
import { RUN, playActionScene, playRound, playUpTo } from '../shell/front-page/run.js';
import { LiveScenes } from '../views/story/live-scenes.js';
import { RecordedScenes } from '../views/story/recorded-scenes.js';
import { suggestChanges } from '../views/story/suggestions.js';
import { wasm } from './packages.js';
import { openPlayer } from './paused-player.js';

const languages = await Promise.all(LANGUAGES.map(loadLanguage));

SvgRenderer.prototype.render = () => {};

async function openRound() {
  const session = new Session(wasm, {});
  const live = new LiveScenes(new App(session, new SessionPlayer(session, false)));
  assert.ok(await live.app.open('caption', RUN, { isPaused: true }));
  await playRound(live);
  return live;
}

/** Presses a button of a live stage at the end of its scene. */
async function press(t, live, action) {
  const player = await openPlayer(t, live);
  player.whenLive(suggestChanges(player.frame, ENGLISH).find(({ name }) => name === action).change);
  await player.whenReady();
}

/** What a visitor sees of a scene, in every language. */
function describe(scene) {
  const { frames, cue, meanwhile, isState, place, ending } = scene;
  const captions = [scene, meanwhile ?? scene].flatMap(({ sentence, event }) =>
    languages.map(({ translate }) => translate(sentence, event)),
  );
  return JSON.parse(JSON.stringify({ captions, frames, cue, isState, place, ending }));
}

const readRun = ({ app: { session } }) => [session.view.hash, session.view.timeline, session.script()];

test('index.html has the buttons that the live bar offers at first', async () => {
  const { current } = await openRound();
  const offered = suggestChanges(current.frames.at(-1), ENGLISH).map(({ name }) => name);
  assert.deepEqual(offered, FIRST_BUTTONS);
});

test('the live run keeps up with a recording that goes on during the takeover', async (t) => {
  const recorded = new RecordedScenes(await recordFrontPage(wasm, 'split'));
  recorded.next();
  const player = await openPlayer(t, recorded);
  const live = await openRound();
  t.mock.method(live, 'prepareFrames', () => player.navigation.nextScene(), { times: 1 });

  await player.continueWith(live, (number) => playUpTo(live, 'split', number));

  assert.deepEqual([live.number, player.shownScene.sentence], [3, recorded.current.sentence]);
});

for (const action of FIRST_ACTIONS) {
  test(`the recording of “${action}”, the run that takes over from it and the live button agree`, async (t) => {
    const packed = packRecording(await recordFrontPage(wasm, action));
    const [round, ...scenes] = unpackRun(JSON.parse(packed)).scenes;
    const takenOver = await openRound();
    const pressed = await openRound();
    assert.deepEqual(describe(round), describe(pressed.current));

    for (const scene of scenes) {
      await playActionScene(takenOver, action);
      await (scene === scenes[0] ? press(t, pressed, action) : pressed.next());
      assert.deepEqual(describe(scene), describe(pressed.current));
      assert.deepEqual(describe(scene), describe(takenOver.current));
      assert.deepEqual(readRun(takenOver), readRun(pressed));
    }
    assert.equal(pressed.current.ending, 'calm');
  });
}
