// What the space-time diagram says, in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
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
    finding: 'Befund',
    violation: 'Garantie verletzt',
  },
};
