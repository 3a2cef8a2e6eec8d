// What the page itself writes into a user's scenario. It is stored in English, like the texts of stories, and translated
// when it is shown.

export const STORABLE = {
  givenLogsTitle: 'Given logs',
  givenLogsCaption: 'The servers start with these logs, and nobody leads yet.',
  restOfRun: 'The run goes on to its end.',
};
