// The words of the figures with sliders, in German.

const elections = {
  picture: 'Diagramm der Zeit ohne Leader, mit einer Zeile für jeden Lauf',
  sliders: ['Wahl-Timeout'],
  shown: {
    axis: 'Zeit ohne Leader (logarithmisch)',
    none: 'In keinem der {runs} Läufe wurde innerhalb von {limit} ein Leader gewählt.',
    all: 'Die Hälfte der Läufe hatte nach spätestens {median} einen neuen Leader, der langsamste nach {longest}.',
    some: 'Nach {limit} gab es in {never} davon noch immer keinen Leader.',
  },
};

/** @type {typeof import('../en/experiments.js').texts} */
export const texts = {
  open: 'Einen dieser Läufe öffnen',
  error: 'Die anderen Ergebnisse wurden nicht geladen. Bewege den Regler, um es erneut zu versuchen.',
  figures: {
    timeouts: {
      ...elections,
      legend: ['erste Wahl gewonnen', 'erst nach Patt', 'noch kein Leader'],
      setup: `Jede Zeile ist einer von 100 simulierten Läufen, nach Dauer sortiert; die grauen Kurven zeigen die anderen Einstellungen.
Der Leader von fünf Servern stürzt zwischen zwei Heartbeats ab, die 75 ms auseinanderliegen, und eine Nachricht braucht 0,1 bis 0,2 ms.
Das Schreiben auf die Platte dauert 2 bis 3 ms; dieser Wert ist an Figure 16 des Papers angepasst. Hier können alle vier übrigen Server
gewinnen, dort nur zwei (Dissertation, Kapitel 9).`,
      shown: { ...elections.shown, failed: 'Die erste Wahl endete in {failed} von {runs} Läufen mit einem Patt.' },
    },
    'short-timeouts': {
      ...elections,
      legend: ['erste Wahl gewonnen', 'spätere Wahl gewonnen', 'noch kein Leader'],
      setup: `Jede Zeile ist einer von 100 simulierten Läufen, nach Dauer sortiert; die grauen Kurven zeigen die anderen Einstellungen.
Der Leader von fünf Servern stürzt zwischen zwei Heartbeats ab, deren Abstand die Hälfte des kürzesten Timeouts ist. Die Platten
sind dieselben. Ein Lauf endet mit dem nächsten Leader, auch wenn der sich nur kurz hält. Bei 12–24 ms dauern unsere Läufe im Mittel
21 ms, die der echten Server des Papers dauerten 35 ms.`,
      shown: { ...elections.shown, failed: 'Die erste Wahl blieb in {failed} von {runs} Läufen ohne Sieger.' },
    },
    'cluster-size': {
      picture:
        'Diagramm der Server, die zu zufälligen Zeitpunkten ausgefallen sind, und der Verfügbarkeit jeder Clustergröße',
      sliders: ['Server', 'Ausfallzeit je Server'],
      legend: ['läuft', 'ausgefallen', 'Schreiben gelingt', 'Schreiben scheitert'],
      setup: `Wir haben für jede Kombination abgestürzter Server einen Schreibzugriff simuliert, insgesamt 1022 Läufe, und ihm 5 s Zeit
gegeben. Ein Balken summiert die Wahrscheinlichkeiten der erfolgreichen Kombinationen. Das setzt voraus, dass die Server unabhängig
voneinander ausfallen und das Netz funktioniert; die kurze Pause, die ein Absturz auslösen kann, ist nicht mitgerechnet.`,
      shown: {
        moments: '{count} zufällige Zeitpunkte',
        bars: 'Verfügbarkeit nach Zahl der Server',
        result: 'Mit einer Mehrheit von {needed} aus {size} kann der Cluster in {share} der Zeit schreiben.',
        even: 'Ein Cluster der Größe {smaller} ist mit {other} besser.',
        odd: 'Ein Cluster der Größe {smaller} erreicht {other}.',
      },
    },
    latency: {
      picture:
        'Diagramm der Nachrichten zwischen dem Leader und seinen vier Followern und der Zeit bis zur Bestätigung',
      sliders: ['Langsame Follower', 'Ihre Latenz (ein Weg)'],
      legend: ['AppendEntries', 'Antwort, die zählt', 'Antwort nach der Bestätigung'],
      setup: `Jede Einstellung wurde 20-mal simuliert; die Linien zeigen den ersten Lauf. n1 führt fünf Server an, eine Nachricht zu oder
von einem schnellen Follower braucht 10 ms, und jede Latenz schwankt um bis zu 10 %. Die Platten brauchen hier keine Zeit, und der Weg
vom Client zum Leader und zurück kommt noch hinzu.`,
      shown: {
        axis: 'Zeit, seit die Anfrage beim Leader ankam',
        slow: 'langsam',
        committed: 'bestätigt nach {time}',
        runs: 'alle {runs} Läufe',
        count: '{count} von 4',
        result: 'Der Eintrag war nach {least} bis {most} ms bestätigt.',
        noneSlow: 'Kein Follower ist langsam, also ist das ein schneller Round Trip.',
        notNeeded: 'Der Leader und zwei schnelle Follower sind eine Mehrheit, also wartet er auf keinen langsamen.',
        needed: 'Jede Mehrheit enthält jetzt einen langsamen Follower, also muss der Leader auf einen warten.',
      },
    },
  },
};
