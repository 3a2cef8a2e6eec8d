// Runs in which a visitor writes, and breaks things at random.

import { leads } from './picture-history.js';

const ACTIONS_PER_RUN = 10;
/** Reading a view after each step takes most of the time, so a random run gets no action after this step. */
const LAST_ACTION_STEP = 400;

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

/** Yields the last step of each scene of a random run. */
export function* playRandomly(core, pick) {
  let scene = core.cut_future('opening');
  yield scene.to;
  for (let action = 0; action < ACTIONS_PER_RUN && scene.to <= LAST_ACTION_STEP; action += 1) {
    for (const step of randomSteps(core.view(), pick)) {
      const { steps, event_count: eventCount } = core.view();
      try {
        core.apply(step);
      } catch {
        continue;
      }
      scene = core.cut_action(steps, eventCount, scene.memory);
      yield scene.to;
    }
    for (let left = pick([1, 2, 4, 6]); left > 0 && !scene.ending; left -= 1) {
      scene = core.cut_future('news', scene.memory);
      yield scene.to;
    }
  }
}
