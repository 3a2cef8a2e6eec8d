import type { Explained, LoggedEvent, NodeCard, View } from '../../src/wasm/wasm.js';
import type { Operation, Settings } from '../../src/wasm/input.js';

export type {
  Answer,
  AnswerClaim,
  AnswerExperiment,
  AnswerSubject,
  AnsweredRequest,
  CarriedSlots,
  ChainLink,
  Claim,
  ClientCard,
  ClientId,
  ClusterActivity,
  Epoch,
  Explained,
  Fact,
  LabelContent,
  Landmark,
  LinkCard,
  LinkProperties,
  LogRepair,
  LoggedEvent,
  MessageCard,
  MessageId,
  NodeCard,
  NodeDetails,
  NodeId,
  NodeSet,
  NodeView,
  Peer,
  Phrase,
  Process,
  Quorum,
  Reason,
  RetriedSlot,
  RoleMark,
  RunningRequest,
  Shape,
  Sign,
  Slot,
  SlotKind,
  SlotRun,
  SnapshotProgress,
  SnapshotView,
  StoreRead,
  Tally,
  Time,
  TimelineStatus,
  TimerCard,
  View,
  ViolationCard,
  Weight,
} from '../../src/wasm/wasm.js';
export type { Operation, Settings };

/**
 * What `apply` and `submit` throw for a rejected step, and `runUntil` when it gives up. `kind`, such as `not-leader`,
 * and the names in `values` stay the same in later versions.
 */
export interface Refusal extends Error, Pick<LoggedEvent, 'kind' | 'values'> {}

/** Microseconds, or a text with a unit as in a scenario: `500ms`, `2s`. */
export type Duration = number | string;

export interface NewRequest {
  /** Such as `c1`. */
  client: string;
  operation: Operation;
  key: string;
  /** Only for a `put`. */
  value?: string | undefined;
  /** The node that gets the first attempt, such as `n2` or `leader`. By default the client chooses. */
  to?: string | undefined;
  /** How Raft answers a `get`, such as `index`. By default the setting `reads` decides. */
  by?: string | undefined;
}

/** A submitted request, as plain data. The cluster fills in the result when the client gets its response. */
export interface ClientRequest {
  readonly client: string;
  readonly operation: Operation;
  readonly key: string;
  /** The time of the call to `submit`, in microseconds. */
  readonly submitted: number;
  /** Whether the response has arrived. Until then, the fields below are absent. */
  readonly done: boolean;
  readonly ok?: boolean;
  /** The value that a `get` has read. */
  readonly value?: string;
  /** Why it is not `ok`. After `session-expired` or `consensus-failed`, a write may or may not take effect. */
  readonly error?: 'key-exists' | 'key-not-found' | 'session-expired' | 'consensus-failed';
  /** The response for display: `OK`, `"1"`, `key not found: a`. */
  readonly answer?: string;
  /** The time of the response, in microseconds. */
  readonly answered?: number;
}

/** The basic methods of a `SimulatedCluster`. Programs implement this interface, so it gets no new members. */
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

/** A simulated cluster in virtual time. An invalid call throws an `Error` with one sentence, and changes nothing. */
export interface SimulatedCluster extends Cluster {
  /** Lets this much time pass, at most an hour. Returns the number of events. It stops when a guarantee breaks. */
  tick(duration: Duration): number;
  /**
   * Runs until a scenario's condition holds, such as `leader` or `committed 3`, or until a function returns a truthy
   * value. Returns the microseconds that have passed. Throws a `Refusal` of the kind `limit-reached` after `limit`, by
   * default `60s`, or of the kind `violation` if a guarantee breaks first.
   */
  runUntil(condition: string | (() => unknown), limit?: Duration): number;
  /** Gives a client a request, which it sends after its earlier ones. */
  submit(request: NewRequest): ClientRequest;
  /** The same by position. To get the result, pass an object instead. */
  submit(client: string, operation: Operation, key: string, value?: string, to?: string): void;
  /** The leader that a quorum can follow, as in `view().nodes`. An isolated, paused or replaced leader doesn't count. */
  leader(): NodeCard | undefined;
  /** All events since the last call, or since the start. */
  events(): LoggedEvent[];
}

export interface ClusterOptions {
  /** Where `raft_bg.wasm` is, if not next to this module: a text or a `URL`. In Node it can also be a path. */
  wasmUrl?: string | { readonly href: string } | undefined;
}

/**
 * Starts a cluster at time 0; by default Raft with five nodes, three clients and seed 1. The first call loads the wasm.
 */
export function createCluster(settings?: Settings, options?: ClusterOptions): Promise<SimulatedCluster>;
// This form lets `settings.map(createCluster)` compile.
export function createCluster(settings?: Settings): Promise<SimulatedCluster>;
