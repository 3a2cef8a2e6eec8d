// The words of the recorder, in English.

/** @typedef {(text: string) => string} Phrase */
/** @typedef {(number: number) => string} Counted */
/** @typedef {(id: string) => string[]} NodeStep */
/** @typedef {(from: string, to: string) => string[]} LinkStep */

/**
 * @param {string[]} ids
 * @param {string} and
 */
export const list = (ids, and) => (ids.length > 1 ? `${ids.slice(0, -1).join(', ')} ${and} ${ids.at(-1)}` : ids[0]);

/** Each step has the name of its card, and its sentence. */
export const texts = {
  title: 'Recording',
  done: 'Done',
  close: 'Close the recorder; the story is kept',
  scenes: 'Scenes',
  undo: 'Undo',
  hold: 'Hold time',
  holdHint: 'While time is held, a scene ends right after its action. “Wait” plays what follows.',
  hint: 'Each action becomes a scene. Click a server for more actions, or drag it away.',
  resumed: 'This is the story that you recorded last. “New” starts another one.',
  value: 'Key and value to write',
  wrongValue: 'Type a key and a value of up to eight letters or digits each, such as x=7.',
  notStored: 'This browser cannot store the story. Choose “Done” and save it before you leave.',
  untitled: 'My story',
  start: 'Start',
  cannotPlay: 'Cannot be played',
  checkCaption: 'Check the caption',
  checkQuestion: 'The question no longer fits',
  startCaption: /** @type {Counted} */ (count) => `n1 leads these ${count} servers.`,
  caption: /** @type {Counted} */ (number) => `Caption of scene ${number}`,
  nextScene: /** @type {Counted} */ (number) => `Your next action becomes scene ${number}`,
  remove: /** @type {Counted} */ (number) => `Remove scene ${number}`,
  removed: /** @type {Counted} */ (number) => `Scene ${number} is removed. “Undo” brings it back.`,
  tooMany: /** @type {Counted} */ (count) =>
    `A story can have at most ${count} scenes. Remove one, or start another story.`,
  outdated: /** @type {Phrase} */ (caption) => `Check your caption, because this scene has changed: “${caption}”`,
  refused: (/** @type {number} */ number, /** @type {string} */ reason) =>
    `Scene ${number} can no longer be played: ${reason}. The scene is kept, but the story skips it.`,
  actions: {
    write: 'Write',
    crash: 'Crash the leader',
    restart: 'Restart',
    split: 'Split',
    heal: 'Heal',
    wait: 'Wait',
  },
  steps: {
    wait: ['Wait', 'Time passes.'],
    resumeAll: ['Restart all', 'All servers are running again.'],
    healAll: ['Heal', 'The network heals.'],
    cutAll: ['Cut all', 'All links fail.'],
    crash: (/** @type {string} */ id, /** @type {boolean} */ leads) => [
      `Crash ${id}`,
      `${leads ? 'The leader ' : ''}${id} crashes.`,
    ],
    restart: /** @type {NodeStep} */ (id) => [`Restart ${id}`, `${id} restarts.`],
    pause: /** @type {NodeStep} */ (id) => [`Pause ${id}`, `${id} pauses.`],
    resume: /** @type {NodeStep} */ (id) => [`Resume ${id}`, `${id} resumes.`],
    isolate: /** @type {NodeStep} */ (id) => [`Isolate ${id}`, `${id} is cut off.`],
    timeout: /** @type {NodeStep} */ (id) => [`Timeout at ${id}`, `${id}’s election timer runs out.`],
    timer: /** @type {LinkStep} */ (id, name) => [`Timer at ${id}`, `${id}’s ${name} timer runs out.`],
    partition: (/** @type {string[][]} */ sides) => [
      'Split',
      sides.length > 2
        ? `The network splits into ${sides.length} parts.`
        : `The network splits: ${list(sides[0], 'and')} cannot reach ${list(sides[1], 'and')}.`,
    ],
    cut: /** @type {LinkStep} */ (from, to) => [`Cut ${from}–${to}`, `The link between ${from} and ${to} fails.`],
    heal: /** @type {LinkStep} */ (from, to) => [`Heal ${from}–${to}`, `The link between ${from} and ${to} heals.`],
    cutOneWay: /** @type {LinkStep} */ (from, to) => [`Cut ${from}→${to}`, `The link from ${from} to ${to} fails.`],
    healOneWay: /** @type {LinkStep} */ (from, to) => [`Heal ${from}→${to}`, `The link from ${from} to ${to} heals.`],
    deliver: /** @type {LinkStep} */ (from, to) => ['Deliver', `A message from ${from} reaches ${to}.`],
    drop: /** @type {LinkStep} */ (from, to) => ['Drop', `A message from ${from} to ${to} is lost.`],
    duplicate: /** @type {LinkStep} */ (from, to) => ['Duplicate', `A message from ${from} to ${to} is duplicated.`],
    delay: /** @type {LinkStep} */ (from, to) => ['Delay', `A message from ${from} to ${to} is delayed.`],
    put: /** @type {NodeStep} */ (entry) => [`Write ${entry}`, `A client writes ${entry}.`],
    get: /** @type {NodeStep} */ (key) => [`Read ${key}`, `A client reads ${key}.`],
    delete: /** @type {NodeStep} */ (key) => [`Delete ${key}`, `A client deletes ${key}.`],
  },
  outcomes: {
    committed: 'The entry is committed.',
    noAnswer: 'It has no answer yet.',
    notFound: 'The key has no value.',
    noLeader: 'No server leads.',
    found: /** @type {Phrase} */ (value) => `It gets ${value}.`,
    commits: /** @type {Phrase} */ (entry) => `${entry} is committed.`,
    stillLeads: /** @type {Phrase} */ (id) => `${id} still leads.`,
    leadsAlone: /** @type {Phrase} */ (id) => `${id} still leads, but can’t reach a majority.`,
    believes: /** @type {Phrase} */ (id) => `${id} still believes that it leads.`,
    stepsDown: /** @type {Phrase} */ (id) => `${id} steps down.`,
    retried: (/** @type {string} */ old, /** @type {string} */ id) => `${old} cannot commit it, but ${id} does.`,
    follows: (/** @type {string} */ action, /** @type {string} */ id) => `${action.slice(0, -1)} and follows ${id}.`,
    rejoins: /** @type {Phrase} */ (action) => `${action.slice(0, -1)} and catches up.`,
    wins: (/** @type {string} */ id, /** @type {number} */ term) => `${id} wins term ${term}.`,
    loses: (/** @type {string[]} */ ids) =>
      `${list(ids, 'and')} ${ids.length > 1 ? 'drop' : 'drops'} uncommitted entries.`,
    catchesUp: (/** @type {string[]} */ ids) => `${list(ids, 'and')} ${ids.length > 1 ? 'catch' : 'catches'} up.`,
  },
  questions: {
    electable: 'Which servers could win an election now?',
    committed: 'Which entries are committed now?',
    willBeLeader: 'Will there be a leader after the next scene?',
    willLead: 'Who will lead after the next scene?',
    willCommit: 'Will the next scene commit an entry?',
    isCommitted: /** @type {Phrase} */ (entry) => `Is ${entry} committed now?`,
    willVote: /** @type {Phrase} */ (id) => `Which servers will vote for ${id}? Count its own vote, too.`,
  },
  question: {
    button: 'Add a question',
    edit: 'Edit the question',
    title: 'A question after this scene',
    legend: 'The simulation gives the answer and its reason.',
    wording: 'In your words',
    add: 'Add',
    change: 'Change',
    remove: 'Remove the question',
    none: 'none',
    answerFollows: 'Your next scene will give the answer.',
    answer: /** @type {Phrase} */ (answer) => `Answer: ${answer}`,
  },
  later: {
    title: /** @type {Counted} */ (count) =>
      count > 1 ? `${count} scenes follow this one` : 'A scene follows this one',
    text: 'Your action changes what happens from here on.',
    keep: 'Insert a scene here',
    replace: /** @type {Counted} */ (count) =>
      count > 1 ? `Replace the ${count} later scenes` : 'Replace the later scene',
  },
  another: {
    button: 'New',
    title: 'Another story',
    text: 'It takes the place of this one. “Undo” brings this one back while the recorder stays open.',
    servers: /** @type {Counted} */ (count) => `${count} servers`,
    resume: (/** @type {string} */ title, /** @type {number} */ count) => `Continue “${title}”, ${count} scenes`,
    open: 'Continue a recorded file…',
    notRecorded:
      'The recorder can only continue files whose settings and steps it wrote itself. Edit this file in a text editor.',
  },
  result: {
    title: 'Share your story',
    name: 'Title',
    link: { name: 'Link', use: 'opens the story at scene 1', copy: 'Copy the link' },
    file: { name: 'Story file', use: 'for the page and for raft-playground run', copy: 'Copy the text' },
    figure: { name: 'Figure', use: 'for your own web page', copy: 'Copy the code' },
    watch: 'Watch it',
    save: 'Save as a file',
    lecture: 'Lecture',
    addToLecture: 'Add to a lecture',
    copied: 'Copied.',
    selected: 'Selected: copy it now.',
    saved: /** @type {Phrase} */ (name) => `Saved as ${name}.`,
    leftOut: /** @type {Phrase} */ (scenes) => `Left out as unplayable: scene ${scenes}.`,
    outdated: /** @type {Phrase} */ (scenes) => `Changed since you wrote its caption: scene ${scenes}.`,
    unfit: /** @type {Phrase} */ (scenes) => `Left out because it no longer fits: the question after scene ${scenes}.`,
    unanswered: /** @type {Phrase} */ (scene) =>
      `The question after scene ${scene} is left out, because no scene answers it yet.`,
  },
};
