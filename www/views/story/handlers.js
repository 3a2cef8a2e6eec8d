// What clicks and drags in the figure of a story do, and keys.

/** @typedef {import('../stage/stage.js').Thing} Thing */
/** @typedef {import('./live-scenes.js').LiveScenes} LiveScenes */

/**
 * @param {import('./player.js').StoryPlayer} player
 * @param {object} actions
 * @param {() => boolean} actions.hasQuiz
 * @param {(id: string) => void} actions.chooseAnswer of that quiz
 * @param {(text: string) => void} actions.showInfo
 * @param {(thing: Thing) => string | undefined} actions.evidenceLabel replaces facts that would answer a question
 * @returns {import('../stage/stage.js').StageHandlers}
 */
export function figureHandlers(player, { hasQuiz, chooseAnswer, showInfo, evidenceLabel }) {
  const { isInteractive } = player;
  /** @type {(() => void) | undefined} */
  let releaseHold;
  /**
   * Waits for the live run, but drops the action if the user has left the scene by then.
   *
   * @param {(live: LiveScenes) => unknown} action
   */
  const whenLiveInThisScene = (action) => {
    const { number } = player.scenes;
    player.whenLive((live) => live.number === number && action(live), false);
  };
  /**
   * Makes a handler wait for the user's earlier input.
   *
   * @template {unknown[]} Args
   * @param {(...args: Args) => void} handler
   * @returns {(...args: Args) => void}
   */
  function queued(handler) {
    return (...args) => {
      if ('app' in player.scenes) player.scenes.app.inputs.add(() => handler(...args));
      else handler(...args);
    };
  }
  return {
    // Shows what a thing is, or chooses it as an answer.
    onSelect: queued((thing, { opensMenu }) => {
      if (hasQuiz() && thing && 'id' in thing) {
        return chooseAnswer(thing.kind === 'entry' ? String(thing.index) : thing.id);
      }
      player.entry = thing?.kind === 'entry' ? { node: thing.id, index: thing.index } : undefined;
      const isLive = 'app' in player.scenes;
      const isWorthGoingLive = thing && isInteractive;
      if (!isLive && !isWorthGoingLive) return;
      whenLiveInThisScene((live) => {
        const facts = live.select(thing, player.language.tag);
        const evidence = thing && evidenceLabel(thing);
        // A menu begins with the same facts.
        showInfo(opensMenu ? '' : (evidence ?? facts));
      });
    }),
    onMenu: queued((thing, at) => {
      if (!isInteractive || thing.kind === 'entry' || hasQuiz()) return;
      const request = { thing, at, heading: evidenceLabel(thing), hidesFacts: player.hidesVerdicts };
      // Once the Lab of a page has loaded, `menu` is its own.
      whenLiveInThisScene(({ app }) => app.show('stage-menu', request) || app.show('menu', request));
    }),
    ...(isInteractive && {
      // Otherwise a message would fly away between the press and the click, and a drag would end at another moment.
      onPress(isDown) {
        releaseHold?.();
        releaseHold = isDown ? player.playhead.hold() : undefined;
      },
      onPartition: queued((groups) => player.whenLive((live) => live.partition(groups))),
      labelOf: (thing) => player.scenes.labelOf(thing, player.language.tag),
    }),
  };
}

/** How fast scenes can play. */
export const SPEEDS = [0.5, 1, 2, 4];

/**
 * @param {import('./player.js').StoryPlayer} player
 * @param {1 | -1} direction
 */
function changeSpeed(player, direction) {
  const index = SPEEDS.indexOf(player.speed) + direction;
  player.speed = SPEEDS[index] ?? player.speed;
}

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
  'next-event': () => player.navigation.next(),
  'next-key-event': () => player.navigation.next(),
  'skip-details': () => player.navigation.next(),
  'previous-event': () => player.navigation.back(),
  'previous-key-event': () => player.navigation.back(),
});
