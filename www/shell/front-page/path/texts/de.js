// The words of the hints and the challenge, in German.

const click = (/** @type {boolean} */ isTouch) => (isTouch ? 'Tippen' : 'Ein Klick');

/** @type {typeof import('./en.js').texts} */
export const texts = {
  hints: {
    crash: () => 'Lass den Leader abstürzen: Wer übernimmt?',
    restart: ({ isTouch, node }) => `${click(isTouch)}: ${node} startet neu`,
    resume: ({ isTouch, node }) => `${click(isTouch)}: ${node} läuft weiter`,
    write: () => 'Schreibe: Der Leader verteilt den Wert',
    read: () => 'Lies ihn wieder: Auch das kommt ins Log',
    split: () => 'Trenne das Netz: Nur Clients erreichen alle',
    'write-to-minority': ({ node }) => `Schreibe an die Minderheit: ${node}`,
    heal: () => 'Verbinde alle und achte auf die Logs',
    play: ({ isTouch }) => `Spiele weiter oder ${isTouch ? 'tippe' : 'klicke'} etwas an`,
  },
  hide: 'Hinweise aus',
  challenge: {
    question: 'Bringst du Raft dazu, einen zugesagten Wert zu verlieren?',
    answer: 'Zugesagtes geht durch Bugs verloren, nie durch Absturz oder Trennung.',
    acknowledged: (count) => `Den Clients zugesagt: ${count}`,
    lost: (count) => `Verloren: ${count}`,
    breakIt: { label: 'Oder schummeln', title: 'Regel abschalten' },
    share: { label: 'Teilen', title: 'Dieser Lauf' },
  },
};
