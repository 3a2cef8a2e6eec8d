// What a message is and carries, in German. core/model/message-words.js has the English.

/** @type {typeof import('../../model/message-words.js').WORDINGS} */
export const messages = {
  'message-write': '{from} bittet {to}, {what} zu speichern',
  'message-read': '{from} fragt {to} nach dem Wert von {key}',
  'message-delete': '{from} bittet {to}, {key} zu löschen',
  'message-done': '{from} meldet {to}, dass die Anfrage gelungen ist',
  'message-value': '{from} nennt {to} den Wert {value}',
  'message-key-exists': '{from} meldet {to}, dass es {key} schon gibt',
  'message-key-not-found': '{from} meldet {to}, dass es {key} nicht gibt',
  'message-answer': '{from} antwortet {to}: „{what}“',
  'message-vote-request': '{from} bittet {to} um seine Stimme in Amtszeit {term}',
  'message-vote-yes': '{from} → {to}: Ja, du hast meine Stimme in Amtszeit {term}',
  'message-vote-no': '{from} → {to}: Nein, du bekommst meine Stimme nicht',
  'message-pre-vote-request': '{from} fragt {to}, ob er dessen Stimme bekäme',
  'message-pre-vote-yes': '{from} → {to}: Ja, du bekämst meine Stimme',
  'message-pre-vote-no': '{from} → {to}: Nein, du bekämst meine Stimme nicht',
  'message-heartbeat': '{from} → {to}: ein Heartbeat',
  'message-copy': '{from} → {to}: eine Kopie von {what}',
  'message-noop': '{from} → {to}: eine Kopie eines No-ops',
  'message-members': '{from} → {to}: eine Kopie einer Änderung der Mitglieder',
  'message-copies': '{from} → {to}: Kopien von {count} Einträgen',
  'message-matches': '{from} → {to}: Ja, mein Log gleicht deinem bis Eintrag {match}',
  'message-accepts': '{from} → {to}: Ja, ich nehme deine Nachricht an',
  'message-rejects': '{from} → {to}: Nein, ich lehne deine Nachricht ab',
  'message-snapshot': '{from} → {to}: Snapshot-Daten für die Einträge bis {index}',
  'message-snapshot-reply': '{from} meldet {to}, wie viel vom Snapshot er hat',
  'message-take-over': '{from} bittet {to}, sofort eine Wahl zu beginnen',
  'message-forward': '{from} reicht die Anfrage {what} an {to} weiter',
  'message-read-index': '{from} fragt {to}, auf welchen Eintrag eine Leseanfrage warten muss',
  'message-read-index-reply': '{from} meldet {to}, auf welchen Eintrag eine Leseanfrage warten muss',
  'message-with-command': '{from} → {to}: {name} mit {what}',
  'message-other': '{from} → {to}: {name}',
};

/** @type {Record<string, string>} */
const TIMERS = { election: 'Wahl-Timer ablaufen lassen', heartbeat: 'Heartbeat schicken' };

/**
 * The entries of menus that name a key, a timer or a process, which no phrase can match.
 *
 * @type {import('../phrases.js').Kinds}
 */
export const actions = {
  'action-timer': ({ timer }) => TIMERS[`${timer}`] ?? 'Timer „{timer}“ ablaufen lassen',
  'action-write': '{what} schreiben',
  'action-write-here': '{what} hier schreiben',
  'action-read': '{key} lesen',
  'action-read-here': '{key} hier lesen',
  'action-overtake': '{count}-mal ablaufen lassen, bis Amtszeit {term}',
  'action-disconnect': 'Vom Netz trennen',
  'action-links': 'Verbindung trennen oder reparieren …',
  'action-delete': '{key} löschen',
  'action-cut-link': 'Verbindung mit {to} trennen',
  'action-heal-link': 'Verbindung mit {to} reparieren',
  'action-cut-one-way': 'Von {from} nach {to} trennen',
};
