// The ten marks that a beginner meets. The app's legend starts with them, and a lecture's handout prints them.

import { joinSentences } from '../../core/model/punctuation.js';
import { commitWord, epochName, roleName } from '../../core/model/protocol-words.js';
import { createSvg } from '../../core/widgets/svg.js';
import { drawCommitIndex, drawEntry, drawStruckEntry } from './log-shapes.js';
import { drawPointerFrame } from './pointer-shapes.js';
import { ROLE_MARK } from './role-marks.js';
import { drawCount, drawHead, drawTimer } from './shapes.js';
import { legendTexts } from './texts/legend.js';
import { textsOf } from './words.js';

/** @import { Vocabulary } from '../../core/model/types.js' */
/** @import { Frame, FrameNode } from './frame.js' */
/** @import { Shape } from './text.js' */

/** @typedef {import('./text.js').Pen & { tag: string }} Pen */
/** @typedef {{ classes: string, shapes: Shape[], y?: number }} Part a mark of the stage, moved down by `y` */
/** @typedef {{ name: string, meaning: string, parts: Part[], role?: string }} LegendItem `role` is the one it explains */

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

  const { tag } = pen;
  const texts = legendTexts(tag);
  const sentences = [hasEpochs ? texts.color({ kind: epoch, epoch: epochName(epoch, tag) }) : texts.column];
  if (hasTimers) sentences.push(texts.timer);
  const timer = hasTimers ? drawTimer(HEAD_RADIUS, 0.7) : [];
  /** @type {LegendItem[]} */
  const items = [];
  if (roles.some(({ mark }) => mark === ROLE_MARK.follower)) {
    items.push({
      role: 'server',
      name: texts.server,
      meaning: joinSentences(sentences, tag),
      parts: [{ classes: 'head plain', shapes: [...drawServer({}, pen), ...timer] }],
    });
  }
  if (candidate) {
    items.push({
      role: candidate.name,
      name: roleName(candidate.name, tag),
      meaning: texts.candidate,
      parts: [
        { classes: 'head seeking', shapes: drawServer({ mark: ROLE_MARK.candidate }, pen, 5.4), y: 2 },
        { classes: 'count', shapes: drawCount(VOTES, 10, WIDTH) },
      ],
    });
  }
  if (leader && hasLeader) {
    items.push({
      role: leader.name,
      name: roleName(leader.name, tag),
      meaning: texts.leader,
      parts: [{ classes: 'head crown', shapes: drawServer({ mark: ROLE_MARK.leader }, pen), y: 3 }],
    });
  }
  items.push({
    name: textsOf(pen).status.crashed,
    meaning: texts.crashed,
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
  const texts = legendTexts(pen.tag);
  return [
    {
      name: commitWord(uncommitted, pen.tag),
      meaning: texts.uncommitted,
      parts: [entryPart('', drawEntry, pen)],
    },
    {
      name: commitWord(committed, pen.tag),
      meaning: texts.committed,
      parts: [entryPart('committed', drawEntry, pen)],
    },
    {
      name: commitWord(index, pen.tag),
      meaning: texts.commitIndex,
      parts: [{ classes: '', shapes: drawCommitIndex({ known: 2, committedInLog: 3 }, WIDTH, pen) }],
    },
    {
      ...texts.overwritten,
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
  const texts = legendTexts(pen.tag);
  const box = { x: -ENTRY_WIDTH / 2, y: -ENTRY_HEIGHT / 2, width: ENTRY_WIDTH, height: ENTRY_HEIGHT };
  return [
    {
      ...texts.partition,
      parts: [{ classes: '', shapes: [['path', { class: 'wall', d: WALL }]] }],
    },
    {
      ...texts.frame,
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
 * @param {string} tag of a language
 * @returns {LegendItem[]}
 */
export function basicMarks(vocabulary, frame, tag) {
  const pen = { epochWord: '', minFontSize: MIN_TEXT, tag };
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
