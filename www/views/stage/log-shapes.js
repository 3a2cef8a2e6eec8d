// The SVG shapes of a log: entries and snapshots, whose origin is the middle of their upper edge, and the commitIndex
// below them. Lengths are in layout units. A list of texts holds alternative wordings from long to short, of which the
// first that fits is drawn. An entry's detail is its epoch, or a note that it is a retry.

import { joinItems } from '../../core/model/punctuation.js';
import { NO_OP } from './frame-words.js';
import { BASELINE, SMALL_TEXT, fitSize, label, round, smallFontSize, textAt, textWidth } from './text.js';
import { epochTexts, localWords, textsOf } from './words.js';

/** @typedef {import('./frame.js').Entry} Entry */
/** @typedef {import('./frame.js').Epoch} Epoch */
/** @typedef {import('./text.js').Shape} Shape */
/** @typedef {import('./text.js').Pen} Pen */

// Lengths in units.
/** Between the box of an entry and the upper or lower edge of its row. */
export const GAP = 0.45;
export const ENTRY_CORNER = 0.9;
/** What a text leaves free of the width of its box, on both sides together. */
export const PADDING = 1.2;
/** Between a command and its epoch on one line. */
const WORD_GAP = 0.6;
/** The colored strip on top of a snapshot. */
const CAP_HEIGHT = 1.1;

/** The height of a line, as a multiple of the size of its text. */
export const LINE_HEIGHT = 1.15;
/** The line through an overwritten entry, as a share of the size of small text. */
const STRIKE_WIDTH = 0.14;
/** The size of a single line of text, as a share of the height of its row, at most. */
const ONE_LINE_SHARE = 0.62;

/**
 * The attributes of the rectangle that fills a row of this size, with a gap above and below it.
 *
 * @param {number} width
 * @param {number} height
 * @param {number} [gap]
 */
const boxOf = (width, height, gap = GAP) => ({
  x: round(-width / 2),
  y: gap,
  rx: ENTRY_CORNER,
  width: round(width),
  height: round(height - 2 * gap),
});

/**
 * The smallest height of an entry with two lines of text, in units.
 *
 * @param {Pick<Pen, 'minFontSize'>} pen
 */
export const twoLineHeight = ({ minFontSize = 0 }) => Math.max(7.4, 2.3 * minFontSize + 1.2);

/**
 * What an entry says if an earlier one has the same request.
 *
 * @param {NonNullable<Entry['retry']>} retry
 * @param {Pen} pen
 */
function retryTexts({ isSkipped }, pen) {
  const { retry, skipped, skippedShort, repeated, repeatedShort } = textsOf(pen).entry;
  if (isSkipped === undefined) return [retry];
  return isSkipped ? [skipped, `↻ ${skippedShort}`, retry] : [repeated, `↻ ${repeatedShort}`, retry];
}

/** @typedef {Pick<Entry, 'text' | 'labels' | 'lines' | 'content' | 'isRefused' | 'retry'> & { epoch?: Epoch }} ShownEntry */

/**
 * The wordings of what an entry says besides its command: its epoch, or that it is a retry. A retry can do without its
 * epoch, which the color tells as well.
 *
 * @param {ShownEntry} entry
 * @param {Pen} pen
 */
const detailsOf = ({ epoch, isRefused, retry }, pen) =>
  retry && !isRefused ? retryTexts(retry, pen) : epochTexts(epoch, pen);

/**
 * An entry's text on two lines: the command, and below it the detail, or a note if the store refused the command.
 *
 * @param {ShownEntry} entry
 * @param {string[]} details
 * @param {number} width available for text
 * @param {number} height of the row
 * @param {Pen} pen
 */
function textOnTwoLines({ text, labels = [text], isRefused, retry }, details, width, height, pen) {
  const { minFontSize = 0 } = pen;
  const commandSize = Math.max(minFontSize, Math.min(4.2, height * 0.46));
  const detailSize = Math.max(minFontSize, Math.min(SMALL_TEXT, height * 0.34));
  // Each line moves away from the middle by a little more than half the size of the other, which centers the pair.
  const upper = { y: height / 2 - 0.56 * detailSize, size: commandSize, width };
  // The tail of a y must stay inside the box.
  const lowestY = height - GAP - (LINE_HEIGHT * detailSize) / 2;
  const lower = { y: Math.min(height / 2 + 0.54 * commandSize, lowestY), size: detailSize, width };
  const command = label('entry-text', labels, upper, pen);
  if (!isRefused) return [...command, ...label('entry-epoch', [...details, ''], lower, pen)];

  const words = textsOf(pen).entry;
  const [, shortEpoch] = details;
  const refusals = [joinItems([words.refused, retry ? words.retry : shortEpoch], pen.tag ?? 'en'), words.refused, '✗'];
  return [...command, ...label('entry-text', refusals, lower, pen)];
}

/**
 * The command on the left and the detail on the right, in the first combination that fits.
 *
 * @param {string[]} commands
 * @param {string[]} details
 * @param {{ y: number, size: number, width: number }} line its middle, its largest text, and the room for text
 * @param {Pen} pen
 * @returns {Shape[] | undefined} undefined if none fits
 */
function textSideBySide(commands, details, line, { minFontSize = 0 }) {
  const smallerSize = Math.max(minFontSize, Math.min(line.size, SMALL_TEXT));
  for (const command of commands) {
    for (const detail of details) {
      for (const size of [line.size, smallerSize]) {
        const detailSize = Math.max(minFontSize, 0.75 * size);
        const width = textWidth(command, size) + textWidth(detail, detailSize) + WORD_GAP;
        if (width > line.width) continue;
        const baseline = line.y + BASELINE * size;
        return [
          textAt('entry-text start', command, -width / 2, baseline, size),
          textAt('entry-epoch end', detail, width / 2, baseline, detailSize),
        ];
      }
    }
  }
  return undefined;
}

/**
 * The text of a configuration entry that is too long for one line. Its servers take both lines, and the shortest
 * wording of the detail goes beside the shorter one.
 *
 * @param {ShownEntry} entry
 * @param {string[]} details
 * @param {number} width available for text
 * @param {number} height of the row
 * @param {Pen} pen
 * @returns {Shape[] | undefined} undefined if it is no such entry, or two lines are not enough either
 */
function wrappedText({ lines = [] }, details, width, height, pen) {
  const { minFontSize = 0 } = pen;
  const fits = (/** @type {string} */ text) => textWidth(text, minFontSize) <= width;
  if (lines.length < 2 || fits(lines.join(' ')) || !lines.every(fits)) return undefined;

  const shorter = lines[0].length < lines[1].length ? 0 : 1;
  const sizes = lines.map((text, at) =>
    fitSize(at === shorter ? `${text} ${details.at(-1)}` : text, SMALL_TEXT, width),
  );
  const size = Math.max(minFontSize, Math.min(...sizes));
  return lines.flatMap((text, at) => {
    const line = { y: height / 2 + (at - 0.5) * 1.1 * size, size, width };
    const withEpoch = at === shorter ? textSideBySide([text], details.slice(-1), line, pen) : undefined;
    return withEpoch ?? label('entry-text', [text], line, pen);
  });
}

/**
 * The command with its detail beside it if there is room, and otherwise only the more important of the two.
 *
 * @param {ShownEntry} entry
 * @param {string[]} details
 * @param {number} width available for text
 * @param {number} height of the row
 * @param {Pen} pen
 */
function textOnOneLine({ text, labels = [text], isRefused, retry }, details, width, height, pen) {
  const size = Math.max(pen.minFontSize ?? 0, Math.min(4, height * ONE_LINE_SHARE));
  const line = { y: height / 2, size, width };
  const words = textsOf(pen).entry;
  const commands = isRefused
    ? [words.refusedCommand({ command: labels[0] }), ...labels.map((each) => `✗ ${each}`)]
    : labels;
  // To make room for the detail, the command may use its second wording, but must not lose the word "refused".
  const bestCommands = commands.slice(0, isRefused ? 1 : 2);
  const both = textSideBySide(bestCommands, isRefused && retry ? [words.retry] : details, line, pen);
  if (both) return both;

  let texts = commands;
  // Only one text fits. For an entry without a command, that is the epoch.
  if (text === NO_OP && details.length > 0) texts = details;
  else if (retry && !isRefused) texts = labels.map((each) => `↻${each}`);
  return label('entry-text', texts, line, pen);
}

/**
 * An entry of a log: its box, and as much text as fits. The classes of its mark make it solid once it is committed.
 *
 * @param {ShownEntry} entry
 * @param {number} width
 * @param {number} height of its row
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawEntry(entry, width, height, pen) {
  // The flattest rows are sized for epochs. A command can have descenders, so there its box also fills the gap.
  const fillsGap = entry.text !== NO_OP && height < LINE_HEIGHT * (pen.minFontSize ?? 0) + GAP;
  const box = boxOf(width, height, fillsGap ? 0 : GAP);
  return [
    ['rect', { class: 'entry-back', ...box }],
    ['rect', { class: 'entry-box', ...box }],
    ...drawEntryText(entry, width, height, pen),
  ];
}

/**
 * The width of the narrowest box that still says what an entry is.
 *
 * @param {ShownEntry} entry
 * @param {Pen} pen
 */
export function minEntryWidth({ text, labels = [text] }, pen) {
  // The tenth is lost in rounding.
  return Math.min(...labels.map((each) => textWidth(each, pen.minFontSize ?? 0))) + PADDING + 0.1;
}

/**
 * An entry that has been overwritten, with a line from corner to corner.
 *
 * @param {ShownEntry} entry
 * @param {number} width
 * @param {number} height of its row
 * @param {Pen} pen
 * @param {number} [share] of the line that is drawn so far
 * @returns {Shape[]}
 */
export function drawStruckEntry(entry, width, height, pen, share = 1) {
  const box = boxOf(width, height);
  const line = `M${box.x} ${round(box.y + box.height)}l${round(share * box.width)} ${round(-share * box.height)}`;
  // Beside its replacement the box can be very narrow. A command that is cut off before its `=` is left out.
  const shapes = drawEntry(entry, width, height, pen).filter(
    ([, , text]) => !text?.endsWith('…') || text.includes('='),
  );
  return [...shapes, ['path', { class: 'strike', d: line, 'stroke-width': round(STRIKE_WIDTH * smallFontSize(pen)) }]];
}

/**
 * A node's commitIndex, around its origin: `3`, or `0 of 3` while it holds committed entries that it doesn't know of.
 *
 * @param {import('./knowledge.js').CommitIndex} index
 * @param {number} width
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawCommitIndex({ known, committedInLog }, width, pen) {
  const size = smallFontSize(pen);
  const number = String(known);
  // The number and the rest, such as `of 3`, have different styles, so they are two texts that are centered together.
  const rest = textsOf(pen).ofCommitted({ total: committedInLog });
  const restWidth = textWidth(` ${rest}`, size);
  const total = textWidth(number, size) + restWidth;
  if (known === committedInLog || total > width) return label('commit-index', [number], { size, width }, pen);

  const numberEnd = total / 2 - restWidth;
  return [
    textAt('commit-index end', number, numberEnd, BASELINE * size, size),
    textAt('label-word start', rest, numberEnd + textWidth(' ', size), BASELINE * size, size),
  ];
}

/**
 * The text inside an entry's box: on two lines if the row is high enough, and otherwise on one.
 *
 * @param {ShownEntry} entry
 * @param {number} width of its box
 * @param {number} height of its row
 * @param {Pen} pen
 */
export function drawEntryText(entry, width, height, pen) {
  const details = detailsOf(entry, pen);
  const hasTwoLines = details.length > 0 && height >= twoLineHeight(pen);
  const drawText = hasTwoLines ? textOnTwoLines : textOnOneLine;
  const room = width - PADDING;
  const { labels, lines } = localWords(entry, pen);
  const wrapped = hasTwoLines ? wrappedText({ ...entry, lines }, details, room, height, pen) : undefined;
  // If the servers of a configuration fit at the smallest font size, they are preferred to a larger "config".
  const spaced = lines?.join(' ') ?? '';
  const names = [spaced, spaced.replace(' → ', '→')].find((text) => textWidth(text, pen.minFontSize ?? 0) <= room);
  const { noOp, noOpShort } = textsOf(pen).entry;
  const wordings = entry.text === NO_OP && !entry.labels ? [noOp, noOpShort] : labels;
  const shown = { ...entry, labels: names ? [names] : wordings };
  return wrapped ?? drawText(shown, details, room, height, pen);
}

/**
 * A snapshot: a block as high as the entries that it replaces, with a strip on top in the color of the last one.
 *
 * @param {string[][]} details the wordings of each line below its name, as far as there is room
 * @param {number} width
 * @param {number} height
 * @param {Pen} pen
 * @returns {Shape[]}
 */
export function drawSnapshot(details, width, height, pen) {
  const box = boxOf(width, height);
  const lineHeight = 1.25 * smallFontSize(pen);
  const hasCap = height > lineHeight + 2;
  const capHeight = hasCap ? CAP_HEIGHT : 0;
  /** @type {Shape[]} */
  const shapes = [['rect', { class: 'stone', ...box }]];
  if (hasCap) shapes.push(['rect', { class: 'stone-cap', ...box, height: capHeight, rx: 0.5 }]);

  const linesThatFit = Math.floor((box.height - capHeight) / lineHeight);
  const shownDetails = details.slice(0, Math.max(0, linesThatFit - 1));
  // The lines are centered in the room below the cap.
  const nameY = capHeight + (height - capHeight - shownDetails.length * lineHeight) / 2;
  const { long, short, initial } = textsOf(pen).snapshot;
  const names = [long, short, initial];
  const nameSize = Math.min(3.3, height * ONE_LINE_SHARE);
  shapes.push(...label('stone-text', names, { y: nameY, size: nameSize, width: width - PADDING }, pen));
  for (const [i, texts] of shownDetails.entries()) {
    shapes.push(...label('stone-detail', texts, { y: nameY + (i + 1) * lineHeight, width: width - PADDING }, pen));
  }
  return shapes;
}
