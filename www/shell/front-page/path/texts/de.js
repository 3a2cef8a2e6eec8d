// The words of the hints and the challenge, in German.

const click = (/** @type {boolean} */ isTouch) => (isTouch ? 'Tippen' : 'Ein Klick');

/** @type {typeof import('./en.js').texts} */
export const texts = {
  hints: {
    crash: () => 'Lass den Leader abstürzen: Wer übernimmt?',
    restart: ({ isTouch, node }) => `${click(isTouch)}: ${node} startet neu`,
    resume: ({ isTouch, node }) => `${click(isTouch)}: ${node} läuft weiter`,
    write: () => 'Schreibe einen Wert in die Logs',
    read: () => 'Jetzt lies ihn wieder',
    split: () => 'Trenne den Leader von der Mehrheit',
    'write-to-minority': ({ isTouch, node }) => `${click(isTouch)}: Schreibe an die Minderheit (${node})`,
    heal: () => 'Verbinde alle und achte auf die Logs',
    play: ({ isTouch }) => `Spiele weiter oder ${isTouch ? 'tippe' : 'klicke'} etwas an`,
  },
  hide: 'Hinweise aus',
  challenge: {
    question: 'Bringst du Raft dazu, einen zugesagten Wert zu verlieren?',
    acknowledged: (count) => `Zugesagte Schreibzugriffe: ${count}`,
    lost: (count) => `Verloren: ${count}`,
    breakIt: { label: 'Kein Glück?', title: 'Regel abschalten' },
    share: { label: 'Teilen:', title: 'diesen Verlust' },
  },
};
