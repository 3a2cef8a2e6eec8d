// What a master and its clients say to each other. It is no public interface: the master serves the page that speaks it,
// and refuses a client with another version.
//
// A client opens the WebSocket `api/socket?room=CODE`, or `api/socket` for the overview of all rooms. It offers the
// subprotocol `raft-room-1`, and as a second one `participant.TOKEN`, `key.KEY` or `ticket.TICKET`. Without a second one it is
// a screen, which only watches. Text messages are JSON, and so are binary ones after zlib. A missing value is left out.
//
// The master pushes states, not changes. So a client that was away needs only the latest message of each type.

import type { GradedQuestion, View } from '../model/types.js';
import type { Event } from '../story/highlights.js';

// ------------------------------------------------------------------------------------------- to the master

/** The master answers each command with a `Reply` that has its `id`, and only after the effect is on disk. */
export type Request = { id: number } & (ParticipantCommand | RoomCommand | MasterCommand);

export type ParticipantCommand =
  /** Replaces an earlier answer of this participant, as long as the poll is open. */
  | { do: 'answer'; poll: number; choices: string[] }
  | { do: 'write'; key: string; value: string }
  | { do: 'decide'; round: number; yes: boolean }
  /** Everybody may send this, to notice a dead connection. */
  | { do: 'ping' };

/** These need the key. On the socket of the overview they also need `room`. */
export type RoomCommand = { room?: string } & (
  | /** The one key of a remote control: closes an open poll, reveals a closed one, resolves a round, or plays the next scene. */
    { do: 'next' }
    /** Also opens a closed poll again, with its answers. */
  | { do: 'back' }
  /** Part -1 is the title page, and the one after the last is the end. */
  | { do: 'open'; part: number }
  /** Leaves the lecture for the cluster of the class, which has nine clients. */
  | { do: 'class' }
  /** Returns to the scene of the lecture, from the cluster of the class or from a changed run. */
  | { do: 'return' }
  /** `crash n3`. Its consequences play by themselves. */
  | { do: 'step'; step: string }
  /** Opens the question of this scene; then as `next`. */
  | { do: 'ask' }
  | { do: 'skip'; node: string }
  | ({ do: 'set' } & Partial<Switches>)
  /** Returns the counts of all polls as a CSV text. */
  | { do: 'results' }
  /** Returns `SavedRun[]`. Without the key they come as `Runs`, once the room has stopped. */
  | { do: 'runs' }
  /** Returns `RequestMessage[]`. */
  | { do: 'messages'; client: string; request: number }
  | { do: 'stop' }
);

/** These need the key. */
export type MasterCommand =
  /** Returns `Applied`. */
  | { do: 'apply'; files: { name: string; text: string }[] }
  /** `definition` is an applied or a shipped one; without it the room has only the cluster of the class. Returns `{ code }`. */
  | { do: 'start'; definition?: string; revision?: number; name?: string }
  /** Forgets a room that has stopped. */
  | { do: 'remove'; room: string }
  /** Returns the text of a revision. */
  | { do: 'definition'; name: string; revision?: number }
  /** Returns an address that lets one browser in as the presenter, once. */
  | { do: 'link' };

export type SavedRun = { name: string; title: string; text: string };
export type Applied = { created: number; updated: number; unchanged: number; warnings: string[] };
/** Times are virtual microseconds. */
export type RequestMessage = { at: number; from: string; to: string; text: string; fate: string };

// ----------------------------------------------------------------------------------------- from the master

export type Push = Hello | Reply | Bye | Program | Runs | Scene | Room | You | Tally | Notes | Overview;

/** The first message. `url` is the address to join at, which participants do not get, and `key` the answer to a ticket. */
export type Hello = { type: 'hello'; role: 'participant' | 'screen' | 'presenter'; url: string; key?: string };
/** `error` is one sentence. */
export type Reply = { type: 'reply'; id: number; result?: unknown; error?: string };
/** The last message. After `no-room`, `wrong-key`, `version` and `replaced` a client does not try again. */
export type Bye = {
  type: 'bye';
  reason: 'shutdown' | 'full' | 'closed' | 'flood' | 'slow' | 'no-room' | 'wrong-key' | 'version' | 'replaced';
  text: string;
};

/** It comes before the `Room` that has stopped. */
export type Runs = { type: 'runs'; runs: SavedRun[] };

/** After `unpackScene`. It comes before the `Room` that names it. Members of teams get none. */
export type Scene = {
  type: 'scene';
  /** Grows with every new picture, also across restarts. */
  id: number;
  /** One before the scene, and one after each of its steps, as the wasm packages give them, but without what no page reads. */
  views: View[];
  /** What the protocol calls an epoch. */
  epoch: string;
  /** Of the script. Without it, the page tells `events`. */
  sentence?: string;
  events: Event[];
  /** Whether to show the end without a motion, as after `back`. */
  isFinished: boolean;
  /** Milliseconds until the master plays on by itself. */
  rest?: number;
};

export type Switches = {
  /** Whether scenes follow each other by themselves. */
  plays: boolean;
  /** Whether participants may write keys. */
  writes: boolean;
  /** Whether participants play the nodes. */
  teams: boolean;
  /** Whether new participants may join. */
  admits: boolean;
};

export type RoomState = 'pending' | 'running' | 'stopped';

/** What never changes. It comes once, before the first `Room`. */
export type Program = {
  type: 'program';
  title: string;
  subtitle: string;
  end: string;
  /** `story` names a shipped one, for its translations. */
  parts: { title: string; story?: string }[];
};

/** For everybody. It has nothing that changes with each answer. `Connection` adds the fields of the `Program`. */
export type Room = (Switches & Omit<Program, 'type'>) & {
  type: 'room';
  code: string;
  name: string;
  state: RoomState;
  place: 'title' | 'part' | 'class' | 'end';
  part: number;
  /** The number of the scene in its part, and how many the script has. */
  number: number;
  total?: number;
  /** The `id` of the scene on screen. */
  scene?: number;
  /** Whether the run has left the script, so that `return` does something. */
  isChanged: boolean;
  hasQuestion: boolean;
  poll?: Poll;
  round?: Round;
  /** The last steps that were injected, in their order. */
  steps: { number: number; text: string }[];
  /** Why the script has stopped, or which guarantee is broken. */
  failure?: string;
};

export type Poll = {
  id: number;
  phase: 'open' | 'closed' | 'revealed';
  text: string;
  kind: GradedQuestion['kind'];
  choices: string[];
  /** Once it is closed: for each choice how many chose it, how many chose nothing, and how many answered. */
  counts?: number[];
  none?: number;
  answered?: number;
  /** Once it is revealed, with the claims for translations. */
  graded?: GradedQuestion;
};

/** Decisions that several nodes have to make at the same time. */
export type Round = { id: number; phase: 'open' | 'resolved'; decisions: Decision[] };
export type Decision = {
  node: string;
  kind: 'vote' | 'append' | 'commit';
  isSkipped: boolean;
  /** Once the round is resolved: the votes of the team, what Raft does, and `rules` of that step. */
  outcome?: { yes: number; no: number; raft: boolean; rules: number[] };
};

/** For one participant. */
export type You = {
  type: 'you';
  /** To the current poll. */
  answer?: string[];
  /** The latest one. `place` counts from 1. */
  write?: { key: string; value: string; place?: number; client?: string; answer?: string; isOk?: boolean };
  team?: Team;
};

/**
 * `node` is the member's own. In a round in which the team decides, `card` is that of `decidesFor` just before the message arrives.
 * That is another node only if the own one is down and the other has no team. `yes` is what this member has decided.
 */
export type Team = {
  node: string;
  card: Card;
  round?: number;
  decidesFor?: string;
  question?: Question;
  yes?: boolean;
};

/** `text` is `put x 1`, `noop`, or `snapshot` for all entries up to `index`. */
export type LogEntry = { index: number; term: number; text: string };

/** What one node knows. */
export type Card = {
  /** Also `crashed` and `paused`. */
  role: string;
  currentTerm: number;
  votedFor?: string;
  commitIndex: number;
  /** In order: the last entries, and those on which the decision depends. */
  log: LogEntry[];
  /** Two groups while the members change. */
  voters: string[][];
  /** Empty unless it leads. Its own value is the last entry on its disk. */
  matchIndex: Record<string, number>;
};

/** A RequestVote, an AppendEntries or its acknowledgement. What the message does not have is 0. */
export type Question = {
  kind: Decision['kind'];
  from: string;
  term: number;
  /** lastLogIndex, prevLogIndex, or the acknowledged index. */
  index: number;
  /** lastLogTerm or prevLogTerm. */
  logTerm: number;
  /** The first ones of `count`. */
  entries: LogEntry[];
  count: number;
  leaderCommit: number;
};

/** For screens and presenters. `teams` has the connected members of each node, and how many have decided. */
export type Tally = {
  type: 'tally';
  joined: number;
  answered: number;
  queued: number;
  teams: Record<string, { size: number; decided: number }>;
};

/** For presenters. `counts` are those of the open poll. */
export type Notes = { type: 'notes'; notes: string[]; next?: string; question?: GradedQuestion; counts?: number[] };

/** For presenters on the socket without a room. */
export type Overview = {
  type: 'overview';
  definitions: { name: string; kind: 'scenario' | 'lecture'; state: RoomState; revisions: Revision[] }[];
  shipped: { name: string; kind: 'scenario' | 'lecture'; title: string }[];
  rooms: RoomSummary[];
  /** Such as a damaged file that was set aside. */
  warnings: string[];
};

/** `id` is the SHA-256 of the canonical form. */
export type Revision = { revision: number; id: string; title: string };

export type RoomSummary = {
  code: string;
  name: string;
  state: RoomState;
  title: string;
  definition?: { name: string; revision?: number; id: string };
  joined: number;
  /** `part 2 of 9, scene 3` */
  place: string;
  sentence?: string;
  /** What the protocol calls an epoch. */
  epoch?: string;
  failure?: Room['failure'];
  now: number;
  nodes: { id: string; role: string; epoch?: number; last: number; committed: number }[];
  steps: Room['steps'];
  clients: ClientSummary[];
};

/** `mean` and `deviation` are of the requests that have an answer. `latest` has up to four, the newest first. */
export type ClientSummary = {
  id: string;
  requests: number;
  answered: number;
  mean?: number;
  deviation?: number;
  latest: { number: number; text: string; at: number; duration?: number; answer?: string; isOk?: boolean }[];
};
