// Computes the marks of the space-time diagram: a lane for each node, arrows for messages, and the ground with what is
// committed. Lengths are in pixels of a diagram whose text is 12 high.

import { epochClass } from '../model/epoch-colors.js';
import { truncate } from '../model/format.js';
import { clientName } from '../model/names.js';
import { frameEntry, frameMessage } from '../stage/frame.js';
import { drawMessage } from '../stage/message-shapes.js';
import { drawClient, drawHead } from '../stage/shapes.js';
import { round, textAt, textWidth } from '../stage/text.js';
import { lastUpTo } from './history.js';

/** @typedef {import('./history.js').History} History */
/** @typedef {import('./history.js').Step} Step */
/** @typedef {import('./history.js').Arrow} Arrow */
/** @typedef {import('./history.js').Period} Period */
/** @typedef {import('../ui/svg.js').Shape} Shape */
/** @typedef {import('../ui/svg.js').Mark & { transform: string, opacity: number }} Mark */
/**
 * A line that selects a step.
 *
 * @typedef {{ step: Step, x1: number, y1: number, x2: number, y2: number }} Target
 */

/**
 * @typedef {object} Options
 * @property {number} width
 * @property {number} height
 * @property {string[]} clients those with a lane
 * @property {import('./texts.js').Words} words
 * @property {(text: string) => string} translate the words of the protocol
 * @property {{ epoch: string, main_timer?: string }} vocabulary
 * @property {boolean} showsHeartbeats
 * @property {import('../stage/frame.js').FrameNode[]} [heads] at the playhead, where they know more than a lane
 * @property {import('./history.js').Causes} [causes]
 */

/** From back to front. */
export const LAYERS = ['lanes', 'arrows', 'notes', 'cover', 'heads', 'ground', 'playhead'];

const TEXT = 12;
/** The room for notes above the lanes, and the height of the ground. */
export const [TOP, GROUND] = [18, 46];
export const MIN_LANE = 22;
const MAX_LANE = 84;
/** The pixels in a unit of the stage's marks, at which their text is large enough. */
const UNIT = 3.2;
const PEN = { epochWord: '', min: 11 / UNIT };
/** With fewer pixels of width than this for each arrow, only requests and calls for votes have labels. */
const ROOM_FOR_LABELS = 11;
const CRASHES = ['crashed', 'write-torn', 'panicked'];
const BOLT = 'M2 -9L-5 2H0L-2 9L5 -2H0Z';

/**
 * `250 ms`, and `61.25 s` with as many digits as it needs.
 *
 * @param {number} micros
 */
export const formatTime = (micros) =>
  micros < 1e6 ? `${Number((micros / 1e3).toFixed(1))} ms` : `${Number((micros / 1e6).toFixed(4))} s`;

/**
 * @param {History} history
 * @param {Pick<import('./camera.js').Camera, 'left' | 'span' | 'now' | 'end'>} camera
 * @param {Options} options
 */
export function drawDiagram(history, camera, options) {
  return new Painter(history, camera, options).paint();
}

class Painter {
  #history;
  #camera;
  #options;
  /** @type {Mark[]} */
  #marks = [];
  /** @type {Target[]} */
  #targets = [];
  /** Where labels are. @type {number[][]} */
  #boxes = [];
  /** The middle of each lane. @type {Map<string, number>} */
  #ys;
  /** Those that are written somewhere. @type {Set<string>} */
  #epochs = new Set();
  #laneHeight;
  #radius;
  #hasNamesBeside;
  #gutter;
  #scale;
  #floor;

  /**
   * @param {History} history
   * @param {Parameters<typeof drawDiagram>[1]} camera
   * @param {Options} options
   */
  constructor(history, camera, options) {
    this.#history = history;
    this.#camera = camera;
    this.#options = options;
    const ids = [...options.clients, ...history.lanes.keys()];
    this.#floor = options.height - GROUND;
    this.#laneHeight = Math.min(MAX_LANE, (this.#floor - TOP) / ids.length);
    const top = (TOP + this.#floor - ids.length * this.#laneHeight) / 2;
    this.#ys = new Map(ids.map((id, i) => [id, Math.round(top + (i + 0.55) * this.#laneHeight)]));
    this.#radius = Math.min(19, this.#laneHeight * 0.31);
    const names = [...history.lanes.values()].map(([{ card }]) => options.translate(card.name));
    this.#hasNamesBeside = this.#radius < 11 || names.some((name) => name.length > 3);
    const beside = this.#hasNamesBeside ? Math.max(...names.map((name) => textWidth(name, TEXT))) + 8 : 0;
    const clients = options.clients.map((id) => textWidth(this.#clientName(id), TEXT) + 28);
    this.#gutter = Math.round(Math.max(2 * this.#radius + beside + 14, 40, ...clients));
    this.#scale = (options.width - this.#gutter) / camera.span;
  }

  paint() {
    const { left, span } = this.#camera;
    const { steps, lanes } = this.#history;
    const [from, to] = [left - span / 4, left + span].map((x) => lastUpTo(steps, (step) => step.x, x));
    const visible = steps.slice(from, to + 1);
    for (const id of this.#options.clients) this.#paintClient(id);
    for (const [id, periods] of lanes) this.#paintNode(id, periods);
    for (const step of visible) this.#paintStep(step);
    this.#paintArrows();
    this.#paintGround(visible);
    this.#paintPlayhead();
    return { marks: this.#marks, targets: this.#targets, gutter: this.#gutter, scale: this.#scale };
  }

  /** @param {number} position */
  #x(position) {
    // Both are rounded apart, so that scrolling changes no length, and no shape is drawn again.
    return round(this.#gutter + round(position * this.#scale) - round(this.#camera.left * this.#scale));
  }

  /** @param {string} id */
  #y(id) {
    return this.#ys.get(id) ?? 0;
  }

  /**
   * @param {string} layer
   * @param {string} key
   * @param {string} classes
   * @param {number} x
   * @param {number} y
   * @param {Shape[]} shapes
   * @param {number} [scale]
   */
  #add(layer, key, classes, x, y, shapes, scale) {
    const transform = `translate(${round(x)} ${round(y)})${scale ? ` scale(${round(scale)})` : ''}`;
    this.#marks.push({
      key,
      layer,
      classes,
      transform,
      opacity: 1,
      content: JSON.stringify(shapes),
      draw: () => shapes,
    });
  }

  /**
   * Takes a place for a label, if it is free and in sight.
   *
   * @param {number} left
   * @param {number} y its middle
   * @param {number} width
   * @param {number} [height]
   */
  #claim(left, y, width, height = TEXT + 1) {
    const box = [left, y - height / 2, left + width, y + height / 2];
    if (left < this.#gutter || box[2] > this.#options.width) return false;
    if (this.#boxes.some(([x1, y1, x2, y2]) => box[0] < x2 && x1 < box[2] && box[1] < y2 && y1 < box[3])) return false;
    this.#boxes.push(box);
    return true;
  }

  /**
   * A text that is left out if it has no room.
   *
   * @param {string} key
   * @param {string} classes
   * @param {string} text
   * @param {number} left
   * @param {number} y its middle
   */
  #note(key, classes, text, left, y) {
    const hasRoom = this.#claim(left, y, textWidth(text, TEXT));
    if (hasRoom) this.#add('notes', key, classes, left, y, [textAt('note start', text, 0, 4, TEXT)]);
    return hasRoom;
  }

  /**
   * The class of what happens at a process: `pale` if it is no cause of the selected step.
   *
   * @param {string | undefined} id
   * @param {Step} step
   */
  #shade(id, step) {
    const { causes } = this.#options;
    return causes && step !== causes.step && step.number > (causes.upTo.get(id ?? '')?.number ?? -1) ? 'pale' : '';
  }

  /**
   * The visible parts of a lane between two positions: one of causes, and a pale one.
   *
   * @param {string} id
   * @param {number} from
   * @param {number} to
   */
  #parts(id, from, to) {
    const { causes, width } = this.#options;
    const left = Math.max(this.#gutter, this.#x(from));
    const right = Math.min(width, this.#x(to));
    const lit = causes ? this.#x(causes.upTo.get(id)?.x ?? -Infinity) : Infinity;
    const split = Math.min(right, Math.max(left, lit));
    const parts = [
      { shade: '', x: left, width: round(split - left) },
      { shade: 'pale', x: split, width: round(right - split) },
    ];
    return parts.filter((part) => part.width > 0);
  }

  /** @param {string} id */
  #paintClient(id) {
    const y = this.#y(id);
    for (const { shade, x, width } of this.#parts(id, 0, this.#camera.end)) {
      this.#add('lanes', `lane ${id} ${shade}`, shade, x, y, [['path', { class: 'client-line', d: `M0 0h${width}` }]]);
    }
    this.#add('heads', `head ${id}`, '', this.#gutter - 11, y, drawClient([''], 0, PEN), 2.4);
    this.#add('heads', `name ${id}`, '', this.#gutter - 20, y, [
      textAt('lane-name end', this.#clientName(id), 0, 4, TEXT),
    ]);
  }

  /** @param {string} id */
  #clientName(id) {
    return this.#options.translate(clientName(id));
  }

  /**
   * @param {string} id
   * @param {Period[]} periods
   */
  #paintNode(id, periods) {
    const { translate } = this.#options;
    periods.forEach((period, i) => this.#paintPeriod(period, periods[i + 1]?.start.x ?? this.#camera.end));
    const { card } = periods[lastUpTo(periods, ({ start }) => start.x, this.#camera.now)];
    const { mark, epoch } = card.node;
    const r = this.#radius;
    const y = this.#y(id);
    const { isDeposed = false, isBroken = false } = this.#options.heads?.find((each) => each.id === id) ?? {};
    // The text on a head of the stage would be too small.
    const head = drawHead({ name: '', mark, isUp: card.up, isPaused: card.paused, isDeposed, isBroken }, 7.4, PEN);
    const classes = `head ${!card.up ? 'crashed' : isDeposed ? 'deposed' : mark} ${epochClass(epoch)}`;
    const center = this.#gutter - r - 7;
    this.#add('heads', `head ${id}`, classes, center, y, head, r / 7.4);
    const name = this.#hasNamesBeside
      ? textAt('lane-name end', translate(card.name), round(-r - 5), 4, TEXT)
      : textAt('name', card.name, 0, 4.5, TEXT + 1);
    this.#add('heads', `name ${id}`, this.#hasNamesBeside ? '' : classes, center, y, [name]);
  }

  /**
   * Half the height of a node's lane.
   *
   * @param {Period['card']} card
   */
  #thickness({ up, node }) {
    return !up ? 0 : node.mark === 'crown' || node.mark === 'seeking' ? 8 : 3;
  }

  /**
   * @param {Period} period
   * @param {number} end
   */
  #paintPeriod({ start, card }, end) {
    const { translate, vocabulary, words } = this.#options;
    const { id, up, paused, node } = card;
    const parts = this.#parts(id, start.x, end);
    const y = this.#y(id);
    const half = this.#thickness(card);
    const key = `lane ${id} ${start.number}`;
    const kind = `${!up ? 'stopped' : paused ? 'halted' : `is-${node.mark}`} ${epochClass(node.epoch)}`;
    for (const { shade, x, width } of parts) {
      /** @type {Shape} */
      const shape = up
        ? ['rect', { class: 'bar', y: -half, width, height: 2 * half }]
        : ['path', { class: 'bar', d: `M0 0h${width}` }];
      this.#add('lanes', `${key} ${shade}`, `${kind} ${shade}`, x, y, [shape]);
    }
    if (parts.length === 0) return;
    const epoch = node.epoch ? `${translate(vocabulary.epoch)} ${node.epoch.text}`.trim() : '';
    const role = translate(node.role);
    const widest = parts.reduce((a, b) => (a.width >= b.width ? a : b));
    const texts = half > 3 && !paused ? [[role, epoch].filter(Boolean).join(', '), role] : [];
    const inside = texts.find((text) => textWidth(text, TEXT) + 6 < widest.width);
    if (inside && this.#claim(widest.x, y, textWidth(inside, TEXT) + 6)) {
      const classes = widest.shade ? 'on-pale' : epochClass(node.epoch);
      this.#add('notes', `${key} role`, classes, widest.x, y, [textAt('bar-text start', inside, 4, 4, TEXT)]);
    }
    // The color tells the epoch of the other lanes.
    const isNew = !this.#epochs.has(epoch) && !inside?.includes(epoch);
    const isSpecial = (node.mark === 'passive' || node.mark === 'absent') && !card.name.startsWith(node.role);
    const text = !up
      ? words.crashed
      : paused
        ? words.paused
        : [isSpecial && role, isNew && epoch].filter(Boolean).join(', ');
    const fits = this.#laneHeight >= 28 && (!up || paused || textWidth(text, TEXT) < widest.width);
    const isShown =
      text !== '' && fits && this.#note(`${key} state`, '', text, parts[0].x + (up ? 3 : 9), y - half - 8);
    if (inside?.includes(epoch) || (isShown && text.includes(epoch))) this.#epochs.add(epoch);
  }

  /**
   * What a step shows besides its arrows.
   *
   * @param {Step} step
   */
  #paintStep(step) {
    const { words, translate, vocabulary } = this.#options;
    const x = this.#x(step.x);
    for (const [i, { who, kind, weight, landmark }] of step.events.entries()) {
      const key = `event ${step.number} ${i}`;
      const y = this.#y(who ?? '');
      if (!who && weight === 'key') {
        const isBroken = landmark === 'violation';
        const height = this.#floor - TOP;
        const d = isBroken ? `M0 0${'l4 6l-4 6'.repeat(Math.floor(height / 12))}` : `M0 0v${height}`;
        const classes = isBroken ? 'violated' : 'outside';
        this.#add('lanes', key, classes, x, TOP, [['path', { class: 'across', d }]]);
        const text = words.events[kind] ?? words.setting;
        const left = Math.min(Math.max(x - 4, this.#gutter), this.#options.width - textWidth(text, TEXT));
        if (x >= this.#gutter) this.#note(`${key} note`, classes, text, left, TOP / 2);
        this.#targets.push({ step, x1: x, y1: 0, x2: x, y2: TOP });
      } else if (who && CRASHES.includes(kind)) {
        this.#add('notes', key, this.#shade(who, step), x, y, [['path', { class: 'bolt', d: BOLT }]]);
      } else if (who && kind === 'timer-fired' && step.timerStart && !step.isQuiet) {
        const length = round(x - this.#x(step.timerStart.x));
        const d = `M0 -5H${-length}v${-Math.min(14, round(this.#laneHeight / 4))}Z`;
        this.#add('lanes', key, this.#shade(who, step), x, y, [['path', { class: 'wedge', d }]]);
        const text = words.timeout(translate(vocabulary.main_timer ?? ''));
        if (this.#laneHeight >= 30) this.#note(`${key} note`, '', text, x - textWidth(text, TEXT) - 6, y - 17);
      }
    }
    if (step.isQuiet && !this.#options.showsHeartbeats && step !== this.#options.causes?.step) return;
    for (const id of step.who) {
      const y = this.#y(id);
      this.#targets.push({ step, x1: x, y1: y - 2, x2: x, y2: y + 2 });
      const isChosen = step === this.#options.causes?.step;
      // An arrow marks its own ends, and a bolt a crash.
      if (!isChosen && (step.arrow || step.sends || step.events.some(({ kind }) => CRASHES.includes(kind)))) continue;
      const classes = isChosen ? 'chosen' : this.#shade(id, step);
      this.#add('arrows', `dot ${id} ${step.number}`, classes, x, y, [
        ['circle', { class: 'dot', r: isChosen ? 7 : 3.5 }],
      ]);
    }
  }

  /**
   * Half the height of a lane just after a step.
   *
   * @param {string} id
   * @param {Step} step
   */
  #edge(id, step) {
    const periods = this.#history.lanes.get(id);
    return periods ? this.#thickness(periods[lastUpTo(periods, ({ start }) => start.number, step.number)].card) : 0;
  }

  /**
   * @param {Arrow} arrow
   * @returns {Target}
   */
  #lineOf({ message, start, end, loss }) {
    const { from, to, arrives } = message;
    const down = Math.sign(this.#y(to) - this.#y(from));
    const x1 = this.#x(start.x);
    const x2 = end
      ? this.#x(end.x)
      : Math.max(this.#x(this.#history.position(arrives)), this.#x(this.#camera.end) + 20);
    // A message that the network loses ends between two lanes.
    const short = loss && loss !== 'down' ? this.#laneHeight * 0.45 : end ? this.#edge(to, end) : 6;
    return {
      step: end ?? start,
      x1,
      y1: this.#y(from) + down * this.#edge(from, start),
      x2,
      y2: this.#y(to) - down * short,
    };
  }

  #paintArrows() {
    const { causes, showsHeartbeats, width } = this.#options;
    const { left, span } = this.#camera;
    const shown = this.#history.arrows.filter(
      (arrow) =>
        arrow.start.x < left + span &&
        (!arrow.end || arrow.end.x > left) &&
        (showsHeartbeats || !arrow.isHeartbeat || causes?.latest.has(arrow)),
    );
    const rank = (/** @type {Arrow} */ arrow) =>
      !causes ? 1 : arrow === causes.step.arrow ? 0 : causes.arrows.has(arrow) ? 1 : 2;
    const hasRoom = shown.filter((arrow) => rank(arrow) < 2).length * ROOM_FOR_LABELS < width;
    /** A message to all nodes has one label. @type {Set<string>} */
    const labelled = new Set();
    for (const arrow of shown.sort((a, b) => rank(a) - rank(b))) {
      const line = this.#lineOf(arrow);
      const { x1, y1, x2, y2 } = line;
      const dx = round(x2 - x1);
      const dy = round(y2 - y1);
      const shade = ['chosen', '', 'pale'][rank(arrow)];
      const kind = arrow.loss ? 'was-lost' : !arrow.end ? 'under-way' : arrow.isHeartbeat && !causes ? 'beat' : '';
      /** @type {Shape[]} */
      const shapes = [['path', { class: 'shaft-line', d: `M0 0L${dx} ${dy}` }]];
      const tip = `translate(${dx} ${dy}) rotate(${Math.round((Math.atan2(dy, dx) * 180) / Math.PI)})`;
      if (arrow.loss) shapes.push(['path', { class: 'cross', d: `M${round(dx - 4)} ${round(dy - 4)}l8 8m0 -8l-8 8` }]);
      else if (arrow.end) shapes.push(['path', { class: 'tip', d: 'M0 0l-8 3.2v-6.4Z', transform: tip }]);
      this.#add('arrows', `arrow ${arrow.message.id}`, `${shade} ${kind}`, x1, y1, shapes);
      this.#targets.push(line);
      const fan = `${arrow.start.number} ${arrow.message.kind} ${arrow.message.label}`;
      const isMain = !arrow.message.reply && ['tag', 'triangle'].includes(arrow.message.shape);
      const wantsLabel =
        rank(arrow) === 0 || (rank(arrow) === 1 && (isMain || (hasRoom && (causes || !arrow.isHeartbeat))));
      if (wantsLabel && x1 < width && !labelled.has(fan) && this.#label(arrow, line)) labelled.add(fan);
    }
  }

  /**
   * Puts the mark that a message has on the stage on its arrow, between two lanes.
   *
   * @param {Arrow} arrow
   * @param {Target} line
   */
  #label(arrow, { x1, y1, x2, y2 }) {
    const message = frameMessage(arrow.message);
    // An entry of the stage has two lines, which no gap between lanes has room for.
    const kind = message.kind === 'entry' || message.kind === 'snapshot' ? 'ask' : message.kind;
    const text = message.text || (kind === 'ask' || kind === 'other' ? arrow.message.kind : '');
    const labels = (message.labels ?? [text]).map((each) => truncate(this.#options.translate(each), 14));
    const shapes = drawMessage({ kind, text, labels }, PEN);
    const hasText = shapes.some(([tag]) => tag === 'text');
    const unit = hasText ? UNIT : 2.2;
    const width = Number(shapes[0][1].width ?? 6) * unit;
    const height = 6 * unit;
    if (height + 10 > this.#laneHeight) return false;
    const start = this.#y(arrow.message.from);
    for (let gap = 0.5; gap * this.#laneHeight < Math.abs(y2 - start) - 4; gap += 1) {
      const y = start + Math.sign(y2 - y1) * gap * this.#laneHeight;
      const x = x1 + ((x2 - x1) * (y - y1)) / (y2 - y1);
      if (!this.#claim(x - width / 2 - 1, y, width + 2, height)) continue;
      this.#add('notes', `label ${message.id}`, epochClass(message.epoch), x, y, shapes, unit);
      this.#targets.push({ step: arrow.end ?? arrow.start, x1: x - width / 3, y1: y, x2: x + width / 3, y2: y });
      return true;
    }
    return false;
  }

  /** @param {Step[]} visible */
  #paintGround(visible) {
    const { width, words } = this.#options;
    const { left, span } = this.#camera;
    const floor = this.#floor;
    this.#add('cover', 'gutter', '', 0, 0, [['rect', { class: 'sky', width: this.#gutter, height: floor }]]);
    this.#add('cover', 'ground', '', 0, floor, [['rect', { class: 'soil', width, height: GROUND }]]);
    const commits = this.#history.commits.filter(({ step }) => step.x >= left && step.x <= left + span);
    for (const { step, first, last, slot } of commits) {
      const x = this.#x(step.x);
      const y = this.#y(step.who[0]);
      const classes = `${epochClass(slot?.epoch)} ${step.x > this.#camera.now ? 'pale' : ''}`;
      const text =
        first < last ? `${first}–${last}` : slot ? `${last}: ${truncate(frameEntry(slot).text, 16)}` : String(last);
      const size = round(textWidth(text, TEXT) + 6);
      const shift = round(Math.min(0, width - x - size - 1));
      /** @type {Shape[]} */
      const shapes = this.#claim(x + shift, floor + 13, size + 1)
        ? [
            ['rect', { class: 'chip', x: shift, width: size, height: 18, rx: 3 }],
            textAt('chip-text', text, round(shift + size / 2), 13, TEXT),
          ]
        : [['rect', { class: 'chip', y: 19, width: 2, height: 4 }]];
      this.#add('ground', `commit ${last}`, classes, x, floor + 4, shapes);
      this.#add('lanes', `commit line ${last}`, this.#shade(step.who[0], step), x, y, [
        ['path', { class: 'drop', d: `M0 0V${floor - y}` }],
      ]);
      this.#targets.push({ step, x1: x, y1: floor + 13, x2: x + (shapes.length > 1 ? size : 0), y2: floor + 13 });
    }
    const room = textWidth(words.committed, TEXT) + 10;
    const isFree = commits.length === 0 || this.#x(commits[0].step.x) > room;
    if (isFree && this.#history.commits.length > 0) {
      this.#add('ground', 'committed', '', 6, floor, [textAt('on-soil start', words.committed, 0, 17, TEXT)]);
    }
    this.#paintTimes(visible);
  }

  /**
   * Round times, and a bracket below steps that share one time.
   *
   * @param {Step[]} visible
   */
  #paintTimes(visible) {
    const { words, width } = this.#options;
    const { left, span, end } = this.#camera;
    const y = this.#floor + GROUND - 6;
    const label = (/** @type {string} */ key, /** @type {string} */ text, /** @type {number} */ x) => {
      const size = textWidth(text, TEXT) + 12;
      const center = Math.max(x, this.#gutter + size / 2);
      if (x >= this.#gutter && this.#claim(center - size / 2, y, size))
        this.#add('ground', key, '', center, y, [textAt('on-soil', text, 0, 0, TEXT)]);
    };
    const labelled = new Set();
    for (let i = 0, j = 0; i < visible.length; i = j = j + 1) {
      while (visible[j + 1]?.at === visible[i].at) j += 1;
      const from = Math.max(this.#gutter, this.#x(visible[i].x));
      const to = Math.min(width, this.#x(visible[j].x));
      if (to - from < 24) continue;
      const key = `instant ${visible[i].at}`;
      this.#add('ground', key, '', from, y - 13, [['path', { class: 'bracket', d: `M0 -3v3h${round(to - from)}v-3` }]]);
      labelled.add(visible[i].at);
      const time = formatTime(visible[i].at);
      label(`${key} text`, to - from > 110 ? words.allAt(time) : time, (from + to) / 2);
    }
    // Each stretch between two steps has its own scale.
    for (const step of visible) {
      const next = this.#history.step(step.number + 1);
      const stretch = next === step ? this.#history.pace.stretch : (next.x - step.x) / (next.at - step.at);
      const until = next === step ? step.at + (end - step.x) / stretch + 1 : next.at;
      if (until === step.at) continue;
      const least = 60 / this.#scale / stretch;
      const power = 10 ** Math.floor(Math.log10(least));
      const every = power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
      for (let time = Math.ceil(step.at / every) * every; time < until; time += every) {
        const x = this.#history.position(time, step);
        if (x >= left && x <= left + span && !labelled.has(time)) label(`time ${time}`, formatTime(time), this.#x(x));
      }
    }
  }

  #paintPlayhead() {
    const { width } = this.#options;
    const x = Math.max(this.#gutter - 1, Math.min(width + 1, this.#x(this.#camera.now)));
    const hasFuture = this.#camera.now < this.#camera.end && !this.#options.causes;
    if (hasFuture) this.#add('cover', 'future', '', x, 0, [['rect', { class: 'veil', width, height: this.#floor }]]);
    if (x < this.#gutter || x > width) return;
    this.#add('playhead', 'playhead', '', x, 0, [
      ['path', { class: 'now-line', d: `M0 ${TOP - 3}V${this.#floor}` }],
      ['circle', { class: 'now-knob', cy: this.#floor, r: 4.5 }],
    ]);
  }
}
