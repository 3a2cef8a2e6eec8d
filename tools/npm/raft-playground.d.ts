import type { BranchCard, CheckCard, LoggedEvent, Metrics, View } from '../../src/wasm/wasm.js';
import type { Operation, SeekTarget, Settings } from '../../src/wasm/input.js';

export type {
  AnsweredRequest,
  BranchCard,
  Bucket,
  CarriedSlots,
  CheckCard,
  Claim,
  ClientCard,
  ClientId,
  ClusterActivity,
  Distribution,
  Epoch,
  Fact,
  LabelContent,
  Landmark,
  LeaderPeriod,
  LinkCard,
  LinkProperties,
  LogRepair,
  LoggedEvent,
  MessageCard,
  MessageId,
  Metrics,
  NodeCard,
  NodeDetails,
  NodeId,
  NodeMetrics,
  NodeSet,
  NodeView,
  Peer,
  Phrase,
  Process,
  Quorum,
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
  Span,
  StoreRead,
  Tally,
  Time,
  TimelineStatus,
  TimerCard,
  Totals,
  TotalsOverTime,
  View,
  ViolationCard,
  Weight,
} from '../../src/wasm/wasm.js';
export type { Operation, SeekTarget, Settings };

/** A scene of a story. */
export interface Scene {
  /** From 1. */
  number: number;
  /** The name that the scenario gives it; often empty. */
  name: string;
  sentence: string;
}

/** The attributes. docs/embedding/reference.md describes them. */
export interface FigureAttributes {
  scenario?: string | undefined;
  src?: string | undefined;
  scene?: string | number | undefined;
  moment?: string | undefined;
  controls?: 'none' | 'playback' | 'step' | 'full' | undefined;
  questions?: boolean | '' | undefined;
  rules?: boolean | '' | undefined;
  theme?: 'light' | 'dark' | 'auto' | undefined;
  lang?: string | undefined;
  view?: 'stage' | 'lab' | undefined;
  panels?: string | undefined;
  protocol?: string | undefined;
  nodes?: string | number | undefined;
  clients?: string | number | undefined;
  acceptors?: string | number | undefined;
  leaders?: string | number | undefined;
  replicas?: string | number | undefined;
  servers?: string | number | undefined;
  num_nodes?: string | number | undefined;
  num_clients?: string | number | undefined;
  num_acceptors?: string | number | undefined;
  num_leaders?: string | number | undefined;
  num_replicas?: string | number | undefined;
  num_servers?: string | number | undefined;
  bug?: string | undefined;
  seed?: string | number | undefined;
  traffic?: 'on' | 'off' | undefined;
  overwrite?: 'on' | 'off' | undefined;
  speed?: string | number | undefined;
}

/** What the reader can select in the Lab. */
export type Selected = { kind: 'node' | 'client' | 'message'; id: string } | { kind: 'link'; from: string; to: string };

/** The events. They bubble, also out of a shadow root. */
export interface FigureEventMap {
  /** The content has loaded. */
  ready: CustomEvent<null>;
  /** Another scene began. */
  scene: CustomEvent<Scene>;
  /** The reader has answered a question. */
  answered: CustomEvent<{ question: string; isRight: boolean }>;
  /** An attribute has a wrong value, or the content could not be loaded. */
  refused: CustomEvent<string>;
  /** In the Lab: something happened in the cluster. */
  'cluster-event': CustomEvent<LoggedEvent>;
  /** In the Lab: the reader has selected something, or nothing. */
  selected: CustomEvent<Selected | null>;
}

/** Why a call failed, as a sentence. Undefined if it worked, and empty if it was cancelled or had nowhere to go. */
export type ErrorText = string | undefined;

/** The live cluster of a figure. Times are in virtual microseconds. A long travel returns a promise, so await each. */
export interface Session {
  /** The cluster at the current moment. */
  readonly view: View;
  /** The latest events, oldest first. */
  readonly events: readonly LoggedEvent[];
  readonly settings: Settings;
  /** Calls the listener after each change. Returns a function that removes it. */
  subscribe(listener: () => void): () => void;
  /** Starts another cluster. After an error the current run continues. */
  start(settings: Settings): Promise<ErrorText>;
  /** Opens the text of a scenario file. After an error the current run continues. */
  open(text: string): Promise<ErrorText>;
  /** Does one step, such as `crash n3`. In the past, this starts a new branch. */
  apply(step: string): ErrorText;
  /** A client, such as `c1`, sends a request. By default it chooses the node. */
  submit(request: {
    client: string;
    operation: Operation;
    key: string;
    value?: string | undefined;
    to?: string | undefined;
  }): ErrorText;
  /** Takes back the last step of the user. */
  undo(): ErrorText;
  redo(): ErrorText;
  /** Goes to another moment, such as the `next_key_event`. `steps`, `time` and `until` need the value. */
  travel(goal: SeekTarget, value?: number): ErrorText | Promise<ErrorText>;
  /** Goes to a time. If the run is shorter, it continues until then. */
  seekTime(now: number): ErrorText | Promise<ErrorText>;
  /** Goes to the moment after so many steps. */
  seekStep(steps: number): ErrorText | Promise<ErrorText>;
  branches(): BranchCard[];
  switchBranch(id: number): ErrorText;
  /** Every guarantee, and whether it holds. */
  invariants(): CheckCard[];
  metrics(): Metrics | undefined;
  /** The current branch as a scenario file that opens at this moment. */
  script(): string;
}

/** With the events of every element, such as `click`. */
export type RaftPlaygroundEventMap = Omit<HTMLElementEventMap, keyof FigureEventMap> & FigureEventMap;

/** The element `<raft-playground>`. */
export class RaftPlayground extends HTMLElement {
  /** Undefined before `ready`, and while the recording of a chosen story plays. */
  get session(): Session | undefined;
  /** Loads the figure wherever it is on the page, as the other methods do. Rejects if it has nothing to show. */
  load(): Promise<void>;
  play(): void;
  pause(): void;
  /** Goes forwards by so many scenes, or back with a negative number. */
  step(count?: number): Promise<void> | undefined;
  /** Goes to a scene: its number, from 1, or its name. */
  goTo(scene: number | string): void;
  /** Opens the question after a scene, and moves the focus there. Needs the attribute `questions`. */
  ask(scene: number | string): Promise<void>;
  /** Shows another shipped story. */
  open(scenario: string, scene?: number | string): void;
  addEventListener<Type extends keyof RaftPlaygroundEventMap>(
    type: Type,
    listener: (this: RaftPlayground, event: RaftPlaygroundEventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(...parameters: Parameters<EventTarget['addEventListener']>): void;
  removeEventListener<Type extends keyof RaftPlaygroundEventMap>(
    type: Type,
    listener: (this: RaftPlayground, event: RaftPlaygroundEventMap[Type]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(...parameters: Parameters<EventTarget['removeEventListener']>): void;
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-playground': RaftPlayground;
  }
  // Only these, because other libraries may declare a `ready` or a `selected` of another type.
  interface GlobalEventHandlersEventMap extends Pick<FigureEventMap, 'scene' | 'answered' | 'refused'> {}
}
