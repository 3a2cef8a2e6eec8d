// The words of the dialog "Type logs", in German.

/** @type {typeof import('./en.js').texts} */
export const texts = {
  title: 'Logs eingeben',
  label: 'Eine Zeile pro Server, mit der Amtszeit jedes Eintrags',
  hint: 'Tippe `n1: 1 1 2 4`, oder füge Zeilen wie `S1 1,1,2,4` aus einer Tabelle ein.',
  remarks: {
    empty: 'Die aktuellen Logs sind alle leer.',
    notRaft: 'Das ist ein Beispiel, denn der aktuelle Cluster nutzt nicht Raft.',
    snapshot: 'Das ist ein Beispiel, denn ein Snapshot hat einen Teil der aktuellen Logs ersetzt.',
    tooLong: 'Das ist ein Beispiel, denn die aktuellen Logs sind zu lang für dieses Feld.',
  },
  severities: { error: 'Fehler in Zeile', warning: 'Warnung zu Zeile', note: 'Zeile' },
  start: 'Starten',
  startAnyway: 'Trotzdem starten',
  effect:
    'Das ersetzt den aktuellen Lauf durch einen angehaltenen Raft-Cluster ohne Leader, der noch nichts als bestätigt kennt.',
};
