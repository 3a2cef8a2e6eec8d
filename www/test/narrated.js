// A run whose scenes the simulation cuts and words, without a stage.

import assert from 'node:assert/strict';
import { Session } from '../core/session/session.js';
import { Scenes } from '../views/story/scenes.js';
import { loadLanguage } from '../core/texts/languages.js';
import { wasm } from './packages.js';
import { CAPTIONS, isTranslated } from './translated.js';

const german = await loadLanguage('de');

/** Checks that a scene has a whole sentence in both languages. */
export function assertWorded({ sentence, event }) {
  const translated = german.translate(sentence, event);
  if (isTranslated('de', ...CAPTIONS)) assert.notEqual(translated, sentence);
  for (const text of [sentence, translated]) {
    assert.match(text, /^(?:\p{Lu}|[nc]\d|\d).*\.$/u);
    assert.doesNotMatch(text, /[`{}#]|\(s\)|undefined|false/);
  }
}

/**
 * Opens a scenario, and tells its script to the end.
 *
 * @param {string} text
 * @param {number} [most] how many scenes are told at most
 */
export async function openNarrated(text, maxScenes = 100) {
  const session = new Session(wasm, {});
  assert.equal(await session.open(text), undefined);
  const scenes = new Scenes(session);
  await (session.view.steps === 0 ? scenes.next() : scenes.catchUp());
  // A run that makes no progress ends with a failed `expect`.
  let failure;
  while (failure === undefined && !scenes.isOver && scenes.number < maxScenes) failure = await scenes.next();

  const inFlight = () => session.view.messages.filter(({ lost }) => lost === undefined);

  /** Replaces a link and a kind, as in `drop n1->n2 AppendEntries`, by the ID of the oldest such message. */
  const withMessageId = (step) =>
    step.replace(/(\w+->\w+) ([A-Z]\w+|answer)/, (_, link, wanted) => {
      return inFlight().find(({ id, kind }) => id.startsWith(`${link}#`) && kind === wanted).id;
    });

  /** @returns {Promise<string>} the sentence of the step's scene */
  async function act(step) {
    assert.equal(session.apply(withMessageId(step)), undefined);
    assert.equal(await scenes.catchUp(), undefined);
    assertWorded(scenes.current);
    return scenes.current.sentence;
  }

  /** @returns the scenes that follow by themselves, up to the first one of this kind if one is given */
  async function playOn(lastKind) {
    const played = [];
    while (!scenes.isSettled && scenes.current.event.kind !== lastKind) {
      assert.equal(await scenes.next(), undefined);
      assertWorded(scenes.current);
      played.push(scenes.current);
    }
    return played;
  }

  return { session, scenes, act, playOn, inFlight, withMessageId };
}
