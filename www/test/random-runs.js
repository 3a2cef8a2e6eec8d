// Runs in which a visitor writes, and breaks things at random.

import { leads } from './picture-history.js';

/** Something that a visitor might do. It may be impossible at the moment, or in this protocol. */
function randomSteps({ nodes, clients, messages, steps }, pick) {
  const any = () => pick(nodes).id;
  const leader = pick(nodes.filter(leads))?.id ?? any();
  const client = clients.find(({ running }) => !running)?.id ?? 'c1';
  const write = `put ${client} ${pick([...'abcdexy'])} ${steps} to ${leader}`;
  return pick([
    [write],
    [write, `get ${client} x`],
    [write, `partition ${leader} ${any()}`],
    [`crash ${any()}`, write],
    [`crash ${leader}`, `timeout ${any()}`, `timeout ${any()}`],
    [`isolate ${leader}`],
    [`cut ${leader}->${any()}`, write],
    [`pause ${any()}`, write],
    [`${pick(['drop', 'duplicate'])} ${pick(messages)?.id}`],
    [`tell ${leader} compact`],
    ['resume', 'heal'],
    ['resume', 'heal', `timeout ${any()}`],
  ]);
}

/**
 * @typedef {object} Visitor
 * @property {typeof randomSteps} chooseSteps for one action
 * @property {number} actions how many it takes
 * @property {number[]} patience after an action, it watches at most one of these numbers of scenes
 * @property {number} [lastActionStep] it takes no action after this step
 */

/**
 * Yields the scenes of a random run. The run is at the end of each.
 *
 * @param {Visitor} visitor
 */
export function* randomScenes(core, pick, { chooseSteps, actions, patience, lastActionStep = Infinity }) {
  let scene = core.cut_future('opening');
  yield scene;
  for (let action = 0; action < actions && scene.to <= lastActionStep; action += 1) {
    for (const step of chooseSteps(core.view(), pick)) {
      const { steps, event_count: eventCount } = core.view();
      try {
        core.apply(step);
      } catch {
        continue;
      }
      scene = core.cut_action(steps, eventCount, scene.memory);
      yield scene;
    }
    for (let left = pick(patience); left > 0 && !scene.ending; left -= 1) {
      scene = core.cut_future('news', scene.memory);
      yield scene;
    }
  }
}

/** Reading a view after each step takes most of the time of a test that draws, so its runs are short. */
const BRIEF_VISITOR = { chooseSteps: randomSteps, actions: 10, patience: [1, 2, 4, 6], lastActionStep: 400 };

/** Yields the last step of each scene of a random run in any protocol. */
export function* playRandomly(core, pick) {
  for (const scene of randomScenes(core, pick, BRIEF_VISITOR)) yield scene.to;
}
