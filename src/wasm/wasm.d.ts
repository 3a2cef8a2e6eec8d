// The types of what Rust returns to JavaScript. Do not edit them: this file is made from the Rust types by
// ACCEPT_TYPES=1 cargo test --lib typescript
//
// `None` is `undefined`. Times are in virtual microseconds.

/** An admin command, as the page offers and explains it. */
export interface AdminCommandWord {
  /** The first word of the command: `transfer`. */
  verb: string;
  /** The nodes that the command names. */
  names: CommandTarget;
  /** Whether only a leader accepts the command. */
  leader_only: boolean;
  /** The label of the button: `Transfer leadership`. */
  label: string;
  /** What the command does, in one sentence. */
  sentence: string;
  /** Where it is described. */
  section: string;
}

/** The answer to a question. */
export interface Answer {
  /** The question as a text. */
  question: string;
  /** The moment of the question as a text: `250ms#312`. */
  moment: string;
  /** The explanation, the most important sentence first. */
  reasons: Array<Reason>;
  /** The events that matter most to the subject of the answer, in order. */
  chain: Array<ChainLink>;
  /** How many more events contributed. */
  more: number;
  /** The step numbers of all events that could have contributed, to highlight them. Empty if there are too many. */
  all: Array<number>;
}

/** One statement of an answer. `docs/kinds.md` lists the kinds with their values. */
export interface AnswerClaim {
  /** A name that stays the same in later versions, such as `can-be-overwritten`. */
  kind: string;
  /** What it is about, such as `slot`, `node` and `votes`. */
  values: Record<string, string | number | boolean | string[]>;
  /** The claim in English. That of an event is in the present tense and has no time. */
  text: string;
  /** Where the rule is stated: `Raft §5.4.2`. Empty if it needs no reference. */
  section: string;
  /** If it says that something can happen: the steps that make it happen, from the moment of the question. */
  schedule: Array<string>;
  /** If it reports an experiment: one of its runs. */
  experiment?: AnswerExperiment;
}

/** One schedule of an experiment that a claim reports, as a whole run. */
export interface AnswerExperiment {
  /** The script from the start, for a scenario with the settings of the run. Its last line is the moment of its end. */
  script: Array<string>;
  /** It is the same as the run for so many steps. */
  shared_steps: number;
  /** The faults and unusual settings that it undoes. The value `step` of each is the step that brings it about. One
   * that is a step of the run has its time as the value `at`. With `repaired`, it is in force where the experiment
   * starts, and with `partial` only a part of it is. */
  faults: Array<AnswerClaim>;
  /** The further faults that the sentence names as causes, although this experiment does not undo them. In both
   * lists, the value `sustains` marks one that has only kept the subject going, and `later` one that came after it
   * had begun. */
  other_faults: Array<AnswerClaim>;
}

/** How to answer a question. */
export type AnswerForm = 'one' | 'several' | 'number' | 'order';

/** The situation in the first sentence of an answer. */
export interface AnswerSubject {
  /** A name that stays the same in later versions, such as `takeover`. `docs/why/method.md` lists them. */
  kind: string;
  /** When it began. If that was before the examined steps, it is the time of the first of them. */
  since: Time;
  /** How many steps the run had had by then. A fault with a higher number can only have kept it going. */
  steps: number;
}

/** A request with its answer. */
export interface AnsweredRequest {
  /** Its sequence number among the requests of the client. */
  seq: number;
  /** The command. */
  text: string;
  /** The answer: `OK`, `"val_7"`, `key not found: a`. */
  answer: string;
  /** Whether the command succeeded. */
  ok: boolean;
  /** When the client got the answer. */
  at: Time;
}

/** A branch in the list of branches. */
export interface BranchCard {
  /** Its id, which never changes. */
  id: number;
  /** The name that a person gave it, or else its first step after the fork. */
  name: string;
  /** The branch from which it was forked; none for the first branch and if that one was deleted. */
  parent?: number;
  /** The time of the fork. */
  fork: Time;
  /** How many steps the run had had at the fork. */
  fork_steps: number;
  /** The time up to which it was simulated. */
  end: Time;
  /** How many steps it has up to there. */
  end_steps: number;
  /** How many steps a person applied on it, including those before the fork. */
  manual_steps: number;
  /** Whether it is the current branch. */
  current: boolean;
}

/** One bucket of a histogram. Both bounds are inclusive. */
export interface Bucket {
  /** The shortest duration of the bucket. */
  from: Span;
  /** The longest duration of the bucket. */
  to: Span;
  /** The number of durations in the bucket. */
  count: number;
}

/** The description of an injected bug. */
export interface Bug {
  /** The name in files, links and steps: `forget_vote`. */
  name: string;
  /** The name in the page: `forget the vote in a crash`. */
  label: string;
  /** One sentence that says what goes wrong. */
  sentence: string;
  /** Where the broken rule is described: `Raft §5.2`. */
  section: string;
  /** The implementation that had the bug; empty if none is known. */
  seen_in: string;
  /** The faults that the bug needs to cause a failure, in addition to elections and requests. */
  needs: Array<Need>;
  /** The settings that the bug needs to cause a failure, as names and values. */
  with: Array<[string, string]>;
  /** The name of the invariant that the bug violates, or `liveness` if the cluster only stops making progress. */
  breaks: string;
  /** One line of code that follows the rule. */
  right: string;
  /** The same line with the bug. */
  wrong: string;
}

/** Whether a node would win an election now. */
export interface Candidacy {
  /** The node. */
  node: NodeId;
  /** Whether it would become leader. True for the current leader. */
  wins: boolean;
  /** Why, the most important reason first. */
  reasons: Array<Reason>;
}

/** The slots in a message. */
export interface CarriedSlots {
  message: MessageId;
  /** In the order of the log; never empty. */
  runs: Array<SlotRun>;
}

/** One of the events that led to the moment of the question. */
export interface ChainLink {
  /** The number of its step in the run. */
  steps: number;
  /** The time. */
  at: Time;
  /** The moment just after it as a text: `250ms#312`. */
  moment: string;
  /** The numbers of its first and last lines in the event log; both 0 if it has none. */
  event_numbers: [number, number];
  /** The step as a text: `deliver n1->n3#17`. */
  step: string;
  /** What happens, as the event list says it. */
  text: string;
  /** Where the rule is described; empty if it needs no reference. */
  section: string;
  /** The nodes and clients that took part. */
  who: Array<Process>;
  /** The message that arrived or was lost. */
  message?: MessageId;
  /** The number of the step that sent the message, if it is recorded. */
  sent?: number;
}

/** An invariant with its result so far. */
export interface CheckCard {
  /** The name of the invariant: `election-safety`. */
  invariant: string;
  /** The invariant in one sentence. */
  sentence: string;
  /** Where it is described. */
  section: string;
  /** How often it was checked until its first violation. An event triggers a check only if it could matter. */
  checked: number;
  /** The first violation; none if it holds. */
  violation?: ViolationCard;
}

/** One choice, and whether it is right. */
export interface Choice {
  /** `n3`, the index of an entry, `yes` or `no`. */
  id: string;
  /** Whether the learner should choose it. */
  is_right: boolean;
  /** Why, in one or two sentences. */
  reason: string;
}

/** What a learner can choose from. */
export type Choices = 'nodes' | 'entries' | 'yes-no';

/** One of the facts that contradict each other. */
export interface Claim {
  /** The node that it is about. None for a fact about an earlier state, or about what a client saw. */
  node?: NodeId;
  /** The slot that it is about, if any. */
  slot?: number;
  /** The fact: `put a 1, term 2`, `leads term 3`. */
  value: string;
}

/** A client. */
export interface ClientCard {
  /** The client: `c1`. */
  id: ClientId;
  /** The node that it believes to be the leader. */
  leader?: NodeId;
  /** The request that it waits for. */
  running?: RunningRequest;
  /** How many more requests it will send after that one. */
  queued: number;
  /** How many requests have been answered. */
  answered: number;
  /** The last request that was answered. */
  last?: AnsweredRequest;
}

/** The ID of a client, from 1. Its text is `c2`. */
export type ClientId = string;

/** A request of a client. */
export interface ClientRequest {
  /** The client. */
  client: ClientId;
  /** The command: `put a val_1`, `get a by local`. */
  text: string;
  /** The answer as a text; `unknown` if the cluster gave the request up. None if there is no answer yet. */
  answer?: string;
  /** Whether the command was executed; none if that is unknown. */
  ok?: boolean;
  /** The number of the call. All calls and answers of the run are numbered in their order. */
  call: number;
  /** The number of the answer; none if the outcome is unknown. */
  returned?: number;
  /** The position of the first attempt. */
  asked: RunPosition;
  /** The position of the answer. */
  ended?: RunPosition;
}

/** What the stage gets in addition to the fields of a view. */
export interface ClusterActivity {
  /** One for each message of the view that replicates slots with known epochs. */
  carried_slots: Array<CarriedSlots>;
  /** The followers that have rejected a leader's slots and have not caught up yet. */
  repairs: Array<LogRepair>;
  /** One for each client whose running or last request is a get that a node has answered. */
  reads: Array<StoreRead>;
}

/** The nodes that an admin command names, in addition to the node that receives it. */
export type CommandTarget = 'none' | 'member' | 'non_voter' | 'all';

/** A schedule that breaks an invariant. */
export interface Counterexample {
  /** The name of the invariant: `election-safety`. */
  invariant: string;
  /** The invariant in one sentence. */
  sentence: string;
  /** The section of the paper that states it. */
  section: string;
  /** Which nodes contradict each other, and how. */
  text: string;
  /** How many moves the schedule has. A move can be several steps that nothing can separate. */
  moves: number;
  /** How many steps the schedule has. */
  steps: number;
  /** A scenario file with the run up to the start of the exploration and then the schedule. It opens at the start of
   * the exploration. */
  scenario: string;
}

/** The first difference between two branches. */
export interface Difference {
  /** The number of the first event that differs, from 1. */
  number: number;
  /** That event on the first branch; none if the branch ends before it. */
  left?: NextStep;
  /** That event on the second branch. */
  right?: NextStep;
  /** The differences between the nodes just after it. */
  differences: Array<NodeDifference>;
}

/** A histogram in a form to display. The durations are `None` if nothing was recorded. */
export interface Distribution {
  /** The number of recorded durations. */
  count: number;
  /** The median, rounded up to the end of its bucket. */
  median?: Span;
  /** The 99th percentile, rounded up in the same way. */
  p99?: Span;
  /** The exact maximum. */
  longest?: Span;
  /** All buckets from the first to the last with a count, without gaps. */
  buckets: Array<Bucket>;
}

/** Why no scene follows by itself. A room server stores these names. */
export type Ending = 'calm' | 'stuck' | 'slow' | 'busy' | 'solved' | 'broken' | 'held' | 'over';

/** The epoch of a node, a message or a slot: Raft's term, or a ballot. It only grows. */
export interface Epoch {
  /** Selects the colour. */
  number: number;
  /** The text for people: `3`, `2.1`. */
  text: string;
}

/** The time during which one epoch was the highest in the cluster. It ends where the next one starts. */
export interface EpochSpan {
  /** The start. */
  at: Time;
  /** The epoch. */
  epoch: Epoch;
}

/** An event as a text, for the list of events and the caption. */
export interface EventLine {
  /** The number of the event in the log, from 1. */
  number: number;
  /** The time of the event. */
  at: Time;
  /** The subject of the text; none if the text has its own. */
  who?: Process;
  /** What happens and why, in one sentence without a full stop, in the present tense: `votes for n1 in term 2`. The
   * page writes the name of the node in front of it. */
  text: string;
  /** Where the rule is described: `Raft §5.2`. Empty if the event needs no reference. */
  section: string;
  /** How important the event is. */
  weight: Weight;
  /** What the event marks on the timeline, if anything. */
  landmark?: Landmark;
}

/** An exercise with its right answer. */
export interface Exercise {
  /** The kind. */
  kind: ExerciseKind;
  /** The number that the exercise is made from. The same kind, seed and level always give the same exercise. */
  seed: number;
  /** The level of difficulty, from 1 to 3. */
  level: number;
  /** The situation, the question about it and the right answer. */
  question: ExerciseQuestion;
}

/** Something that happens. JavaScript gets the text. */
export type ExerciseEvent = string;

/** A kind of exercise. */
export type ExerciseKind = 'legal-log' | 'coexist' | 'who-can-win' | 'commit-index' | 'safe-to-apply' | 'what-next' | 'broken-rule' | 'linearizable' | 'order-steps' | 'make-it-happen' | 'availability' | 'split-vote';

/** A node with its log. */
export interface ExerciseNode {
  /** The name: `n3`. */
  name: string;
  /** The term of each entry, from index 1 on. 0 means that there is no entry. */
  log: Array<number>;
  /** The node's current term, if it matters. */
  term?: number;
  /** Whether the node leads this term. */
  is_leader: boolean;
  /** Whether the node is down. */
  is_down: boolean;
  /** The last entry that the leader knows to be on this node, if it matters. */
  match_index?: number;
}

/** A situation, and a question about it. */
export interface ExerciseQuestion {
  /** The question, in short sentences. */
  text: string;
  /** How to answer. */
  form: AnswerForm;
  /** The nodes with their logs. */
  nodes: Array<ExerciseNode>;
  /** What happens. One text for each event. */
  events: Array<ExerciseEvent>;
  /** The requests of clients. */
  requests: Array<ExerciseRequest>;
  /** All choices in their order. At least one is right, and at least one is wrong. */
  choices: Array<Choice>;
}

/** A request of a client for the key `a`. */
export interface ExerciseRequest {
  /** The client: `c2`. */
  client: string;
  /** What it asks for: `put a 1`. */
  command: string;
  /** The time of the request. */
  start: number;
  /** The time of the answer. */
  end: number;
  /** The answer. Empty for the request that the question is about. */
  answer: string;
}

/** An answer with the claims that its sentences are made from. */
export interface Explained {
  /** One for each reason, in the same order. */
  claims: Array<AnswerClaim>;
  /** The index of the first claim that is a detail. Those before it state the subject, its causes and its mechanism. */
  details_from: number;
  /** What the answer is about. */
  subject: AnswerSubject;
  /** The question as a text. */
  question: string;
  /** The moment of the question as a text: `250ms#312`. */
  moment: string;
  /** The explanation, the most important sentence first. */
  reasons: Array<Reason>;
  /** The events that matter most to the subject of the answer, in order. */
  chain: Array<ChainLink>;
  /** How many more events contributed. */
  more: number;
  /** The step numbers of all events that could have contributed, to highlight them. Empty if there are too many. */
  all: Array<number>;
}

/** A graded question for the page, which translates the reasons by their claims. */
export interface ExplainedQuestion {
  /** For each choice, the claims that its reason consists of. */
  claims: Array<Array<AnswerClaim>>;
  /** The author's reason for the right answer. */
  because?: string;
  /** Whether it asks who leads now, so that a figure would give the answer away by showing the roles. */
  hides_roles: boolean;
  /** The question. */
  text: string;
  /** What the learner can choose from. */
  kind: Choices;
  /** Whether it is about the moment of the question, and not about the end of the next scene. */
  is_now: boolean;
  /** All choices in their order. */
  choices: Array<Choice>;
}

/** What a form for an exploration can offer. */
export interface ExploreOptions {
  /** A number field for each kind of event. */
  limits: Array<Limit>;
  /** The invariants of the protocol. An exploration checks one of them or all. */
  invariants: Array<InvariantCard>;
  /** The bounds for each injected bug that an exploration can show. */
  suggested_bounds: Array<SuggestedBounds>;
}

/** The status of an exploration, for the page. */
export interface ExploreStatus {
  /** `running`, `exhausted` (every state was visited), `found` (an invariant is broken) or `full` (the limit of
   * states is reached). */
  status: 'running' | 'exhausted' | 'found' | 'full';
  /** How many different states were visited. */
  states: number;
  /** The limit of states. */
  max_states: number;
  /** How many moves were tried. */
  moves: number;
  /** How many moves the latest state is away from the start. */
  depth: number;
  /** How many states were found but not visited yet. */
  waiting: number;
  /** How many ways to name the nodes count as one state. */
  renamings: number;
  /** The schedule that was found. */
  found?: Counterexample;
}

/** A named value, such as `votedFor: n2`. The inspector lists them.
 *
 * Scenarios can check the facts of a node (`expect fact n2 votedFor = n1`), so a changed name or value breaks saved
 * files. */
export interface Fact {
  /** The protocol's name for it. */
  name: string;
  /** The value as text. */
  value: string;
}

/** A run that failed, as far as it has been shrunk. */
export interface FoundFailure {
  /** The seed of the run; `None` if the exploration has found it. */
  seed?: number;
  /** What is broken: the name of an invariant, `liveness`, or `assertion` if the program itself failed. */
  invariant: string;
  /** What happened, in one sentence. */
  text: string;
  /** How many steps the run had at first. */
  from: number;
  /** How many steps are left. */
  left: number;
  /** Whether shrinking has finished. */
  done: boolean;
  /** What is left, as a scenario file. */
  scenario: string;
}

/** The status of a fuzzer, for the page. */
export interface FuzzerStatus {
  /** How many seeds have finished. */
  seeds: number;
  /** The seed that runs now, or that has failed. */
  seed: number;
  /** How many events all runs had together. */
  steps: number;
  /** How many states the exploration has visited, if there is one. */
  states?: number;
  /** How many moves the schedules of the exploration have by now. */
  depth?: number;
  /** The failure that was found. */
  found?: FoundFailure;
}

/** A check that has given up, or that has left out a part of a run. The guarantee may be broken there. */
export interface Gap {
  /** The name of the guarantee: `linearizability`. */
  invariant: string;
  /** A name that stays the same in later versions, such as `too-many-states`. `docs/checking.md` lists them. */
  cause: string;
  /** What is not checked and why, in one sentence. */
  text: string;
}

/** A task, and how far the learner is. */
export interface GoalCard {
  /** The task. */
  text: string;
  /** Why the goal is not reached at this moment. `None` if it is. */
  missing?: string;
  /** How many steps the learner has taken. */
  steps: number;
  /** What the learner may do only a few times. */
  limits: Array<LimitCard>;
  /** The hints, in their order. */
  hints: Array<string>;
  /** Whether the scenario has a solution. */
  has_solution: boolean;
  /** Whether the run shows the solution. */
  shows_solution: boolean;
}

/** A question with its right answer. */
export interface GradedQuestion {
  /** The question. */
  text: string;
  /** What the learner can choose from. */
  kind: Choices;
  /** Whether it is about the moment of the question, and not about the end of the next scene. */
  is_now: boolean;
  /** All choices in their order. */
  choices: Array<Choice>;
}

/** The next step on the path of the front page. */
export interface Hint {
  /** What to do. */
  kind: HintKind;
  /** The node to do it to, if the visitor has to pick one. */
  node?: NodeId;
}

/** The steps of the path, in their order. */
export type HintKind = 'crash' | 'restart' | 'resume' | 'write' | 'read' | 'split' | 'write-to-minority' | 'heal' | 'challenge';

/** An invariant of a protocol. */
export interface InvariantCard {
  /** Its identifier: `election-safety`. */
  name: string;
  /** The invariant in one sentence. */
  sentence: string;
  /** Where it is described. */
  section: string;
}

/** Key events of one kind that are too close together to be drawn apart. */
export interface KeyEventGroup {
  /** The time of the first one. */
  at: Time;
  /** How many steps the run had had just after the first one. */
  steps: number;
  /** The kind. */
  kind: Landmark;
  /** How many there are. */
  count: number;
}

/** The verdict for one key. Requests are indexes into `LinearizabilityReport::requests`. */
export interface KeyReport {
  /** The key. */
  key: string;
  /** All requests for this key. */
  requests: Array<number>;
  /** `linearizable`, `not_linearizable` or `undecided`. */
  verdict: 'linearizable' | 'not_linearizable' | 'undecided';
  /** If linearizable: an order that explains all answers. A request with an unknown outcome is in it if it took
   * effect. */
  order: Array<number>;
  /** If not linearizable: requests that no order explains. Without any one of them the others can be explained. */
  conflict: Array<number>;
  /** Why no order explains them, in one sentence. */
  why?: string;
}

/** The type of an option's value. */
export type Kind = 'switch' | 'number' | 'span' | 'spread' | 'share' | { 'word': Array<string> } | 'text';

/** The meaning of a slot's text, a message's label or a client's answer. */
export type LabelContent =
  | { type: 'put'; key: string; value: string }
  | { type: 'get'; key: string }
  | { type: 'delete'; key: string }
  | { type: 'noop' }
  | { type: 'members'; old_voters: NodeSet; voters: NodeSet; learners: NodeSet }
  | { type: 'entries'; count: number }
  | { type: 'snapshot'; index: number }
  | { type: 'value'; value: string }
  | { type: 'key_exists'; key: string }
  | { type: 'key_not_found'; key: string };

/** What an event marks on the timeline. */
export type Landmark = 'leader' | 'commit' | 'crash' | 'network' | 'violation';

/** An exercise of a later kind with its right answer. */
export interface LaterExercise {
  /** The kind. */
  kind: LaterExerciseKind;
  /** The number that the exercise is made from. The same kind, seed and level always give the same exercise. */
  seed: number;
  /** The level of difficulty, from 1 to 3. */
  level: number;
  /** The situation, the question about it and the right answer. */
  question: ExerciseQuestion;
}

/** A kind of exercise beyond `ExerciseKind`. */
export type LaterExerciseKind = 'safe-read' | 'retry' | 'snapshot' | 'quorum' | 'protocols';

/** A period in which a node led. */
export interface LeaderPeriod {
  /** The leader. */
  node: NodeId;
  /** The epoch at the start of the period, if the protocol has epochs. */
  epoch?: Epoch;
  /** The start. */
  from: Time;
  /** The end; `None` if the node still leads. */
  until?: Time;
}

/** A choice of a lecture's question. */
export interface LectureChoice {
  /** Its letter. */
  id: string;
  /** Its words. */
  label: string;
  /** Whether the class should choose it. */
  is_right: boolean;
  /** Why; can be empty. */
  reason: string;
}

/** The keys of a lecture file. */
export interface LectureFile {
  /** The title. */
  title: string;
  /** The line below the title. */
  subtitle: string;
  /** The text of the last page. */
  end: string;
  /** The stories in their order. */
  part: Array<LectureFilePart>;
}

/** A story or a slide in a lecture file. It knows the scenes by their IDs, such as `3` or `2a`. */
export interface LectureFilePart {
  /** The name of a shipped scenario. */
  scenario?: string;
  /** A scenario file, if the part names none. */
  text?: string;
  /** In place of a scenario. */
  slide?: Slide;
  /** In place of the title of the scenario. */
  title?: string;
  /** The scenes that are left out. */
  skip: Array<number | string>;
  /** The scenes whose questions are removed from the story. */
  skip_questions?: Array<string>;
  /** Other sentences, by scene. */
  say: Record<string, string>;
  /** Notes for the presenter in place of those of the scenario, by scene. */
  note: Record<string, string>;
  /** The questions of the lecturer. */
  question?: Array<LectureQuestion>;
}

/** A question of a lecture. A room server stores this. */
export interface LectureQuestion {
  /** The question. */
  text: string;
  /** Whether one choice is right, or several. */
  kind: 'one' | 'several';
  /** All choices in their order. */
  choices: Array<LectureChoice>;
  /** The ID of the scene that it follows; empty for the end of its part. */
  scene: string;
  /** The place of that scene among those that are shown, from 1; or 0 for the end. */
  after: number;
}

/** How often one kind of event may happen. A form shows a number field for each. */
export interface Limit {
  /** The name for `ExploreConfig::set`: `crashes`. */
  name: string;
  /** The label of the field: `crashes`. */
  label: string;
  /** One sentence that says what is limited. */
  sentence: string;
  /** The highest value that can be chosen. */
  max: number;
  /** The default. */
  value: number;
}

/** A limit, and how much of it is used. */
export interface LimitCard {
  /** The first word of the step: `crash`. `steps` for all of them. */
  step: string;
  /** How often the learner may do it. */
  most: number;
  /** How often the learner did it. */
  used: number;
}

/** What a line of a script does. A `wait` does nothing else. */
export type LineKind = 'say' | 'note' | 'point' | 'ask' | 'goal' | 'limit' | 'hint' | 'solution' | 'expect' | 'step' | 'wait';

/** The requests of all clients up to a moment, and the verdict for each key. */
export interface LinearizabilityReport {
  /** The moment. */
  now: RunPosition;
  /** Every request, in the order of the first attempts. */
  requests: Array<ClientRequest>;
  /** Every key that a request named. */
  keys: Array<KeyReport>;
  /** Why the current options do not guarantee linearizability; none if they do. */
  not_guaranteed_because?: string;
}

/** A link that differs from the default. */
export interface LinkCard {
  /** The sender. */
  from: Process;
  /** The receiver. */
  to: Process;
  /** Whether it is cut. */
  cut: boolean;
  /** The time from sending to delivery: `10ms..20ms`. */
  latency: string;
  /** The share of messages that are lost: `5%`. */
  loss: string;
  /** The share of messages that arrive twice. */
  duplication: string;
  /** The share of messages that later ones can overtake. */
  reordering: string;
}

/** The properties of a link, as texts in the syntax of steps. */
export interface LinkProperties {
  /** The time from sending to delivery: `10ms..20ms`. */
  latency: string;
  /** The share of messages that are lost: `5%`. */
  loss: string;
  /** The share of messages that arrive twice. */
  duplication: string;
  /** The share of messages that later ones can overtake. */
  reordering: string;
}

/** A leader that brings a follower's log in line with its own. */
export interface LogRepair {
  leader: NodeId;
  follower: NodeId;
  /** The next slot that the leader will send. In Raft: `nextIndex`. */
  next: number;
}

/** An event with its kind and values, so that a program does not have to read the text. */
export interface LoggedEvent {
  /** A name that stays the same in later versions, such as `vote-granted`. `docs/kinds.md` lists them. */
  kind: string;
  /** What the event is about, such as `candidate` and `term`. */
  values: Record<string, string | number | boolean>;
  /** The number of the event in the log, from 1. */
  number: number;
  /** The time of the event. */
  at: Time;
  /** The subject of the text; none if the text has its own. */
  who?: Process;
  /** What happens and why, in one sentence without a full stop, in the present tense: `votes for n1 in term 2`. The
   * page writes the name of the node in front of it. */
  text: string;
  /** Where the rule is described: `Raft §5.2`. Empty if the event needs no reference. */
  section: string;
  /** How important the event is. */
  weight: Weight;
  /** What the event marks on the timeline, if anything. */
  landmark?: Landmark;
}

/** What a story remembers from scene to scene, so that it tells nothing again and again. */
export interface Memory {
  /** The topics that have been told since the last fault or the last new leader. */
  told: Array<string>;
  /** How many entries were committed at the last fault. A node that stores one of these is catching up. */
  committed: number;
  /** How many scenes in a row have followed by themselves. */
  consequences: number;
}

/** A message in flight. */
export interface MessageCard {
  /** The name in steps: `n1->n3#17`. */
  id: MessageId;
  /** The sender. */
  from: Process;
  /** The receiver. */
  to: Process;
  /** When it was sent. */
  sent: Time;
  /** When it arrives, or would have arrived. */
  arrives: Time;
  /** Whether it has arrived at a paused node, which will read it after it resumes. */
  held: boolean;
  /** When it was lost; none if it was not. */
  lost?: Time;
  /** The protocol's name for its kind: `AppendEntries`. */
  kind: string;
  /** How to draw it. */
  shape: Shape;
  /** Whether it is a response. */
  reply: boolean;
  /** Whether the response is positive or negative. */
  sign?: Sign;
  /** The epoch of the sender when it was sent. */
  epoch?: Epoch;
  /** A short text to show next to it: `put a`. `MessageDetails` has the full content. */
  label: string;
}

/** The full content of a message. */
export interface MessageDetails {
  /** The name in steps: `n1->n3#17`. */
  id: MessageId;
  /** The protocol's name for its kind: `AppendEntries`. */
  kind: string;
  /** The fields with their values. */
  facts: Array<Fact>;
}

/** The ID of a message: its sender, its receiver, and a number that counts only the messages between these two. So a
 * change on one link never changes IDs on another.
 *
 * The text is `n1->n3#17`, and `n1->n3#17.2` for a copy that the network made. */
export type MessageId = string;

/** A kind of message in the legend. */
export interface MessageWord {
  /** The protocol's name for it. */
  name: string;
  /** How the page draws it. */
  shape: Shape;
  /** Whether it answers another message. */
  reply: boolean;
  /** What it is for, in one sentence. */
  sentence: string;
}

/** The metrics of a cluster from the start of the run up to a moment. */
export interface Metrics {
  /** The moment. */
  now: Time;
  /** The time between two samples. It is 250 ms at first, and doubles whenever there are 128 samples. */
  interval: Span;
  /** The times of the samples, in order. The last one is the moment itself. */
  times: Array<Time>;
  /** The metrics of each node, in order. */
  nodes: Array<NodeMetrics>;
  /** How long commits took, over all leaders. */
  commit: Distribution;
  /** How long clients waited for answers, over all nodes. */
  answer: Distribution;
  /** The periods in which nodes led, in the order of their starts; at least the latest 128. */
  leader_periods: Array<LeaderPeriod>;
}

/** What a scene without a sentence of a script says, and when. */
export interface Narration {
  /** The sentence. */
  saying: Saying;
  /** Whether it tells how things stand, which the next scene can make false. What has happened stays true. */
  is_state: boolean;
  /** How many steps the run has had when the sentence becomes true. None if it stands from the start. */
  cue?: number;
  /** How things stand until the cue, unless that changes on the way. */
  meanwhile?: Saying;
  /** What the sentence names in the picture. */
  pointer?: TimedPointer;
}

/** A fault that a bug needs to cause a failure. */
export type Need = 'crash' | 'loss' | 'reorder' | 'duplicate' | 'skew' | 'admin_command';

/** The step that a branch has next. */
export interface NextStep {
  /** Its time. */
  at: Time;
  /** The step as scripts write it. */
  step: string;
  /** Whether a person applied it, and not the schedule or a script. */
  by_hand: boolean;
}

/** A node and its machine. */
export interface NodeCard {
  /** The name in steps: `n3`. */
  id: NodeId;
  /** The name for display: `n3`, `acceptor 2`. */
  name: string;
  /** Whether it is running. A crashed node is shown in the state that it would restart with. */
  up: boolean;
  /** Whether it is paused. A paused node is up. */
  paused: boolean;
  /** Whether every link to and from other nodes is cut. */
  isolated: boolean;
  /** Whether clients can send requests to it. */
  accepts_clients: boolean;
  /** How much its clock is off: `+5%`; none if it is exact. */
  drift?: string;
  /** How many disk writes are not durable yet. */
  unflushed: number;
  /** The timers that are running. */
  timers: Array<TimerCard>;
  /** The state that the protocol shows. */
  node: NodeView;
}

/** What JavaScript gets about a node in addition to its `NodeCard`. */
export interface NodeDetails {
  /** A decision needs each of these. During a joint change there are two, the new voters first. */
  quorums: Array<Quorum>;
  /** Whether it can exchange messages with enough running voters of each quorum, if any. It always counts itself. */
  reaches_quorum: boolean;
  /** Whether members can change. If so, a node that is neither a voter nor a learner is outside the cluster. */
  lists_members: boolean;
  /** Whether its voters or learners differ from those with which the cluster started. */
  has_other_members: boolean;
  /** The snapshot of which it has received only a part. */
  incoming_snapshot?: SnapshotProgress;
  /** Whether it keeps track of what is committed. If no node does, the protocol has no commits. */
  tracks_commits: boolean;
  /** Each key of its store with the timestamp of its value, if the latest write wins. */
  timestamps?: Array<[string, string]>;
}

/** A value of a node that differs between two branches. */
export interface NodeDifference {
  /** The node. */
  node: NodeId;
  /** The name of the value: `role`, or a term of the protocol. */
  what: string;
  /** The value on the first branch. */
  left: string;
  /** The value on the second branch. */
  right: string;
}

/** The ID of a node, from 1. Its text is `n3`. */
export type NodeId = string;

/** The metrics of one node. */
export interface NodeMetrics {
  /** The node: `n3`. */
  id: NodeId;
  /** The name of the node for people. */
  name: string;
  /** Whether the node believes that it leads. */
  leads: boolean;
  /** The counters up to the moment. */
  totals: Totals;
  /** How long commits took while this node led. */
  commit: Distribution;
  /** How long clients waited for the answers of this node. */
  answer: Distribution;
  /** The counters at each of `Metrics::times`. */
  totals_over_time: TotalsOverTime;
}

/** A set of nodes, as a bit mask. Iterates in order of the IDs. */
export type NodeSet = Array<NodeId>;

/** A node at one moment. Start from `NodeView::new` and set what the protocol has. */
export interface NodeView {
  /** The protocol's name for the role: `leader`. Must be in `Vocabulary::roles`. */
  role: string;
  /** How the page draws the role. */
  mark: RoleMark;
  /** The current epoch, if the protocol has epochs. */
  epoch?: Epoch;
  /** The node that got this node's vote in this epoch. */
  vote?: NodeId;
  /** The node that this node believes to be the leader. */
  leader?: NodeId;
  /** The votes that the node is counting, if it is a candidate. */
  tally?: Tally;
  /** The slots that are in the requested `Window`, in order. A log may have gaps. */
  slots: Array<Slot>;
  /** The lowest slot that is still in the log. Higher than 1 if a snapshot has replaced earlier slots. */
  first_slot: number;
  /** The highest slot in the log, or 0. */
  last_slot: number;
  /** The highest slot that the node knows to be committed. */
  committed: number;
  /** The highest slot that the node has applied to its key-value store. */
  applied: number;
  /** The highest slot that is on the node's own disk, if the protocol keeps track of that. */
  durable?: number;
  /** The snapshot that has replaced the first slots, if there is one. */
  snapshot?: SnapshotView;
  /** The groups of voters, as this node knows them. A decision needs a majority of each group. There are two groups
   * only during a change of members. */
  quorums: Array<NodeSet>;
  /** The nodes that replicate the log but do not vote, as this node knows them. */
  learners: NodeSet;
  /** What the node, as the leader, knows about the others. */
  peers: Array<Peer>;
  /** The node's copy of the key-value store, sorted by key. None if it has no copy. */
  store?: Array<[string, string]>;
  /** Everything else worth showing. */
  facts: Array<Fact>;
}

/** An option that can be changed while the cluster runs. */
export interface OptionCard {
  /** The name in steps and files: `pre_vote`. */
  name: string;
  /** The name for display. */
  label: string;
  /** One sentence that says what it does. */
  sentence: string;
  /** Where it is described. */
  section: string;
  /** The heading under which it is listed. */
  group: string;
  /** The type of its value. */
  kind: Kind;
  /** Whether another value than the default may violate an invariant. */
  safety: boolean;
  /** The current value. */
  value: string;
  /** The value at the start of the run. */
  initial: string;
  /** The default. */
  default: string;
  /** The nodes that have another value: `n2 true, n3 true`; empty if there are none. */
  node_values: string;
}

/** What a scenario tells, as far as that is known without playing it. */
export interface Outline {
  /** The title; can be empty. */
  title: string;
  /** A few sentences that explain what to see; can be empty. */
  story: string;
  /** The name of the protocol: `raft`. */
  protocol: string;
  /** The scenes that the script starts with `say`. */
  scenes: Array<ScriptScene>;
  /** The texts of the questions that it asks. */
  questions: Array<string>;
  /** What the learner must reach, if the script has a `goal`. */
  task?: string;
  /** The lines of the script, without empty ones and comments. */
  lines: Array<ScriptLine>;
}

/** What a leader knows about another node. */
export interface Peer {
  /** The other node. */
  node: NodeId;
  /** The next slot that the leader will send it. In Raft: `nextIndex`. */
  next: number;
  /** The highest slot up to which the leader knows the logs to be equal. In Raft: `matchIndex`. */
  matched: number;
  /** How the leader sends slots at the moment: `probe`, `replicate`. Empty if the protocol has no such states. */
  state: string;
  /** The number of messages that the node has not acknowledged yet. */
  in_flight: number;
  /** The size of the slots in these messages, in bytes. */
  bytes: number;
  /** If the leader is sending a snapshot: the number of bytes that have arrived, and the total. */
  snapshot?: [number, number];
}

/** What a short text says, for the page to translate. Kinds and values can change with any release. */
export interface Phrase {
  /** Selects the wording: `redirect`. */
  kind: string;
  /** What it names. The value `why` is the kind of a phrase within this one. */
  values: Record<string, string | number | boolean>;
}

/** What a scene points at. */
export interface Pointer {
  /** The part of the nodes. */
  kind: PointerKind;
  /** Only one for `copies`, `nextIndex` and `matchIndex`. */
  nodes: NodeSet;
  /** The index of the first entry, for `entries` and `copies`. */
  first?: number;
  /** The index of the last entry. */
  last?: number;
}

/** The part of a node that a scene points at. `copies` are an entry and the same entry in every other log. */
export type PointerKind = 'entries' | 'copies' | 'servers' | 'stores' | 'commitIndex' | 'nextIndex' | 'matchIndex';

/** A lecture with its stories. */
export interface PreparedLecture {
  /** The lecture as a file of the present format must say it. */
  file: LectureFile;
  /** What to show for each part. */
  parts: Array<PreparedPart>;
  /** Sentences about what the lecture says in vain. */
  warnings: Array<string>;
}

/** A story with the changes of the lecturer, or a slide. */
export interface PreparedPart {
  /** The lecturer's title, or else that of the story. */
  title: string;
  /** The sentence of its first scene; can be empty. */
  sentence: string;
  /** The scenario file. */
  text: string;
  /** The name of the shipped story, if the part has its sentences. */
  story?: string;
  /** What the story calls the scenes that are shown. In `text`, those after a skipped one have other numbers. */
  scene_ids: Array<string>;
  /** The number of the last scene that has a question beside it, from 1; or else 0. */
  last_asking_scene: number;
  /** The lines of a slide. */
  slide?: Array<SlideLine>;
  /** The presenter's note for a slide; can be empty. */
  note: string;
  /** The diagram of a slide. */
  diagram?: SlideDiagram;
  /** The answer to what a slide asks. */
  answer?: string;
  /** Why the story cannot be read. The other parts can be shown all the same. */
  error?: string;
}

/** A sender or receiver of messages: a node or a client. */
export type Process = string;

/** A kind of process in a cluster, with the possible numbers of such processes. */
export interface ProcessKind {
  /** The name of the setting: `num_nodes`. */
  name: string;
  /** The name for display: `nodes`. */
  label: string;
  /** The minimum. */
  min: number;
  /** The maximum. */
  max: number;
  /** The default. */
  value: number;
}

/** A protocol in the list of protocols. */
export interface ProtocolCard {
  /** How many processes of each kind a cluster can have, including clients. */
  counts: Array<ProcessKind>;
  /** The name in settings and files: `raft`. */
  protocol: string;
  /** The name for people: `Raft`. */
  title: string;
  /** One sentence that says how the protocol works. */
  sentence: string;
  /** The name of an epoch: `term`. */
  epoch: string;
  /** The name of a sequence of slots: `log`. */
  slots: string;
  /** The name of a slot's position: `index`. */
  slot: string;
  /** The name of the highest committed slot: `commitIndex`. */
  committed: string;
  /** The name of the highest applied slot: `lastApplied`. */
  applied: string;
  /** The name of the next slot that a leader sends to a peer: `nextIndex`. */
  next: string;
  /** The name of the highest slot that a leader knows a peer to have: `matchIndex`. */
  matched: string;
  /** The timer that the page draws around each node and that users can trigger: `election`. Must be the name of one
   * of the protocol's timers. */
  main_timer?: string;
  /** The name, in the plural, of attempts to become leader: `elections`. Empty if there are none. */
  lead_attempts: string;
  /** All roles, in the order of the legend. */
  roles: Array<RoleWord>;
  /** All kinds of messages, in the order of the legend. */
  messages: Array<MessageWord>;
  /** All admin commands that the page offers. */
  admin_commands: Array<AdminCommandWord>;
  /** The consistency levels that a client can ask for in a `get`: `log`, `lease`. Empty if there is no choice. */
  reads: Array<string>;
  /** Whether new nodes can join a running cluster. */
  can_add_nodes: boolean;
  /** How the page describes a voter, a learner and a node that is not a member, in this order. Empty if the members
   * never change. */
  membership_labels: Array<string>;
}

/** A group of voters, and how many of them must agree. */
export interface Quorum {
  /** The nodes whose answers count. */
  voters: NodeSet;
  /** A majority, unless an injected bug lowers it. */
  needed: number;
}

/** One reason, in one or more sentences. */
export interface Reason {
  /** The sentences. */
  text: string;
  /** Where the rule is stated: `Raft §5.4.2`. Empty if it needs no reference. */
  section: string;
}

/** How the page draws a role. Marks differ in shape, not only in colour. */
export type RoleMark = 'crown' | 'seeking' | 'plain' | 'passive' | 'absent';

/** A role in the legend. */
export interface RoleWord {
  /** The protocol's name for it. */
  name: string;
  /** How the page draws it. */
  mark: RoleMark;
  /** What a node in this role does, in one sentence. */
  sentence: string;
}

/** A position in a run. */
export interface RunPosition {
  /** The number of steps up to this position. */
  steps: number;
  /** The virtual time. */
  at: Time;
}

/** A request without an answer. */
export interface RunningRequest {
  /** Its sequence number among the requests of the client. */
  seq: number;
  /** The command: `put a val_7`. */
  text: string;
  /** The node that the client asked last; none while it waits before the next attempt. */
  to?: NodeId;
  /** The number of attempts. */
  attempts: number;
  /** The time of the first attempt. */
  since: Time;
  /** The time of the next attempt. */
  retry: Time;
  /** Whether a leader refused the last attempt because it was overloaded. */
  busy: boolean;
}

/** What a scene says, in no language. `www/core/texts/narration.js` has the English for each kind. */
export interface Saying {
  /** Selects the sentence: `leader-crashed`. The kinds of events are among these. */
  kind: string;
  /** The subject, if the sentence has one. */
  who?: Process;
  /** What the sentence names, and what its wording depends on. */
  values: Record<string, string | number | boolean | string[]>;
  /** The simulation's own sentence about the event, for a kind that has no words. Empty if no event is told. */
  text: string;
}

/** A piece of a run with one idea and one sentence. */
export interface Scene {
  /** How many steps the run has had at the first picture. The steps that the scene skips before are routine. */
  first: number;
  /** How many it has had at the last picture. */
  to: number;
  /** What the scene says. */
  narration: Narration;
  /** Why no further scene follows by itself. None if one does. */
  ending?: Ending;
  /** The bound that is reached: a number of scenes if the ending is `busy`, and of seconds if it is `slow`. */
  bound?: number;
  /** Its place among the consequences of an action, which itself has 0. None for steps that had happened before. */
  place?: number;
  /** What the next scene starts with. */
  memory: Memory;
}

/** What the script points at in a scene. */
export interface ScenePointers {
  /** In the order of their lines. */
  pointers: Array<TimedPointer>;
  /** The error for the author, if the target of a line does not exist. */
  failure?: string;
}

/** A line of a script. */
export interface ScriptLine {
  /** The whole line, as the program writes it. */
  text: string;
  /** What the line does once it has waited. */
  kind: LineKind;
  /** What it waits for. */
  wait?: WaitKind;
  /** The time, if it waits for one. */
  at?: Time;
  /** The line without its wait; empty if it only waits. */
  action: string;
  /** The text in quotation marks, if it has one for people. */
  sentence?: string;
  /** What follows the text of a question: `now electable ?`. */
  condition?: string;
  /** Whether it is a question about the end of the next scene. */
  is_prediction: boolean;
  /** The invariant that it expects to be violated. */
  expected_violation?: string;
  /** The parts of its step. */
  step?: StepParts;
}

/** How far a script has been played at a moment. */
export interface ScriptPosition {
  /** The index of the next line, from 0. The number of lines if all were played. */
  next: number;
  /** Whether the next line waits for the user, and not for a time or a condition. */
  by_hand: boolean;
  /** When the next line is due, if it waits for a time or has finished waiting. */
  due?: Time;
  /** Why the script has stopped, if it failed. */
  failed?: string;
}

/** A scene as the script announces it. */
export interface ScriptScene {
  /** What links and lectures call it: `3`, or `2a` for one that was inserted later. */
  id: string;
  /** Its name in the script; can be empty. */
  name: string;
  /** Its sentence. */
  sentence: string;
  /** The notes for its presenter. */
  notes: Array<string>;
  /** The index of the line that starts it. */
  line: number;
}

/** The shape of a message in the page. */
export type Shape = 'triangle' | 'square' | 'dot' | 'diamond' | 'block' | 'tag';

/** Whether a reply says yes or no. Drawn as + or −. */
export type Sign = 'plus' | 'minus';

/** What a slide has besides the title of its part. A room server stores this, and derives a lecture's ID from it. */
export interface Slide {
  /** Its lines, without empty ones and without indentation. */
  text: string;
  /** For the presenter; can be empty. */
  note: string;
  /** It is shown beside the text. */
  diagram?: SlideDiagram;
  /** The answer to what the slide asks, for the presenter and for a handout with answers. */
  answer?: string;
}

/** A built-in diagram that a slide can show. */
export type SlideDiagram = 'roles' | 'rpcs' | 'majorities';

/** A paragraph or a bullet of a slide. */
export interface SlideLine {
  /** Its words. Inline code keeps its backticks, because a page first translates the line as a whole. */
  text: string;
  /** Whether the file has `- ` before it. */
  is_bullet: boolean;
}

/** One slot of a node's log. */
export interface Slot {
  /** Its position in the log, from 1. */
  index: number;
  /** The epoch in which a leader proposed it. */
  epoch: Epoch;
  /** What kind of content it has. */
  kind: SlotKind;
  /** The content for people: `put a val_7`. */
  text: string;
  /** A hash of the content. Two nodes have the same content in a slot if the hashes are equal. */
  digest: string;
  /** Whether this content is what the cluster has committed in this slot, whether or not the node knows it. */
  committed: boolean;
}

/** The kind of content in a slot. */
export type SlotKind = 'command' | 'members' | 'empty';

/** Consecutive slots of one epoch in a message. */
export interface SlotRun {
  /** The epoch that these slots have in the receiver's log. */
  epoch: Epoch;
  /** The number of slots. */
  count: number;
  /** The label of a message with only these slots: `put x 1`, `3 entries`. */
  text: string;
}

/** A snapshot that is still arriving. */
export interface SnapshotProgress {
  /** The last slot that it contains. */
  slot: number;
  /** How many of its bytes have arrived. */
  received: number;
  /** Its size in bytes. */
  total: number;
}

/** The snapshot that has replaced the first slots of a log. */
export interface SnapshotView {
  /** The last slot that it contains. */
  slot: number;
  /** The epoch of that slot. */
  epoch: Epoch;
  /** Its size in bytes. */
  bytes: number;
}

/** A duration of virtual time, in microseconds. Its text is `150ms`, `1.5s` or `20us`. */
export type Span = number;

/** The link that a step is about. */
export interface StepLink {
  /** One end: the sender, if the link has a direction. */
  from: Process;
  /** The other end. */
  to: Process;
  /** Whether only this direction is meant. */
  is_one_way: boolean;
}

/** A step, or another line that changes the cluster. If it names a node by its role, it has no `link` and no `groups`. */
export interface StepParts {
  /** Its first word: `crash`. */
  verb: string;
  /** The other words. A timer is left out if it is the main one. */
  arguments: Array<string>;
  /** The first word of the admin command that `tell` gives: `compact`. */
  command?: string;
  /** The link that it cuts or heals, or the way of the message that it changes. */
  link?: StepLink;
  /** The groups that `partition` names. */
  groups?: Array<NodeSet>;
}

/** A get that a node has answered from its store. */
export interface StoreRead {
  client: ClientId;
  /** The node whose answer the client has taken. While the client waits, the node that has answered last. */
  node: NodeId;
  key: string;
}

/** The texts of a scenario. */
export interface Story {
  /** The title; can be empty. */
  title: string;
  /** A few sentences that explain what to see; can be empty. */
  story: string;
  /** The lines of the script. */
  lines: Array<string>;
}

/** A branch as a strip. */
export interface Strip {
  /** The end of the branch so far. */
  end: Time;
  /** The epochs in order. There is none before the first election. */
  epochs: Array<EpochSpan>;
  /** The key events in order. */
  key_events: Array<KeyEventGroup>;
}

/** The bounds and settings that show an injected bug. */
export interface SuggestedBounds {
  /** The name of the bug. */
  bug: string;
  /** Names and values for `crate::search::ExploreConfig::set`. */
  bounds: Array<[string, string]>;
  /** Names and values of settings to change in the run, in addition to those that the bug itself needs. */
  with: Array<[string, string]>;
}

/** The votes that a candidate is counting. */
export interface Tally {
  /** The nodes that may vote. */
  voters: NodeSet;
  /** The nodes that granted their vote. */
  granted: NodeSet;
  /** The nodes that refused it. */
  refused: NodeSet;
  /** The number of votes that wins. */
  needed: number;
}

/** What the state machine of a node does, which changes nothing else in the picture. */
export interface TestDeed {
  node: NodeId;
  /** Such as "applies index 3". */
  label: string;
}

/** How a message of a saved run was late. */
export interface TestDelay {
  sent_at: Time;
  /** Whether a newer message of its kind arrived before it. */
  is_overtaken: boolean;
}

/** A message that reaches the end of its way in a scene of a saved run. */
export interface TestEnding {
  id: MessageId;
  is_late: boolean;
}

/** A broken rule, or a question if it is not `certain`. */
export interface TestFinding {
  rule: TestRule;
  certain: boolean;
  /** The name of the node. */
  node?: string;
  step: number;
  text: string;
  /** The messages that prove it, in order of sending. */
  messages: Array<TestMessage>;
  /** Those messages in order of delivery, with the other events that are evidence. */
  evidence: Array<TestMessage>;
  /** The likely mistake. */
  likely: string;
  /** The last lines that the program printed. */
  output: Array<string>;
  /** The first step of each of its scenes. */
  starts: Array<number>;
}

/** A message of a saved run of `test`, or another event that is evidence. */
export interface TestMessage {
  /** The step that sends it. */
  step: number;
  /** When it arrives, or else when it is sent. */
  at: Time;
  /** What it means. */
  text: string;
  /** Its fields of Figure 2; may be empty. */
  values: string;
  /** As JSON; empty if this is no message. */
  body: string;
  /** Only for a message that arrives late. */
  late?: TestDelay;
  /** Whether it is evidence that had not arrived by the time of its finding. */
  is_undelivered: boolean;
  /** Whether the network has repeated it, and this is a later copy. */
  is_repeated: boolean;
}

/** What the page needs to open a saved run of `test`. Not a stable interface. */
export interface TestOutline {
  test: string;
  /** The command line that runs this test again. */
  command: string;
  steps: number;
  /** The first step of each scene of the whole run. */
  starts: Array<number>;
  findings: Array<TestFinding>;
}

/** A rule by which `test` judges a program. */
export interface TestRule {
  name: string;
  sentence: string;
  /** In the Raft paper. */
  section: string;
  lesson: string;
  /** An injected bug that shows the harm. */
  bug?: string;
  /** The rule of Figure 2 that demands it, as the page calls that. */
  figure_2?: string;
}

/** A scene of a saved run of `test`. */
export interface TestScene {
  sentence: string;
  /** One before the scene, and one after each step that it shows. */
  views: Array<View>;
  /** Those that leave, arrive or are lost in it. */
  messages: Array<TestMessage>;
  /** The message that a scene is about, if it arrives or is lost in it. The picture keeps it in sight. */
  ending?: TestEnding;
  /** What a state machine does in its last step. */
  deed?: TestDeed;
  /** The nodes whose logs are not known in full at its end. */
  unknown_logs: Array<NodeId>;
}

/** A point in virtual time, in microseconds since the start of the run. */
export type Time = number;

/** A pointer that shows from a step until its scene ends. */
export interface TimedPointer {
  /** How many steps the run has had when it appears. */
  step: number;
  /** What it points at. */
  pointer: Pointer;
}

/** The position of a moment in the timeline. */
export interface TimelineStatus {
  /** The time of the last event; the start if there was none. */
  since: Time;
  /** The time up to which the branch was simulated. */
  end: Time;
  /** How many steps the branch has up to there. */
  end_steps: number;
  /** Whether this moment is the end of the branch: the next event will be new, not a replay. */
  live: boolean;
  /** The id of the current branch. */
  branch: number;
  /** How many branches there are. */
  branches: number;
  /** The step that `undo` would undo. */
  undo?: string;
  /** Whether there is something to redo. */
  redo: boolean;
}

/** A running timer. */
export interface TimerCard {
  /** The name in steps. */
  name: string;
  /** When it was started. */
  started: Time;
  /** When it will fire. */
  due: Time;
}

/** Counters of a node since the start of the run. */
export interface Totals {
  /** The number of attempts to become the leader. */
  lead_attempts: number;
  /** The number of successful attempts. */
  lead_successes: number;
  /** The number of messages sent. */
  sent: number;
  /** The size of all messages sent. */
  sent_bytes: number;
  /** The number of messages handled. */
  received: number;
  /** The size of all messages handled. */
  received_bytes: number;
  /** The number of slots that the node has known to be committed, from the first slot on. */
  committed: number;
  /** The virtual time for which the node has led. */
  led: Span;
}

/** `Totals` at several times: a column for each counter, as charts need them. */
export interface TotalsOverTime {
  /** `Totals::lead_attempts`. */
  lead_attempts: Array<number>;
  /** `Totals::lead_successes`. */
  lead_successes: Array<number>;
  /** `Totals::sent`. */
  sent: Array<number>;
  /** `Totals::sent_bytes`. */
  sent_bytes: Array<number>;
  /** `Totals::received`. */
  received: Array<number>;
  /** `Totals::received_bytes`. */
  received_bytes: Array<number>;
  /** `Totals::committed`. */
  committed: Array<number>;
  /** `Totals::led`, in microseconds. */
  led: Array<number>;
}

/** The state of a cluster at one moment. */
export interface View {
  /** The time. */
  now: Time;
  /** The time of the next event; none if nothing will ever happen. */
  due?: Time;
  /** The seed of the run. It is a text, because numbers in JavaScript are exact only up to 2^53. */
  seed: string;
  /** How many steps the run has had. */
  steps: number;
  /** How many events the log has had: the number of the last `EventLine`. */
  event_count: number;
  /** The hash of everything that has happened so far. */
  hash: string;
  /** Whether clients send random requests. */
  traffic: boolean;
  /** Every node, in order. */
  nodes: Array<NodeCard>;
  /** Messages that were just lost, then those that wait for a paused node, then those in flight in order of arrival. */
  messages: Array<MessageCard>;
  /** The links that differ from the default. */
  links: Array<LinkCard>;
  /** The properties of the other links. */
  network: LinkProperties;
  /** Every client, in order. */
  clients: Array<ClientCard>;
  /** The highest slot that any node has known to be committed so far in this run. */
  committed: number;
  /** The highest slot that any node has. */
  last_slot: number;
  /** The first violation. */
  violation?: ViolationCard;
  /** The names of all violated invariants. */
  broken: Array<string>;
  /** The position of this moment in the timeline. */
  timeline: TimelineStatus;
}

/** A violation of an invariant. */
export interface ViolationCard {
  /** The name of the invariant: `election-safety`. */
  invariant: string;
  /** The invariant in one sentence. */
  sentence: string;
  /** Where it is described. */
  section: string;
  /** How it was violated. */
  text: string;
  /** The same as data: claims that contradict each other. */
  claims: Array<Claim>;
  /** The time of the violation. */
  at: Time;
  /** How many steps the run had had just after it. */
  steps: number;
}

/** The names that a protocol uses, and its legend. */
export interface Vocabulary {
  /** The name in settings and files: `raft`. */
  protocol: string;
  /** The name for people: `Raft`. */
  title: string;
  /** One sentence that says how the protocol works. */
  sentence: string;
  /** The name of an epoch: `term`. */
  epoch: string;
  /** The name of a sequence of slots: `log`. */
  slots: string;
  /** The name of a slot's position: `index`. */
  slot: string;
  /** The name of the highest committed slot: `commitIndex`. */
  committed: string;
  /** The name of the highest applied slot: `lastApplied`. */
  applied: string;
  /** The name of the next slot that a leader sends to a peer: `nextIndex`. */
  next: string;
  /** The name of the highest slot that a leader knows a peer to have: `matchIndex`. */
  matched: string;
  /** The timer that the page draws around each node and that users can trigger: `election`. Must be the name of one
   * of the protocol's timers. */
  main_timer?: string;
  /** The name, in the plural, of attempts to become leader: `elections`. Empty if there are none. */
  lead_attempts: string;
  /** All roles, in the order of the legend. */
  roles: Array<RoleWord>;
  /** All kinds of messages, in the order of the legend. */
  messages: Array<MessageWord>;
  /** All admin commands that the page offers. */
  admin_commands: Array<AdminCommandWord>;
  /** The consistency levels that a client can ask for in a `get`: `log`, `lease`. Empty if there is no choice. */
  reads: Array<string>;
  /** Whether new nodes can join a running cluster. */
  can_add_nodes: boolean;
  /** How the page describes a voter, a learner and a node that is not a member, in this order. Empty if the members
   * never change. */
  membership_labels: Array<string>;
}

/** Whether a line waits for a time or for a condition. */
export type WaitKind = 'at' | 'when';

/** How important an event is to a reader. */
export type Weight = 'detail' | 'story' | 'key';

/** What has become of the acknowledged puts and deletes of a run. */
export interface WriteCount {
  /** How many have succeeded, as far as their clients have heard. A refused put is not among them. */
  acknowledged: number;
  /** How many of those are gone from all logs, or have had another entry committed in their place. */
  lost: number;
}

/** A slot that repeats the request of the slot `first`. With a session, the store skips it. */
export interface RetriedSlot {
  slot: number;
  epoch: number;
  first: number;
  is_skipped: boolean;
}

export interface NodeCard extends Partial<NodeDetails> {}

export interface Slot {
  /** What `text` stands for, for the page. */
  content?: LabelContent;
}

export interface SlotRun {
  /** What `text` stands for, for the page. */
  content?: LabelContent;
}

export interface MessageCard {
  /** What `label` stands for, for the page. */
  content?: LabelContent;
  /** What `label` says. */
  phrase?: Phrase;
}

export interface RunningRequest {
  /** What `text` stands for, for the page. */
  content?: LabelContent;
}

export interface AnsweredRequest {
  /** What `text` stands for, for the page. */
  content?: LabelContent;
  /** What `answer` stands for, for the page. */
  outcome?: LabelContent;
  /** What `answer` says. */
  phrase?: Phrase;
}

export interface Fact {
  /** What `value` stands for, for the page, if it lists members. */
  content?: LabelContent;
  /** What each item of `value` says. */
  phrases?: Array<Phrase>;
}

export interface Claim {
  /** What `value` says. */
  phrase?: Phrase;
}

export interface Gap {
  /** What `text` says beyond `cause`. */
  phrase?: Phrase;
}

export interface ClientRequest {
  /** What `answer` says. */
  phrase?: Phrase;
}

export interface KeyReport {
  /** What each sentence of `why` says. */
  phrases?: Array<Phrase>;
}

export interface LinearizabilityReport {
  /** What `not_guaranteed_because` says. */
  phrase?: Phrase;
}

export interface ViolationCard {
  /** What `text` says, for the page to translate. It can change with any release, and a user's check has none. */
  kind?: string;
  /** What the sentence of that kind names. */
  values?: Record<string, string | number | boolean>;
}

export interface View extends Partial<ClusterActivity> {}

export interface View {
  /** The rules of Raft that the last step has fired, for the page. Their encoding can change with any release. */
  rules?: Array<number>;
  /** The slots near the end of the log whose put or delete the store has refused. */
  refused?: Array<number>;
  /** The slots near the end of the logs that repeat an earlier request. */
  retries?: Array<RetriedSlot>;
  /** The leaders that have lost their majority while others have gone on to a later epoch. */
  overtaken?: Array<string>;
  /** The clients whose links to all nodes lose every message. */
  disconnected_clients?: Array<string>;
  /** The words of the stage for what is committed. Raft's apply if they are missing. */
  commit_words?: { committed: string; uncommitted: string; index: string };
  /** The epochs that do not have their usual color, for the page. */
  epoch_colors?: Array<{ rank: number; color: number }>;
}
