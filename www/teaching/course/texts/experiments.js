// The words of the figures with sliders.

import { defineMessages } from '#messages';

export const experimentTexts = defineMessages('course-experiments', {
  open: 'Open one of these runs',
  error: 'The other results did not load. Move the slider to try again.',
  /** What the next two figures share. */
  elections: {
    picture: 'Chart of the time without a leader, with one row for each run',
    sliders: {
      timeout: 'Election timeout',
    },
    axis: 'time without a leader (logarithmic)',
    none: 'None of the {runs} runs elected a leader within {limit}.',
  },
  timeouts: {
    legend: {
      first: 'first election won',
      later: 'won after split votes',
      never: 'no leader yet',
    },
    setup: `Each row is one of 100 simulated runs, sorted by duration; the gray curves are the other settings. The \
leader of five servers crashes between two heartbeats, which are 75 ms apart, and a message takes 0.1 to 0.2 ms. A \
disk write takes 2 to 3 ms, which is fitted to the paper’s Figure 16. All four survivors can win here, but only two \
could there (dissertation, chapter 9).`,
    /** `never` counts the runs that elected no leader. */
    result: `The first vote was split in {failed} of {runs} runs. {never, plural, =0 {Half of the runs had a new \
leader within {median}, and the slowest took {longest}.} other {After {limit}, {never} of them still had no leader.}}`,
  },
  shortTimeouts: {
    legend: {
      first: 'first election won',
      later: 'a later one won',
      never: 'no leader yet',
    },
    setup: `Each row is one of 100 simulated runs, sorted by duration; the gray curves are the other settings. The \
leader of five servers crashes between two heartbeats, which are half the shortest timeout apart, with the same \
fitted disks. A run ends with the next leader, however briefly it lasts. At 12–24 ms our runs take 21 ms on average, \
and the paper’s real servers took 35 ms.`,
    result: `The first election failed in {failed} of {runs} runs. {never, plural, =0 {Half of the runs had a new \
leader within {median}, and the slowest took {longest}.} other {After {limit}, {never} of them still had no leader.}}`,
  },
  clusterSize: {
    picture: 'Chart of the servers that are down at random moments, and of the availability of each cluster size',
    sliders: {
      size: 'Servers',
      downtime: 'Downtime of each',
    },
    legend: {
      up: 'up',
      down: 'down',
      done: 'write succeeds',
      cross: 'write fails',
    },
    setup: `We simulated one write for every combination of crashed servers, 1,022 runs in all, and gave it 5 s to \
succeed. A bar adds up how likely the successful combinations are. This assumes that servers fail independently and \
the network works, and it leaves out the short pause that a crash can cause.`,
    moments: '{count} random moments',
    bars: 'Availability by number of servers',
    /** `parity` is that of `size`, and neither even nor odd for a single server. `other` is a percentage. */
    result: `With a majority of {needed} out of {size}, the cluster can take a write {share} of the time.{parity, \
select, even { A cluster of {smaller} does better, with {other}.} odd { A cluster of {smaller} reaches {other}.} \
other {}}`,
  },
  latency: {
    picture: 'Chart of the messages between the leader and its four followers over time, and of the time to commit',
    sliders: {
      count: 'Slow followers',
      latency: 'Their latency, one way',
    },
    legend: {
      first: 'AppendEntries',
      done: 'answer that counts',
      late: 'answer after the commit',
    },
    setup: `Each setting was simulated 20 times, and the lines show the first run. n1 leads five servers, a message \
to or from a fast follower takes 10 ms, and every latency varies by up to 10%. Disks take no time here, and the \
client’s own trip to the leader and back comes on top.`,
    axis: 'time since the write reached the leader',
    /** Under the name of a follower, with room for seven Latin letters. */
    slow: 'slow',
    committed: 'committed after {time}',
    runs: 'all {runs} runs',
    count: '{count} of 4',
    /** `slow` says whether the majority needs a slow follower. */
    result: `The write was committed after {least} to {most} ms. {slow, select, none {No follower is slow, so that is \
one fast round trip.} needed {Every majority now includes a slow follower, so the leader waits for a slow round \
trip.} other {The leader and two fast followers are a majority, so it waits for no slow one.}}`,
  },
});
