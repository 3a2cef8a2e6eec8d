// What the space-time diagram says.

const english = {
  title: 'Space-time diagram',
  close: 'Close the diagram',
  hint: 'Click an arrow or an event to light its causes.',
  keys: 'Left and right go from event to event, and up goes to where a message was sent.',
  lit: 'Its causal past is lit.',
  heartbeats: 'Heartbeats',
  zoomOut: 'Zoom out',
  zoomIn: 'Zoom in',
  save: 'Save SVG',
  crashed: 'crashed',
  paused: 'paused',
  committed: 'committed',
  setting: 'settings change',
  timeout: (/** @type {string} */ timer) => `${timer} timeout`,
  allAt: (/** @type {string} */ time) => `all at ${time}`,
  receives: (/** @type {string} */ who, /** @type {string} */ what, /** @type {string} */ from) =>
    `${who} receives ${what} from ${from}`,
  writes: (/** @type {string} */ who) => `${who} finishes a write to its disk`,
  step: (/** @type {number} */ number) => (number === 0 ? 'The run starts' : `Event ${number}`),
  /** By the kind of an event that happens to no single node. @type {Record<string, string>} */
  events: {
    partitioned: 'partition',
    isolated: 'node isolated',
    'links-cut': 'links cut',
    'links-healed': 'links healed',
    violation: 'guarantee broken',
  },
};

/** @typedef {typeof english} Words */

/** @type {Words} */
const german = {
  title: 'Raum-Zeit-Diagramm',
  close: 'Diagramm schließen',
  hint: 'Ein Klick auf einen Pfeil oder ein Ereignis zeigt seine Ursachen.',
  keys: 'Die Pfeiltasten links und rechts führen von Ereignis zu Ereignis, die nach oben führt zum Absenden einer Nachricht.',
  lit: 'Seine kausale Vergangenheit ist hervorgehoben.',
  heartbeats: 'Heartbeats',
  zoomOut: 'Verkleinern',
  zoomIn: 'Vergrößern',
  save: 'SVG speichern',
  crashed: 'abgestürzt',
  paused: 'angehalten',
  committed: 'bestätigt',
  setting: 'neue Einstellung',
  timeout: (timer) => (timer === 'election' ? 'Wahl-Timeout' : `Timeout (${timer})`),
  allAt: (time) => `alles bei ${time}`,
  receives: (who, what, from) => `${who} empfängt ${what} von ${from}`,
  writes: (who) => `${who} hat auf seine Platte geschrieben`,
  step: (number) => (number === 0 ? 'Der Lauf beginnt' : `Ereignis ${number}`),
  events: {
    partitioned: 'Netz getrennt',
    isolated: 'Server isoliert',
    'links-cut': 'Verbindungen getrennt',
    'links-healed': 'Netz repariert',
    violation: 'Garantie verletzt',
  },
};

/** By the tag of the language. @type {Record<string, Words>} */
export const diagramWords = { en: english, de: german };
