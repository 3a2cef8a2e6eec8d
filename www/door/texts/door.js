// The words of the front door, in English and German.

/** What the cluster offers. The build draws the first of them, and the page draws all. */
export const CALLOUTS = {
  en: {
    crash: (/** @type {boolean} */ isTouch) => `${isTouch ? 'Tap' : 'Click'} the leader to crash it`,
    restart: (/** @type {boolean} */ isTouch, /** @type {string} */ node) =>
      `${isTouch ? 'Tap' : 'Click'} ${node} to restart it`,
  },
  de: {
    crash: (/** @type {boolean} */ isTouch) => `${isTouch ? 'Tippen' : 'Ein Klick'}: Der Leader stürzt ab`,
    restart: (/** @type {boolean} */ isTouch, /** @type {string} */ node) =>
      `${isTouch ? 'Tippen' : 'Ein Klick'}: ${node} startet neu`,
  },
};

/** Only the build reads these: they are in index.html. A pair is for wide screens and for narrow ones. */
export const WORDS = {
  en: {
    line: 'How five servers agree on one log, even when some fail.',
    picture: 'Five servers hold the same log. Their leader, n3, sends heartbeats to the others.',
    pages: 'Parts of Raft Playground',
    lecture: 'Lecture',
    drag: 'Drag a server away to cut it off.',
    crash: ['Crash the leader', 'Crash'],
    write: ['Write a value', 'Write'],
    split: ['Split the network', 'Split'],
    heal: ['Heal the network', 'Heal'],
    again: 'Start over',
  },
  de: {
    line: 'Wie sich fünf Server auf ein Log einigen, auch wenn manche ausfallen.',
    picture: 'Fünf Server haben dasselbe Log. Ihr Leader, n3, sendet Heartbeats an die anderen.',
    pages: 'Teile von Raft Playground',
    lecture: 'Vorlesung',
    drag: 'Ziehe einen Server weg, um ihn abzutrennen.',
    crash: ['Leader abstürzen lassen', 'Absturz'],
    write: ['Wert schreiben', 'Schreiben'],
    split: ['Netz trennen', 'Trennen'],
    heal: ['Netz reparieren', 'Verbinden'],
    again: 'Von vorn',
  },
};
