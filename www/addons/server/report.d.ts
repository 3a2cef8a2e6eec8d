// What `raft-playground cluster` answers to `GET nodes.json?n1=TIME&n2=TIME`, where each time is that of the node's
// last report. src/addons/server/watch.rs and src/addons/server/cluster/relay.rs write it. Times are microseconds since 1970, by the
// clock of the node. Unlike in the views from wasm, an absent value is null.

import type { Message, NodeCard, SnapshotProgress, View } from '../../core/model/types.js';

export type Reports = { nodes: NodeReport[] };

export type NodeReport = { id: string; address: string } & (
  | { state: 'up'; detail: Report }
  /** Nothing listens at its address. */
  | { state: 'down' }
  /** It has not answered in half a second: it may be suspended, cut off or busy. */
  | { state: 'silent' }
  /** `detail` is a sentence, as for a wrong secret. */
  | { state: 'refused'; detail: string }
);

export type WatchedNode = NodeCard['node'] & { incoming_snapshot?: SnapshotProgress | null };

export type Report = {
  id: string;
  time: number;
  pid: number;
  /** With the last 12 entries, and with the store if it has at most 12 keys. Long keys and values end in `…`. */
  node: WatchedNode;
  keys: number;
  /** What has happened since the last report. A node records only while it is asked at least every 3 s. */
  steps: Step[];
  /** Whether steps are missing, because the node was busy or the page slow. */
  has_gaps: boolean;
};

export type SentMessage = Pick<
  Message,
  'id' | 'to' | 'kind' | 'shape' | 'reply' | 'sign' | 'epoch' | 'label' | 'content'
> & {
  /** Its entries, grouped by their own terms. Missing if it has none. */
  runs?: NonNullable<View['carried_slots']>[number]['runs'];
};

export type Step = {
  time: number;
  /** The ID of the message that has caused the step: `n1->n2#…`. Equal messages have equal IDs. */
  received: string | null;
  sent: SentMessage[];
  /** The node after the step, without its store. Null if it is as after the step before. */
  node: WatchedNode | null;
};
