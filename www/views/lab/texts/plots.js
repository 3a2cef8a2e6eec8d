// The section "Plots". {attempts} is what the protocol calls its elections.

import { defineMessages } from '#messages';

export const plotTexts = defineMessages('lab-plots', {
  label: 'Metrics of each server',
  legend: 'Nodes',
  leaders: {
    title: 'Leaders',
    unit: 'share of the time',
    span: '{name} leads: {from} to {to}',
    spanInEpoch: '{name} leads, {epoch} {number}: {from} to {to}',
    summary: '{name} has led for {duration}.',
    none: 'No server leads.',
  },
  messages: {
    title: 'Messages sent',
    unit: 'messages/s',
    summary: '{name} sends most: {rate} per second.',
  },
  bytes: {
    title: 'Bytes sent',
    unit: 'bytes/s',
    summary: '{name} sends most: {rate} bytes per second.',
  },
  noSender: 'No server sends anything.',
  commits: {
    title: 'Committed',
    unit: 'commits/s',
    line: 'committed',
    summary: 'Up to {slot} {index, plural, other {#}}.',
    none: 'Nothing is committed yet.',
  },
  histogram: {
    commit: 'Time to commit',
    answer: 'Time to answer a client',
    noAnswer: 'No client has an answer yet.',
    unit: 'how many',
    summary:
      '{count, plural, one {# measurement} other {# measurements}}: median {median}, 99% within {p99}, longest {longest}.',
    bar: '{duration} or more: {count}.',
  },
  attempts: {
    title: '{attempts}, started and won',
    unit: 'so far',
    summary: '{started} started, {won} won.',
    started: 'started',
    won: 'won',
  },
  /** The values under the pointer: "375 ms: n1 200, n2 8 messages/s." */
  point: '{time}: {values} {unit}.',
  totals: {
    title: 'Totals after {time}',
    server: 'server',
    started: '{attempts} started',
    won: 'won',
    /** For how long the server has been the leader. */
    led: 'led',
    messagesSent: 'messages sent',
    bytesSent: 'bytes sent',
    received: 'received',
    highest: 'highest {committed}',
    median: 'time to commit, median',
    p99: '99% within',
  },
});
