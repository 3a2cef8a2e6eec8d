// The words of a room's projector and of its presenter's window, in German.

/** @type {typeof import('../en/screen.js').texts} */
export const texts = {
  joined: 'dabei',
  scan: 'Scanne den Code oder tippe die Adresse ein',
  isClosed: 'Gerade kann niemand neu beitreten.',
  onlyHere: 'Handys erreichen diese Adresse nicht. Starte den Master mit',
  homeLater: 'Sobald der Raum beendet ist, kannst du den Lauf mitnehmen.',
  home: 'Den Lauf mitnehmen',
  watches: 'Dieser Bildschirm schaut nur zu. Öffne zum Steuern den Link von:\nraft-playground steer --link',
  noCode: 'Diese Adresse nennt keinen Raum.',
  allRooms: 'Alle Räume',
  ofYou: 'von euch',
  answered: (count, all) => `${count} von ${all} ${count === 1 ? 'hat' : 'haben'} geantwortet`,
  choseNone: (count) => `${count} × „Keiner“`,
  hasQuestion: 'Diese Szene hat eine Frage',
  queued: (count) =>
    count === 0 ? 'Schreibe mit dem Handy einen Wert' : count === 1 ? '1 Anfrage wartet' : `${count} Anfragen warten`,
  waits: 'Wartet auf die Taste „vor“',
  close: 'Die Frage schließen',
  resolve: 'Zeigen, was Raft tut',
  writes: 'Studierende schreiben Werte',
  teams: 'Studierende spielen die Server',
  plays: 'Szenen laufen von selbst',
  admits: 'Neue können beitreten',
  results: 'Die Antworten speichern',
  stop: 'Den Raum beenden …',
  stopNow: 'Den Raum beenden',
  stopWarning: 'Ein beendeter Raum läuft nicht weiter, aber alle können seinen Lauf mitnehmen.',
  stopKeys: 'Auf einer Fernbedienung beendet ihn „vor“, und „zurück“ bricht ab.',
  step: 'Schritt, etwa crash n3',
  send: 'Senden',
};
