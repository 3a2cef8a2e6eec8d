// Computes where things are on the stage, for a size in pixels.
//
// Each node is a column. From top to bottom, the stage has the sky (the area in which messages fly), the heads (a disc
// for each node), each node's status (its role and counts), the logs with one row per entry, and the footer
// (layout-footer.js). Logs grow upward.
//
// Shapes are measured in units, and `unit` is their length in pixels: about a hundredth of the height, or less if
// columns are narrow. The layout is the same for a whole scene, so that nothing jumps; only the rows of long logs
// scroll. If the rows that a scene is about would not fit, the unit shrinks.

import { configurationHeight, shownConfiguration } from './configurations.js';
import { findBandOwner } from './counts.js';
import { easedProgress } from './curves.js';
import { NO_OP } from './frame-words.js';
import { layoutFooter } from './layout-footer.js';
import { GAP, LINE_HEIGHT, twoLineHeight } from './log-shapes.js';
import { lowestPointedRow } from './pointers.js';
import { sameData } from './same-data.js';
import { storeOf } from './store-shapes.js';
import { SMALL_TEXT, smallFontSize } from './text.js';
import { skyForLane, topLane, wiresOf } from './wires.js';

/**
 * Lengths are in pixels, except for `minFontSize` and `configurationHeight`.
 *
 * @typedef {object} Layout
 * @property {number} width
 * @property {number} height
 * @property {boolean} isPortrait whether it is higher than wide, as on a phone
 * @property {number} unit the length of a unit in pixels
 * @property {number} columnWidth
 * @property {number} entryWidth of an entry
 * @property {number} backdropWidth of the pale area behind a log
 * @property {number} radius of a head
 * @property {number} headY the center of the heads
 * @property {number} rowHeight
 * @property {number} logBottom the lower edge of the first row
 * @property {import('./layout-footer.js').Footer} footer what stands below the logs
 * @property {number} top where the sky begins, below the caption
 * @property {number} rows how many are shown
 * @property {number} firstRow the index of the lowest entry that is shown; a fraction while that entry sinks out of
 *   sight
 * @property {number} partitionGap between the columns of two partitions
 * @property {number} statusHeight between a head and the highest row: the room for its role and its counts
 * @property {number} configurationHeight the part of that room for its configuration, in units
 * @property {number} numbersWidth the room for the numbers of the rows, left of the columns
 * @property {boolean} showsOnlyEpochs whether an entry without a command shows only its epoch. That is for logs that
 *   consist mostly of such entries, and are long or were given by the scenario as a list of terms.
 * @property {number} minFontSize the size of the smallest text, in units
 */

// Numbers of rows.
/** There is room for this many rows even while the logs are shorter. */
const INITIAL_ROWS = 3;
/** Even the flattest stage shows this many rows. */
const MIN_ROWS = 2;
/** The heads shrink to show this many: on any stage, and on one that may be projected, while its text stays large. */
const WANTED_ROWS = 4;
const WANTED_PROJECTOR_ROWS = 6;
/** Up to this many rows can have the height `HIGH_ROW`. */
const MAX_HIGH_ROWS = 4;
/** Of a longer log, only the newest entries are shown. */
const MAX_ROWS = 12;
/** A portrait stage shows more rows than this only if they all have room for two lines. */
const MAX_PORTRAIT_ROWS = 6;

/** No text is smaller, in pixels. The tenth is lost in rounding. */
const MIN_TEXT_PIXELS = 12.1;
/** Only columns narrower than `CRAMPED_COLUMN_PIXELS` have smaller text, since a command would lose its key. */
const CRAMPED_TEXT_PIXELS = 11.1;
const CRAMPED_COLUMN_PIXELS = 36;
/** No text is smaller in units either, even where a unit is large. */
const MIN_TEXT_UNITS = 2.2;
/** A stage of this size may be projected, even beside a question, and the back of a lecture hall needs larger text. */
const PROJECTOR_STAGE_PIXELS = { width: 750, height: 600 };
const PROJECTOR_TEXT_PIXELS = 18.1;

/** To make room for rows, the unit shrinks in steps of this factor, down to a head that just holds its two lines. */
const UNIT_STEP = 0.95;
const MIN_UNIT_PIXELS = 2.2;
/** The size of those lines in units. */
const MAX_HEAD_TEXT = 5;

// Widths as multiples of the size of the smallest text.
/** Beside the columns of a wide stage: enough for "commitIndex", and for "uncommitted" after its sample. */
const SIDE_LABEL_WIDTH = 8.65;
/** Where columns would be narrower than this, the labels beside them move below and leave them their room. */
const MIN_WIDE_COLUMN = 5.7;
const MIN_WIDE_COLUMN_WITH_CONFIGURATIONS = 8;
/** Enough for four pairs in the store below. */
const USUAL_ENTRY = 9.6;
/** Enough for `n1 n2 n3 → n3 n4 n5`. */
const CONFIGURATION_ENTRY = 11.6;

// Heights in units.
/** The room between the caption and the buttons: usually, in a small figure, and on a portrait stage. */
const STAGE_HEIGHT = 90;
const SMALL_STAGE_HEIGHT = 80;
const PORTRAIT_STAGE_HEIGHT = 96;
/** The sky above the heads: as it should be, as it may be if the logs need the room, and at the very least. */
const FULL_SKY = 25;
const LOW_SKY = 19;
const MIN_SKY = 12;
/** All that stands above and below the logs. */
const AROUND_LOGS = 60;
/** A row, if there is room: in a short log, and in a longer one. */
const HIGH_ROW = 10.6;
const NORMAL_ROW = 7.6;
/** Before rows get lower than this, they take room from the sky. A long log of epochs is scaled to such rows. */
const LOW_ROW = 5.5;
/** A log that cannot be seen whole anyway has at least such rows, which the back of a lecture hall can read. */
const LONG_LOG_ROW = 5;

// Widths in units.
/** Where columns would be narrower than this, the unit shrinks instead. */
const MIN_COLUMN = 16.4;
/** The labels move below the columns before the heads get so close that no message has room between them. */
const MIN_COLUMN_BESIDE_LABELS = 18.5;
const MAX_COLUMN = 43;
export const HEAD_RADIUS = 7.4;
/** From a head to the edge of its column. The ring of its timer lies in between. */
const HEAD_MARGIN = 1.85;
const SINGLE_PARTITION_GAP = 16;
const NARROW_PARTITION_GAP = 10.7;
const ROW_NUMBERS = 7;
/**
 * For the labels beside the logs. It is generous, so that the size of their text rarely moves a column: the front page
 * scales one recording to all windows, and the live picture must coincide with that.
 */
const SIDE_LABEL_MARGIN = 27;
/** An entry is wider only if its text needs that. */
const MAX_ENTRY_WIDTH = 35;
/** Between the entries of two neighbors, and between their backdrops, at least. */
const ENTRY_GAP = 1.8;
const BACKDROP_GAP = 0.7;

// Shares of the width of the stage.
const MAX_PARTITION_GAPS_SHARE = 0.11;
const PORTRAIT_ROW_NUMBERS_SHARE = 0.055;
const MAX_PORTRAIT_UNIT_SHARE = 0.012;

/**
 * What the stage gives up, step by step, until it has room for the rows that a scene needs. At each step the unit may
 * shrink to `minUnitShare` of its usual size.
 */
const COMPROMISES = [
  { minUnitShare: 0.8, hasNote: true, maxStoreLines: 3 },
  { minUnitShare: 0.7, hasNote: false, maxStoreLines: 3 },
  { minUnitShare: 0, hasNote: false, maxStoreLines: 2 },
];

/** The logs sink by one row in this time. The new entry takes longer to fall into that row. */
const SCROLL_MS = 250;

/**
 * The size of the stage, with the room for the caption above and for the buttons below.
 *
 * @typedef {{ width: number, height: number, top: number, bottom: number }} Viewport
 */

/**
 * @typedef {object} Content
 * @property {number} nodes
 * @property {number} lastEntry the highest index in the scene
 * @property {number} [partitions] the highest number of partitions in the scene
 * @property {number} [wireLane] the highest lane of a cut link in the scene
 * @property {boolean} [showsOnlyEpochs] as in `Layout`
 * @property {boolean} [isJoint] whether a node counts two majorities in the scene
 * @property {import('./configurations.js').Configuration[]} [configurations] those that the nodes show in the scene
 * @property {boolean} [hasCounts] whether a node counts anything in the scene
 * @property {boolean} [hasCommits] whether the protocol commits entries
 * @property {import('./store-shapes.js').Store[]} [stores] all that the scene shows
 * @property {boolean} [hasQuestion] whether the reader must answer a question from this picture
 * @property {number} [lowestRelevantIndex] the lowest index that the scene is about
 */

/**
 * The input of the layout, with the defaults filled in. `packsRows` asks for as many rows as can be read.
 *
 * @typedef {Viewport & Required<Content> & FooterContent & { isPortrait: boolean, packsRows?: boolean }} Input
 */
/** @typedef {import('./layout-footer.js').FooterContent} FooterContent */

const DEFAULT_CONTENT = {
  partitions: 1,
  wireLane: 0,
  showsOnlyEpochs: false,
  isJoint: false,
  configurations: [],
  hasCommits: false,
  stores: [],
  hasQuestion: false,
  lowestRelevantIndex: Infinity,
  maxStoreLines: 4,
  hasNote: true,
  hasLegendLine: true,
  hasLabels: true,
};

/**
 * The length of a unit in pixels that makes the content fill the height, before narrow columns reduce it.
 *
 * @param {Input} input
 */
function preferredUnit({ width, height, top, bottom, lastEntry, showsOnlyEpochs, isPortrait }) {
  const space = height - bottom - top;
  if (isPortrait) return Math.min(width * MAX_PORTRAIT_UNIT_SHARE, space / PORTRAIT_STAGE_HEIGHT);
  // Logs that show only epochs are there to be compared, so the unit shrinks until all rows fit.
  const heightInUnits = showsOnlyEpochs ? AROUND_LOGS + LOW_ROW * Math.min(lastEntry, MAX_ROWS) : STAGE_HEIGHT;
  // A small figure keeps its text legible, at the cost of a lower sky.
  const legibleUnit = Math.min(MIN_TEXT_PIXELS / SMALL_TEXT, space / SMALL_STAGE_HEIGHT);
  return Math.max(space / heightInUnits, legibleUnit);
}

/** @param {Viewport} room */
const isProjectorSize = ({ width, height }) =>
  width >= PROJECTOR_STAGE_PIXELS.width && height >= PROJECTOR_STAGE_PIXELS.height;

/**
 * The size of the smallest text in pixels, unless the columns are cramped.
 *
 * @param {Viewport} room
 * @param {number} unit
 */
function legibleFontSize(room, unit) {
  if (!isProjectorSize(room)) return MIN_TEXT_PIXELS;
  return Math.max(MIN_TEXT_PIXELS, Math.min(PROJECTOR_TEXT_PIXELS, MAX_HEAD_TEXT * unit));
}

/** @param {Input} input */
const hasConfigurations = ({ configurations }) => configurations.some(({ length }) => length > 0);

/**
 * The margin on each side of the columns for the footer's labels and the legend, in pixels. It is 0 if the columns
 * would get too narrow, and these texts then go below them.
 *
 * @param {Input} input
 * @param {number} maxUnit
 */
function sideLabelMargin(input, maxUnit) {
  const { width, nodes, isPortrait, hasCommits, stores } = input;
  const needsLabels = input.hasLabels && (hasCommits || stores.length > 0);
  if (isPortrait || !needsLabels) return 0;

  const size = legibleFontSize(input, maxUnit);
  const margin = Math.max(SIDE_LABEL_MARGIN * maxUnit, SIDE_LABEL_WIDTH * size);
  const minColumn = hasConfigurations(input) ? MIN_WIDE_COLUMN_WITH_CONFIGURATIONS : MIN_WIDE_COLUMN;
  const columnWidth = (width - 2 * margin) / nodes;
  return columnWidth >= Math.max(minColumn * size, MIN_COLUMN_BESIDE_LABELS * maxUnit) ? margin : 0;
}

/**
 * Divides the width among the margins, the partition gaps and the columns. This also decides the final unit.
 *
 * @param {Input} input
 * @param {number} maxUnit the unit in pixels, if the columns are wide enough for it
 * @param {number} labelMargin what the labels and the legend need on each side
 */
function layoutColumns(input, maxUnit, labelMargin) {
  const { width, nodes, partitions, lastEntry, isPortrait } = input;
  const gapCount = Math.max(0, partitions - 1);
  const preferredGap = (gapCount > 1 ? NARROW_PARTITION_GAP : SINGLE_PARTITION_GAP) * maxUnit;
  const partitionGap = gapCount === 0 ? 0 : Math.min(preferredGap, (width * MAX_PARTITION_GAPS_SHARE) / gapCount);

  // A digit is about two thirds as wide as its font size.
  const longestNumber = (0.66 * String(lastEntry).length + 0.3) * legibleFontSize(input, maxUnit);
  const numbersWidth = Math.max(isPortrait ? width * PORTRAIT_ROW_NUMBERS_SHARE : ROW_NUMBERS * maxUnit, longestNumber);
  const margin = Math.max(numbersWidth, labelMargin);

  // The smallest text does not shrink with the unit, so the width that a long entry needs depends on the font size.
  const longEntry = (hasConfigurations(input) ? CONFIGURATION_ENTRY : USUAL_ENTRY) * legibleFontSize(input, maxUnit);
  const maxColumn = Math.max(MAX_COLUMN * maxUnit, longEntry + 2 * ENTRY_GAP * maxUnit);
  const columnWidth = Math.min((width - 2 * margin - gapCount * partitionGap) / nodes, maxColumn);
  const unit = Math.min(maxUnit, columnWidth / MIN_COLUMN);
  const entryWidth = Math.min(Math.max(MAX_ENTRY_WIDTH * unit, longEntry), columnWidth - ENTRY_GAP * unit);
  return {
    unit,
    columnWidth,
    partitionGap,
    entryWidth,
    backdropWidth: Math.min(entryWidth + 2 * unit, columnWidth - BACKDROP_GAP * unit),
    radius: Math.min(HEAD_RADIUS * unit, columnWidth / 2 - HEAD_MARGIN * unit),
    numbersWidth,
  };
}

/**
 * Decides how many rows the logs show, and how high they are. Rows get their preferred height if the sky can keep its
 * full height. Otherwise they shrink to `LOW_ROW`, then take room from the sky, and then shrink to one line of text.
 *
 * @param {Input} input
 * @param {number} space the height that the rows share with the sky, in pixels
 * @param {number} unit
 * @param {{ minFontSize: number }} pen
 */
function layoutRows({ lastEntry, isPortrait, showsOnlyEpochs, packsRows, wireLane }, space, unit, pen) {
  // The text of an epoch has no descenders, so packed rows that show nothing else can do without padding.
  const padding = packsRows && showsOnlyEpochs ? 0 : 2 * GAP;
  const oneLine = LINE_HEIGHT * pen.minFontSize + padding;
  const minRow = Math.max(oneLine, lastEntry > MAX_ROWS ? LONG_LOG_ROW : 0) * unit;
  // Cut links are drawn as wires in the sky, which may need more than its usual height.
  const skyForWires = wireLane > 0 ? skyForLane(wireLane, pen) : 0;
  const roomWithFullSky = space - Math.max(FULL_SKY, skyForWires) * unit;
  const roomWithLowSky = space - Math.max(LOW_SKY, skyForWires) * unit;

  let maxRows = Math.min(MAX_ROWS, Math.max(MIN_ROWS, Math.floor(roomWithLowSky / minRow)));
  let twoLineRow = 0;
  // Narrow columns need two lines for an entry, but a log that shows only epochs is better seen whole.
  if (isPortrait && !showsOnlyEpochs && !packsRows) {
    // The tenth keeps rounding from making the row too low for its second line.
    twoLineRow = (twoLineHeight(pen) + 0.1) * unit;
    maxRows = Math.min(maxRows, Math.max(MAX_PORTRAIT_ROWS, Math.floor(roomWithFullSky / twoLineRow)));
  }
  const rows = Math.min(Math.max(lastEntry, INITIAL_ROWS), maxRows);

  const preferredRow = Math.max(twoLineRow, (rows <= MAX_HIGH_ROWS ? HIGH_ROW : NORMAL_ROW) * unit);
  const rowWithLowSky = Math.min(LOW_ROW * unit, roomWithLowSky / rows);
  const affordableRow = Math.max(roomWithFullSky / rows, rowWithLowSky);
  return { rows, rowHeight: Math.max(minRow, Math.min(preferredRow, affordableRow)) };
}

/**
 * The y of the centers of the heads: directly above the statuses and the logs, unless that leaves too little sky.
 *
 * @param {Input} input
 * @param {Omit<Layout, 'headY'>} layout
 */
function computeHeadY({ top }, { logBottom, rows, rowHeight, statusHeight, radius, unit }) {
  const justAboveLogs = logBottom - rows * rowHeight - statusHeight - radius;
  const belowMinSky = top + MIN_SKY * unit + radius;
  const y = Math.max(justAboveLogs, belowMinSky);
  // Heads that are more than 40 units below the top rise by a tenth of the excess.
  return Math.min(y, top + (y - top) * 0.9 + 4 * unit);
}

/**
 * How many log rows a scene needs: those from the lowest relevant entry up, and at least `WANTED_ROWS` if the logs are
 * that long. It needs all rows if they show only epochs, or if the user must answer a question from them. A need for
 * more than `MAX_ROWS` is ignored, since no stage could meet it.
 *
 * @param {Input} input
 */
function neededRows(input) {
  const { lastEntry, lowestRelevantIndex, showsOnlyEpochs, hasQuestion } = input;
  if ((showsOnlyEpochs || hasQuestion) && lastEntry <= MAX_ROWS) return lastEntry;
  const relevantRows = lastEntry - Math.max(1, lowestRelevantIndex) + 1;
  return Math.max(Math.min(lastEntry, WANTED_ROWS), relevantRows <= MAX_ROWS ? relevantRows : 0);
}

/**
 * Whether a layout shows this many rows, and its configurations don't push the statuses into the logs. That can happen
 * in a small figure, because the logs never have fewer than `MIN_ROWS`.
 *
 * @param {Layout} layout
 * @param {number} minRows
 */
function fits(layout, minRows) {
  const { headY, radius, statusHeight, logBottom, rows, rowHeight } = layout;
  const overlap = headY + radius + statusHeight - (logBottom - rows * rowHeight);
  return rows >= minRows && (layout.configurationHeight === 0 || overlap < 1);
}

/**
 * The units to try, down to exactly the smallest one.
 *
 * @param {number} largest
 * @param {number} smallest
 */
function* shrinkingUnits(largest, smallest) {
  for (let unit = largest; unit > smallest; unit *= UNIT_STEP) yield unit;
  yield Math.min(largest, smallest);
}

/**
 * The layout for a stage of this size with this much content. If the usual layout has too few rows, it tries each of
 * the `COMPROMISES` with smaller and smaller units, and takes the first layout that fits.
 *
 * @param {Viewport & Content} size
 * @returns {Layout}
 */
export function layoutStage(size) {
  const isPortrait = size.height > size.width;
  // The room for counts stays free as long as possible, so that the heads keep their place from scene to scene.
  const input = { ...DEFAULT_CONTENT, ...size, hasCounts: true, isPortrait };
  const isProjected = isProjectorSize(input);
  const needed = neededRows(input);
  const wanted = isProjected ? Math.max(needed, Math.min(input.lastEntry, WANTED_PROJECTOR_ROWS)) : needed;
  const usual = layoutWithUnit(input, preferredUnit(input));
  if (fits(usual, wanted)) return usual;

  const legibleUnit = Math.min(usual.unit, isProjected ? PROJECTOR_TEXT_PIXELS / MAX_HEAD_TEXT : MIN_UNIT_PIXELS);
  for (const { minUnitShare, ...compromise } of COMPROMISES) {
    for (const unit of shrinkingUnits(usual.unit, Math.max(legibleUnit, minUnitShare * usual.unit))) {
      const layout = layoutWithUnit({ ...input, ...compromise, packsRows: true }, unit);
      if (fits(layout, wanted)) return layout;
    }
  }
  return layoutCramped({ ...input, packsRows: true, hasNote: false, maxStoreLines: 2 }, legibleUnit, size.hasCounts);
}

/**
 * The last resort for a stage that lacks room even after all compromises. It settles for the rows that the scene needs.
 * To get them, it shrinks the text, then drops the legend and the room for wires, and finally most of the footer.
 *
 * @param {Input} input
 * @param {number} legibleUnit the largest unit to try
 * @param {boolean} [hasCounts] whether the room for counts is really used
 */
function layoutCramped(input, legibleUnit, hasCounts = true) {
  const needed = neededRows(input);
  for (const unit of shrinkingUnits(legibleUnit, MIN_UNIT_PIXELS)) {
    const layout = layoutWithUnit(input, unit);
    if (fits(layout, needed)) return layout;
  }

  const unit = Math.min(legibleUnit, MIN_UNIT_PIXELS);
  const withoutLegend = { ...input, hasCounts, wireLane: 0, hasLegendLine: false };
  const layout = layoutWithUnit(withoutLegend, unit);
  if (fits(layout, needed)) return layout;
  return layoutWithUnit({ ...withoutLegend, hasCommits: false, hasLabels: false, maxStoreLines: 1 }, unit);
}

/**
 * The height of a node's status, below its head: the role, and then either the two bands of a membership change or a
 * row of discs with a text such as "needs 3".
 *
 * @param {Input} input
 * @param {{ minFontSize: number }} pen
 * @returns {number} in units
 */
function statusHeightInUnits({ isJoint, hasCounts }, pen) {
  const small = smallFontSize(pen);
  // Each height is a fixed part, for the gaps and the discs, plus one font size for each line of text.
  if (isJoint) return 9.6 + 3 * small;
  return hasCounts ? 8 + 2 * small : 3.2 + small;
}

/**
 * The complete layout for a given unit. Widths come first, since narrow columns shrink the unit in which the heights
 * are measured.
 *
 * @param {Input} input
 * @param {number} maxUnit in pixels
 * @returns {Layout}
 */
function layoutWithUnit(input, maxUnit) {
  const { width, height, top, bottom, lastEntry, isPortrait, showsOnlyEpochs } = input;
  const sideMargin = sideLabelMargin(input, maxUnit);
  const columns = layoutColumns(input, maxUnit, sideMargin);

  const { unit, radius, entryWidth } = columns;
  const minPixels = columns.columnWidth < CRAMPED_COLUMN_PIXELS ? CRAMPED_TEXT_PIXELS : legibleFontSize(input, unit);
  const pen = { minFontSize: Math.max(MIN_TEXT_UNITS, minPixels / unit) };
  const footer = layoutFooter(input, { bottom: height - bottom, isWide: sideMargin > 0, unit, entryWidth }, pen);
  const logBottom = footer.commitIndex.y;
  const configurationUnits = configurationHeight(input.configurations, columns.columnWidth / unit, pen.minFontSize);
  const statusHeight = (statusHeightInUnits(input, pen) + configurationUnits) * unit;
  const rowLayout = layoutRows(input, logBottom - top - 2 * radius - statusHeight, unit, pen);

  const firstRow = Math.max(1, lastEntry - rowLayout.rows + 1);
  const outline = {
    width,
    height,
    top,
    logBottom,
    footer,
    isPortrait,
    showsOnlyEpochs,
    configurationHeight: configurationUnits,
  };
  const layout = { ...outline, ...columns, ...rowLayout, statusHeight, firstRow, minFontSize: pen.minFontSize };
  return { ...layout, headY: computeHeadY(input, layout) };
}

/**
 * The lowest index at which the logs hold different entries at any time of a scene, or lose one. Infinity if there is
 * none.
 *
 * @param {import('./log-changes.js').StoredEntry[]} entries
 */
function findFirstConflict(entries) {
  /** @type {Map<number, string>} */
  const digests = new Map();
  let first = Infinity;
  for (const { entry, overwrittenAt, isSnapshot } of entries) {
    if (isSnapshot) continue;
    const { index, digest } = entry;
    if (!digests.has(index)) digests.set(index, digest);
    if (digests.get(index) !== digest || overwrittenAt < Infinity) first = Math.min(first, index);
  }
  return first;
}

/**
 * The stores of a scene, each once for as long as it stays the same. Most steps change none, and measuring is slow.
 *
 * @param {import('./frame.js').Frame[]} frames
 */
function distinctStores(frames) {
  return frames.flatMap(({ nodes }, i) => {
    const changed = nodes.filter(({ store }, at) => !sameData(store, frames[i - 1]?.nodes[at]?.store));
    return changed.flatMap((node) => storeOf(node) ?? []);
  });
}

/**
 * The layout of a whole scene. It collects the most that any frame needs, so that nothing jumps while the scene plays.
 *
 * @param {import('./frame.js').Frame[]} frames
 * @param {import('./animation.js').Animation} animation of these frames
 * @param {Viewport & Pick<Content, 'hasQuestion'>} room
 */
export function layoutScene(frames, { entries, network }, room) {
  const allNodes = [...new Set(frames.flatMap(({ nodes }) => nodes))];
  const lastEntry = Math.max(...allNodes.map(({ last }) => last));
  const noOps = entries.filter(({ entry }) => entry.text === NO_OP);
  // A leader's no-op is the first entry of its term. Any other no-op means that the scenario gave the log as a list of
  // terms.
  const hasPresetLogs = allNodes.some((node) =>
    node.entries.some(({ text, epoch }, at) => text === NO_OP && epoch.text === node.entries[at - 1]?.epoch.text),
  );
  // If most entries are no-ops, their terms say more than their text, in preset logs and in long ones.
  const showsOnlyEpochs = noOps.length > entries.length / 2 && (hasPresetLogs || lastEntry > MAX_PORTRAIT_ROWS);
  const framesWithConfigurations = frames.filter(({ nodes }) => nodes.some(({ configuration }) => configuration));
  const configurations = framesWithConfigurations.flatMap(({ nodes }) => {
    const bandOwner = findBandOwner(nodes);
    return nodes.map((node) => shownConfiguration(node, bandOwner) ?? []);
  });
  return layoutStage({
    ...room,
    nodes: frames[frames.length - 1].nodes.length,
    lastEntry,
    showsOnlyEpochs,
    isJoint: allNodes.some(({ counts }) => counts.length > 1),
    hasCounts: allNodes.some(({ counts }) => counts.length > 0),
    hasCommits: frames.some(({ commitWords }) => commitWords),
    stores: distinctStores(frames),
    configurations,
    // A repair starts at the last entry on which the logs agree.
    lowestRelevantIndex: Math.min(findFirstConflict(entries) - 1, lowestPointedRow(frames)),
    partitions: Math.max(...network.map(({ value }) => value.groups.length)),
    wireLane: topLane(network.flatMap(({ value }) => wiresOf(value))),
  });
}

/**
 * The layout with its rows scrolled for a time. A scene can add more entries than there are rows, so the rows follow
 * the end of the longest log.
 *
 * @param {Layout} layout of the scene
 * @param {import('./animation.js').Animation} animation
 * @param {number} time
 * @param {number} [frozenAt] see `Drawing` in picture.js
 * @returns {Layout & { topRow: number }} with the highest index so far, which is a fraction while that entry arrives
 */
export function scrollRows(layout, { entries }, time, frozenAt = -Infinity) {
  let topRow = 0;
  for (const { entry, appearsAt } of entries) {
    if (appearsAt > time) continue;
    const scrolled = appearsAt <= frozenAt ? 1 : easedProgress(time, appearsAt, SCROLL_MS);
    topRow = Math.max(topRow, entry.index - 1 + scrolled);
  }
  return { ...layout, topRow, firstRow: Math.max(1, topRow - layout.rows + 1) };
}

/**
 * The upper edge of the row of an entry.
 *
 * @param {Layout} layout
 * @param {number} index
 */
export const rowY = ({ logBottom, rowHeight, firstRow }, index) => logBottom - rowHeight * (index - firstRow + 1);

/**
 * The left edge of the first column. The columns are centered on the stage.
 *
 * @param {Layout} layout
 * @param {string[][]} groups
 */
export function columnsLeft({ width, columnWidth, partitionGap }, groups) {
  const total = groups.flat().length * columnWidth + (groups.length - 1) * partitionGap;
  return (width - total) / 2;
}

/**
 * The center of each column. The nodes of a partition stand together, and a gap separates the partitions.
 *
 * @param {Layout} layout
 * @param {string[][]} groups
 * @returns {Map<string, number>}
 */
export function columnCenters(layout, groups) {
  const { columnWidth, partitionGap } = layout;
  let x = columnsLeft(layout, groups) + columnWidth / 2;
  /** @type {Map<string, number>} */
  const centers = new Map();
  for (const group of groups) {
    for (const id of group) {
      centers.set(id, x);
      x += columnWidth;
    }
    x += partitionGap;
  }
  return centers;
}
