// The words around the stage of the page, a lecture and a room, in German.

/** @type {typeof import('../en/page.js').texts} */
export const texts = {
  rulesHint: 'Die Regeln von Raft, und welche gerade gegriffen hat',
  diagram: 'Diagramm',
  diagramHint: 'Dieser Lauf als Raum-Zeit-Diagramm',
  record: 'Aufnehmen',
  recordHint: 'Eine eigene Geschichte: Jede Aktion wird eine Szene',
  lab: 'Labor',
  labHint: 'Alle Instrumente, auf Englisch: Logs, Nachrichten, Optionen, Prüfungen',
  learn: 'Lernen',
  learnPage: 'learn/de/',
  learnHint: 'Ein Kurs: von einem einzelnen Server bis zu Raft in der Praxis',
  stories: 'Geschichten',
  storiesHint: 'Eine andere Geschichte auswählen',
  qrCode: 'QR-Code',
  qrHint: 'Diesen Moment auf einem Handy öffnen',
  questions: 'Fragen',
  questionsHint: 'Eine Frage aus dem Publikum beantworten',
  noQuestion: 'Zu dieser Szene gibt es keine Frage.',
  more: 'Mehr',
  home: 'Startseite',
  docs: 'Doku',
};
