// The types of what the simulation hands to the page. They have the names of the Rust types.
//
// src/wasm/wasm.d.ts describes what the simulation returns, and src/wasm/input.d.ts what it accepts. Only this file
// names them.

/** @typedef {import('../../../src/wasm/wasm.js').View} View */
/** @typedef {import('../../../src/wasm/input.js').Settings} Settings */
/** @typedef {import('../../../src/wasm/wasm.js').ProtocolCard} ProtocolCard */
/** @typedef {import('../../../src/wasm/wasm.js').Vocabulary} Vocabulary */
/** @typedef {import('../../../src/wasm/wasm.js').RoleWord} RoleWord */
/** @typedef {import('../../../src/wasm/wasm.js').MessageWord} MessageWord */
/** @typedef {import('../../../src/wasm/wasm.js').AdminCommandWord} AdminCommandWord */

// What scripts and lectures say.
/** @typedef {import('../../../src/wasm/wasm.js').Outline} Outline */
/** @typedef {import('../../../src/wasm/wasm.js').ScriptLine} ScriptLine */
/** @typedef {import('../../../src/wasm/wasm.js').StepParts} StepParts */
/** @typedef {import('../../../src/wasm/wasm.js').LectureFile} LectureFile */
/** @typedef {import('../../../src/wasm/wasm.js').PreparedLecture} PreparedLecture */
/** @typedef {import('../../../src/wasm/wasm.js').SlideDiagram} SlideDiagram */
/** @typedef {import('../../../src/wasm/wasm.js').SlideLine} SlideLine */

// A run that `raft-playground test` has saved.
/** @typedef {import('../../../src/wasm/wasm.js').TestOutline} TestOutline */
/** @typedef {import('../../../src/wasm/wasm.js').TestFinding} TestFinding */
/** @typedef {import('../../../src/wasm/wasm.js').TestScene} TestScene */
/** @typedef {import('../../../src/wasm/wasm.js').TestMessage} TestMessage */

// What a view shows.
/** @typedef {import('../../../src/wasm/wasm.js').NodeCard} NodeCard */
/** @typedef {import('../../../src/wasm/wasm.js').NodeView} NodeView */
/** @typedef {import('../../../src/wasm/wasm.js').ClientCard} ClientCard */
/** @typedef {import('../../../src/wasm/wasm.js').LinkCard} LinkCard */
/** @typedef {import('../../../src/wasm/wasm.js').LinkProperties} LinkProperties */
/** @typedef {import('../../../src/wasm/wasm.js').MessageCard} MessageCard */
/** @typedef {import('../../../src/wasm/wasm.js').MessageDetails} MessageDetails */
/** @typedef {import('../../../src/wasm/wasm.js').Epoch} Epoch */
/** @typedef {import('../../../src/wasm/wasm.js').Fact} Fact */
/** @typedef {import('../../../src/wasm/wasm.js').Peer} Peer */
/** @typedef {import('../../../src/wasm/wasm.js').Slot} Slot */
/** @typedef {import('../../../src/wasm/wasm.js').Tally} Tally */
/** @typedef {import('../../../src/wasm/wasm.js').Quorum} Quorum */
/** @typedef {import('../../../src/wasm/wasm.js').LabelContent} LabelContent */
/** @typedef {import('../../../src/wasm/wasm.js').Phrase} Phrase */
/** @typedef {import('../../../src/wasm/wasm.js').SnapshotProgress} SnapshotProgress */
/** @typedef {import('../../../src/wasm/wasm.js').RoleMark} RoleMark */
/** @typedef {import('../../../src/wasm/wasm.js').Shape} Shape */
/** @typedef {import('../../../src/wasm/wasm.js').LoggedEvent} EventLine */
/** @typedef {import('../../../src/wasm/wasm.js').ViolationCard} ViolationCard */
/** @typedef {import('../../../src/wasm/wasm.js').CheckCard} CheckCard */
/** @typedef {import('../../../src/wasm/wasm.js').Gap} Gap */
/** @typedef {import('../../../src/wasm/wasm.js').Hint} Hint */
/** @typedef {import('../../../src/wasm/wasm.js').WriteCount} WriteCount */
/**
 * The name in www/views/stage/.
 *
 * @typedef {MessageCard} Message
 */

// Time travel and branches.
/** @typedef {import('../../../src/wasm/input.js').SeekTarget} SeekTarget */
/** @typedef {import('../../../src/wasm/wasm.js').BranchCard} BranchCard */
/** @typedef {import('../../../src/wasm/wasm.js').Difference} Difference */
/** @typedef {import('../../../src/wasm/wasm.js').NextStep} NextStep */
/** @typedef {import('../../../src/wasm/wasm.js').Strip} Strip */
/** @typedef {import('../../../src/wasm/wasm.js').EpochSpan} EpochSpan */
/** @typedef {import('../../../src/wasm/wasm.js').KeyEventGroup} KeyEventGroup */
/** @typedef {import('../../../src/wasm/wasm.js').Landmark} Landmark */

// Scenarios and options.
/** @typedef {import('../../../src/wasm/input.js').ScenarioEntry} ScenarioEntry */
/** @typedef {import('../../../src/wasm/wasm.js').Story} Story */
/** @typedef {import('../../../src/wasm/wasm.js').ScriptPosition} ScriptPosition */
/** @typedef {import('../../../src/wasm/wasm.js').Scene} Scene */
/** @typedef {import('../../../src/wasm/wasm.js').Narration} Narration */
/** @typedef {import('../../../src/wasm/wasm.js').TimedPointer} TimedPointer */
/** @typedef {import('../../../src/wasm/wasm.js').Saying} Caption */
/** @typedef {import('../../../src/wasm/input.js').Operation} Operation */
/**
 * @typedef {{ client: string, operation: string, key: string, value?: string, to?: string, by?: string }} NewRequest
 */
/** @typedef {import('../../../src/wasm/wasm.js').OptionCard} OptionCard */

// Explanations, metrics and the history of the clients.
/** @typedef {import('../../../src/wasm/wasm.js').Explained} Answer */
/** @typedef {import('../../../src/wasm/wasm.js').AnswerClaim} AnswerClaim */
/**
 * What a translation needs of a claim.
 *
 * @typedef {Pick<AnswerClaim, 'kind' | 'values' | 'experiment'>} BareClaim
 */
/**
 * `claims` has those of the reason of each choice. A room of an earlier release has stored questions without the rest.
 *
 * @typedef {import('../../../src/wasm/wasm.js').GradedQuestion
 *   & { claims?: BareClaim[][], because?: string, hides_roles?: boolean }} GradedQuestion
 */
/** @typedef {import('../../../src/wasm/wasm.js').LectureQuestion} LectureQuestion */
/**
 * What a class can be asked: the question of a story, or one of the lecturer, whose choices have labels.
 *
 * @typedef {object} PollQuestion
 * @property {string} text
 * @property {GradedQuestion['kind'] | LectureQuestion['kind']} kind
 * @property {boolean} [is_now] false if the next scene shows the answer
 * @property {(GradedQuestion['choices'][number] & { label?: string })[]} choices
 * @property {GradedQuestion['claims']} [claims]
 * @property {string} [because] the reason that the story's author gives for the right answer
 * @property {number} [after] only of the lecturer's own: the scene that it follows, or 0 for the end of its part
 */
/** @typedef {import('../../../src/wasm/wasm.js').GoalCard} GoalCard */
/** @typedef {import('../../../src/wasm/wasm.js').ChainLink} ChainLink */
/** @typedef {import('../../../src/wasm/wasm.js').Metrics} Metrics */
/** @typedef {import('../../../src/wasm/wasm.js').NodeMetrics} NodeMetrics */
/** @typedef {import('../../../src/wasm/wasm.js').Distribution} Distribution */
/** @typedef {import('../../../src/wasm/wasm.js').LeaderPeriod} LeaderPeriod */
/** @typedef {import('../../../src/wasm/wasm.js').LinearizabilityReport} LinearizabilityReport */
/** @typedef {import('../../../src/wasm/wasm.js').KeyReport} KeyReport */
/** @typedef {import('../../../src/wasm/wasm.js').ClientRequest} ClientRequest */

// Bugs, and the search for them.
/** @typedef {import('../../../src/wasm/wasm.js').Bug} Bug */
/**
 * How Break it presents a bug: as a rule that can be switched off.
 *
 * @typedef {object} BugWording
 * @property {string} protocol
 * @property {string} group
 * @property {string} rule what holds without the bug
 * @property {boolean} isFirst whether the short list has it
 */
/** @typedef {Bug & BugWording} BugRule */
/** @typedef {import('../../../src/wasm/wasm.js').FuzzerStatus} FuzzerStatus */
/** @typedef {import('../../../src/wasm/wasm.js').FoundFailure} FoundFailure */
/** @typedef {import('../../../src/wasm/wasm.js').ExploreStatus} ExploreStatus */
/** @typedef {import('../../../src/wasm/wasm.js').ExploreOptions} ExploreOptions */
/** @typedef {import('../../../src/wasm/wasm.js').Limit} Limit */
/** @typedef {import('../../../src/wasm/wasm.js').SuggestedBounds} SuggestedBounds */
/** @typedef {import('../../../src/wasm/wasm.js').Counterexample} Counterexample */

// Exercises for learners.
/**
 * @typedef {import('../../../src/wasm/wasm.js').ExerciseKind | import('../../../src/wasm/wasm.js').LaterExerciseKind}
 *   ExerciseKind
 */
/** @typedef {import('../../../src/wasm/wasm.js').ExerciseQuestion} ExerciseQuestion */
/** @typedef {import('../../../src/wasm/wasm.js').ExerciseNode} ExerciseNode */
/** @typedef {import('../../../src/wasm/wasm.js').ExerciseRequest} ExerciseRequest */

export {};

/**
 * An entry of `scenarios/index.json`, which the build writes. `scenes` is 0 if the scenario is not told in scenes.
 *
 * @typedef {{ name: string, theme: string, title: string, keywords: string, story: string, protocol: string,
 *   scenes: number }} ListedScenario
 */
