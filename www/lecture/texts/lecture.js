// Words that only a lecture needs, in English and German.

const en = {
  start: 'Start',
  other: (/** @type {string} */ title) => `Other lecture: ${title}`,
  keys: 'The arrow keys or a remote control go from scene to scene, and ? lists all keys.',
  alsoRefuse: (/** @type {string[]} */ nodes) => `${nodes.join(', ')} ${nodes.length > 1 ? 'refuse' : 'refuses'}, too.`,
  next: 'Next',
  notes: 'Notes',
  noNotes: 'No notes for this scene.',
  partOf: (/** @type {number} */ part, /** @type {number} */ parts, /** @type {string} */ title) =>
    `Part ${part} of ${parts}: ${title}`,
  resetClock: 'Set the clock to zero',
  backToLecture: 'Back to the lecture',
  answerGoesOn: 'The next events of this run.',
  isBlack: 'The projector is black.',
  black: 'Black screen',
  pen: 'Spotlight, pen',
  openProjector: 'Open the projector window',
  blocked: 'The browser has blocked the new window. Allow pop-ups for this page.',
  needsStorage: 'For a second window, allow this site to store data in this browser.',
  noOtherWindow: 'No lecture runs in another window. Open a lecture first.',
  questions: {
    title: 'Questions from the audience',
    yes: 'yes',
    no: 'no',
    allCommitted: 'All entries are committed.',
    list: {
      oldLeader: 'What if the old leader comes back with an uncommitted entry?',
      oneWay: 'What if the network fails in one direction only?',
      fourNodes: 'What happens with four servers?',
      uncommitted: 'Why is this entry not committed?',
      elections: 'Which server would win an election now?',
    },
  },
  audience: {
    ask: 'Ask the audience',
    reveal: 'Show the answer',
    question: 'Question to the audience',
    none: 'None',
  },
};

/** @type {typeof en} */
const de = {
  start: 'Start',
  other: (title) => `Weitere Vorlesung: ${title}`,
  keys: 'Die Pfeiltasten oder eine Fernbedienung führen von Szene zu Szene, und ? zeigt alle Tasten.',
  alsoRefuse: (nodes) => `Auch ${nodes.join(', ')} ${nodes.length > 1 ? 'lehnen' : 'lehnt'} ab.`,
  next: 'Als Nächstes',
  notes: 'Notizen',
  noNotes: 'Zu dieser Szene gibt es keine Notizen.',
  partOf: (part, parts, title) => `Teil ${part} von ${parts}: ${title}`,
  resetClock: 'Die Uhr auf null stellen',
  backToLecture: 'Zurück zur Vorlesung',
  answerGoesOn: 'Die nächsten Ereignisse.',
  isBlack: 'Der Projektor ist schwarz.',
  black: 'Schwarzes Bild',
  pen: 'Lichtkreis, Stift',
  openProjector: 'Fenster für den Projektor öffnen',
  blocked: 'Der Browser hat das neue Fenster blockiert. Erlaube Pop-ups für diese Seite.',
  needsStorage: 'Erlaube dieser Seite für ein zweites Fenster, Daten in diesem Browser zu speichern.',
  noOtherWindow: 'In keinem anderen Fenster läuft eine Vorlesung. Öffne zuerst eine.',
  questions: {
    title: 'Fragen aus dem Publikum',
    yes: 'ja',
    no: 'nein',
    allCommitted: 'Alle Einträge sind bestätigt.',
    list: {
      oldLeader: 'Was passiert, wenn der alte Leader mit einem unbestätigten Eintrag zurückkommt?',
      oneWay: 'Was passiert, wenn das Netz nur in einer Richtung ausfällt?',
      fourNodes: 'Was passiert mit vier Servern?',
      uncommitted: 'Warum ist dieser Eintrag nicht bestätigt?',
      elections: 'Welcher Server würde jetzt eine Wahl gewinnen?',
    },
  },
  audience: {
    ask: 'Das Publikum fragen',
    reveal: 'Die Antwort zeigen',
    question: 'Frage an das Publikum',
    none: 'Niemand',
  },
};

/** @param {string} tag of a language */
export const lectureTexts = (tag) => (tag === 'de' ? de : en);
