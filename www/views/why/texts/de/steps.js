// The steps that an answer can quote, in the German words of their buttons.

/** @type {Record<string, string>} */
const TIMERS = { election: 'Wahl', heartbeat: 'Heartbeat', phase1: 'Phase-1' };

/** @type {typeof import('../en/steps.js').texts} */
export const texts = {
  link: (from, to, isOneWay) => (isOneWay ? `von ${from} nach ${to}` : `zwischen ${from} und ${to}`),
  labels: {
    crash: (node) => `${node} abstürzen lassen`,
    tear: (node) => `${node} beim Schreiben abstürzen lassen`,
    restart: (node) => `${node} neu starten`,
    start: (node) => `Neuen Server ${node} starten`,
    pause: (node) => `${node} anhalten`,
    resume: (node) => `${node || 'Alle Server'} weiterlaufen lassen`,
    timeout: (node, timer) => `${TIMERS[timer] ?? timer}-Timer von ${node} ablaufen lassen`,
    align: () => 'Timer gleichzeitig ablaufen lassen',
    spread: () => 'Timer nacheinander ablaufen lassen',
    drift: (node, drift) => `Uhr von ${node} ${drift === '0%' ? 'normal laufen' : `um ${drift} abweichen`} lassen`,
    disk: (node, time) => `Geschwindigkeit der Platte von ${node || 'allen Servern'} auf ${time} setzen`,
    flush: (node) => `Schreibvorgang von ${node} abschließen`,
    backup: (node) => `Platte von ${node} sichern`,
    restore: (node) => `Sicherung von ${node} zurückspielen`,
    wipe: (node) => `Platte von ${node} löschen`,
    set: (option, value, node) => `${option}${node ? ` bei ${node}` : ''} auf ${value} setzen`,

    isolate: (node) => `${node} vom Netz trennen`,
    partition: (...groups) => `Netz in ${groups.join(' | ')} trennen`,
    cut: (link) => `${link ? `Verbindung ${link}` : 'Alle Verbindungen'} trennen`,
    heal: (link) => `${link ? `Verbindung ${link}` : 'Netz'} reparieren`,
    latency: (link, time) => `Latenz ${link || 'aller Verbindungen'} auf ${time} setzen`,
    loss: (link, share) => `${share} der Nachrichten ${link || 'im Netz'} verloren gehen lassen`,
    duplication: (link, share) => `${share} der Nachrichten ${link || 'im Netz'} verdoppeln`,
    reordering: (link, share) => `${share} der Nachrichten ${link || 'im Netz'} umordnen`,
    deliver: (link) => `Nachricht ${link} zustellen`,
    drop: (link) => `Nachricht ${link} verloren gehen lassen`,
    duplicate: (link) => `Nachricht ${link} verdoppeln`,
    delay: (link, time) => `Nachricht ${link} um ${time} verzögern`,

    request: (client) => `Anfrage von ${client} schicken`,
    traffic: (state) => `Zufällige Anfragen ${state === 'on' ? 'einschalten' : 'ausschalten'}`,
    until: (time) => `Bis ${time} laufen lassen`,

    'tell campaign': (node) => `Wahl bei ${node} beginnen`,
    'tell transfer': (_, target) => `${target} zum Leader machen`,
    'tell forget': (node) => `Leader bei ${node} vergessen`,
    'tell compact': (node) => `Snapshot bei ${node} machen`,
    'tell add': (_, target) => `${target} Stimmrecht geben`,
    'tell learn': (_, target) => `${target} zum Learner machen`,
    'tell remove': (_, target) => `${target} entfernen`,
    'tell members': (_, voters, learners) =>
      `Mitglieder zu ${voters}${learners ? ` (Learner: ${learners})` : ''} ändern`,
    'tell leave': () => 'Änderung abschließen',
    'tell cancel': () => 'Änderung der Mitglieder abbrechen',
    'tell force-new-cluster': (node) => `Neuen Cluster bei ${node} erzwingen`,
  },
};
