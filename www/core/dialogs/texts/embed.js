// The words of the dialog "Embed".

import { defineMessages } from '#messages';

export const embedTexts = defineMessages('embed-dialog', {
  title: 'Embed this scene',
  ways: {
    element: {
      name: 'Element',
      use: 'For web pages. Readers can go through the story.',
    },
    frame: {
      name: 'Frame',
      use: 'For sites that allow frames but no scripts.',
    },
    animated: {
      name: 'Animated SVG',
      use: 'For a README on GitHub, and for slides in a browser. It plays this scene.',
    },
    svg: {
      name: 'SVG',
      use: 'For slides, handouts and print. It is sharp at any size.',
    },
    png: {
      name: 'PNG',
      use: 'For chats, and for programs that cannot show SVG.',
    },
  },
  copy: 'Copy',
  copyWay: 'Copy {name}',
  save: 'Save',
  saveWay: 'Save {name}',
  saved: 'Saved as {file}.',
  noStage: 'To export a picture, choose Columns in the Lab, then open this dialog again.',
});
