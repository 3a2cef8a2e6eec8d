// The words around the stage of the page, a lecture and a room, in English.

export const texts = {
  rulesHint: 'The rules of Raft, and which one has just fired',
  diagram: 'Diagram',
  diagramHint: 'This run as a space-time diagram',
  record: 'Record',
  recordHint: 'Make a story of your own: each action becomes a scene',
  lab: 'Lab',
  labHint: 'All instruments: logs, messages, options, checks',
  learn: 'Learn',
  learnPage: 'learn/',
  learnHint: 'A course, from a single server to Raft in practice',
  stories: 'Stories',
  storiesHint: 'Choose another story',
  qrCode: 'QR code',
  qrHint: 'Open this moment on a phone',
  questions: 'Questions',
  questionsHint: 'Answer a question from the audience',
  noQuestion: 'This scene has no question.',
  more: 'More',
  home: 'Front page',
  docs: 'Docs',
};
