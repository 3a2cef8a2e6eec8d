// The words of a participant's page, in English and German.

/** @typedef {(what: string) => string} About */

const en = {
  name: 'English',
  enterCode: 'Enter the code from the projector',
  join: 'Join',
  joining: 'Joining…',
  joined: '✓ You are in. This page follows the projector.',
  room: (/** @type {string} */ code) => `Room ${code}`,
  reload: 'Reload',
  notLoaded: 'A part of this page could not be loaded.',
  stay: 'Keep this page open: when the room ends, you can take its runs home.',
  takeHome: 'Take the runs home',
  poll: {
    chooseOne: 'Tap your answer.',
    chooseAll: 'Tap all that apply.',
    none: 'None',
    sending: 'Sending…',
    waiting: 'Not sent yet. Your answer goes out when the connection is back.',
    arrived: '✓ Your answer has arrived. You can still change it.',
    /** @type {About} */ refused: (why) => `Your choice was not counted: ${why}.`,
    closed: 'The poll is closed, and your answer counts.',
    late: 'Your answer did not arrive in time.',
    changeLate: 'Your last change did not arrive in time, so the marked answer counts.',
    noAnswer: 'You did not answer.',
  },
  write: {
    key: 'Key',
    value: 'Value',
    the: { key: 'The key', value: 'The value' },
    submit: 'Write',
    you: 'you',
    invitation: 'Write one word under a key. Everybody will see both.',
    /** @type {Record<'empty' | 'spaces' | 'hidden' | 'long', About>} */
    problems: {
      empty: (field) => `${field} is missing: type one word.`,
      spaces: (field) => `${field} must be one word: leave out the spaces.`,
      hidden: (field) => `${field} has an invisible character: type it again.`,
      long: (field) => `${field} is too long: at most 64 bytes fit.`,
    },
    sending: 'Sending…',
    queued: (/** @type {string} */ what, /** @type {number} */ place) => `${what} is number ${place} in the queue.`,
    sent: (/** @type {string} */ what, /** @type {string} */ client) =>
      `You are client ${client}, and wait for the answer to ${what}.`,
    /** @type {About} */ done: (what) => `✓ The cluster has answered ${what} with OK.`,
    /** @type {About} */ notSent: (what) => `${what} was not sent before writing ended.`,
    /** @type {About} */ noAnswer: (what) => `${what} got no answer, so it may be committed or not.`,
    failed: (/** @type {string} */ what, /** @type {string} */ answer) => `The answer to ${what}: ${answer}`,
  },
};

/** @type {typeof en} */
const de = {
  name: 'Deutsch',
  enterCode: 'Gib den Code von der Leinwand ein',
  join: 'Beitreten',
  joining: 'Verbinden …',
  joined: '✓ Du bist dabei. Diese Seite folgt der Leinwand.',
  room: (code) => `Raum ${code}`,
  reload: 'Neu laden',
  notLoaded: 'Ein Teil dieser Seite konnte nicht geladen werden.',
  stay: 'Lass diese Seite offen: Wenn der Raum endet, kannst du seine Läufe mitnehmen.',
  takeHome: 'Nimm die Läufe mit',
  poll: {
    chooseOne: 'Tippe auf deine Antwort.',
    chooseAll: 'Tippe auf alles, was zutrifft.',
    none: 'Keiner',
    sending: 'Wird gesendet …',
    waiting: 'Noch nicht gesendet. Deine Antwort geht ab, sobald die Verbindung zurück ist.',
    arrived: '✓ Angekommen. Du kannst deine Antwort noch ändern.',
    refused: (why) => `Deine Wahl wurde nicht gezählt: ${why}.`,
    closed: 'Die Umfrage ist beendet, und deine Antwort zählt.',
    late: 'Deine Antwort kam nicht rechtzeitig an.',
    changeLate: 'Deine letzte Änderung kam nicht rechtzeitig an, also zählt die markierte Antwort.',
    noAnswer: 'Du hast nicht geantwortet.',
  },
  write: {
    key: 'Schlüssel',
    value: 'Wert',
    the: { key: 'Der Schlüssel', value: 'Der Wert' },
    submit: 'Schreiben',
    you: 'du',
    invitation: 'Schreibe ein Wort unter einen Schlüssel. Alle werden beides sehen.',
    problems: {
      empty: (field) => `${field} fehlt: Gib ein Wort ein.`,
      spaces: (field) => `${field} muss ein Wort sein: Lass die Leerzeichen weg.`,
      hidden: (field) => `${field} enthält ein unsichtbares Zeichen: Gib ihn neu ein.`,
      long: (field) => `${field} ist zu lang: Es passen höchstens 64 Bytes.`,
    },
    sending: 'Wird gesendet …',
    queued: (what, place) => `${what} ist Nummer ${place} in der Warteschlange.`,
    sent: (what, client) => `Du bist Client ${client} und wartest auf die Antwort auf ${what}.`,
    done: (what) => `✓ Der Cluster hat auf ${what} mit OK geantwortet.`,
    notSent: (what) => `${what} wurde nicht mehr gesendet.`,
    noAnswer: (what) => `${what} bekam keine Antwort, kann also bestätigt sein oder nicht.`,
    failed: (what, answer) => `Die Antwort auf ${what}: ${answer}`,
  },
};

/** @param {{ tag: string }} language */
export const phoneTexts = ({ tag }) => (tag === 'de' ? de : en);
