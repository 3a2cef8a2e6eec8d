// What all pages of a room say, in English and German. Each page has its own words in a file room-PAGE.js.

const en = {
  class: 'The cluster of the class',
  stopped: 'This room has ended.',
  saveNow: 'The connection is lost. Save the runs now, and do not reload.',
  lost: 'The connection is lost. Trying again…',
  noMaster: 'No room answers at this address: check your network. Rooms need the command “raft-playground master”.',
  notSent: 'Nothing was sent, because there is no connection.',
  noReply: 'The connection broke before the reply came, so check whether it has worked.',
  /** For other reasons, the pages show the master's sentence. @type {Record<string, string>} */
  bye: {
    shutdown: 'The server has been shut down. This page goes on when it is back.',
    full: 'The server is full. This page keeps trying.',
    closed: 'The room is full, or closed to newcomers. This page keeps trying.',
    flood: 'That was too much at once. This page goes on in a few seconds.',
    slow: 'The network was too slow. This page catches up in a few seconds.',
    'no-room': 'There is no room with this code: compare it with the one on the projector.',
    version: 'The server has another version now: reload this page.',
    replaced: 'You have opened this room in too many other tabs.',
  },
  home: {
    loading: 'Fetching the runs…',
    none: 'Nothing has run in this room.',
    save: 'Save',
    open: 'Open',
    hint: '“Open” works while this server runs. A saved file opens in any Raft Playground: drop it on the page.',
  },
};

/** @type {typeof en} */
const de = {
  class: 'Der Cluster des Kurses',
  stopped: 'Dieser Raum ist beendet.',
  saveNow: 'Die Verbindung ist weg. Speichere die Läufe jetzt, und lade nicht neu.',
  lost: 'Die Verbindung ist weg. Neuer Versuch …',
  noMaster: 'Hier antwortet kein Raum: Prüfe dein Netz. Räume brauchen den Befehl „raft-playground master“.',
  notSent: 'Es wurde nichts gesendet, denn es gibt keine Verbindung.',
  noReply: 'Die Verbindung brach vor der Antwort ab. Prüfe also, ob es geklappt hat.',
  bye: {
    shutdown: 'Der Server wurde beendet. Diese Seite macht weiter, sobald er zurück ist.',
    full: 'Der Server ist voll. Diese Seite versucht es weiter.',
    closed: 'Der Raum ist voll oder lässt niemanden mehr herein. Diese Seite versucht es weiter.',
    flood: 'Das war zu viel auf einmal. In ein paar Sekunden geht es weiter.',
    slow: 'Das Netz war zu langsam. In ein paar Sekunden holt diese Seite auf.',
    'no-room': 'Es gibt keinen Raum mit diesem Code: Vergleiche ihn mit dem auf der Leinwand.',
    version: 'Der Server hat jetzt eine andere Version: Lade diese Seite neu.',
    replaced: 'Du hast diesen Raum in zu vielen anderen Tabs geöffnet.',
  },
  home: {
    loading: 'Die Läufe werden geholt …',
    none: 'In diesem Raum ist nichts gelaufen.',
    save: 'Speichern',
    open: 'Öffnen',
    hint: '„Öffnen“ geht, solange dieser Server läuft. Eine gespeicherte Datei kannst du auf jeden Raft Playground ziehen.',
  },
};

/** @param {string} [tag] of a language; by default that of the page */
export const roomTexts = (tag = document.documentElement.lang) => (tag === 'de' ? de : en);
