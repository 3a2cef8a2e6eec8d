// A live story for tests in Node, and a check of what a sentence says against the picture.

import assert from 'node:assert/strict';
import { App } from '../core/session/app.js';
import { SessionPlayer } from '../core/session/session-player.js';
import { Session } from '../core/session/session.js';
import { Autoplay } from '../views/story/autoplay.js';
import { LiveScenes } from '../views/story/live-scenes.js';
import { SceneSource } from '../views/story/source.js';
import { wasm } from './packages.js';
import { shippedScenarios } from './shipped-scenarios.js';

export const textOf = (name) => shippedScenarios.find((scenario) => scenario.name === name).text;

/** The stage without its picture: it has the same scenes, and decides as the page does which of them follow. */
export async function openStage(text, byHand) {
  const session = new Session(wasm, {});
  const app = new App(session, new SessionPlayer(session, false));
  assert.ok(await app.open('open', text, { isPaused: true, byHand }), app.feedback('open'));
  const scenes = new LiveScenes(app);
  const errors = [];
  const source = new SceneSource({ onRun() {}, onMove() {}, onError: (error) => errors.push(error) });
  source.open(scenes);
  await source.whenReady();
  const move = async (run) => {
    await source.move(run);
    assert.deepEqual(errors, []);
  };
  /** @returns {Promise<string[]>} the sentences from the current scene on */
  const playOn = async (start) => {
    const autoplay = new Autoplay({ mode: 'consequences' });
    autoplay.startAt(start);
    const sentences = [scenes.current.sentence];
    while (autoplay.decide(source) === 'consequence') {
      await move(() => scenes.next());
      assert.deepEqual(contradictions(scenes.current), []);
      sentences.push(scenes.current.sentence);
    }
    return sentences;
  };
  const act = async (action) => {
    if (typeof action === 'string') app.apply('caption', action);
    else action();
    assert.equal(app.feedback('caption'), '');
    await source.whenReady();
    return playOn();
  };
  return { app, session, scenes, source, move, act, letTimeRun: () => playOn(scenes.current) };
}

/** The stage of a link to the moment of a session. */
export function openShared(session) {
  const { text, byHand } = session.saveBranch();
  return openStage(text, byHand);
}

const NODES = String.raw`((?:n\d+, )*(?:n\d+ and )?n\d+)`;
const COUNTS = { two: 2, three: 3, four: 4, five: 5 };
const COUNT = '(two|three|four|five)';
const pattern = (text) => new RegExp(text.replaceAll('NODES', NODES).replaceAll('COUNT', COUNT), 'gi');

/**
 * What a sentence says about the end of its scene, and a frame does not show.
 *
 * @returns {string[]}
 */
export function contradictions({ sentence, frames }) {
  const { nodes, committed, cuts, clients } = frames.at(-1);
  const named = (text) => text.match(/n\d+/g).map((id) => nodes.find((node) => node.id === id));
  const leads = ({ isUp, mark }) => isUp && mark === 'crown';
  const value = /\w+=\w+/.exec(sentence)?.[0];
  const holds = (node, text = value) => node.entries.some((entry) => entry.text === text);
  const isCommitted = () => nodes.some((node) => node.entries.some((e) => e.text === value && e.index <= committed));
  const holders = (text) => nodes.filter((node) => holds(node, text)).length;
  const claims = [
    [
      'NODES (?:(?:takes|appends) [^,]*, but |has )?crash(?:es|ed)?\\b(?! too)(?!.*restarts)',
      (_, ids) => named(ids).every((n) => !n.isUp),
    ],
    ['The (?:only )?(?:leader|server|primary|coordinator) (?:has )?crashe', () => !nodes.some(leads)],
    [
      'COUNT of (?:the )?COUNT (?:servers )?(?:crash|are down)',
      (_, n) => nodes.filter((x) => !x.isUp).length === COUNTS[n],
    ],
    ['NODES (?:crashes,? and )?restarts?\\b', (_, ids) => named(ids).every((node) => node.isUp)],
    ['(?<!that )NODES (?:leads|is the leader|is elected|wins|takes over)\\b', (_, ids) => named(ids).every(leads)],
    ['for (n\\d+)[.,] (?:so |and )?it leads', (_, id) => leads(named(id)[0])],
    ['leads term (\\d+)', (_, term) => nodes.some((node) => leads(node) && node.epoch.text === term)],
    ['NODES (?:hears of .*|is no longer a voter, so it) steps down', (_, id) => !leads(named(id)[0])],
    ['NODES (?:is the first to )?asks? (?:for votes|again)', (_, ids) => named(ids).every((n) => n.mark === 'seeking')],
    [
      'NODES votes? for (n\\d+)',
      (all, ids, id) => /not vote/.test(all) || named(ids).every((node) => node.vote === id),
    ],
    [
      '(?<!that )NODES (?:holds?|cop(?:y|ies)|takes|appends) (\\w+=\\w+)',
      (_, ids, text) => named(ids).every((node) => holds(node, text)),
    ],
    ['(?:all COUNT|COUNT of COUNT)(?: servers| now)? hold', (_, all, some) => holders() === COUNTS[all ?? some]],
    [
      '(?<!not |isn’t |retry was |have |the |un|never |before .* is )committed(?! entr| it| before)|commits it',
      () => !value || isCommitted(),
    ],
    ['is(?: not|n’t) committed|still uncommitted|crashes before .* is committed', () => !value || !isCommitted()],
    ['(\\w+=\\w+) is gone', (_, text) => !nodes.some((node) => node.isUp && holds(node, text))],
    ['replaces (\\w+=\\w+)', (_, text) => !nodes.some((node) => node.isUp && holds(node, text))],
    ['network (?:breaks|splits)|cut off', () => cuts.length > 0],
    ['network works', () => cuts.length === 0],
    ['client(?: \\d+)? (?:still |must )?waits?\\b(?! for it)', () => clients.some((c) => c.request && !c.answer)],
    [
      'Only (\\d+) of \\d+ servers (?:is|are) running',
      (_, n) => nodes.filter((x) => x.isUp && !x.isPaused).length === Number(n),
    ],
    ['all logs are equal', () => new Set(nodes.map(({ last }) => last)).size === 1],
  ];
  return claims.flatMap(([text, isTrue]) =>
    [...sentence.matchAll(pattern(text))]
      .filter((match) => !isTrue(...match.map((part) => (part?.toLowerCase() in COUNTS ? part.toLowerCase() : part))))
      .map(([claim]) => `${sentence} (${claim})`),
  );
}
