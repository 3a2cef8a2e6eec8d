// The words of the front page, in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
  callout: (isTouch) => `${isTouch ? 'Tippen' : 'Ein Klick'}: Der Leader stürzt ab`,
  line: 'Raft: wie sich fünf Server auf ein Log einigen, auch wenn manche ausfallen.',
  picture: 'Fünf Server haben dasselbe Log. Ihr Leader, n3, sendet Heartbeats an die anderen.',
  resume: 'Deinen letzten Lauf fortsetzen',
  title: 'Dein Lauf',
};
