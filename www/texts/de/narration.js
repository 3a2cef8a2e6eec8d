// The sentences of ../en/narration.js in German, as far as kinds.js does not have them.

/** @typedef {import('../phrases.js').Values} Values */

const command = (/** @type {Values} */ { verb }) =>
  ({ put: '{key}={value}', get: 'das Lesen von {key}', delete: 'das Löschen von {key}' })[`${verb}`] ??
  'einen leeren Befehl';

const entries = (/** @type {Values} */ { first, last }) =>
  first === last
    ? 'Eintrag {first}'
    : `die Einträge {first} ${Number(last) - Number(first) > 1 ? 'bis' : 'und'} {last}`;

/** @param {Values} values */
function committed(values) {
  const { content, first, last, joint, isRefused, lacking, verb } = values;
  if (isRefused) return '{who} bestätigt {key}={value}, aber sein Speicher lehnt ab: {key} hat schon einen Wert.';
  if (lacking) return `{who} bestätigt ${entries(values)} ohne Mehrheit.`;
  const request = verb === 'put' ? command(values) : `den Eintrag für ${command(values)}`;
  const what = { command: request, empty: 'den leeren Eintrag', '': 'Eintrag {last}' }[`${content}`];
  if (values.isAlone) return `{who} bestätigt ${what ?? 'die neuen Mitglieder'} ohne andere Server.`;
  const has = joint ? 'Beide Mehrheiten haben' : 'Eine Mehrheit hat';
  const object = first !== last ? entries(values) : content === 'command' && verb === 'put' ? 'den Eintrag' : 'ihn';
  return `${has} ${what ?? 'den Eintrag für die neuen Mitglieder'} gespeichert, also bestätigt {who} ${object}.`;
}

/** @param {Values} values */
function answered({ verb, outcome }) {
  if (outcome === 'exists') return '{who} hört: {key}={value} wurde abgelehnt, {key} hat schon einen Wert.';
  if (outcome === 'missing') return '{who} hört, dass {key} keinen Wert hat.';
  if (outcome === 'found') return '{who} hört, dass {key} den Wert {found} hat.';
  return verb === 'put' ? '{who} hört, dass {key}={value} gespeichert ist.' : '{who} hört, dass {key} gelöscht ist.';
}

/** @param {Values} values */
function noMajority({ cause, running, client, hasLeader }) {
  const why = `Nur {running} von {of} Servern ${running === 1 ? 'läuft' : 'laufen'}: keine Mehrheit`;
  const result = client ? 'muss {client} warten' : hasLeader ? 'wird nichts bestätigt' : 'gewinnt niemand eine Wahl';
  return `${cause === 'count' ? why : `Kein Server erreicht eine Mehrheit${cause === 'role' ? ' der Acceptors' : ''}`}, also ${result}.`;
}

/** @type {import('../phrases.js').Kinds} */
export const narration = {
  'leader-crashed': 'Der Leader {who} stürzt ab.',
  'several-crashed': '{nodes} stürzen ab.',
  'several-restarted': '{nodes} starten neu, mit den Daten auf ihren Platten.',
  'several-started': 'Die neuen Server {nodes} starten mit leeren Platten.',
  'several-resumed': '{nodes} laufen weiter.',
  split: ({ sides }) =>
    sides === 2
      ? 'Das Netz trennt {few} von {rest}.'
      : Number(sides) > 2
        ? 'Das Netz zerfällt in {sides} Teile.'
        : 'Alle Server erreichen einander.',
  'several-links-cut': 'Die Verbindungen {links} sind getrennt.',
  'several-links-healed': 'Die Verbindungen {links} funktionieren wieder.',
  lost: ({ count, from, to }) =>
    `${count === 1 ? 'Eine Nachricht' : '{count} Nachrichten'}${from ? ' von {from}' : ''}${to ? ' an {to}' : ''} ${count === 1 ? 'geht' : 'gehen'} verloren.`,
  later: 'Das wirkt sich erst später aus.',
  'not-linearizable': 'Nicht linearisierbar: Keine Reihenfolge der Anfragen erklärt alle Antworten.',
  broken: ({ invariant }) => `Die Garantie „${String(invariant).replaceAll('-', ' ')}“ ist verletzt.`,

  'pre-vote-won': ', denn genug Server würden für ihn stimmen',
  'asks-too': 'Auch {who} bittet in Amtszeit {term} um Stimmen.',
  'several-ask': '{nodes} bitten im selben Moment um Stimmen.',
  'asks-in-vain': '{who} versucht vergeblich, eine Mehrheit zu gewinnen.',
  won: ({ isAlone, isJoint }) =>
    isAlone
      ? '{who} braucht keinen anderen Server und ist Leader der Amtszeit {term}.'
      : `${isJoint ? 'Beide Mehrheiten stimmen' : 'Eine Mehrheit stimmt'} für {who}: Er ist Leader der Amtszeit {term}.`,

  'client-asks': ({ verb }) =>
    ({ put: '{who} bittet {to}, {key}={value} zu speichern.', get: '{who} fragt {to} nach dem Wert von {key}.' })[
      `${verb}`
    ] ?? '{who} bittet {to}, {key} zu löschen.',
  appended: (values) => `{who} hängt ${command(values)} an sein Log an.`,
  committed,
  answered: (values) =>
    answered(values) +
    (['', ' Eine weitere Anfrage wartet.'][Number(values.queued)] ?? ' {queued} weitere Anfragen warten.'),
  queued: (values) => `{who} sendet eine Anfrage nach der anderen, also muss ${command(values)} warten.`,
  'request-expired': '{who} hört, dass seine Sitzung abgelaufen ist.',
  'request-failed': '{who} hört, dass ein Server nicht mehr auf die Entscheidung über `{command}` wartet.',
  uncommitted: ({ lacking, isJoint }) => {
    if (!lacking) return 'Eine Mehrheit hat Eintrag {last}, aber {leader} hat ihn nicht bestätigt.';
    return isJoint
      ? 'Für Eintrag {last} fehlt noch eine Mehrheit von {lacking}.'
      : 'Nur {holders} haben Eintrag {last}, also ist er nicht bestätigt.';
  },
  'caught-up': (values) => `{who} holt auf: Er kopiert ${entries(values)} von {leader}.`,
  'entry-applied': '{who} führt Eintrag {index} aus.',
  duplicate: 'er hat diese Anfrage schon ausgeführt',
  'joint-change-started': '{who} braucht jetzt zwei Mehrheiten: von {old} und von {new}.',
  'new-members': ({ isAgreed, learners }) =>
    learners
      ? '{who} ändert die Mitglieder: {voters} mit Stimmrecht, {learners} ohne.'
      : isAgreed
        ? 'Beide Mehrheiten stimmen zu, also braucht {who} nur noch eine: von {voters}.'
        : '{who} ändert die Mitglieder zu {voters}.',
  proposed: (values) => `{who} schlägt ${command(values)} für Slot {slot} vor.`,
  'slot-applied': '{who} führt Slot {slot} aus.',

  'none-runs': ({ client }) => `Kein Server läuft, also ${client ? 'muss {client} warten' : 'geschieht nichts'}.`,
  'no-majority': noMajority,
  'client-waits': '{who} wartet noch auf seine Antwort.',
  'nobody-leads': 'Im Moment ist kein Server Leader.',
  'stores-equal': 'Alle laufenden Server haben dieselben Werte.',
  'stores-differ': 'Die Server haben verschiedene Werte.',
  'two-lead': '{who} führt jetzt, aber {old} glaubt noch, selbst zu führen.',
  believes: '{who} glaubt noch zu führen.',
  'leads-minority': '{who} führt noch, erreicht aber keine Mehrheit.',
  'leads-despite': ({ isInVain }) => `{who} führt, und {seeker} bittet${isInVain ? ' vergeblich' : ''} um Stimmen.`,
  'leads-enough': '{who} ist Leader mit {count} von {of} Servern: Das ist noch eine Mehrheit.',
  'leads-equal': '{who} führt, und alle Logs sind gleich.',
  'leads-all': '{who} führt und erreicht alle anderen Server.',
  'leads-some': '{who} führt und erreicht {count} der anderen Server.',
  'leads-members': '{who} führt und erreicht alle anderen Mitglieder.',
  'runs-alone': '{who} läuft und wartet auf Anfragen.',
};
