// Reads a picture as a visitor would: by the place, the class and the text of each shape.

import { boxOf } from './stage-boxes.js';

/** Rounding may move a shape this far, in pixels. */
const SLACK = 1;

/** Not taken from the translations, so that a wrong one is noticed. */
const FROM_GERMAN = [
  [/Amtszeit/, 'term'],
  [/\bbraucht\b/, 'needs'],
  [/\bvon\b/, 'of'],
  [/\bStimme(n)?\b/, (_, plural) => (plural ? 'votes' : 'vote')],
  [/\bKopie(n)?\b/, (_, plural) => (plural ? 'copies' : 'copy')],
  [/^(wählte|für)/, 'voted'],
  [/^leer$/, 'empty'],
  [/^noch (\d+)/, '$1 more'],
  [/Schlüssel$/, 'keys'],
  [/^auf (\d+ of \d+) /, 'on $1 '],
  [/^Eintrag (\d+) liegt auf /, 'entry $1 is on '],
  [/Einträge/, 'entries'],
  [/abgelehnt/, 'refused'],
  [/(\S+) löschen/, 'delete $1'],
  [/(\S+) weg\b/, 'del $1'],
  [/^erneut.*/, 'retry'],
];

const translations = new Map();

function inEnglish(text) {
  if (!translations.has(text)) {
    const english = FROM_GERMAN.reduce((result, [word, meaning]) => result.replace(word, meaning), text);
    translations.set(text, english);
  }
  return translations.get(text);
}

/** `term 2`, `t2`, `Ballot 2.1` or `A2`. */
const EPOCH = /\b(?:(?:term|ballot|view) |[tbva])(\d+(?:\.\d+)?)$/i;

export const epochIn = (text = '') => EPOCH.exec(text)?.[1];
export const colorOf = ({ classes }) => classes.find((name) => /^epoch-\d/.test(name));
export const isAt = (a, b) => Math.abs(a - b) < SLACK;
export const has = ({ classes }, name) => classes.includes(name);
export const shapesOf = ({ shapes }, name) => shapes.filter((shape) => has(shape, name));
export const textOf = (mark, name) => shapesOf(mark, name).at(0)?.text;
export const textsOf = ({ shapes }) => shapes.flatMap(({ text }) => text ?? []);

/** Whether a text is the whole one, or admits with `…` that it is only its start. */
export const spells = (text, whole) => text === whole || (text.endsWith('…') && whole.startsWith(text.slice(0, -1)));

function readShape(shape, place) {
  const [tag, attributes, text] = shape;
  const { left, right, top, bottom } = boxOf(shape, place);
  const classes = attributes.class?.split(' ') ?? [];
  const middle = { x: (left + right) / 2, y: (top + bottom) / 2 };
  return { tag, classes, text: text && inEnglish(text), left, right, top, bottom, ...middle };
}

function readMark({ key, classes, transform, draw }) {
  const [x = 0, y = 0, scale = 1] = transform.match(/-?[\d.]+/g)?.map(Number) ?? [];
  const shapes = draw().map((shape) => readShape(shape, [x, y, scale]));
  return { key, id: key.split(' ')[1], classes: classes.split(' '), x, y, shapes };
}

export class PictureReader {
  #marks;
  #byKind = new Map();

  /** @param {import('../views/stage/picture.js').Picture} picture */
  constructor({ marks }) {
    this.#marks = marks.filter(({ opacity }) => opacity > 0);
  }

  /** The visible marks whose keys start with a word. */
  all(kind) {
    if (!this.#byKind.has(kind)) {
      this.#byKind.set(kind, this.#marks.filter(({ key }) => key.startsWith(`${kind} `)).map(readMark));
    }
    return this.#byKind.get(kind);
  }

  find(kind, id) {
    return this.all(kind).find((mark) => mark.id === id);
  }

  /** The node whose head is nearest to a mark or a shape. */
  columnOf({ x }) {
    const distance = (head) => Math.abs(head.x - x);
    return this.all('node').reduce((best, head) => (distance(head) < distance(best) ? head : best)).id;
  }

  inColumn(kind, id) {
    return this.all(kind).filter((mark) => this.columnOf(mark) === id);
  }

  /** The number of the row that a mark or a shape is centered on. */
  rowOf({ y }) {
    const row = this.all('row').find((each) => isAt(each.y, y));
    if (row) return Number(textsOf(row)[0] ?? row.id);

    // The free row above the longest log has no number yet.
    const [top, second] = this.all('row').toSorted((a, b) => a.y - b.y);
    const isAboveTop = second ? isAt(top.y - y, second.y - top.y) : y < top?.y;
    return isAboveTop ? Number(top.id) + 1 : undefined;
  }

  /** Older rows have sunk out of sight. */
  get lowestRow() {
    const rows = this.all('row').map(({ id }) => Number(id));
    return rows.length > 0 ? Math.min(...rows) : 1;
  }
}
