// The stored progress knows a question by its English words. When a lesson rewords or drops a question, a task or an
// exercise, a line here leads from the old name to the new one, or to '' if it is gone.
//
// An early release stored the positions of the questions in the text, such as “question-1”.

/** By the name of the lesson. @type {Record<string, Record<string, string>>} */
export const RENAMED_QUESTIONS = {
  'one-server': {
    'availability 1 1': '',
    'availability 1 7': '',
  },
  majority: {
    'question-1': 'Choose any three of the five servers. Now choose three again, but no server twice. Can you do it?',
    'Choose any three of the five servers. Now choose three again, but no server twice. Can you do it?': '',
  },
  election: {
    'question-1':
      'Seven servers elect a leader. One candidate has three votes, and another has two. Has the first one won?',
    'split-vote 1 2': '',
    'split-vote 1 3': '',
  },
  'split-vote': {
    'question-1': 'After the tie, both candidates wait exactly one second. Then they ask again. What happens?',
    'After the tie, both candidates wait exactly one second. Then they ask again. What happens?': '',
    'split-vote 3 6': '',
  },
  'a-write': {
    'question-1':
      'There are five servers. The leader has written an entry, and one follower has copied it. May the leader answer the client?',
    'legal-log 1 5': '',
    'legal-log 1 9': '',
  },
  commit: {
    'question-1':
      'The leader has sent an entry to its four followers. No answer has arrived yet. May it tell the client “stored”?',
    'commit-index 1 5': '',
  },
  'no-majority': {
    'question-1': 'Seven servers run. How many must crash before no client can write?',
    'Seven servers run. How many must crash before no client can write?': '',
    'Could n3 win an election now?': '',
    'availability 3 10': '',
    'availability 3 5': '',
    'A leader of five sends out a new entry. Two followers store it at once, but their acknowledgements take an hour to arrive. By then a successor has been elected, of which the old leader has heard nothing. May it still commit the entry and answer its client?':
      'The leader of five servers sends out a new entry. Two followers store it at once, but their acknowledgements take an hour to arrive. By then a successor has been elected, but the old leader hasn’t heard about it. May it still commit the entry and answer its client?',
  },
  'who-may-win': {
    'question-1':
      'The entries of n1 have the terms 1, 1, 3. The entries of n2 have the terms 1, 1, 2, 2, 2. Will n2 vote for n1?',
    'question-2':
      'An entry is on three of five servers, and it is committed. Can a server without this entry get three votes?',
    'An entry is on three of five servers, and it is committed. Can a server without this entry get three votes?': '',
    'who-can-win 1 2': '',
    'Why does the argument choose the smallest term whose leader lacks the entry, instead of any such term?':
      'Why does the proof of Leader Completeness choose the smallest later term whose leader lacks the committed entry, instead of any such term?',
  },
  'log-repair': {
    'question-1':
      'The leader has entries of the terms 1, 1, 4, 4. A follower has entries of the terms 1, 1, 2. Which entry of the follower is replaced first?',
    'what-next 1 4': '',
    'what-next 3 2': '',
    'The leader has entries of the terms 1, 1, 4, 4. A follower has entries of the terms 1, 1, 2. Which entry of the follower is replaced first?':
      'The leader’s entries have the terms 1, 1, 4, 4. A follower’s have the terms 1, 1, 2. Which of the follower’s entries is replaced first?',
  },
  partition: {
    'question-1':
      'Seven servers split into a group of four and a group of three. The old leader is in the group of three. What can it do?',
    'make-it-happen 1 5': '',
    'make-it-happen 2 3': '',
    'Just after step 3, the others elect a new leader, which commits a write to the same key. Only then does the old leader answer, with the old value. Is that a stale read?':
      'A majority has just confirmed a leader for a read. Then the others elect a new leader, which commits a write to the same key. Only then does the old leader answer, with the old value. Is that a stale read?',
  },
  retries: {
    'Client 1 is about to retry. Will n1 commit x=1 a second time?':
      'These servers keep no record of their clients. If client 1 retries, will n1 commit x=1 a second time?',
    'These servers keep no record of their clients. If client 1 retries, will n1 commit x=1 a second time?':
      'These servers keep no record of their clients. If client 1 retries, will x stay 2?',
    'Client 1 is about to retry. Will the log get a third entry?':
      'These state machines keep sessions. If client 1 retries x=1 with n2, will the log get a third entry?',
    'Suppose client 2 had skipped its first read, and everything else had happened as before. Would the history be linearizable?':
      'Client 1 writes 1 to x from time 1 to 6, and its retry is applied, too. Client 2 writes 2 from time 4 to 5, and its only read, from time 7 to 8, returns 1. Is this history linearizable?',
  },
  snapshots: {
    'n3 lacks five entries. May n1 replace all six with a snapshot?':
      'n3 lacks five entries. Must n1 wait for n3 before replacing them with a snapshot?',
  },
  members: {
    'The timer of n1 runs out next. Will n1 win, too?':
      'Entry 2 changes the members from n1–n3 to n1–n5 in one step. If n1’s timer runs out next, will n1 win, too?',
    'Entry 2 changes the members from n1–n3 to n1–n5 in one step. If n1’s timer runs out next, will n1 win, too?':
      'Entry 2 changes the members from n1 n2 n3 to n1 n2 n3 n4 n5 in one step. If n1’s timer runs out next, will n1 win, too?',
    'Which servers could win an election now?':
      'Entry 2 is the joint configuration of the old n1–n3 and the new n1–n5. Which servers could win an election now?',
    'Entry 2 is the joint configuration of the old n1–n3 and the new n1–n5. Which servers could win an election now?':
      'Entry 2 is the joint configuration of the old n1 n2 n3 and the new n1 n2 n3 n4 n5. Which servers could win an election now?',
  },
  others: {
    'The other two participants have both promised a write when the coordinator n1 crashes. They can still talk to each other. What may they do?':
      'In a two-phase commit among three servers, the coordinator n1 crashes when the other two have both promised a write. They can still talk to each other. What may they do?',
    'In a two-phase commit among three servers, the coordinator n1 crashes when the other two have both promised a write. They can still talk to each other. What may they do?':
      'In this two-phase commit, n2 and n3 have both promised y=8. If n1 crashes now, can they commit it?',
  },
  'figure-8': {
    'question-1':
      'The leader of term 5 finds an entry of term 3 on all five servers. No entry of term 5 exists yet. Does the leader call the old entry committed?',
    'The leader of term 5 finds an entry of term 3 on all five servers. No entry of term 5 exists yet. Does the leader call the old entry committed?':
      'The leader of term 5 finds that an entry of term 3, beyond its commitIndex, is on all five servers. No entry of term 5 exists yet. Does it commit the old entry?',
    'Replace y=2 by y=3 on n2, n3 and n4.': 'Replace y=2 with y=3 on n2, n3 and n4.',
  },
  exam: {
    'question-1': 'Which rule was broken in run 1?',
    'question-2': 'Which rule was broken in run 2?',
    'question-3': 'Which rule would this leader break?',
    'question-4': 'Five servers run. Two crash, and one is cut off from the network. Can clients still write?',
    'question-5':
      'The entries of a candidate have the terms 1, 2, 2. Those of a voter have the terms 1, 2. What does the voter do?',
    'question-6': 'A client sent a write, and the leader crashed before it answered. What does the client know?',
    'Which rule would this leader break?': '',
    // Each new exercise tests the same rule as the old one, so a stored result still means what it did.
    'broken-rule 2 11': 'coexist 1 3',
    'broken-rule 3 24': 'what-next 2 10',
  },
};
