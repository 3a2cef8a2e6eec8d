import type { Explained, LoggedEvent, View } from '../../src/wasm/wasm.js';
import type { Operation, Settings } from '../../src/wasm/input.js';

export type {
  Answer,
  AnswerClaim,
  Explained,
  ClientCard,
  LinkCard,
  MessageCard,
  NodeCard,
  NodeView,
  Slot,
  View,
} from '../../src/wasm/wasm.js';
export type { Operation, Settings };

/**
 * What `apply` and `submit` throw. `kind`, such as `not-leader`, and the names in `values` stay the same in later
 * versions.
 */
export interface Refusal extends Error, Pick<LoggedEvent, 'kind' | 'values'> {}

/**
 * A simulated cluster in virtual time. A call that is refused throws an `Error` with one sentence, and changes nothing.
 */
export interface Cluster {
  /** Goes to the next event and lets it happen. Returns false if there is none. */
  step(): boolean;
  /**
   * Lets so many microseconds pass, at most an hour. Returns the number of events. It stops when a guarantee breaks.
   */
  tick(micros: number): number;
  /** A client, such as `c1`, sends a request. Only `put` has a value. By default the client chooses the node. */
  submit(client: string, operation: Operation, key: string, value?: string, to?: string): void;
  /** Does one step, such as `crash n3` or `partition n1 n2 | n3 n4 n5`. */
  apply(step: string): void;
  /** The cluster now, as plain data. Logs start at `fromSlot`; by default the view has their ends. */
  view(fromSlot?: number): View;
  /** Explains the present moment: `leader`, `entry n2 5`, `client c1`. `claims` has the answer as data. */
  why(question: string): Explained;
  /** Returns the memory at once, and not when the garbage collector runs. The cluster cannot be used afterwards. */
  free(): void;
}

/**
 * Starts a cluster at time 0; by default Raft with five nodes, three clients and seed 1. The first call loads the wasm.
 */
export function createCluster(settings?: Settings): Promise<Cluster>;
