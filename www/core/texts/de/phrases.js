// What the simulation says on the stage, in German: labels and menus. See ../phrases.js; kinds.js has events and
// refusals, and claims.js the reasons of questions.

import { labels } from './labels.js';
import { legend } from './legend.js';

/** @type {import('../phrases.js').Phrases} */
export const phrases = {
  ...labels,
  ...legend,
  'This is the first scene.': 'Das ist die erste Szene.',
  'This story has no such scene.': 'Diese Szene gibt es in dieser Geschichte nicht.',
  'This story has no such scene, so its last scene is shown.': 'Diese Szene gibt es nicht, daher siehst du die letzte.',
  'This link was created by a newer version of this app, so update the app to open it.':
    'Dieser Link stammt von einer neueren Version der Seite: Aktualisiere sie, um ihn zu öffnen.',
  'A newer version of this page wrote this lecture, so update the page to open it.':
    'Diese Vorlesung stammt von einer neueren Version der Seite: Aktualisiere sie, um die Vorlesung zu öffnen.',
  'Your settings were saved by a newer version of this app, so this version will not use or change them.':
    'Eine neuere Version der Seite hat deine Einstellungen gespeichert, daher nutzt und ändert diese sie nicht.',
  'Your last session was saved by a newer version of this app, so this version will not open or overwrite it.':
    'Eine neuere Version der Seite hat deine letzte Sitzung gespeichert, daher öffnet und ersetzt diese sie nicht.',

  // Runs that start from given logs.
  'Given logs': 'Vorgegebene Logs',
  'The servers start with these logs, and nobody leads yet.':
    'Die Server beginnen mit diesen Logs, und noch ist keiner Leader.',
  '# starts in term #, because the logs show that this term has had its election.':
    '# beginnt in Amtszeit #, denn die Logs zeigen, dass ihre Wahl schon stattgefunden hat.',
  '# start in term #, because the logs show that this term has had its election.':
    '# beginnen in Amtszeit #, denn die Logs zeigen, dass ihre Wahl schon stattgefunden hat.',

  // The history of given logs; see src/scenario/log_history/captions.rs.
  'How these logs could come about': 'Wie diese Logs entstehen konnten',
  'This is one way in which Raft can reach the given logs, and there may be others.':
    'Das ist ein Weg, auf dem Raft die vorgegebenen Logs erreichen kann, und es kann weitere geben.',
  'Only the terms of the entries matter, so the leaders append no-op entries.':
    'Es zählen nur die Amtszeiten der Einträge, daher hängen die Leader leere Einträge an.',
  'All logs start empty.': 'Am Anfang sind alle Logs leer.',
  "Nobody wins term #, because #'s vote requests are lost.":
    'Amtszeit # gewinnt niemand, denn die Stimmanfragen von # gehen verloren.',
  "Nobody wins terms # to #, because #'s vote requests are lost.":
    'Die Amtszeiten # bis # gewinnt niemand, denn die Stimmanfragen von # gehen verloren.',
  '# asks for votes in term #, and all servers agree.': '# bittet in Amtszeit # um Stimmen, und alle stimmen zu.',
  '# asks for votes in term #.': '# bittet in Amtszeit # um Stimmen.',
  'Only # refuses: its log is more up to date.': 'Nur # lehnt ab: Sein Log ist aktueller.',
  'Only # refuse: their logs are more up to date.': 'Nur # lehnen ab: Ihre Logs sind aktueller.',
  '# wins term # and appends nothing.': '# gewinnt Amtszeit # und hängt nichts an.',
  '# wins term # and appends entry #.': '# gewinnt Amtszeit # und hängt Eintrag # an.',
  '# wins term # and appends entries #.': '# gewinnt Amtszeit # und hängt die Einträge # an.',
  '# wins term # and appends entries # to #.': '# gewinnt Amtszeit # und hängt die Einträge # bis # an.',
  'It crashes before any other log changes.': 'Er stürzt ab, bevor sich ein anderes Log ändert.',
  'It crashes after # gets its whole log.': 'Er stürzt ab, nachdem # sein ganzes Log erhalten hat.',
  'It crashes after # get its whole log.': 'Er stürzt ab, nachdem # sein ganzes Log erhalten haben.',
  'It crashes after # gets its log up to entry #.': 'Er stürzt ab, nachdem # sein Log bis Eintrag # erhalten hat.',
  'It crashes after # get its log up to entry #.': 'Er stürzt ab, nachdem # sein Log bis Eintrag # erhalten haben.',
  'It crashes after # get prefixes of its log.': 'Er stürzt ab, nachdem # Präfixe seines Logs erhalten haben.',
  '# restarts.': '# startet neu.',
  'Now the servers have the given logs.': 'Jetzt haben die Server die vorgegebenen Logs.',

  // Reasons of questions that have no kind of their own.
  "#'s log is #.": 'Die Einträge im Log von # haben die Amtszeiten #.',
  "#'s commitIndex is #.": 'Der commitIndex von # ist #.',
  // The same two, as polls that earlier releases stored have them.
  'The log of # is #.': 'Die Einträge im Log von # haben die Amtszeiten #.',
  'The commitIndex of # is #.': 'Der commitIndex von # ist #.',
  'A node that hears from no leader until its election timer runs out starts an election.':
    'Ein Server, der bis zum Ablauf seines Wahl-Timers von keinem Leader hört, beginnt eine Wahl.',
  'A candidate that gets the votes of a majority leads that term.':
    'Ein Kandidat, der die Stimmen einer Mehrheit bekommt, ist Leader dieser Amtszeit.',
  'A leader commits an entry of its own term once a majority has it on disk, and with it all earlier entries.':
    'Ein Leader bestätigt einen Eintrag seiner Amtszeit, sobald eine Mehrheit ihn auf der Platte hat, und mit ihm alle früheren.',
  'No running server is the leader.': 'Kein laufender Server ist Leader.',
  'No running server is the coordinator.': 'Kein laufender Server ist Koordinator.',
  'No running server is the primary.': 'Kein laufender Server ist Primary.',
  'No running server counts entry # as committed.': 'Für keinen laufenden Server ist Eintrag # bestätigt.',
  'The coordinator # has not committed entry #.': 'Der Koordinator # hat Eintrag # nicht bestätigt.',
  'The primary # has not committed entry #.': 'Der Primary # hat Eintrag # nicht bestätigt.',
  'The coordinator # does not have entry #.': 'Der Koordinator # hat Eintrag # nicht.',
  'The primary # does not have entry #.': 'Der Primary # hat Eintrag # nicht.',
  "#'s log is not counted while # is down.": 'Das Log von # zählt nicht mit, solange # nicht läuft.',
  'It is in the log of #: # of # servers.': 'Er steht im Log von #: # von # Servern.',
  '# still follows #.': '# folgt noch #.',
  '# still follows #, which is down.': '# folgt noch #, der abgestürzt ist.',
  '# commits up to entry #.': '# bestätigt die Einträge bis #.',
  '# is coordinator now.': '# ist jetzt Koordinator.',
  '# is primary of view #.': '# ist Primary in View #.',

  // Menus.
  Crash: 'Abstürzen lassen',
  Restart: 'Neu starten',
  'Send a request…': 'Anfrage schicken …',
  'Pause server': 'Server anhalten',
  'Resume server': 'Server weiterlaufen lassen',
  Isolate: 'Vom Netz trennen',
  Reconnect: 'Wieder verbinden',
  'Reconnect (heals all links)': 'Wieder verbinden (das ganze Netz)',
  'Transfer leadership…': 'Leader ablösen …',
  'Transfer leadership to #': 'Zum Leader machen',
  'Start an election': 'Wahl beginnen',
  'Forget the leader': 'Leader vergessen',
  'Take a snapshot': 'Snapshot machen',
  'Make it a voter': 'Stimmrecht geben',
  'Make it a learner': 'Zum Learner machen',
  'Remove it': 'Entfernen',
  'Change the members…': 'Mitglieder ändern …',
  'End the change': 'Änderung abschließen',
  'Start a new server, #': 'Neuen Server # starten',
  'Crash during a write': 'Beim Schreiben abstürzen lassen',
  'Set disk speed…': 'Geschwindigkeit der Platte …',
  'Backup and recovery…': 'Sicherung und Rettung …',
  'Clock #% faster': 'Uhr um # % schneller',
  'Clock #% slower': 'Uhr um # % langsamer',
  'Reset clock speed': 'Uhr normal laufen lassen',
  'Deliver now': 'Jetzt zustellen',
  Drop: 'Verloren gehen lassen',
  Duplicate: 'Verdoppeln',
  'Delay by #ms': 'Um # ms verzögern',
  'Delay…': 'Verzögern …',
  'Cut both ways': 'In beide Richtungen trennen',
  Heal: 'Reparieren',
  'Set latency…': 'Latenz …',
  'Write…': 'Schreiben …',
  'Read…': 'Lesen …',
  'Delete…': 'Löschen …',

  // The name of a message, and the parts of its menu's heading that messages.js does not have.
  'request for a vote': 'Bitte um eine Stimme',
  'request for a pre-vote': 'Bitte um eine Stimme in der Vorwahl',
  'copy of #': 'Kopie von #',
  'copy of a no-op': 'Kopie eines No-ops',
  'copy of a membership change': 'Kopie einer Änderung der Mitglieder',
  'copies of # entries': 'Kopien von # Einträgen',
  'request #': 'Anfrage #',
  answer: 'Antwort',
  yes: 'ja',
  no: 'nein',
  'from # to #': 'von # an #',
  'from client # to #': 'von Client # an #',
  'from # to client #': 'von # an Client #',
  'entry #': 'Eintrag #',
  'slot #': 'Slot #',
  duplicate: 'Duplikat',
  lost: 'verloren',
  'waits until # resumes': 'wartet, bis # weiterläuft',
  'consensus failed': 'keine Einigung',

  // What the other protocols say about their messages.
  'Phase #: a leader asks the acceptors to promise its ballot.':
    'Phase #: Ein Leader bittet die Acceptors um ein Versprechen für sein Ballot.',
  'An acceptor promises, and sends what it has accepted.':
    'Ein Acceptor gibt sein Versprechen und schickt, was er angenommen hat.',
  'An acceptor has promised a higher ballot.': 'Ein Acceptor hat schon einem höheren Ballot sein Versprechen gegeben.',
  'Phase #: a leader proposes a command for a slot.': 'Phase #: Ein Leader schlägt einen Befehl für einen Slot vor.',
  'An acceptor has accepted the command.': 'Ein Acceptor hat den Befehl angenommen.',
  'A command is chosen, so replicas can apply it.': 'Ein Befehl ist gewählt, also können die Replikate ihn ausführen.',
  'A leader announces that it is active, and which slots it has applied.':
    'Ein Leader meldet, dass er aktiv ist und welche Slots er ausgeführt hat.',
  'An acceptor confirms to an idle leader that it still answers.':
    'Ein Acceptor bestätigt einem untätigen Leader, dass er noch antwortet.',
  'A process asks for chosen commands that it has missed.':
    'Ein Prozess fragt nach gewählten Befehlen, die er verpasst hat.',
  'New entries, or a heartbeat.': 'Neue Einträge oder ein Heartbeat.',
  'A backup has these entries.': 'Ein Backup hat diese Einträge.',
  'Begin the next view.': 'Beginnt die nächste View.',
  'This is my log.': 'Das ist mein Log.',
  'The log of the new view.': 'Das Log der neuen View.',
  'I missed the new view.': 'Ich habe die neue View verpasst.',
  'Can you commit this write?': 'Kannst du diesen Schreibzugriff bestätigen?',
  'Yes, whatever happens.': 'Ja, was auch geschieht.',
  'Commit this write, or forget it.': 'Bestätige diesen Schreibzugriff, oder vergiss ihn.',
  'The last write of each key.': 'Der letzte Schreibzugriff auf jeden Schlüssel.',

  // The heading of a server's menu.
  '# has crashed': '# ist abgestürzt',
  '# is the leader in term #': '# ist Leader in Amtszeit #',
  '# is a follower in term #': '# ist Follower in Amtszeit #',
  '# is a candidate in term #': '# ist Kandidat in Amtszeit #',
  '# is a pre-candidate in term #': '# ist in Amtszeit # Kandidat in einer Vorwahl',
  '# is a learner in term #': '# ist Learner in Amtszeit #',
  '# is an outsider in term #': '# ist in Amtszeit # kein Mitglied',
  '# is joining in term #': '# tritt in Amtszeit # bei',
  '# is the primary in view #': '# ist Primary in View #',
  '# is a backup in view #': '# ist Backup in View #',
  '# is the coordinator': '# ist der Koordinator',
  '# is a participant': '# ist Teilnehmer',
  '# is a replica': '# ist ein Replikat',
  'server is running': 'Der Server läuft',
  'server has crashed': 'Der Server ist abgestürzt',
  'leader # leads in ballot #.#': 'Leader # führt in Ballot #.#',
  'leader # is preparing in ballot #.#': 'Leader # bereitet Ballot #.# vor',
  'leader # is waiting in ballot #.#': 'Leader # wartet in Ballot #.#',
  'leader # is waiting': 'Leader # wartet',
  'leader # has crashed': 'Leader # ist abgestürzt',
  'acceptor # is running in ballot #.#': 'Acceptor # läuft in Ballot #.#',
  'acceptor # is running': 'Acceptor # läuft',
  'acceptor # has crashed': 'Acceptor # ist abgestürzt',
  'replica # is running': 'Replikat # läuft',
  'replica # has crashed': 'Replikat # ist abgestürzt',

  // Why something in a menu is not possible, and what it does.
  '# is crashed': '# ist abgestürzt',
  '# is paused': '# ist angehalten',
  '# leads': '# ist Leader',
  '# knows no leader': '# kennt keinen Leader',
  'no server leads': 'kein Server ist Leader',
  'there is no other server': 'es gibt keinen anderen Server',
  'there is no other member': 'es gibt kein anderes Mitglied',
  'the timer is not running': 'der Timer läuft nicht',
  'no write is in progress': 'gerade wird nichts geschrieben',
  'no change is in progress': 'gerade ändert sich nichts',
  'the clock runs at normal speed': 'die Uhr läuft normal',
  'the link is cut': 'die Verbindung ist getrennt',
  'it is lost': 'sie ist verloren',
  'it has arrived': 'sie ist angekommen',
  'it is cut': 'sie ist getrennt',
  'it is not cut': 'sie ist nicht getrennt',
  '# has applied nothing new': '# hat nichts Neues ausgeführt',
  'It keeps its state but does nothing, while the others go on.':
    'Er behält seinen Zustand, tut aber nichts, während die anderen weiterlaufen.',
  'Messages wait for it.': 'Nachrichten warten auf ihn.',
  'Only part of the write reaches the disk.': 'Nur ein Teil kommt auf der Platte an.',
  'How long a write takes.': 'Wie lange das Schreiben dauert.',
  'It has an empty disk and is not a member yet.': 'Er hat eine leere Platte und ist noch kein Mitglied.',
  "The leader brings the server's log up to date and asks it to start an election.":
    'Der Leader bringt das Log des Servers auf den neuesten Stand und bittet ihn, eine Wahl zu beginnen.',
  'The server asks for votes without waiting for its election timer.':
    'Der Server bittet um Stimmen, ohne auf seinen Wahl-Timer zu warten.',
  'The server replaces all applied entries with a snapshot.':
    'Der Server ersetzt alle ausgeführten Einträge durch einen Snapshot.',
  'The leader adds the server as a voter.': 'Der Leader nimmt den Server mit Stimmrecht auf.',
  'The leader removes the server from the cluster.': 'Der Leader entfernt den Server aus dem Cluster.',
};
