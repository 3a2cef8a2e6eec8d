// The first marks of the legend, in German; see views/stage/legend.js. labels.js has most roles, and the states of
// an entry.

/** @type {import('../phrases.js').Phrases} */
export const legend = {
  'picture: server': 'Server',
  preparing: 'bereitet vor',
  waiting: 'wartet',
  'The color stands for its term.': 'Die Farbe steht für seine Amtszeit.',
  'The color stands for its ballot.': 'Die Farbe steht für seinen Ballot.',
  'The color stands for its view.': 'Die Farbe steht für seine View.',
  'The column below it shows what it stores.': 'Die Spalte darunter zeigt, was er speichert.',
  'The ring is its election timer.': 'Der Ring ist sein Wahl-Timer.',
  'It asks to lead.': 'Er will Leader werden.',
  'Each filled dot is a yes.': 'Jeder volle Punkt ist ein Ja.',
  'The crown marks the server that takes writes.': 'Die Krone trägt der Server, der Schreibzugriffe annimmt.',
  'The server is down, and only its disk is left.': 'Der Server läuft nicht, und nur seine Platte bleibt.',
  'A dashed entry may still be lost.': 'Ein gestrichelter Eintrag kann noch verloren gehen.',
  'A solid entry is final, even if its server doesn’t know that yet.':
    'Ein ausgefüllter Eintrag ist endgültig, auch wenn sein Server das noch nicht weiß.',
  'The server holds # final entries, but has learned of only #.':
    'Der Server hat # endgültige Einträge, weiß das aber erst von #.',
  'picture: overwritten': 'überschrieben',
  'A struck-out entry has just been removed from its log.':
    'Ein durchgestrichener Eintrag wurde gerade aus seinem Log entfernt.',
  'picture: partition': 'Partition',
  'No message between servers crosses the wall.': 'Keine Nachricht zwischen Servern kommt durch die Mauer.',
  'picture: frame': 'Rahmen',
  'It surrounds what the caption is about.': 'Er umgibt das, wovon der Text der Szene spricht.',
};
