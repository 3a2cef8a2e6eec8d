// The words of a lecture's handout and its dialog, in English.

export const texts = {
  open: 'Print a handout…',
  title: 'Print a handout',
  about: 'The handout has every slide, scene and question. You can also save it as a PDF in the next step.',
  options: {
    hasAnswers: {
      label: 'Include the answers',
      hint: 'Without them, a story continues on a new page after each question.',
    },
    hasNotes: { label: 'Include the speaker notes', hint: 'Notes can give answers away.' },
  },
  print: 'Print',
  drawing: 'Drawing the scenes…',
  contents: (/** @type {{ hasNotes: boolean, hasAnswers: boolean }} */ { hasNotes, hasAnswers }) => {
    const extras = [hasAnswers && 'answers', hasNotes && 'speaker notes'].filter(Boolean);
    return extras.length > 0 ? `With ${extras.join(' and ')}` : '';
  },
  part: (/** @type {number} */ number) => `Part ${number}`,
  continued: (/** @type {number} */ number) => `Part ${number}, continued`,
  continuesOnNextPage: 'Decide on your answer before you read the next page.',
  afterScene: (/** @type {string} */ scene) => `Question after scene ${scene}`,
  answer: 'Answer',
  incomplete: 'Some scenes were still being drawn and are missing. Cancel, and print again in a few seconds.',
  shortened: 'The run continues beyond these scenes.',
};
