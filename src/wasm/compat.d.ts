// The types of release 0.1.0; see compat.rs. TypeScript merges these interfaces with those of the same name.

export interface View {
  /** @deprecated Use `event_count`. */
  told: number;
  /** @deprecated Use `timeline`. */
  past: TimelineStatus;
}
export interface NodeCard {
  /** @deprecated Use `accepts_clients`. */
  door: boolean;
}
export interface TimerCard {
  /** @deprecated Use `started`. */
  armed: Time;
}
export interface ViolationCard {
  /** @deprecated Use `invariant`. */
  property: string;
}
export interface CheckCard {
  /** @deprecated Use `invariant`. */
  property: string;
}
export interface Metrics {
  /** @deprecated Use `interval`. */
  every: Span;
  /** @deprecated Use `leader_periods`. */
  reigns: Array<LeaderPeriod>;
}
export interface Distribution {
  /** @deprecated Use `p99`. */
  most?: Span;
}
export interface NodeMetrics {
  /** @deprecated Use `totals_over_time`. */
  past: TotalsOverTime;
}
export interface Totals {
  /** @deprecated Use `lead_attempts`. */
  tried: number;
  /** @deprecated Use `lead_successes`. */
  won: number;
}
export interface TotalsOverTime {
  /** @deprecated Use `lead_attempts`. */
  tried: Array<number>;
  /** @deprecated Use `lead_successes`. */
  won: Array<number>;
}
export interface Strip {
  /** @deprecated Use `epochs`. */
  stretches: Array<EpochSpan>;
  /** @deprecated Use `key_events`. */
  marks: Array<KeyEventGroup>;
}
export interface BranchCard {
  /** @deprecated Use `manual_steps`. */
  acts: number;
}
export interface Difference {
  /** @deprecated Use `differences`. */
  contrasts: Array<NodeDifference>;
}
export interface ChainLink {
  /** @deprecated Use `event_numbers`. */
  told: [number, number];
}
export interface OptionCard {
  /** @deprecated Use `initial`. */
  began: string;
  /** @deprecated Use `default`. */
  usual: string;
}
export interface FoundFailure {
  /** @deprecated Use `invariant`. */
  property: string;
}
export interface Counterexample {
  /** @deprecated Use `invariant`. */
  property: string;
}
export interface SuggestedBounds {
  /** @deprecated Use `bounds`. */
  reach: Array<[string, string]>;
}
export interface Limit {
  /** @deprecated Use `max`. */
  most: number;
}
export interface ExploreOptions {
  /** @deprecated Use `invariants`. */
  properties: Array<InvariantCard>;
  /** @deprecated Use `suggested_bounds`. */
  suited: Array<SuggestedBounds>;
}
export interface ExploreStatus {
  /** @deprecated Use `max_states`. */
  most: number;
  /** @deprecated Use `renamings`. */
  namings: number;
}
export interface Vocabulary {
  /** @deprecated Use `lead_attempts`. */
  bids: string;
  /** @deprecated Use `admin_commands`. */
  orders: Array<OrderWord>;
  /** @deprecated Use `can_add_nodes`. */
  grows: boolean;
  /** @deprecated Use `membership_labels`. */
  standings: Array<string>;
}
export interface ProtocolCard {
  /** @deprecated Use `lead_attempts`. */
  bids: string;
  /** @deprecated Use `admin_commands`. */
  orders: Array<OrderWord>;
  /** @deprecated Use `can_add_nodes`. */
  grows: boolean;
  /** @deprecated Use `membership_labels`. */
  standings: Array<string>;
  /** @deprecated A package lists only what it can run. */
  here: boolean;
}

/** @deprecated */
export type ProcessId = Process;
/** @deprecated */
export type CountField = ProcessKind;
/** @deprecated */
export type PropertyCard = InvariantCard;
/** @deprecated */
export type Flight = MessageCard;
/** @deprecated */
export type LinkWords = LinkProperties;
/** @deprecated */
export type Running = RunningRequest;
/** @deprecated */
export type Answered = AnsweredRequest;
/** @deprecated */
export type Past = TimelineStatus;
/** @deprecated */
export type Branch = BranchCard;
/** @deprecated */
export type Stretch = EpochSpan;
/** @deprecated */
export type Mark = KeyEventGroup;
/** @deprecated */
export type Parting = NextStep;
/** @deprecated */
export type Contrast = NodeDifference;
/** @deprecated */
export type Place = ScriptPosition;
/** @deprecated */
export type Columns = TotalsOverTime;
/** @deprecated */
export type Reign = LeaderPeriod;
/** @deprecated */
export type RunPlace = RunPosition;
/** @deprecated */
export type Asked = ClientRequest;
/** @deprecated */
export type Reach = ExploreConfig;
/** @deprecated */
export type MessageView = Pick<MessageCard, 'kind' | 'shape' | 'reply' | 'sign' | 'epoch' | 'label'>;
/** @deprecated */
export interface OrderWord {
  verb: string;
  names: 'nobody' | 'member' | 'other' | 'all';
  led: boolean;
  leader_only: boolean;
  label: string;
  sentence: string;
  section: string;
}
/** @deprecated */
export type ChoiceCard = OptionCard;
/** @deprecated */
export type Prey = FoundFailure;
/** @deprecated */
export type Standing = FuzzerStatus;
/** @deprecated */
export type Suited = SuggestedBounds;
/** @deprecated */
export type Explorable = ExploreOptions;
/** @deprecated */
export type Outlook = ExploreStatus;
/** @deprecated */
export type Judged = Omit<KeyReport, 'verdict'> & {
  verdict: 'linearizable' | 'refused' | 'undecided';
  stretch: number[];
};
/** @deprecated */
export type Judgement = Omit<LinearizabilityReport, 'keys'> & { keys: Judged[]; forgone?: string };
