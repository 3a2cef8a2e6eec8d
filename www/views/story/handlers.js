// What clicks and drags in the figure of a story do, and keys.

/** @typedef {import('../stage/stage.js').Thing} Thing */
/** @typedef {import('./live-scenes.js').LiveScenes} LiveScenes */

/**
 * @param {import('./player.js').StoryPlayer} player
 * @param {object} actions
 * @param {() => ((id: string) => void) | undefined} actions.chooser takes a choice, while there is a question
 * @param {(facts: string) => void} actions.tell
 * @param {(thing: Thing) => string | undefined} actions.evidenceLabel replaces facts that would answer a question
 * @returns {import('../stage/stage.js').StageHandlers}
 */
export function figureHandlers(player, { chooser, tell, evidenceLabel }) {
  const { isInteractive } = player;
  /** @type {(() => void) | undefined} */
  let endPress;
  /**
   * For what is of no use once the reader has gone on.
   *
   * @param {(live: LiveScenes) => unknown} action
   */
  const whileInScene = (action) => {
    const { number } = player.scenes;
    player.whenLive((live) => live.number === number && action(live), false);
  };
  /**
   * Makes a handler wait for the reader's earlier input.
   *
   * @template {unknown[]} Args
   * @param {(...args: Args) => void} handler
   * @returns {(...args: Args) => void}
   */
  function inTurn(handler) {
    return (...args) => {
      if ('app' in player.scenes) player.scenes.app.inputs.add(() => handler(...args));
      else handler(...args);
    };
  }
  return {
    // Shows what a thing is, or chooses it as an answer.
    onSelect: inTurn((thing, { opensMenu }) => {
      const choose = chooser();
      if (choose && thing && 'id' in thing) return choose(thing.kind === 'entry' ? String(thing.index) : thing.id);
      player.entry = thing?.kind === 'entry' ? { node: thing.id, index: thing.index } : undefined;
      if (!('app' in player.scenes) && !(thing && isInteractive)) return;
      whileInScene((live) => {
        const facts = player.language.translate(live.select(thing));
        const evidence = thing && evidenceLabel(thing);
        // A menu begins with the same facts.
        tell(opensMenu ? '' : (evidence ?? facts));
      });
    }),
    onMenu: inTurn((thing, at) => {
      if (!isInteractive || thing.kind === 'entry' || chooser()) return;
      const request = { thing, at, heading: evidenceLabel(thing), hidesFacts: player.hidesVerdicts };
      // Once the Lab of a page has loaded, `menu` is its own.
      whileInScene(({ app }) => app.show('stage-menu', request) || app.show('menu', request));
    }),
    ...(isInteractive && {
      // Otherwise a message would fly away between the press and the click, and a drag would end at another moment.
      onPress(isDown) {
        endPress?.();
        endPress = isDown ? player.playhead.hold() : undefined;
      },
      onPartition: inTurn((groups) => player.whenLive((live) => live.partition(groups))),
      labelOf: (thing) => player.language.translate(player.scenes.labelOf(thing)),
    }),
  };
}

/** How fast scenes can play. */
export const SPEEDS = [0.5, 1, 2, 4];

/**
 * @param {import('./player.js').StoryPlayer} player
 * @param {1 | -1} direction
 */
const changeSpeed = (player, direction) =>
  void (player.speed = SPEEDS[SPEEDS.indexOf(player.speed) + direction] ?? player.speed);

/**
 * The keys of a remote control, and others that step in the Lab, go from scene to scene.
 *
 * @param {import('./player.js').StoryPlayer} player
 * @returns {Record<string, () => void>}
 */
export const keyCommands = (player) => ({
  play: () => player.playback.toggle(),
  'event-forward': () => player.navigation.stepEvent(1),
  'event-back': () => player.navigation.stepEvent(-1),
  slower: () => changeSpeed(player, -1),
  faster: () => changeSpeed(player, 1),
  ...Object.fromEntries(
    ['next-event', 'next-key-event', 'skip-details'].map((name) => [name, () => player.navigation.next()]),
  ),
  ...Object.fromEntries(['previous-event', 'previous-key-event'].map((name) => [name, () => player.navigation.back()])),
});
