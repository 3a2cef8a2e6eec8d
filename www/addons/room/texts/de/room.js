// What all pages of a room say, in German.

/** @type {typeof import('../en/room.js').texts} */
export const texts = {
  class: 'Der Cluster des Kurses',
  stopped: 'Dieser Raum ist beendet.',
  saveNow: 'Die Verbindung ist weg. Speichere die Läufe jetzt, und lade nicht neu.',
  lost: 'Die Verbindung ist weg. Neuer Versuch …',
  obstacles: {
    unreachable: 'Der Raum antwortet nicht. Prüfe, ob du im Netz des Hörsaals bist; diese Seite versucht es weiter.',
    noRoomServer: 'Unter dieser Adresse läuft kein Raum. Räume brauchen den Befehl „raft-playground master“.',
    blocked:
      'Der Raum ist da, aber etwas blockiert seine Live-Verbindung (WebSocket). Schalte dein VPN aus, oder nimm einen anderen Browser oder ein anderes Netz. Kommt niemand herein, sag vorne Bescheid.',
  },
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
