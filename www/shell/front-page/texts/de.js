// The words of the front page, in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
  callouts: {
    crash: (isTouch) => `${isTouch ? 'Tippen' : 'Ein Klick'}: Der Leader stürzt ab`,
    restart: (isTouch, node) => `${isTouch ? 'Tippen' : 'Ein Klick'}: ${node} startet neu`,
  },
  line: 'Raft: wie sich fünf Server auf ein Log einigen, auch wenn manche ausfallen.',
  picture: 'Fünf Server haben dasselbe Log. Ihr Leader, n3, sendet Heartbeats an die anderen.',
  message: (isTouch) => `Halte an und ${isTouch ? 'tippe' : 'klicke'} auf eine Nachricht.`,
  drag: () => 'Ziehe einen Server weg, um ihn abzutrennen.',
  resume: 'Deinen letzten Lauf fortsetzen',
  title: 'Dein Lauf',
};
