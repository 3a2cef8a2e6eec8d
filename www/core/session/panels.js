// The names that `App.addPanel` and `App.show` accept, and the request that goes with each. This file has only types.
//
// A panel is anything that one part of the app offers to the others by name: a section of the Lab, a dialog, a menu, a
// view or a switch. The caller doesn't import it, so it can load late, and a page or an element can lack it.

/** @typedef {import('../model/labels.js').Thing} Thing */
/** @typedef {import('../model/types.js').Answer} Answer */
/** @typedef {import('../model/types.js').AnswerClaim} AnswerClaim */

/**
 * `heading` takes the place of what the thing is and knows. `hidesFacts` is set while they could answer a question.
 *
 * @typedef {{ thing: Thing, at: { x: number, y: number }, heading?: string, hidesFacts?: boolean }} ThingMenuRequest
 */
/** @typedef {{ thing: Thing, action: import('../model/thing-actions.js').Action }} ActionRequest */
/** @typedef {{ client?: string, to?: string, operation?: string }} ClientFormRequest */
/** @typedef {{ file?: File, isExample?: boolean }} CheckRequest */

/**
 * A search for a failing run. With a bug, it starts at once.
 *
 * @typedef {{ mode?: 'fuzz' | 'explore', bug?: import('../model/types.js').BugRule, invariant?: string }} SearchRequest
 */

/**
 * The claim of an answer that "Show me" should play.
 *
 * @typedef {{ answer: Answer & { origin: import('./explain.js').Origin }, claim: AnswerClaim }} WantedFuture
 */
/** @typedef {{ question: string, future?: WantedFuture }} WhyRequest */

/**
 * The sections of the Lab, which exist while it is visible. views/lab/panels/index.js has their titles.
 *
 * @typedef {{
 *   stores: undefined,
 *   inspector: ActionRequest | undefined,
 *   log: undefined,
 *   checks: undefined,
 *   legend: undefined,
 *   events: undefined,
 *   diagram: undefined,
 *   script: undefined,
 *   plots: undefined,
 *   clients: ClientFormRequest | undefined,
 *   history: undefined,
 *   header: { field?: string } | undefined,
 *   network: undefined,
 *   rules: undefined,
 *   members: undefined,
 *   bugs: undefined,
 *   find: SearchRequest,
 *   causes: WhyRequest | undefined,
 *   'figure-2': undefined,
 * }} SectionRequests
 */

/**
 * The views and their parts. `search` is the form of Break it, and `future` opens the Lab to play a claim. `compare`
 * leads to the form for a comparison, `comparison` starts one, and `compared` shows the one that runs.
 *
 * @typedef {{
 *   stage: undefined,
 *   lab: undefined,
 *   break: { name: string, text: string },
 *   'switch-view': undefined,
 *   scenarios: undefined,
 *   'start-over': undefined,
 *   'stage-rules': undefined,
 *   'stage-diagram': undefined,
 *   ring: { node: string },
 *   picture: { name: 'columns' | 'ring' },
 *   compare: undefined,
 *   compared: undefined,
 *   comparison: { protocols: string[] },
 *   search: SearchRequest,
 *   future: WhyRequest,
 * }} ViewRequests
 */

/**
 * @typedef {{
 *   menu: ThingMenuRequest,
 *   'stage-menu': ThingMenuRequest,
 *   'recovery-menu': { thing: Thing & { kind: 'node' }, place: import('./app.js').FeedbackPlace },
 *   more: { button: HTMLElement },
 *   'share-menu': { button: HTMLElement },
 * }} MenuRequests
 */

/**
 * @typedef {{
 *   sessions: undefined,
 *   seek: undefined,
 *   branches: undefined,
 *   share: { text?: string } | undefined,
 *   'open-file': undefined,
 *   'type-logs': undefined,
 *   'choose-key': undefined,
 *   embed: undefined,
 *   'qr-code': undefined,
 *   check: CheckRequest | undefined,
 *   record: undefined,
 *   'edit-lecture': { text: string } | undefined,
 *   questions: undefined,
 *   help: undefined,
 * }} DialogRequests
 */

/**
 * Lectures, and the switches of the display.
 *
 * @typedef {{
 *   lecture: { text: string },
 *   'ask-audience': undefined,
 *   presenter: undefined,
 *   pen: undefined,
 *   'black-screen': undefined,
 *   'full-screen': undefined,
 *   'large-text': undefined,
 *   dark: undefined,
 * }} PresentingRequests
 */

/**
 * The request of each panel, by its name. With `undefined`, the panel can be shown without one.
 *
 * @typedef {SectionRequests & ViewRequests & MenuRequests & DialogRequests & PresentingRequests} PanelRequests
 */
/** @typedef {keyof PanelRequests} PanelName */

/**
 * The panels that need no request, which a key or a menu entry can therefore open by their name alone.
 *
 * @typedef {{ [Name in PanelName]: undefined extends PanelRequests[Name] ? Name : never }[PanelName]} PlainPanelName
 */

export {};
