// Every optional field of an argument accepts `undefined`. www/test/npm-types.test.js checks this file with
// `exactOptionalPropertyTypes`.
import type { FigureAttributes, Session } from '../../tools/npm/raft-playground.js';
import type { ClusterOptions, NewRequest, Settings } from '../../tools/npm/sim.js';

type Unset<T> = { [Name in keyof T]: undefined extends T[Name] ? undefined : T[Name] };
type Accepts<T, Argument extends T> = Argument;
type SessionRequest = Parameters<Session['submit']>[0];

export type Checks = [
  Accepts<NewRequest, Unset<NewRequest>>,
  Accepts<ClusterOptions, Unset<ClusterOptions>>,
  Accepts<Settings, Unset<Settings>>,
  Accepts<SessionRequest, Unset<SessionRequest>>,
  Accepts<FigureAttributes, Unset<FigureAttributes>>,
];
