// The options in the URL of the page, or in the attributes of the element: which cluster, how fast, which panels.
//
// Anybody can write them. A wrong value becomes an error message, and its default is used instead.

import { capitalize } from '../model/format.js';
import { joinItems } from '../model/punctuation.js';
import { DEFAULT_SPEED, MAX_SPEED, MIN_SPEED } from './clock.js';
import { sessionTexts } from './texts.js';

/** @typedef {import('../model/types.js').ProtocolCard} ProtocolCard */
/** @typedef {import('../model/types.js').Settings} Settings */

/**
 * @typedef {object} PageOptions
 * @property {Settings} settings
 * @property {number} speed
 * @property {'light' | 'dark' | undefined} theme
 * @property {string[]} panels
 * @property {string[]} compared protocols to show next to the first one
 * @property {string[]} errors
 */

/** @typedef {string | null | undefined} OptionText */

const MAX_SEED = 2n ** 64n - 1n;
const SWITCHES = ['traffic', 'overwrite'];

/** Collects what is wrong with the options, in the reader's language. */
class OptionErrors {
  /** @type {string[]} */
  sentences = [];

  /** @param {string} tag */
  constructor(tag) {
    this.tag = tag;
    this.texts = sessionTexts(tag).option;
  }

  /**
   * @param {keyof OptionErrors['texts']} key
   * @param {any} values of that message
   */
  add(key, values) {
    this.sentences.push(this.texts[key](values));
  }

  /** @param {string[]} names */
  quote(names) {
    const quoted = names.map((text) => this.texts.quoted({ text }));
    return joinItems(quoted, this.tag);
  }
}

/**
 * @param {(name: string) => OptionText} get
 * @param {Pick<import('./wasm.js').Wasm, 'protocols' | 'read_switch'>} wasm
 * @param {readonly string[]} panelNames all panels
 * @param {readonly string[]} [defaultPanels]
 * @param {string} [tag] of a language
 * @returns {PageOptions}
 */
export function parseOptions(get, wasm, panelNames, defaultPanels = panelNames, tag = 'en') {
  const protocols = wasm.protocols();
  const errors = new OptionErrors(tag);
  const protocol = parseProtocol(get('protocol'), protocols, errors);
  /** @type {Settings} */
  const settings = { protocol: protocol.protocol, seed: parseSeed(get('seed'), errors), traffic: false };
  for (const name of SWITCHES) {
    const text = get(name);
    const isOn = text ? wasm.read_switch(text) : false;
    if (isOn === undefined) errors.add('switch', { name: capitalize(name), text });
    if (isOn) settings[name] = true;
  }
  const bug = get('bug');
  return {
    settings: { ...settings, ...parseCounts(get, protocol, errors), ...(bug ? { bug } : {}) },
    speed: parseSpeed(get('speed'), errors),
    theme: parseTheme(get('theme'), errors),
    panels: parsePanels(get('panels'), panelNames, defaultPanels, errors),
    compared: parseCompared(get('beside'), protocol, protocols, errors),
    errors: errors.sentences,
  };
}

/**
 * @param {OptionText} text
 * @param {ProtocolCard[]} protocols
 * @param {OptionErrors} errors
 */
function parseProtocol(text, protocols, errors) {
  const found = protocols.find((each) => each.protocol === text);
  if (text && !found) {
    const names = protocols.map((each) => each.protocol);
    errors.add('protocol', { text, choices: joinItems(names, errors.tag) });
  }
  return found ?? protocols[0];
}

/**
 * How many nodes, clients and so on. `num_nodes` has the short name `nodes`; the full name wins. The first count of
 * every protocol is also called `nodes`.
 *
 * @param {(name: string) => OptionText} get
 * @param {ProtocolCard} protocol
 * @param {OptionErrors} errors
 * @returns {Record<string, number>}
 */
function parseCounts(get, { counts }, errors) {
  const entries = counts.map((count, at) => {
    const names = [count.name, count.name.replace(/^num_/, ''), ...(at === 0 ? ['nodes'] : [])];
    const text = names.map(get).find((each) => each);
    const value = Number(text);
    const isValid = Number.isInteger(value) && value >= count.min && value <= count.max;
    if (text && !isValid) {
      errors.add('count', { name: capitalize(count.label), min: count.min, max: count.max, text });
    }
    return [count.name, text && isValid ? value : count.value];
  });
  return Object.fromEntries(entries);
}

/**
 * @param {OptionText} text
 * @param {OptionErrors} errors
 */
function parseSeed(text, errors) {
  if (!text) return '1';
  if (/^\d{1,20}$/.test(text) && BigInt(text) <= MAX_SEED) return text;
  errors.add('seed', { text });
  return '1';
}

/**
 * @param {OptionText} text
 * @param {OptionErrors} errors
 */
function parseSpeed(text, errors) {
  if (!text) return DEFAULT_SPEED;
  const [numerator, denominator = '1'] = text.split('/');
  const speed = Number(numerator) / Number(denominator);
  if (speed >= MIN_SPEED && speed <= MAX_SPEED) return speed;
  errors.add('speed', { min: `1/${1 / MIN_SPEED}`, max: MAX_SPEED, text });
  return DEFAULT_SPEED;
}

/**
 * @param {OptionText} text
 * @param {OptionErrors} errors
 */
function parseTheme(text, errors) {
  if (!text || text === 'auto') return undefined;
  if (text === 'light' || text === 'dark') return text;
  errors.add('theme', { text });
  return undefined;
}

/**
 * @param {OptionText} text
 * @param {readonly string[]} names
 * @param {readonly string[]} defaults
 * @param {OptionErrors} errors
 */
function parsePanels(text, names, defaults, errors) {
  if (text === null || text === undefined) return [...defaults];
  if (text === 'all') return [...names];
  const wanted = text.split(/[\s,]+/).filter((name) => name !== '' && name !== 'none');
  const unknown = wanted.filter((name) => !names.includes(name));
  if (unknown.length > 0)
    errors.add('panel', { unknown: errors.quote(unknown), choices: joinItems([...names], errors.tag) });
  return names.filter((name) => wanted.includes(name));
}

/**
 * @param {OptionText} text
 * @param {ProtocolCard} first
 * @param {ProtocolCard[]} protocols
 * @param {OptionErrors} errors
 */
function parseCompared(text, first, protocols, errors) {
  const wanted = (text ?? '').split(/[\s,]+/).filter((name) => name !== '');
  const others = protocols.map((each) => each.protocol).filter((name) => name !== first.protocol);
  const wrong = wanted.filter((name) => !others.includes(name));
  if (wrong.length > 0) {
    const choices = others.reduce((first, second) => errors.texts.either({ first, second }));
    errors.add('compared', { protocol: first.title, wrong: errors.quote(wrong), choices });
  }
  return others.filter((name) => wanted.includes(name));
}

/**
 * Adds the settings of a run to a URL, so that it starts the same run.
 *
 * @param {URL} url
 * @param {Settings} settings
 */
export function writeSettings(url, settings) {
  for (const [name, value] of Object.entries(settings)) {
    if (!SWITCHES.includes(name)) url.searchParams.set(name, String(value));
    else if (value) url.searchParams.set(name, 'on');
  }
}
