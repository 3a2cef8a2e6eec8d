// The words of the dialogs "Type logs" and "Choose a key", in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
  logs: {
    title: 'Logs eingeben',
    label: 'Eine Zeile pro Server, mit der Amtszeit jedes Eintrags',
    hint: 'Tippe `n1: 1 1 2 4`, oder füge eine Tabelle oder Listen ein. Schreibe `-` für ein leeres Log.',
    remarks: {
      empty: 'Die aktuellen Logs sind alle leer.',
      notRaft: 'Das ist ein Beispiel, denn der aktuelle Cluster nutzt nicht Raft.',
      snapshot: 'Das ist ein Beispiel, denn ein Snapshot hat einen Teil der aktuellen Logs ersetzt.',
      tooLong: 'Das ist ein Beispiel, denn die aktuellen Logs sind zu lang für dieses Feld.',
    },
    severities: {
      error: { one: 'Fehler in Zeile', several: 'Fehler in den Zeilen' },
      warning: { one: 'Warnung zu Zeile', several: 'Warnung zu den Zeilen' },
      note: { one: 'Zeile', several: 'Zeilen' },
    },
    grid: {
      count: (servers) => `Gelesen als ${servers} Server`,
      index: 'Index',
      empty: 'leeres Log',
      more: (entries) => `und ${entries} mehr`,
    },
    verdicts: {
      reachable: 'Raft kann diese Logs erreichen.',
      unreachable: 'Raft kann diese Logs nicht erreichen.',
      undecided: 'Ob Raft diese Logs erreichen kann, bleibt offen: Die Suche fand weder einen Weg noch einen Beweis.',
    },
    history: 'Wie konnte das passieren?',
    start: 'Starten',
    startAnyway: 'Trotzdem starten',
    effect:
      'Der Start ersetzt den aktuellen Lauf durch einen angehaltenen Raft-Cluster ohne Leader, der noch nichts als bestätigt kennt.',
  },
  request: {
    title: 'Schlüssel wählen',
    operation: 'Anfrage',
    operations: { put: 'Schreiben', get: 'Lesen', delete: 'Löschen' },
    key: 'Schlüssel',
    value: 'Wert',
    send: 'Senden',
    taken: (key, free) =>
      `Dieser Speicher überschreibt nichts und lehnt daher einen zweiten Wert für ${key} ab. Lösche ${key} zuerst oder nimm einen freien Schlüssel wie ${free}.`,
    keyIsNoWord: 'Gib als Schlüssel ein einzelnes Wort ein, etwa `farbe`.',
    valueIsNoWord: 'Gib als Wert ein einzelnes Wort ein, etwa `rot`.',
    tooLong: (bytes) => `Gib ein kürzeres Wort ein: Schlüssel und Wert dürfen je ${bytes} Bytes lang sein.`,
  },
};
