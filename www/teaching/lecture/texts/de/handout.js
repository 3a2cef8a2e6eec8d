// The words of a lecture's handout and its dialog, in German.

/** @type {typeof import('../en/handout.js').texts} */
export const texts = {
  open: 'Handout drucken …',
  title: 'Handout drucken',
  about: 'Das Handout enthält alle Folien, Szenen und Fragen. Im nächsten Schritt kannst du es auch als PDF speichern.',
  options: {
    hasAnswers: {
      label: 'Mit Antworten',
      hint: 'Ohne sie geht eine Geschichte nach jeder Frage auf einer neuen Seite weiter.',
    },
    hasNotes: { label: 'Mit Notizen', hint: 'Notizen können Antworten verraten.' },
  },
  print: 'Drucken',
  drawing: 'Die Szenen werden gezeichnet …',
  contents: ({ hasNotes, hasAnswers }) => {
    const extras = [hasAnswers && 'Antworten', hasNotes && 'Notizen'].filter(Boolean);
    return extras.length > 0 ? `Mit ${extras.join(' und ')}` : '';
  },
  part: (number) => `Teil ${number}`,
  continued: (number) => `Teil ${number}, Fortsetzung`,
  continuesOnNextPage: 'Entscheide dich für eine Antwort, bevor du auf der nächsten Seite weiterliest.',
  afterScene: (scene) => `Frage nach Szene ${scene}`,
  answer: 'Antwort',
  incomplete: 'Einige Szenen waren noch nicht gezeichnet und fehlen. Brich ab und drucke in ein paar Sekunden erneut.',
  shortened: 'Der Lauf geht nach diesen Szenen weiter.',
};
