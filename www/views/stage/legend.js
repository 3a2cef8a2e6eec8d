// The ten marks that a beginner meets. The app's legend starts with them, and a lecture's handout prints them.

import { createSvg } from '../../core/widgets/svg.js';
import { drawCommitIndex, drawEntry, drawStruckEntry } from './log-shapes.js';
import { drawPointerFrame } from './pointer-shapes.js';
import { ROLE_MARK } from './role-marks.js';
import { drawCount, drawHead, drawTimer } from './shapes.js';
import { localize, localizeWord } from './text.js';

/** @import { Vocabulary } from '../../core/model/types.js' */
/** @import { Frame, FrameNode } from './frame.js' */
/** @import { Pen, Shape } from './text.js' */

/** @typedef {{ classes: string, shapes: Shape[], y?: number }} Part a mark of the stage, moved down by `y` */
/** @typedef {{ name: string, meaning: string, parts: Part[] }} LegendItem */

// Lengths in units. The origin of a picture is its middle.
const WIDTH = 30;
const HEIGHT = 24;
const HEAD_RADIUS = 7.4;
const ENTRY_WIDTH = 22;
const ENTRY_HEIGHT = 9;
/** The pictures are smaller than the stage, so their text has to be larger in proportion. */
const MIN_TEXT = 4.6;

const ENTRY = { text: 'x=1' };
const VOTES = { voters: ['n1', 'n2', 'n3', 'n4', 'n5'], granted: ['n1', 'n2'], refused: [], needed: 3 };
const WALL = 'M1 -10l-2 4l2 4l-2 4l2 4l-2 4';

/**
 * @param {Partial<FrameNode>} state
 * @param {Pen} pen
 */
function drawServer(state, pen, radius = HEAD_RADIUS) {
  const node = { name: 'n1', isUp: true, isPaused: false, isDeposed: false, isBroken: false };
  return drawHead({ ...node, mark: ROLE_MARK.follower, ...state }, radius, pen);
}

/**
 * A sample log entry, centered in the picture of a legend item.
 *
 * @param {string} classes
 * @param {typeof drawEntry} draw
 * @param {Pen} pen
 * @returns {Part}
 */
const entryPart = (classes, draw, pen) => ({
  classes: `entry ${classes}`,
  shapes: draw(ENTRY, ENTRY_WIDTH, ENTRY_HEIGHT, pen),
  y: -ENTRY_HEIGHT / 2,
});

/**
 * The legend items for servers: a plain one, a candidate, a leader and a crashed one, as far as the protocol has them.
 *
 * @param {Vocabulary} vocabulary
 * @param {Frame} frame
 * @param {Pen} pen
 * @returns {LegendItem[]}
 */
function serverItems({ roles, epoch }, { nodes, timers = {}, commitWords }, pen) {
  const leader = roles.find(({ mark }) => mark === ROLE_MARK.leader);
  const candidate = roles.find(({ mark }) => mark === ROLE_MARK.candidate);
  // A simple protocol has default words for an epoch and a leader even if it uses neither.
  const hasEpochs = candidate || nodes.some((node) => node.epoch);
  const hasLeader = commitWords || nodes.some(({ mark }) => mark === ROLE_MARK.leader);
  const hasTimers = Object.keys(timers).length > 0;

  const sentences = [hasEpochs ? `The color stands for its ${epoch}.` : 'The column below it shows what it stores.'];
  if (hasTimers) sentences.push('The ring is its election timer.');
  const timer = hasTimers ? drawTimer(HEAD_RADIUS, 0.7) : [];
  /** @type {LegendItem[]} */
  const items = [];
  if (roles.some(({ mark }) => mark === ROLE_MARK.follower)) {
    items.push({
      name: localizeWord(pen, 'server'),
      meaning: localize(pen, sentences.join(' ')),
      parts: [{ classes: 'head plain', shapes: [...drawServer({}, pen), ...timer] }],
    });
  }
  if (candidate) {
    items.push({
      name: localize(pen, candidate.name),
      meaning: localize(pen, 'It asks to lead. Each filled dot is a yes.'),
      parts: [
        { classes: 'head seeking', shapes: drawServer({ mark: ROLE_MARK.candidate }, pen, 5.4), y: 2 },
        { classes: 'count', shapes: drawCount(VOTES, 10, WIDTH) },
      ],
    });
  }
  if (leader && hasLeader) {
    items.push({
      // The single server's role is an everyday word.
      name: localize(pen, localizeWord(pen, leader.name)),
      meaning: localize(pen, 'The crown marks the server that takes writes.'),
      parts: [{ classes: 'head crown', shapes: drawServer({ mark: ROLE_MARK.leader }, pen), y: 3 }],
    });
  }
  items.push({
    name: localize(pen, 'crashed'),
    meaning: localize(pen, 'The server is down, and only its disk is left.'),
    parts: [{ classes: 'head crashed', shapes: drawServer({ isUp: false }, pen) }],
  });
  return items;
}

/**
 * The legend items for logs, in the protocol's words for commits.
 *
 * @param {NonNullable<Frame['commitWords']>} words
 * @param {Pen} pen
 * @returns {LegendItem[]}
 */
function logItems({ committed, uncommitted, index }, pen) {
  return [
    {
      name: localize(pen, uncommitted),
      meaning: localize(pen, 'A dashed entry may still be lost.'),
      parts: [entryPart('', drawEntry, pen)],
    },
    {
      name: localize(pen, committed),
      meaning: localize(pen, 'A solid entry is final, even if its server doesn’t know that yet.'),
      parts: [entryPart('committed', drawEntry, pen)],
    },
    {
      name: localize(pen, index),
      meaning: localize(pen, 'The server holds 3 final entries, but has learned of only 2.'),
      parts: [{ classes: '', shapes: drawCommitIndex({ known: 2, committedInLog: 3 }, WIDTH, pen) }],
    },
    {
      name: localizeWord(pen, 'overwritten'),
      meaning: localize(pen, 'A struck-out entry has just been removed from its log.'),
      parts: [entryPart('overwritten', drawStruckEntry, pen)],
    },
  ];
}

/**
 * The legend items for the wall between partitions and for the frame that highlights something.
 *
 * @param {Pen} pen
 * @returns {LegendItem[]}
 */
function sceneItems(pen) {
  const box = { x: -ENTRY_WIDTH / 2, y: -ENTRY_HEIGHT / 2, width: ENTRY_WIDTH, height: ENTRY_HEIGHT };
  return [
    {
      name: localizeWord(pen, 'partition'),
      meaning: localize(pen, 'No message between servers crosses the wall.'),
      parts: [{ classes: '', shapes: [['path', { class: 'wall', d: WALL }]] }],
    },
    {
      name: localizeWord(pen, 'frame'),
      meaning: localize(pen, 'It surrounds what the caption is about.'),
      parts: [{ classes: '', shapes: drawPointerFrame(box) }],
    },
  ];
}

/**
 * The items of the basic legend. Raft has all ten. Another protocol has them in its own words, without those that it
 * never shows.
 *
 * @param {Vocabulary} vocabulary
 * @param {Frame} frame any frame of a run of that protocol
 * @param {(text: string) => string} translate
 * @returns {LegendItem[]}
 */
export function basicMarks(vocabulary, frame, translate) {
  const pen = { epochWord: '', minFontSize: MIN_TEXT, translate };
  const ofLogs = frame.commitWords ? logItems(frame.commitWords, pen) : [];
  return [...serverItems(vocabulary, frame, pen), ...ofLogs, ...sceneItems(pen)];
}

/**
 * The picture of an item, which the styles of the stage color.
 *
 * @param {LegendItem} item
 */
export function legendPicture({ parts }) {
  const drawShape = (/** @type {Shape} */ [tag, attributes, text = '']) => createSvg(tag, attributes, text);
  const groups = parts.map(({ classes, shapes, y = 0 }) =>
    createSvg('g', { class: `${classes} epoch-1`, transform: `translate(0 ${y})` }, ...shapes.map(drawShape)),
  );
  const viewBox = `${-WIDTH / 2} ${-HEIGHT / 2} ${WIDTH} ${HEIGHT}`;
  return createSvg('svg', { class: 'stage-marks', viewBox, 'aria-hidden': 'true' }, ...groups);
}
