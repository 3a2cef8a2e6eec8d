// The words of the dialog "Type logs".

export const texts = {
  title: 'Type logs',
  label: 'One line per server, with the term of each entry',
  hint: 'Type `n1: 1 1 2 4`, or paste rows such as `S1 1,1,2,4` from a sheet.',
  remarks: {
    empty: 'The current logs are all empty.',
    notRaft: 'This is an example, because the current cluster doesn’t run Raft.',
    snapshot: 'This is an example, because a snapshot has replaced part of the current logs.',
    tooLong: 'This is an example, because the current logs are too long to show here.',
  },
  severities: { error: 'Error in line', warning: 'Warning for line', note: 'Line' },
  start: 'Start',
  startAnyway: 'Start anyway',
  effect: 'This replaces the current run with a paused Raft cluster that has no leader and knows of no commit.',
};
